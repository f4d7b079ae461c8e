package io.zitipekko.api.client;

import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Proposal;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.policy.verdict.Verdicts;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.people.Devices;
import io.zitipekko.api.http.RequestContext;
import io.zitipekko.api.http.answer.ApiErrors;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What a person's device may change about itself, once it has proved its key. */
final class OwnDevice {
    private static final Logger LOG = LoggerFactory.getLogger(OwnDevice.class);
    private static final int MAX_HOST_LENGTH = 255;

    private final ClientContext context;

    OwnDevice(ClientContext context) {
        this.context = context;
    }

    /**
     * A tunneler that keeps running does not log in to the network again, so a renewal reports the host name. This never
     * fails, because the renewal has succeeded, and the next one reports the name again.
     */
    CompletionStage<?> reportHost(Identity device, RequestContext request) {
        String given = request.parameter("host").orElse("");
        String host = given.substring(0, Math.min(given.length(), MAX_HOST_LENGTH));
        Identity before = context.view().get(Identities.TYPE, device.id()).orElse(device);
        if (host.isEmpty() || host.equals(before.envInfo().get("hostname"))) {
            return CompletableFuture.completedStage(null);
        }
        Map<String, Object> machine = new HashMap<>(before.envInfo());
        machine.put("hostname", host);
        Identity after = before.withInfo(machine, before.sdkInfo())
                .withMeta(before.meta().touched(now()));
        return propose(List.of(new Change.Put<>(Identities.TYPE, after, before)), device, request)
                .exceptionally(failure -> {
                    LOG.debug("could not store the host name of identity {}", device.id(), failure);
                    return null;
                });
    }

    /** A revoked device stays, so that whoever has stolen it cannot erase it. */
    CompletionStage<?> remove(Identity device, RequestContext request) {
        if (Devices.owner(context.view(), device.id()).isEmpty()
                || Verdicts.ofNextLogin(context.view(), device.id(), now()).isDisabled()) {
            throw ApiErrors.canNotBeUpdated("only a person's device that is not revoked can remove itself");
        }
        // The put fails if an administrator has revoked the device meanwhile, which the deletion would undo.
        List<Change> changes = List.of(
                new Change.Put<>(Identities.TYPE, device, device), new Change.Delete(Identities.TYPE, device.id()));
        return propose(changes, device, request);
    }

    private Instant now() {
        return context.api().clock().instant();
    }

    private CompletionStage<?> propose(List<Change> changes, Identity device, RequestContext request) {
        Proposal.Author author = new Proposal.Author("identity", device.id().value(), device.name(), request.source());
        return context.api().model().propose(new Proposal(changes, author));
    }
}
