package io.zitipekko.transport.xgress.end;

import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.xgress.CircuitId;
import io.zitipekko.transport.xgress.PathNotice;
import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * The circuit that an end uses now. An end that may resume outlives it, and goes on over another one with the same
 * sequence numbers. Not thread-safe.
 */
final class CircuitPath {
    /** A circuit that the end has left, until its fabric is told. */
    record Left(CircuitEnd.Fabric fabric, CircuitClosed how) {}

    /** A frozen router may cost a user 3 s in all, and the new dial may meet it too. */
    private static final long FIRST_TIMEOUT = 1_500_000_000L;

    private static final long MAX_TIMEOUT = 48_000_000_000L;
    /** A controller that has restarted no longer knows the circuit, and never unroutes it. */
    private static final long UNROUTE_WITHIN = 10_000_000_000L;

    private static final long HELLO_EVERY = 250_000_000L;

    private final boolean initiator;
    private CircuitId id;
    private CircuitEnd.@Nullable Fabric fabric;
    private PathCondition condition = PathCondition.WORKING;
    private @Nullable List<Left> left;
    private boolean changed;

    // Zero unless the end may resume.
    private long waitNanos;
    private @Nullable PathNotice ending;
    private long endsAt = SendBuffer.NEVER;
    // Whether nothing has arrived yet on a circuit that replaced another.
    private boolean greeting;
    private @Nullable PathNotice due;
    // Whether one of the two applications has aborted the connection.
    private boolean aborted;
    private long helloAt = SendBuffer.NEVER;
    private long stalledAt = SendBuffer.NEVER;
    // It doubles with each resume for a stall, so that an overloaded peer does not get ever more of them.
    private long patience = FIRST_TIMEOUT;

    CircuitPath(CircuitId id, CircuitEnd.Fabric fabric, boolean initiator) {
        this.id = id;
        this.fabric = fabric;
        this.initiator = initiator;
    }

    /** The present circuit, or the last one. */
    CircuitId id() {
        return id;
    }

    CircuitEnd.@Nullable Fabric fabric() {
        return fabric;
    }

    PathCondition condition() {
        return condition;
    }

    void allowResume(long wait) {
        waitNanos = wait;
        changed = true;
    }

    boolean mayResume() {
        return waitNanos > 0 && ending == null;
    }

    /** Whether a notice has ended the connection for another reason than lost access, such as the other end's abort. */
    boolean wasEnded() {
        return ending == PathNotice.ENDED;
    }

    long waitNanos() {
        return mayResume() ? waitNanos : 0;
    }

    /** A host is silent on a new circuit until the dialer is known to have it, because routers would drop its payloads. */
    boolean carries() {
        return fabric != null && (initiator || !greeting);
    }

    /** @return whether the dialer has just greeted this host */
    boolean greeted() {
        if (!initiator && greeting) {
            greeting = false;
            become(PathCondition.WORKING);
        }
        return !initiator;
    }

    /** @param mayGoDirect such an end must not wait for an unroute, even if it cannot resume */
    void endsWithCircuit(PathNotice why, boolean mayGoDirect, long now) {
        ending = ending == PathNotice.ACCESS_LOST ? ending : why;
        if (waitNanos > 0 || (mayGoDirect && why == PathNotice.ACCESS_LOST)) {
            endsAt = Math.min(endsAt, why == PathNotice.ACCESS_LOST ? now : now + UNROUTE_WITHIN);
        }
    }

    /** Leaves a circuit that has ended without an unroute. Returns how, or null if it is not time for that. */
    @Nullable
    CircuitClosed leaveIfEnded(long now) {
        if (now < endsAt) {
            return null;
        }
        String why = ending == PathNotice.ACCESS_LOST
                ? "one end has lost access"
                : aborted ? "the other end has aborted the connection" : "the circuit has ended";
        leave(new CircuitClosed(CircuitClosed.Cause.LOCAL, why));
        return new CircuitClosed(CircuitClosed.Cause.UNROUTED, why);
    }

    /** The other end has all data of an application that aborts, so neither waits for the unroute. */
    void abort(long now) {
        aborted = true;
        endsAt = now;
    }

