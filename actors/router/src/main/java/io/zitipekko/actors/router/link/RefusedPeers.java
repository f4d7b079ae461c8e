package io.zitipekko.actors.router.link;

import io.zitipekko.actors.model.id.RouterId;
import io.zitipekko.actors.router.datamodel.KnownRouter;
import io.zitipekko.actors.router.datamodel.RouterDataModel;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * The peers that may no longer have links. Both the data model and message 1050 report a removed peer; the first report
 * counts. Belongs to the {@link LinkRegistry}. Not thread-safe.
 */
final class RefusedPeers {
    private static final int MAX_REMOVED = 10_000;

    private final RouterId self;
    private final Function<RouterId, Optional<KnownRouter>> known;
    /** Peers that were removed. A link that was verified before the removal may still arrive afterwards. */
    private final Set<RouterId> removed = new LinkedHashSet<>();
    /** Peers that the model has contained as enabled since a controller last reported them. */
    private final Set<RouterId> confirmed = new HashSet<>();

    RefusedPeers(RouterId self, Function<RouterId, Optional<KnownRouter>> known) {
        this.self = self;
        this.known = known;
    }

    /** Records that a peer was removed or has {@link #lostBy lost} its permission. */
    void remove(RouterId peer) {
        if (removed.size() >= MAX_REMOVED) {
            removed.remove(removed.iterator().next());
        }
        removed.add(peer);
        confirmed.remove(peer);
    }

    /** A controller reports that the peer is connected, so it has been admitted again. */
    void restore(RouterId peer) {
        removed.remove(peer);
        confirmed.remove(peer);
        look(peer);
    }

    /** Returns the peer's record in the model, and remembers that there was an enabled one. */
    private Optional<KnownRouter> look(RouterId peer) {
        Optional<KnownRouter> now = known.apply(peer);
        if (now.filter(k -> !k.disabled()).isPresent()) {
            confirmed.add(peer);
        }
        return now;
    }

    /** The model has a new record of the peer. If that is enabled, the peer has been admitted again. */
    void changed(RouterId peer) {
        if (known.apply(peer).filter(k -> !k.disabled()).isPresent()) {
            restore(peer);
        }
    }

    /**
     * Whether a new link with this peer must be closed. A peer that is missing in the model may be newer than the
     * model. A controller has verified such a peer.
     */
    boolean refuses(RouterId peer) {
        return removed.contains(peer)
                || look(peer).filter(KnownRouter::disabled).isPresent();
    }

    /**
     * Whether a change of the model ends the trust in a peer. A model without this router itself is not reliable, so it
     * ends no trust. A single change ends it only if the model has admitted the peer before: behind an old snapshot, the
     * first change of a new peer says that it was created, and only the second one that it has enrolled.
     */
    boolean lostBy(RouterDataModel.Change change, RouterId peer) {
        return change.touches(peer)
                && known.apply(self).isPresent()
                && look(peer)
                        .map(KnownRouter::disabled)
                        .orElseGet(() -> change.everything() || confirmed.contains(peer));
    }
}
