package io.zitipekko.sdk.edge;

import io.zitipekko.sdk.ZitiOptions;
import io.zitipekko.transport.dial.SourceAddress;
import io.zitipekko.transport.linux.TcpInfo;
import io.zitipekko.transport.tcp.Keepalive;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Decides when the channel of a {@link RouterPath} counts as silent, and sends the probes for that. It tells a lost path,
 * which only a new channel cures, from a busy router, to which a new one would only be more work. Not thread-safe.
 */
final class Silence {
    enum Verdict {
        NONE,
        /** The router is probably busy. Another router may serve, but no other channel to this one. */
        BUSY,
        /** Another channel is worth a try. */
        DOUBTFUL,
        /** The channel is of no use, whether or not there is another one. */
        LASTING
    }

    private enum Evidence {
        /** The machine has another address or has slept, or TCP gets no answer. */
        LOST_PATH,
        /** The router's machine has acknowledged the probe. */
        BUSY_ROUTER,
        /** The system does not tell, or a proxy acknowledges in place of the router. */
        NONE
    }

    /**
     * What the path knows beside the channel.
     *
     * @param reached whether attempts get a TCP connection to the router
     * @param alone whether the identity has no other router
     */
    record Circumstances(Urgency urgency, boolean reached, boolean alone) {}

    private static final long TIMEOUT = TimeUnit.MILLISECONDS.toNanos(600);
    /** A router that has just started checks a session once it has the data model. */
    private static final long FIRST_TIMEOUT = TimeUnit.SECONDS.toNanos(3);
    /** Probes that outlast an outage spoil the measured latency. */
    private static final long MAX_TIMEOUT = TimeUnit.SECONDS.toNanos(2);
    /** One to two times this for a busy router. A load balancer beside it acknowledges also for a dead connection. */
    private static final long BUSY_TIMEOUT = TimeUnit.SECONDS.toNanos(3);

    /** After this much more, busy connections look for another router. With the probe, it is about a stalled circuit's time. */
    private static final long STALLS = TimeUnit.MILLISECONDS.toNanos(200);

    private static final long UNREACHABLE = TimeUnit.SECONDS.toNanos(2);
    /** For a router whose machine answers. It may be frozen, and another router would then serve better. */
    private static final long UNRESPONSIVE = TimeUnit.SECONDS.toNanos(10);

    /** The kernel's times are coarse. */
    private static final long TICKS = TimeUnit.MILLISECONDS.toNanos(100);
    /** What acknowledges this much sooner than the router has ever answered is not its machine. */
    private static final long NEARER = TimeUnit.MILLISECONDS.toNanos(10);

    private static final long FORGIVEN = TimeUnit.MINUTES.toNanos(2);
    private static final int MAX_DOUBLINGS = 4;
    /** A router's retransmissions slow down in an outage that this end does not notice, so used channels are probed more. */
    private static final int PROBES_WHEN_USED = 10;

    private final ZitiOptions options;
    private final RandomGenerator random;
    private Keepalive tcp = Keepalive.NONE;

    private boolean silent;
    private long since;
    private long busyUntil;
    private boolean stalled;
    /** Whether the machine has given a reason: another address, or a sleep. */
    private boolean explained;

    private @Nullable InetAddress source;
    private long sourceAt;
    private int doublings;
    private long doubledAt;

    Silence(ZitiOptions options, RandomGenerator random) {
        this.options = options;
        this.random = random;
    }

    /** Starts again with a fresh channel. */
    void watch(EdgeChannel channel, Keepalive ofChannel, long now) {
        silent = false;
        tcp = ofChannel;
        source = channel.channel().peer().local().getAddress();
        sourceAt = now;
    }

