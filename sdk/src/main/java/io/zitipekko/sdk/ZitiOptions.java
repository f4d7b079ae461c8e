package io.zitipekko.sdk;

import io.opentelemetry.api.OpenTelemetry;
import io.zitipekko.sdk.login.LoginOptions;
import io.zitipekko.transport.resume.WaitingConnections;
import io.zitipekko.transport.text.GoDuration;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Time-outs and pauses of a {@link ZitiContext}, its kind of log-in, and whether it renews certificates. The default
 * times are those of other SDKs (protocol/02 section 17), but for {@code probeTimeout}.
 *
 * @param httpTimeout time-out of one call to a controller
 * @param connectTimeout time-out for a connection to an edge router
 * @param probeInterval time between two latency probes of a connected router. A quiet channel with connections or
 *     listeners is probed ten times as often
 * @param probeTimeout a router that does not answer a probe within this time counts as lost, with the connections over
 *     it. New dials do not wait for that. TCP may need twice the length of an outage to get through again
 * @param retryMin pause after the first failed attempt; doubles with each further one
 * @param retryMax longest pause between two attempts
 * @param clock decides whether certificates are valid, and when they are renewed
 * @param login kind of log-in, and sources of one-time passwords and further tokens
 * @param renewal whether the SDK renews the certificate of an identity file, and writes new controllers into it. A renewal
 *     makes all other copies of the file invalid
 * @param openTelemetry records the spans of dials; without it, the global instance does, if there is one
 * @param resumeTimeout how long a connection waits for a new circuit after its path is lost, if its other end can
 *     resume too. Zero fails it at once
 * @param directPaths whether verified connections may bypass the routers where the network allows that. The ends then
 *     learn each other's addresses
 */