    void heard(CircuitId on) {
        if (greeting) {
            if (!initiator || !on.equals(id)) {
                return;
            }
            greeting = false;
            helloAt = SendBuffer.NEVER;
        }
        stalledAt = SendBuffer.NEVER;
        if (condition == PathCondition.STALLED) {
            become(PathCondition.WORKING);
        }
    }

    /** Something was sent that the other end must answer. */
    void expectAnswer(long now, long roundTrip) {
        if (stalledAt == SendBuffer.NEVER && condition == PathCondition.WORKING && mayResume()) {
            stalledAt = now + Math.max(initiator ? patience : MAX_TIMEOUT, 4 * roundTrip);
        }
    }

    /** The way from the host has gone silent. A dialer that only receives would not notice that by itself. */
    void stall() {
        if (initiator && condition == PathCondition.WORKING && mayResume()) {
            become(PathCondition.STALLED);
        }
    }

    void expectNothing() {
        stalledAt = SendBuffer.NEVER;
    }

    void move() {
        if (mayResume() && (condition == PathCondition.WORKING || condition == PathCondition.STALLED)) {
            become(PathCondition.MOVING);
            due = initiator ? due : PathNotice.MOVE;
        }
    }

    /** Leaves the circuit, and waits for another. */
    void lose(PathCondition lost, CircuitClosed how) {
        leave(how);
        become(lost);
    }

    void replace(CircuitId newId, CircuitEnd.Fabric newFabric, long now) {
        if (condition == PathCondition.STALLED) {
            patience = Math.min(MAX_TIMEOUT, 2 * patience);
        }
        leave(new CircuitClosed(CircuitClosed.Cause.LOCAL, "the connection has moved to another circuit"));
        id = newId;
        fabric = newFabric;
        greeting = true;
        helloAt = initiator ? now : SendBuffer.NEVER;
        become(initiator ? PathCondition.WORKING : PathCondition.LOST);
        onTime(now);
    }

    private void leave(CircuitClosed how) {
        if (fabric != null) {
            left = left == null ? new ArrayList<>(1) : left;
            left.add(new Left(fabric, how));
        }
        fabric = null;
        due = null;
        helloAt = SendBuffer.NEVER;
        stalledAt = SendBuffer.NEVER;
    }

    void closed(CircuitClosed how) {
        // The other end sees a close in good order in the payloads. Any other would look like a lost path.
        boolean unnoticed = how.cause() != CircuitClosed.Cause.FINISHED && how.cause() != CircuitClosed.Cause.UNROUTED;
        due = unnoticed && (mayResume() || aborted) && fabric != null ? PathNotice.ENDED : null;
        become(ending == PathNotice.ACCESS_LOST ? PathCondition.ACCESS_LOST : PathCondition.CLOSED);
    }

    private void become(PathCondition next) {
        changed |= waitNanos > 0 && condition != next;
        condition = next;
    }

    @Nullable
    Message takeNotice() {
        PathNotice next = due;
        due = null;
        return next == null
                ? null
                : next.toMessage(id, initiator, aborted ? PathNotice.ABORTED : ByteString.emptyByteString());
    }

    boolean takeChange() {
        boolean was = changed;
        changed = false;
        return was;
    }

    List<Left> takeLeft() {
        List<Left> all = left == null ? List.of() : left;
        left = null;
        return all;
    }

    long nextDeadline() {
        return Math.min(endsAt, Math.min(helloAt, stalledAt));
    }

    void onTime(long now) {
        if (now >= helloAt) {
            due = PathNotice.HELLO;
            helloAt = now + HELLO_EVERY;
            expectAnswer(now, 0);
        }
        if (now >= stalledAt) {
            stalledAt = SendBuffer.NEVER;
            if (condition != PathCondition.WORKING || !mayResume()) {
                return;
            }
            if (initiator) {
                become(PathCondition.STALLED);
            } else {
                // A host cannot dial. A dialer that lives learns of the close, and one that is gone times out.
                lose(PathCondition.LOST, new CircuitClosed(CircuitClosed.Cause.LOCAL, "the dialer does not answer"));
            }
        }
    }
}
