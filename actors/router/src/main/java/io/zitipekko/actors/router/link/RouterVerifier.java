package io.zitipekko.actors.router.link;

import io.zitipekko.actors.model.id.RouterId;
import io.zitipekko.actors.router.ControllerClient;
import io.zitipekko.actors.router.ControllerPreference;
import io.zitipekko.actors.router.control.ControlMessages;
import io.zitipekko.actors.router.datamodel.KnownRouter;
import io.zitipekko.transport.channel.Lane;
import io.zitipekko.transport.channel.message.Results;
import io.zitipekko.transport.control.ControlContentType;
import io.zitipekko.transport.control.proto.VerifyRouter;
import io.zitipekko.transport.identity.Fingerprint;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * Checks whether a certificate is the enrolled one of a router. The data model usually answers at once, even without a
 * connection to a controller. A controller is asked (protocol/03 section 9.4) if the model lacks the router or has
 * another certificate, which may have been renewed a moment ago. Only the leaf is sent.
 */
public final class RouterVerifier {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final Function<RouterId, Optional<KnownRouter>> pushed;
    private final ControllerClient controllers;

    public RouterVerifier(Function<RouterId, Optional<KnownRouter>> pushed, ControllerClient controllers) {
        this.pushed = pushed;
        this.controllers = controllers;
    }

    /**
     * Completes with the reason of a refusal, or empty when the certificate is right. Fails when no controller answers.
     */
    public CompletionStage<Optional<String>> verify(RouterId router, Fingerprint leaf) {
        Optional<KnownRouter> known = pushed.apply(router);
        if (known.isPresent()) {
            if (known.get().disabled()) {
                return CompletableFuture.completedFuture(Optional.of("router " + router + " is disabled"));
            }
            if (known.get().fingerprint().equals(leaf)) {
                return CompletableFuture.completedFuture(Optional.empty());
            }
        }
        return controllers
                .request(
                        ControllerPreference.MAX_RESPONSIVE,
                        Lane.DEFAULT,
                        ControlMessages.of(
                                ControlContentType.VERIFY_ROUTER,
                                VerifyRouter.newBuilder()
                                        .setRouterId(router.value())
                                        .addFingerprints(leaf.hex())
                                        .build()),
                        TIMEOUT)
                .thenApply(answer -> Results.isSuccess(answer)
                        ? Optional.empty()
                        : Optional.of("the controller responded: " + answer.bodyText()));
    }
}
