package io.zitipekko.sdk.host;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Options for hosting a service.
 *
 * @param cost 0 to 65535; terminators with a lower cost are preferred
 * @param precedence rank among terminators, decided before cost
 * @param instance name of this host within the service, by which clients can dial it
 * @param maxRouters highest number of edge routers to bind to
 * @param ownFlowControl whether accepted connections are themselves the ends of their circuits, see
 *     {@link io.zitipekko.sdk.dial.DialOptions#ownFlowControl}
 * @param keepsTrying whether to try again when the service cannot be hosted at first, for example because it does not
 *     exist yet or no router is online. Otherwise the first failure ends the source. Once hosted, a service is always
 *     hosted again after a loss
 * @param decidesItself whether the application answers each dial. It accepts by materializing
 *     {@link IncomingConnection#flow} and refuses by {@link IncomingConnection#refuse}. Otherwise a dial is accepted
 *     when the source emits it
 * @param verified whether to refuse each dialer that does not prove its identity, whatever the service requires
 */
public record BindOptions(
        int cost,
        Precedence precedence,
        Optional<String> instance,
        int maxRouters,
        boolean ownFlowControl,
        boolean keepsTrying,
        boolean decidesItself,
        boolean verified) {
    /**
     * Rank of a terminator within its service. Clients get a host with {@link #REQUIRED} first, and one with
     * {@link #FAILED} last.
     */
    public enum Precedence {
        DEFAULT(0),
        REQUIRED(1),
        FAILED(2);

        private final int wire;

        Precedence(int wire) {
            this.wire = wire;
        }

        int wire() {
            return wire;
        }
    }

    /**
     * Cost 0, default precedence, no instance name, up to 3 routers, and own flow control. The first failure ends the
     * source, and every dial is accepted.
     */
    public static final BindOptions DEFAULTS = new BindOptions(0, Precedence.DEFAULT, Optional.empty(), 3, true);

    /** @throws IllegalArgumentException when {@code cost} or {@code maxRouters} is out of range */
    public BindOptions {
        if (cost < 0 || cost > 65_535) {
            throw new IllegalArgumentException("cost: " + cost + " (expected: 0..65535)");
        }
        if (maxRouters < 1) {
            throw new IllegalArgumentException("maxRouters: " + maxRouters + " (expected: >= 1)");
        }
    }

    /** Options that give up after a failed first attempt and accept every dial. */
    public BindOptions(
            int cost, Precedence precedence, Optional<String> instance, int maxRouters, boolean ownFlowControl) {
        this(cost, precedence, instance, maxRouters, ownFlowControl, false, false);
    }

    /** Options that leave it to the service whether dialers must prove their identity. */
    public BindOptions(
            int cost,
            Precedence precedence,
            Optional<String> instance,
            int maxRouters,
            boolean ownFlowControl,
            boolean keepsTrying,
            boolean decidesItself) {
        this(cost, precedence, instance, maxRouters, ownFlowControl, keepsTrying, decidesItself, false);
    }

    /** A copy that does or does not require verified connections. */
    public BindOptions withVerified(boolean newVerified) {
        return new BindOptions(
                cost, precedence, instance, maxRouters, ownFlowControl, keepsTrying, decidesItself, newVerified);
    }

    /** A copy with another instance name; null for none. */
    public BindOptions withInstance(@Nullable String newInstance) {
        return new BindOptions(
                cost,
                precedence,
                Optional.ofNullable(newInstance),
                maxRouters,
                ownFlowControl,
                keepsTrying,
                decidesItself,
                verified);
    }

    /** A copy with another cost. Fails like the constructor when the cost is out of range. */
    public BindOptions withCost(int newCost) {
        return new BindOptions(
                newCost, precedence, instance, maxRouters, ownFlowControl, keepsTrying, decidesItself, verified);
    }

    /** A copy with another precedence. */
    public BindOptions withPrecedence(Precedence newPrecedence) {
        return new BindOptions(
                cost, newPrecedence, instance, maxRouters, ownFlowControl, keepsTrying, decidesItself, verified);
    }

    /** A copy with another number of routers. Fails like the constructor when the number is out of range. */
    public BindOptions withMaxRouters(int newMaxRouters) {
        return new BindOptions(
                cost, precedence, instance, newMaxRouters, ownFlowControl, keepsTrying, decidesItself, verified);
    }

    /** A copy with another choice of flow control. */
    public BindOptions withOwnFlowControl(boolean newOwnFlowControl) {
        return new BindOptions(
                cost, precedence, instance, maxRouters, newOwnFlowControl, keepsTrying, decidesItself, verified);
    }

    /** A copy that does or does not try again after a failed first attempt. */
    public BindOptions withKeepsTrying(boolean newKeepsTrying) {
        return new BindOptions(
                cost, precedence, instance, maxRouters, ownFlowControl, newKeepsTrying, decidesItself, verified);
    }

    /** A copy with which the application does or does not answer each dial itself. */
    public BindOptions withDecidesItself(boolean newDecidesItself) {
        return new BindOptions(
                cost, precedence, instance, maxRouters, ownFlowControl, keepsTrying, newDecidesItself, verified);
    }
}
