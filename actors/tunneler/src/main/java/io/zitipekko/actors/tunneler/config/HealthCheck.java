package io.zitipekko.actors.tunneler.config;

import io.zitipekko.transport.address.TransportAddress;
import java.time.Duration;
import java.util.List;

/**
 * A check of a server, repeated after each interval.
 *
 * @param automatic whether the host has added it, because the config has none. Nobody has asked for it, so the server must
 *     not notice it
 */
public record HealthCheck(Probe probe, Duration interval, Duration timeout, List<Action> actions, boolean automatic) {
    /** A single failure of an automatic check may be a restart or a lost packet. */
    public static final int FAILURES_UNTIL_UNHEALTHY = 2;

    /** Firewalls that limit new connections count each check, and a usual limit is three a minute. */
    private static final Duration AUTOMATIC_INTERVAL = Duration.ofSeconds(30);

    /** The way to look at the server. */
    public sealed interface Probe {}

    /** The server listens at a TCP port. */
    public record Port(TransportAddress address) implements Probe {}

    /**
     * The server answers an HTTP request.
     *
     * @param expectedText a part of the answer; empty for any answer
     */
    public record Http(String url, String method, String body, int expectedStatus, String expectedText)
            implements Probe {}

    /** The results after which an action is due. */
    public enum Trigger {
        PASS,
        FAIL,
        CHANGE
    }

    /** The consequence of an action. */
    public sealed interface Effect {}

    /** The terminator gets its configured precedence again. */
    public record MarkHealthy() implements Effect {}

    /** The terminator is only used if there is no healthy one. */
    public record MarkUnhealthy() implements Effect {}

    /** @param by negative to make the terminator cheaper, but never cheaper than configured */
    public record ChangeCost(int by) implements Effect {}

    /** The controllers hear of the result. */
    public record SendEvent() implements Effect {}

    /**
     * @param consecutiveEvents number of equal results in a row before the action is due
     * @param duration time of equal results before the action is due
     */
    public record Action(Trigger trigger, int consecutiveEvents, Duration duration, Effect effect) {}

    public HealthCheck {
        actions = List.copyOf(actions);
    }

    public HealthCheck(Probe probe, Duration interval, Duration timeout, List<Action> actions) {
        this(probe, interval, timeout, actions, false);
    }

    /** The check of a single TCP target whose config has none. */
    public static HealthCheck automatic(TransportAddress server, Duration timeout) {
        return new HealthCheck(
                new Port(server),
                AUTOMATIC_INTERVAL,
                timeout,
                List.of(
                        new Action(Trigger.FAIL, FAILURES_UNTIL_UNHEALTHY, Duration.ZERO, new MarkUnhealthy()),
                        new Action(Trigger.PASS, 1, Duration.ZERO, new MarkHealthy())),
                true);
    }
}
