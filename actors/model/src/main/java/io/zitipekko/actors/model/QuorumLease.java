package io.zitipekko.actors.model;

import io.zitipekko.transport.retry.LogOnce;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node's right to decide by its own copy of the model. It lasts for {@code maxStaleness} from the last moment at which
 * that copy is known to have had every committed change. Thread-safe.
 *
 * <p>The monotonic clock measures it, so setting the time back extends nothing. That clock stands still while a machine is
 * suspended, so the lease also expires by the time of day. It is never saved: a node starts without it.
 */
public final class QuorumLease {
    /** The lease of a node without the setting. */
    public static final QuorumLease UNLIMITED =
            new QuorumLease("node", Optional.empty(), System::nanoTime, InstantSource.system());

    /** A shorter lease could expire during an ordinary election. */
    public static final Duration MIN_DURATION = Duration.ofSeconds(15);

    /** The time between two calls of {@link #enforce}. */
    public static final Duration TICK = Duration.ofSeconds(1);

    private static final Logger LOG = LoggerFactory.getLogger(QuorumLease.class);
    private static final Duration MAX_PAUSE = Duration.ofSeconds(10);

    /** A step of the clock looks like a suspend. This is enough for a renewal, so that a step closes no connection. */
    private static final Duration AFTER_CLOCK_STEP = Duration.ofSeconds(3);

    /** A moment on both clocks. */
    public record Moment(long nanos, Instant time) {}

    private final String node;
    private final Optional<Duration> limit;
    private final LongSupplier nanos;
    private final InstantSource clock;
    private final Moment started;
    private final LogOnce logged = new LogOnce();
    private volatile @Nullable Moment renewed;

    /** When {@link #enforce} first found it expired by the time of day. Guarded by this. */
    private @Nullable Moment noticed;

    /**
     * @param node names the node in refusals, e.g. {@code router r1}
     * @param limit empty if the lease never expires
     * @param nanos a clock like {@link System#nanoTime}
     */
    public QuorumLease(String node, Optional<Duration> limit, LongSupplier nanos, InstantSource clock) {
        this.node = node;
        this.limit = limit;
        this.nanos = nanos;
        this.clock = clock;
        this.started = now();
    }

    public boolean isLimited() {
        return limit.isPresent();
    }

    public Moment now() {
        return new Moment(nanos.getAsLong(), clock.instant());
    }

    /** @param asked when the node asked the quorum. The time of the answer would add its delay to the lease */
    public synchronized void renew(Moment asked) {
        Moment last = renewed;
        if (last == null || asked.nanos() - last.nanos() >= 0) {
            renewed = asked;
        }
    }

    /** The moment of the last renewal, or of the start. */
    public Moment since() {
        return Objects.requireNonNullElse(renewed, started);
    }

    public Duration age() {
        Moment since = since();
        Duration monotonic = monotonicSince(since);
        Duration byTimeOfDay = Duration.between(since.time(), clock.instant());
        return byTimeOfDay.compareTo(monotonic) > 0 ? byTimeOfDay : monotonic;
    }

    /** The time since a moment, by the monotonic clock. */
    public Duration monotonicSince(Moment moment) {
        return Duration.ofNanos(nanos.getAsLong() - moment.nanos());
    }

    /** Whether to ask the quorum again. */
    public boolean isDue() {
        Duration age = age();
        return limit.isPresent()
                && (renewed == null || age.compareTo(limit.get().dividedBy(5)) >= 0 || age.compareTo(MAX_PAUSE) >= 0);
    }

    /** Why the node admits no new connection; empty if it may. */
    public Optional<String> refusal() {
        if (limit.isEmpty()) {
            return Optional.empty();
        }
        if (renewed == null) {
            return Optional.of(node + " is stale: no quorum of controllers has confirmed its state since it started");
        }
        return age().compareTo(limit.get()) < 0
                ? Optional.empty()
                : Optional.of(node + " is stale: no quorum of controllers has confirmed its state for "
                        + limit.get().toSeconds() + " s (maxStaleness)");
    }

    /** Why the node must close its open connections now; empty if it may keep them. Logs each change once. */
    public synchronized Optional<String> enforce() {
        Optional<String> refusal = refusal();
        if (refusal.isEmpty() || age().compareTo(limit.orElseThrow()) < 0) {
            noticed = null;
            if (refusal.isEmpty() && logged.clear()) {
                LOG.info("{} is in sync with a quorum again, and accepts connections", node);
            }
            return Optional.empty();
        }
        noticed = Objects.requireNonNullElseGet(noticed, this::now);
        if (monotonicSince(since()).compareTo(limit.orElseThrow()) < 0
                && monotonicSince(noticed).compareTo(AFTER_CLOCK_STEP) < 0) {
            return Optional.empty();
        }
        if (logged.isDue()) {
            LOG.warn(
                    "{}. It closes and refuses connections until one does: check that a majority of the controllers"
                            + " is reachable",
                    refusal.get());
        }
        return refusal;
    }
}
