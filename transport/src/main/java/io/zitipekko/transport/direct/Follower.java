package io.zitipekko.transport.direct;

import io.zitipekko.transport.channel.Channel;
import io.zitipekko.transport.secret.SessionKeys;
import io.zitipekko.transport.verified.VerifiedPeer;
import io.zitipekko.transport.xgress.end.CircuitClosed;
import io.zitipekko.transport.xgress.end.CircuitEnd;
import io.zitipekko.transport.xgress.end.DirectEnd;
import io.zitipekko.transport.xgress.end.PathCondition;
import java.util.Comparator;
import java.util.Objects;
import java.util.Optional;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/** Follows one connection from its dial to its close, and brings it to the {@link Pair} of its two processes. Thread-safe. */
public final class Follower {
    /** The connections that one {@link PathReport} sums up. */
    record Subject(String service, boolean hosted, String peer) {}

    /** The oldest connection with a working circuit is the most likely to outlast a search. */
    static final Comparator<Follower> BEST_CARRIER = Comparator.<Follower, Boolean>comparing(
                    connection -> connection.circuit.condition() != PathCondition.WORKING)
            .thenComparingLong(connection -> connection.since);

    final CircuitEnd circuit;
    final DirectEnd end;
    private final DirectPaths paths;
    private final boolean hosted;
    final long since = System.nanoTime();
    volatile Channel router;
    // Set once, when the connection opens.
    private volatile String service = "";
    private volatile @Nullable VerifiedPeer peer;
    private volatile @Nullable SealedNotes notes;
    // Guarded by this.
    private @Nullable Pair pair;
    private boolean ended;

    Follower(DirectPaths paths, CircuitEnd circuit, DirectEnd end, Channel router) {
        this.paths = paths;
        this.circuit = circuit;
        this.end = end;
        this.router = router;
        this.hosted = circuit.side() == CircuitEnd.Side.TERMINATOR;
    }

    /**
     * The ends have agreed on their keys.
     *
     * @param keys null without encryption. They are only read
     * @param verified the other end, if it has proved its key and a controller has confirmed it
     */
    public void opened(String name, @Nullable SessionKeys keys, Optional<VerifiedPeer> verified) {
        service = name;
        peer = verified.orElse(null);
        paths.opened(this);
        if (keys == null
                || verified.isEmpty()
                || !paths.isOn()
                || !end.use().refusal().isEmpty()) {
            end.unverified(new Events());
        } else {
            SealedNotes sealed = new SealedNotes(keys, !hosted);
            notes = sealed;
            end.verified(sealed.name(), new Events());
        }
    }

    SealedNotes notes() {
        return Objects.requireNonNull(notes);
    }

    Subject subject() {
        VerifiedPeer known = peer;
        return new Subject(service, hosted, known == null ? "" : known.identityName());
    }

    /** Null if the other end takes no direct path, or the connection has ended. */
    private synchronized @Nullable Pair pair() {
        VerifiedPeer known = peer;
        if (pair == null && !ended && known != null) {
            pair = DirectPaths.process(end.use().peerOffer())
                    .map(process -> paths.join(new Pair.Key(known.identityId(), process, hosted), this))
                    .orElse(null);
        }
        return pair;
    }

    PathReport report() {
        Pair joined;
        boolean open;
        synchronized (this) {
            joined = pair;
            open = !ended;
        }
        DirectEnd.Use use = end.use();
        String whyNot = whyNot(use, joined);
        Subject subject = subject();
        return new PathReport(
                subject.service(),
                hosted,
                subject.peer(),
                open ? 1 : 0,
                open && use.direct() ? 1 : 0,
                use.directBytes(),
                use.routedBytes(),
                open && whyNot.isEmpty() && joined != null ? joined.path() : Optional.empty(),
                whyNot);
    }

    private String whyNot(DirectEnd.Use use, @Nullable Pair joined) {
        ByteString offer = use.peerOffer();
        if (!paths.isOn()) {
            return "this end has direct paths turned off";
        } else if (peer == null) {
            // Such a dial gets no verdict, which is no sign of an old network.
            return "the connection is not verified";
        } else if (!use.refusal().isEmpty()) {
            return use.refusal();
        } else if (DirectPaths.DECLINED.equals(offer)) {
            return "the other end has direct paths turned off";
        } else if (offer != null && DirectPaths.process(offer).isEmpty()) {
            return "the other end takes no direct paths: it is an older release, or a trial of 'explain'";
        } else if (joined == null) {
            return PathReport.TOO_YOUNG;
        }
        return use.obstacle().isEmpty() ? joined.whyNot() : use.obstacle();
    }

    private final class Events implements DirectEnd.Listener {
        @Override
        public void onWanted() {
            Pair joined = pair();
            if (joined != null) {
                joined.serve(Follower.this);
            }
        }

        @Override
        public void onNote(ByteString body) {
            Pair joined = pair();
            if (joined != null) {
                notes().open(body).ifPresent(note -> joined.onNote(Follower.this, note));
            }
        }

        @Override
        public void onEnded(CircuitClosed how) {
            Pair joined;
            synchronized (Follower.this) {
                ended = true;
                joined = pair;
            }
            paths.ended(Follower.this);
            if (joined != null) {
                joined.leave(Follower.this, how.cause() == CircuitClosed.Cause.UNROUTED);
            }
        }
    }
}
