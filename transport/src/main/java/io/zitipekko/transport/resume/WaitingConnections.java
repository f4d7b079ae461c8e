package io.zitipekko.transport.resume;

import io.zitipekko.transport.logging.LogLine;
import io.zitipekko.transport.refusal.RefusalLimiter;
import io.zitipekko.transport.text.GoDuration;
import io.zitipekko.transport.xgress.end.CircuitTimer;
import io.zitipekko.transport.xgress.end.PathCondition;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The resumable connections of one identity or router that need a new circuit. Ends those that wait too long or exceed a
 * limit, and counts the outcomes. A connection that works costs nothing here. Thread-safe; nothing blocks.
 */
public final class WaitingConnections {
    private static final Logger LOG = LoggerFactory.getLogger(WaitingConnections.class);

    /** The timeout of tunnelers and routers. */
    public static final Duration USUAL_TIMEOUT = Duration.ofMinutes(5);

    private static final Duration MAX_TIMEOUT = Duration.ofHours(24);
    private static final long TICK = 250_000_000L;
    /** A proxy or a NAT may close the channel of a process that lives. Such a process resumes within this time. */
    private static final long AFTER_HANG_UP = 3_000_000_000L;

    /** How many connections may wait, and with how many unacknowledged bytes. One peer may use half of each. */
    public record Limits(int connections, long bytes) {
        public static Limits ofHeap() {
            return new Limits(50_000, Runtime.getRuntime().maxMemory() / 4);
        }
    }

    /** The connections of one service that have no working circuit. */
    public record Reconnecting(String service, boolean hosted, int connections, Instant since) {}

    public record Counts(Map<Resumed, Long> resumed, Map<Lost, Long> lost) {}

    /** @param circuit the connection's first */
    public record Loss(Parties parties, String circuit, Lost reason) {}

    private final Duration timeout;
    private final Limits limits;
    private final CircuitTimer timer;
    private final long process = ResumeTerms.newProcess();
    private final RefusalLimiter toldResumes;
    private final RefusalLimiter toldLosses;
    private volatile Consumer<Loss> onLoss = _ -> {};
    private volatile Consumer<Resumed> onDialedAgain = _ -> {};

    // Guarded by this.
    private final Set<Resumable> troubled = new LinkedHashSet<>();
    /** When each process has last resumed a connection, for a few seconds. */
    private final Map<Long, Long> aliveAt = new HashMap<>();

    private final Map<Resumed, Long> resumed = new EnumMap<>(Resumed.class);
    private final Map<Lost, Long> lost = new EnumMap<>(Lost.class);
    private boolean ticking;
    private boolean closed;

    /** @param timeout how long a connection outlives its circuit; zero if none does */
    public WaitingConnections(Duration timeout, Limits limits, CircuitTimer timer) {
        this.timeout = checked(timeout);
        this.limits = limits;
        this.timer = timer;
        this.toldResumes = RefusalLimiter.everyMinute(timer::nanoTime);
        this.toldLosses = RefusalLimiter.everyMinute(timer::nanoTime);
    }

    /** @throws IllegalArgumentException when the timeout is out of range */
    public static Duration checked(Duration timeout) {
        if (!timeout.isZero() && (timeout.toSeconds() < 1 || timeout.compareTo(MAX_TIMEOUT) > 0)) {
            throw new IllegalArgumentException(GoDuration.text(timeout) + " (expected: 1s to 24h, or 0 for none)");
        }
        return timeout;
    }

    boolean isOn() {
        return !timeout.isZero();
    }

    CircuitTimer timer() {
        return timer;
    }

    long process() {
        return process;
    }

    ResumeTerms terms() {
        return ResumeTerms.fresh(timeout, process);
    }

    /** @param listener must not block */
    public void onLoss(Consumer<Loss> listener) {
        onLoss = listener;
    }

    /** @param listener learns of each dialed connection that has resumed; must not block */
    public void onDialedAgain(Consumer<Resumed> listener) {
        onDialedAgain = listener;
    }

    void follow(Resumable connection) {
        connection.end.allowResume(connection.timeout, () -> changed(connection));
    }

    private void changed(Resumable connection) {
        PathCondition now;
        boolean unwanted;
        synchronized (this) {
            now = connection.end.condition();
            PathCondition before = connection.condition;
            connection.condition = now;
            if (now == PathCondition.WORKING || now.isClosed()) {
                troubled.remove(connection);
            } else {
                long at = timer.nanoTime();
                if (troubled.add(connection)) {
                    connection.troubledAt = at;
                    connection.peerLives = false;
                }
                connection.lostAt = before.waits() ? connection.lostAt : at;
                considerTick();
            }
            unwanted = closed && now.waits();
        }
        if (now == PathCondition.ACCESS_LOST) {
            count(connection, Lost.ACCESS_LOST, "one end has lost access");
        }
        if (unwanted) {
            connection.end.giveUp("this end is closing");
        } else {
            connection.attend(now);
        }
    }

    /** A router has closed a channel of this end. A peer that has hung up just before has probably met the same fate. */
    public synchronized void routerHungUp() {
        troubled.stream()
                .filter(connection -> connection.condition == PathCondition.HUNG_UP)
                .forEach(connection -> connection.peerLives = true);
    }