public record ZitiOptions(
        Duration httpTimeout,
        Duration connectTimeout,
        Duration probeInterval,
        Duration probeTimeout,
        Duration retryMin,
        Duration retryMax,
        Clock clock,
        LoginOptions login,
        boolean renewal,
        Optional<OpenTelemetry> openTelemetry,
        Duration resumeTimeout,
        boolean directPaths,
        boolean keepsTrying) {
    /** Long enough for the restart of a router or server, and short enough that a peer which has died is soon given up. */
    private static final Duration RESUME_TIMEOUT = Duration.ofSeconds(10);

    /** The default times, the system's clock and {@link LoginOptions#DEFAULTS}. */
    public static final ZitiOptions DEFAULTS = new ZitiOptions(
            Duration.ofSeconds(30),
            Duration.ofSeconds(15),
            Duration.ofSeconds(30),
            Duration.ofSeconds(45),
            Duration.ofMillis(250),
            Duration.ofSeconds(30));

    /** Options with the system's clock and {@link LoginOptions#DEFAULTS}. */
    public ZitiOptions(
            Duration httpTimeout,
            Duration connectTimeout,
            Duration probeInterval,
            Duration probeTimeout,
            Duration retryMin,
            Duration retryMax) {
        this(httpTimeout, connectTimeout, probeInterval, probeTimeout, retryMin, retryMax, Clock.systemUTC());
    }

    /** Options with {@link LoginOptions#DEFAULTS}. */
    public ZitiOptions(
            Duration httpTimeout,
            Duration connectTimeout,
            Duration probeInterval,
            Duration probeTimeout,
            Duration retryMin,
            Duration retryMax,
            Clock clock) {
        this(
                httpTimeout,
                connectTimeout,
                probeInterval,
                probeTimeout,
                retryMin,
                retryMax,
                clock,
                LoginOptions.DEFAULTS);
    }

    /** Options with renewals of the certificate. */
    public ZitiOptions(
            Duration httpTimeout,
            Duration connectTimeout,
            Duration probeInterval,
            Duration probeTimeout,
            Duration retryMin,
            Duration retryMax,
            Clock clock,
            LoginOptions login) {
        this(httpTimeout, connectTimeout, probeInterval, probeTimeout, retryMin, retryMax, clock, login, true);
    }

    /** Options with the global instance of OpenTelemetry. */
    public ZitiOptions(
            Duration httpTimeout,
            Duration connectTimeout,
            Duration probeInterval,
            Duration probeTimeout,
            Duration retryMin,
            Duration retryMax,
            Clock clock,
            LoginOptions login,
            boolean renewal) {
        this(
                httpTimeout,
                connectTimeout,
                probeInterval,
                probeTimeout,
                retryMin,
                retryMax,
                clock,
                login,
                renewal,
                Optional.empty());
    }

    /** Options with the default resume timeout. */
    public ZitiOptions(
            Duration httpTimeout,
            Duration connectTimeout,
            Duration probeInterval,
            Duration probeTimeout,
            Duration retryMin,
            Duration retryMax,
            Clock clock,
            LoginOptions login,
            boolean renewal,
            Optional<OpenTelemetry> openTelemetry) {
        this(
                httpTimeout,
                connectTimeout,
                probeInterval,
                probeTimeout,
                retryMin,
                retryMax,
                clock,
                login,
                renewal,
                openTelemetry,
                RESUME_TIMEOUT);
    }

    /** Options that allow direct paths. */
    public ZitiOptions(
            Duration httpTimeout,
            Duration connectTimeout,
            Duration probeInterval,
            Duration probeTimeout,
            Duration retryMin,
            Duration retryMax,
            Clock clock,
            LoginOptions login,
            boolean renewal,
            Optional<OpenTelemetry> openTelemetry,
            Duration resumeTimeout) {
        this(
                httpTimeout,
                connectTimeout,
                probeInterval,
                probeTimeout,
                retryMin,
                retryMax,
                clock,
                login,
                renewal,
                openTelemetry,
                resumeTimeout,
                true);
    }

    /** Options whose first login must succeed. */
    public ZitiOptions(
            Duration httpTimeout,
            Duration connectTimeout,
            Duration probeInterval,
            Duration probeTimeout,
            Duration retryMin,
            Duration retryMax,
            Clock clock,
            LoginOptions login,
            boolean renewal,
            Optional<OpenTelemetry> openTelemetry,
            Duration resumeTimeout,
            boolean directPaths) {
        this(
                httpTimeout,
                connectTimeout,
                probeInterval,
                probeTimeout,
                retryMin,
                retryMax,
                clock,
                login,
                renewal,
                openTelemetry,
                resumeTimeout,
                directPaths,
                false);
    }

    /** A copy with which {@code connect} also succeeds if no controller answers. Each later call then tries the login again. A refusal still fails. */
    public ZitiOptions withKeepsTrying(boolean wanted) {
        return with(copy -> copy.keepsTrying = wanted);
    }

    /** A copy that takes direct paths where the network allows them, or always stays with the routers. */
    public ZitiOptions withDirectPaths(boolean allowed) {
        return with(copy -> copy.directPaths = allowed);
    }

    /**
     * A copy whose dialed and hosted connections outlive a new address, an outage or a router's restart for this long.
     * Reads and writes wait meanwhile. The default is 10 seconds, and tunnelers use 5 minutes.
     *
     * @throws IllegalArgumentException unless it is 1 second to 24 hours, or zero
     */
    public ZitiOptions withResumeTimeout(Duration timeout) {
        return with(copy -> copy.resumeTimeout = timeout);
    }

    /** A copy with another clock. */
    public ZitiOptions withClock(Clock other) {
        return with(copy -> copy.clock = other);
    }

    /** A copy with other options for the log-in. */
    public ZitiOptions withLogin(LoginOptions other) {
        return with(copy -> copy.login = other);
    }

    /** A copy that renews the certificate of an identity file, or leaves it as it is. */
    public ZitiOptions withRenewal(boolean wanted) {
        return with(copy -> copy.renewal = wanted);
    }

    /** A copy that records the spans of dials with this instance. */
    public ZitiOptions withOpenTelemetry(OpenTelemetry instance) {
        return with(copy -> copy.openTelemetry = Optional.of(instance));
    }

    private ZitiOptions with(Consumer<Copy> change) {
        Copy copy = new Copy();
        change.accept(copy);
        return new ZitiOptions(
                httpTimeout,
                connectTimeout,
                probeInterval,
                probeTimeout,
                retryMin,
                retryMax,
                copy.clock,
                copy.login,
                copy.renewal,
                copy.openTelemetry,
                copy.resumeTimeout,
                copy.directPaths,
                copy.keepsTrying);
    }

    /** A generated builder would be public, and so a part of the SDK's API. */
    private final class Copy {
        Clock clock = clock();
        LoginOptions login = login();
        boolean renewal = renewal();
        Optional<OpenTelemetry> openTelemetry = openTelemetry();
        Duration resumeTimeout = resumeTimeout();
        boolean directPaths = directPaths();
        boolean keepsTrying = keepsTrying();
    }

    /** @throws IllegalArgumentException when {@code retryMin} is not positive or exceeds {@code retryMax} */
    public ZitiOptions {
        WaitingConnections.checked(resumeTimeout);
        if (retryMin.isNegative() || retryMin.isZero() || retryMax.compareTo(retryMin) < 0) {
            throw new IllegalArgumentException("retry " + GoDuration.text(retryMin) + " to " + GoDuration.text(retryMax)
                    + " (expected: 0 < min <= max)");
        }
    }
}
