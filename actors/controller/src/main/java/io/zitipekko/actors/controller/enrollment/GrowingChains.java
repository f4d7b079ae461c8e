package io.zitipekko.actors.controller.enrollment;

import io.zitipekko.actors.controller.login.NetworkCa;
import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Model;
import io.zitipekko.actors.model.Proposal;
import io.zitipekko.actors.model.entity.Authenticator;
import io.zitipekko.actors.model.entity.Entity.Meta;
import io.zitipekko.actors.model.type.Authenticators;
import io.zitipekko.transport.identity.Fingerprint;
import io.zitipekko.transport.identity.trust.PresentedCertificates;
import io.zitipekko.transport.logging.LogLine;
import io.zitipekko.transport.text.Explanation;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Some releases of OpenZiti's C SDK add their intermediate CA to their chain again at each token refresh, until no handshake has room
 * for it. Such a client is asked to renew its certificate, and gets the leaf alone, so that it has nothing to add. Thread-safe.
 *
 * <p>Its process keeps presenting the intermediate. After a restart it presents the leaf alone, learns that its chain is incomplete, and
 * renews to get the rest.
 */
public record GrowingChains(Model model, NetworkCa authority, InstantSource clock) {
    private static final Logger LOG = LoggerFactory.getLogger(GrowingChains.class);

    /** Marks an authenticator whose client gets the leaf alone. */
    private static final String TAG = "leafAlone";

    /** Half a day of refreshes. Other releases add a copy only at a login, and a renewal would close their connections for nothing. */
    static final int MAX_COPIES = 36;

    /** Call it at each token refresh. It does not wait, because the next refresh tries again. */
    public void notice(PresentedCertificates presented) {
        if (presented.copies() <= MAX_COPIES) {
            return;
        }
        Fingerprint leaf = Fingerprint.of(presented.chain().getFirst());
        model.view()
                .find(Authenticators.TYPE, Authenticators.BY_FINGERPRINT, leaf.hex())
                .ifPresent(before -> {
                    if (before.credential() instanceof Authenticator.Certificate current
                            && current.issuedByNetwork()
                            && current.fingerprint().equals(leaf)
                            && !before.meta().tags().containsKey(TAG)) {
                        requestRenewal(before, current);
                    }
                });
    }

    private void requestRenewal(Authenticator before, Authenticator.Certificate current) {
        Instant now = clock.instant();
        Map<String, Object> tags = new HashMap<>(before.meta().tags());
        tags.put(TAG, true);
        Authenticator after = new Authenticator(
                before.id(),
                before.meta().updated(now, tags),
                before.identityId(),
                current.withExtendRequest(Objects.requireNonNullElse(
                        current.extendRequest(), new Authenticator.ExtendRequest(now, false))));
        model.propose(new Proposal(
                        List.of(new Change.Put<>(Authenticators.TYPE, after, before)), Proposal.Author.CONTROLLER))
                .whenComplete((_, failure) -> LogLine.info(LOG)
                        .identity(before.identityId())
                        .log(
                                "identity {} has a certificate chain that keeps growing: {}",
                                before.identityId(),
                                failure == null ? "asked it to renew" : "retrying later: " + Explanation.of(failure)));
    }

    /** Whether a renewal leaves out the intermediates. In a cluster, the client may not have this controller's yet. */
    boolean getsLeafAlone(Authenticator authenticator, PresentedCertificates presented) {
        return authenticator.meta().tags().containsKey(TAG)
                && presented.chain().contains(authority.signing().certificate());
    }

    /** For a client that gets its whole chain, which may then grow again. */
    static Meta unmarked(Meta meta, Instant now) {
        Map<String, Object> tags = new HashMap<>(meta.tags());
        tags.remove(TAG);
        return meta.updated(now, tags);
    }
}
