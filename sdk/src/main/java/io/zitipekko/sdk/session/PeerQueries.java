package io.zitipekko.sdk.session;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.sdk.Internal;
import io.zitipekko.sdk.ZitiException;
import io.zitipekko.sdk.auth.ApiException;
import io.zitipekko.transport.identity.pem.Pem;
import io.zitipekko.transport.text.Cause;
import io.zitipekko.transport.verified.LocalEnd;
import io.zitipekko.transport.verified.PeerQuery;
import io.zitipekko.transport.verified.VerifiedPeer;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.ActorSystem;

/** Asks the controllers about the other ends of verified connections. */
@Internal
public final class PeerQueries {
    private final ControllerClient client;
    private final SessionKeeper keeper;

    private PeerQueries(ControllerClient client, SessionKeeper keeper) {
        this.client = client;
        this.keeper = keeper;
    }

    /** The logged-in identity as an end of verified connections. */
    public static LocalEnd localEnd(ActorSystem system, ControllerClient client, SessionKeeper keeper) {
        return new LocalEnd(
                keeper::certificate,
                new PeerQueries(client, keeper)::ask,
                system.dispatchers().lookup(LocalEnd.DISPATCHER),
                System::nanoTime);
    }

    private CompletionStage<Optional<VerifiedPeer>> ask(PeerQuery query) {
        ObjectNode body = JsonNodeFactory.instance
                .objectNode()
                .put("type", query.hosts() ? "Bind" : "Dial")
                .put("instance", query.instance());
        if (query.chain().isEmpty()) {
            body.put("unproved", true).put("trial", query.voucher()).put("router", query.router());
        } else {
            body.put("certificate", Pem.write(query.chain())).put("identityId", query.identity());
        }
        return keeper.authenticated(session ->
                        client.post("/services/" + query.serviceId() + "/verify-peer", body, session.token()))
                .handle((data, failure) -> {
                    if (failure != null) {
                        Throwable cause = ZitiException.unwrapped(failure);
                        boolean unknown =
                                cause instanceof ApiException api && (api.status() == 404 || api.status() == 405);
                        throw new ZitiException(
                                unknown
                                        ? "the controller is OpenZiti's, or this identity has lost the service"
                                        : Cause.text(cause),
                                cause);
                    }
                    return data.path("allowed").asBoolean(false)
                            ? Optional.of(new VerifiedPeer(
                                    data.path("identityId").asText(),
                                    data.path("identityName").asText()))
                            : Optional.empty();
                });
    }
}
