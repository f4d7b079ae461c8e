package io.zitipekko.actors.controller.oidc.login;

import io.zitipekko.actors.controller.session.LoginRequest;
import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Model;
import io.zitipekko.actors.model.Proposal;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.people.BrowserDevices;
import io.zitipekko.transport.logging.LogLine;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores an SDK's information about itself and its host with the identity, if it has changed. The log-in does not wait
 * for this. If several hosts share an identity, the information changes at each log-in, so it is stored at most ten times
 * in 10 minutes. Thread-safe.
 */
final class SdkInfoUpdates {
    private static final Logger LOG = LoggerFactory.getLogger(SdkInfoUpdates.class);
    private static final Duration PERIOD = Duration.ofMinutes(10);
    private static final int MAX_IN_PERIOD = 10;
    private static final int MAX_IDENTITIES = 10_000;

    private final Model model;
    private final InstantSource clock;
    /** In the order of their beginnings. */
    private final Map<IdentityId, Period> periods = new LinkedHashMap<>();

    private record Period(Instant since, int stored) {}

    SdkInfoUpdates(Model model, InstantSource clock) {
        this.model = model;
        this.clock = clock;
    }

    /** Counts a change. Returns false if the identity has had too many in this period. */
    private synchronized boolean counted(IdentityId identity, Instant now) {
        Iterator<Period> oldest = periods.values().iterator();
        while (oldest.hasNext() && !now.isBefore(oldest.next().since().plus(PERIOD))) {
            oldest.remove();
        }
        Period period = periods.get(identity);
        if (period != null && period.stored() >= MAX_IN_PERIOD) {
            return false;
        }
        if (period == null && periods.size() >= MAX_IDENTITIES) {
            periods.remove(periods.keySet().iterator().next());
        }
        periods.put(identity, period == null ? new Period(now, 1) : new Period(period.since(), period.stored() + 1));
        return true;
    }

    void tell(Identity identity, LoginRequest details) {
        // A gateway would describe its server.
        if ((details.envInfo().isEmpty() && details.sdkInfo().isEmpty())
                || BrowserDevices.isOne(model.view(), identity.id())) {
            return;
        }
        Instant now = clock.instant();
        boolean news = !details.envInfo().equals(identity.envInfo())
                || !details.sdkInfo().equals(identity.sdkInfo());
        if (!news || !counted(identity.id(), now)) {
            return;
        }
        Identity informed = identity.withInfo(details.envInfo(), details.sdkInfo())
                .withMeta(identity.meta().touched(now));
        Proposal.Author author = new Proposal.Author("identity", identity.id().value(), identity.name());
        model.propose(new Proposal(List.of(new Change.Put<>(Identities.TYPE, informed, identity)), author))
                .whenComplete((_, failure) -> {
                    if (failure != null) {
                        // The next log-in sends the information again.
                        LogLine.debug(LOG)
                                .identity(identity.id())
                                .log("could not store the SDK info of identity {}", identity.id(), failure);
                    }
                });
    }
}