    Verdict judge(EdgeChannel channel, long now, boolean woke, Circumstances around) {
        Liveness liveness = channel.liveness();
        if (hasEnded(channel)) {
            silent = false;
        }
        if (hasMoved(channel.channel().peer().remote(), now) || woke) {
            begin(now, true);
            liveness.probe(options.probeTimeout());
        } else if (!silent) {
            Duration quiet = options.probeInterval().dividedBy(channel.isIdle() ? 1 : PROBES_WHEN_USED);
            liveness.probeIfDue(now, quiet, options.probeTimeout());
            long waited = liveness.silenceNanos(now);
            if (waited > patience(liveness, now)) {
                begin(now, false);
            } else if (waited > TIMEOUT / 2) {
                // The first question only loads the native code.
                var _ = tcp.contact();
            }
        } else {
            // The last probe may have timed out, with older data as a sign of life.
            liveness.probe(options.probeTimeout());
        }
        return silent ? verdict(evidence(liveness, now), now, around) : Verdict.NONE;
    }

    private Verdict verdict(Evidence evidence, long now, Circumstances around) {
        if (evidence == Evidence.LOST_PATH) {
            return lastsAfter(around.reached() ? UNRESPONSIVE : UNREACHABLE << doublings, now);
        }
        boolean idle = around.urgency() == Urgency.IDLE;
        if (evidence == Evidence.NONE && !idle && !around.reached()) {
            return lastsAfter(UNREACHABLE << doublings, now);
        }
        if (!around.alone() && now - since > UNRESPONSIVE) {
            return Verdict.LASTING;
        }
        boolean patient = now - busyUntil < 0;
        boolean waits = evidence == Evidence.BUSY_ROUTER ? idle || patient : idle && patient;
        return waits ? Verdict.BUSY : Verdict.DOUBTFUL;
    }

    private Verdict lastsAfter(long nanos, long now) {
        return now - since > nanos ? Verdict.LASTING : Verdict.DOUBTFUL;
    }

    private Evidence evidence(Liveness liveness, long now) {
        if (explained) {
            return Evidence.LOST_PATH;
        }
        Optional<TcpInfo.Contact> told = tcp.contact();
        if (told.isEmpty()) {
            return Evidence.NONE;
        }
        TcpInfo.Contact contact = told.get();
        if (contact.unanswered() > 0 || contact.quiet().toNanos() > liveness.silenceNanos(now) + TICKS) {
            return Evidence.LOST_PATH;
        }
        boolean proxied = liveness.hasAnswered()
                && liveness.leastLatencyNanos() > 2 * contact.leastRtt().toNanos() + NEARER;
        return proxied ? Evidence.NONE : Evidence.BUSY_ROUTER;
    }

    /** True once in each silence that is more than a moment. */
    boolean stallsNow(long now) {
        boolean due = silent && !stalled && now - since >= STALLS;
        stalled |= due;
        return due;
    }

    boolean hasEnded(EdgeChannel channel) {
        return channel.liveness().wasHeardSince(since) || channel.channel().isPaused();
    }

    private void begin(long now, boolean byMachine) {
        silent = true;
        since = now;
        busyUntil = now + BUSY_TIMEOUT + random.nextLong(BUSY_TIMEOUT);
        stalled = false;
        explained = byMachine;
    }

    private boolean hasMoved(InetSocketAddress router, long now) {
        if (now - sourceAt < PathWatch.CALM.toNanos() * 4 / 5
                || router.isUnresolved()
                || router.getAddress().isLoopbackAddress()) {
            return false;
        }
        InetAddress before = source;
        source = SourceAddress.toward(router);
        sourceAt = now;
        return !Objects.equals(before, source);
    }

    private long patience(Liveness liveness, long now) {
        if (doublings > 0 && now - doubledAt > FORGIVEN) {
            doublings = 0;
        }
        return liveness.hasAnswered()
                ? Math.max(TIMEOUT, Math.min(MAX_TIMEOUT, 4 * liveness.latencyNanos())) << doublings
                : FIRST_TIMEOUT;
    }

    /** If a fresh channel worked at once, the old one may only have been busy. So the next one gets twice the time. */
    void replaced(long now) {
        if (!explained && now - since < UNREACHABLE) {
            doublings = Math.min(MAX_DOUBLINGS, doublings + 1);
            doubledAt = now;
        }
    }
}
