package io.zitipekko.sdk.watch;

import io.zitipekko.sdk.Internal;
import io.zitipekko.sdk.ZitiException;
import io.zitipekko.sdk.auth.EdgeRouterDetail;
import io.zitipekko.sdk.edge.EdgeChannels;
import io.zitipekko.sdk.edge.Urgency;
import io.zitipekko.sdk.login.LoginException;
import io.zitipekko.sdk.session.ServiceCatalog;
import io.zitipekko.sdk.session.SessionKeeper;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.text.GoDuration;
import io.zitipekko.transport.text.RefusalCode;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Finds out on request whether an identity can use the network now. Thread-safe; nothing blocks. */
@Internal
public record Reachability(SessionKeeper keeper, ServiceCatalog catalog, EdgeChannels channels, Duration probeTimeout) {
    /** For each of the two questions. A user waits for the result. */
    private static final Duration TIMEOUT = Duration.ofSeconds(4);

    /** Asks a controller, and then a router. Completes with the reason if one does not serve the identity. Never fails. */
    public CompletionStage<Optional<String>> problem() {
        // After a refused login, further ones would only lock the identity.
        return inTime(keeper.refusal()
                        .map(CompletableFuture::<List<EdgeRouterDetail>>failedStage)
                        .orElseGet(catalog::edgeRouters))
                .thenCompose(this::atRouter)
                .exceptionally(failure -> Optional.of(
                        ZitiException.unwrapped(failure) instanceof LoginException refused
                                ? "login refused: " + refused.detail()
                                : "no controller is reachable: " + reason(failure)));
    }

    private CompletionStage<Optional<String>> atRouter(List<EdgeRouterDetail> routers) {
        if (routers.isEmpty()) {
            // Whoever may only ask for access gets the routers with the grant.
            return inTime(catalog.services())
                    .thenApply(services -> services.isEmpty()
                            ? Optional.empty()
                            : Optional.of("no edge router policy gives this identity a router"));
        }
        return inTime(keeper.session()
                        .thenCompose(session -> channels.best(session, routers, Urgency.AWAITED))
                        .thenCompose(channel -> channel.probe(probeTimeout)))
                .handle((answered, failure) -> failure == null && answered
                        ? Optional.empty()
                        : Optional.of("no router is reachable: "
                                + (failure == null ? "the connection was lost" : reason(failure))));
    }

    /** On a copy, because others may wait for the same stage. */
    private static <T> CompletionStage<T> inTime(CompletionStage<T> question) {
        return question.thenApply(answer -> answer)
                .toCompletableFuture()
                .orTimeout(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    }

    private static String reason(Throwable failure) {
        return ZitiException.unwrapped(failure) instanceof TimeoutException
                ? RefusalCode.NO_RESPONSE.phrase() + GoDuration.text(TIMEOUT) + ": check this machine's network"
                : Explanation.of(failure);
    }
}