    private void considerTick() {
        if (!ticking && (!troubled.isEmpty() || !aliveAt.isEmpty())) {
            ticking = true;
            timer.schedule(TICK, this::tick);
        }
    }

    private void tick() {
        List<Runnable> due = new ArrayList<>();
        synchronized (this) {
            long now = timer.nanoTime();
            Share all = new Share();
            Map<String, Share> byPeer = new HashMap<>();
            for (Resumable connection : troubled) {
                PathCondition condition = connection.condition;
                if (!condition.waits()) {
                    due.add(() -> connection.attend(condition));
                } else if (isOverdue(connection, now)) {
                    String text = "no new circuit within " + GoDuration.text(connection.timeout);
                    due.add(() -> fail(connection, Lost.TIMEOUT, text));
                } else if (hasPeerEnded(connection, now)) {
                    due.add(() -> fail(connection, Lost.PEER_GONE, "the other end's process has ended"));
                } else if (!fits(
                        connection, all, byPeer.computeIfAbsent(connection.parties.peer(), _ -> new Share()))) {
                    due.add(() -> fail(connection, Lost.LIMIT, "too many connections or bytes wait for a new circuit"));
                } else {
                    due.add(() -> connection.attend(condition));
                }
            }
            aliveAt.values().removeIf(at -> now - at > 3 * AFTER_HANG_UP);
            ticking = false;
            considerTick();
        }
        due.forEach(Runnable::run);
    }

    /** An outage of exactly the timeout is survived, although reconnecting takes a moment after it. */
    private static boolean isOverdue(Resumable connection, long now) {
        long timeout = connection.timeout.toNanos();
        return now - connection.lostAt > timeout + timeout / 20;
    }

    private boolean hasPeerEnded(Resumable connection, long now) {
        if (connection.condition != PathCondition.HUNG_UP || now - connection.lostAt < AFTER_HANG_UP) {
            return false;
        }
        connection.peerLives |= aliveAt.containsKey(connection.peerProcess)
                && aliveAt.get(connection.peerProcess) - connection.lostAt > -AFTER_HANG_UP;
        return !connection.peerLives;
    }

    private static final class Share {
        int connections;
        long bytes;
    }

    private boolean fits(Resumable connection, Share all, Share ofPeer) {
        long bytes = connection.end.undelivered();
        if (all.connections >= limits.connections()
                || ofPeer.connections >= limits.connections() / 2
                || all.bytes + bytes > limits.bytes()
                || ofPeer.bytes + bytes > limits.bytes() / 2) {
            return false;
        }
        for (Share share : List.of(all, ofPeer)) {
            share.connections++;
            share.bytes += bytes;
        }
        return true;
    }

    void resumed(Resumable connection, Resumed reason) {
        synchronized (this) {
            resumed.merge(reason, 1L, Long::sum);
            aliveAt.put(connection.peerProcess, timer.nanoTime());
            considerTick();
        }
        if (!connection.isHosted()) {
            onDialedAgain.accept(reason);
        }
        String service = connection.parties.service();
        if (toldResumes.admit(service, reason.label()).isPresent()) {
            LogLine.info(LOG)
                    .serviceName(service)
                    .log("service {}: connections resume on new circuits ({})", service, reason.label());
        }
    }

    void fail(Resumable connection, Lost reason, String text) {
        if (!connection.end.isClosed()) {
            count(connection, reason, text);
            connection.end.giveUp("it could not resume: " + text);
        }
    }

    private void count(Resumable connection, Lost reason, String text) {
        synchronized (this) {
            if (connection.failed) {
                return;
            }
            connection.failed = true;
            lost.merge(reason, 1L, Long::sum);
        }
        String service = connection.parties.service();
        // The end of access is an administrator's decision, and no fault.
        toldLosses.tell(
                service,
                text,
                more -> (reason == Lost.ACCESS_LOST ? LogLine.info(LOG) : LogLine.warn(LOG))
                        .serviceName(service)
                        .circuit(connection.firstCircuit)
                        .log("service {}: a connection was lost: {}{}", service, text, more));
        onLoss.accept(new Loss(connection.parties, connection.firstCircuit, reason));
    }

    public Duration timeout() {
        return timeout;
    }

    public synchronized Counts counts() {
        return new Counts(Map.copyOf(resumed), Map.copyOf(lost));
    }

    public synchronized List<Reconnecting> reconnecting() {
        Map<List<Object>, Reconnecting> byService = new LinkedHashMap<>();
        for (Resumable connection : troubled) {
            Instant since =
                    Instant.ofEpochMilli(timer.epochMillis()).minusNanos(timer.nanoTime() - connection.troubledAt);
            byService.merge(
                    List.of(connection.parties.service(), connection.isHosted()),
                    new Reconnecting(connection.parties.service(), connection.isHosted(), 1, since),
                    (first, _) -> new Reconnecting(first.service, first.hosted, first.connections + 1, first.since));
        }
        return List.copyOf(byService.values());
    }

    /** From now on, a connection ends with its circuit. */
    public void close() {
        List<Resumable> all;
        synchronized (this) {
            closed = true;
            all = List.copyOf(troubled);
        }
        all.forEach(this::changed);
    }
}
