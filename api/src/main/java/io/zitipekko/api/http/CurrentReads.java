package io.zitipekko.api.http;

import io.zitipekko.actors.controller.cluster.ControllerCluster;
import io.zitipekko.actors.model.Model;
import io.zitipekko.actors.model.ModelException;
import io.zitipekko.api.http.answer.ApiError;
import io.zitipekko.api.http.caller.Caller;
import io.zitipekko.transport.staleness.StaleHeaders;
import io.zitipekko.transport.thread.Timers;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Holds a request until this controller has all committed changes, or refuses it, so that its client asks another one. Thread-safe. */
record CurrentReads(Model model, ControllerCluster cluster, Timers timers) {
    /** Outlasts an election. */
    private static final Duration LONGEST_WAIT = Duration.ofSeconds(6);

    private static final Duration PAUSE = Duration.ofMillis(100);

    /** Call it before the request's token is checked, because a controller that is cut off may not know that token. */
    void refuseIfCutOff() {
        if (cluster.staleness().isPresent() && model.fault().isPresent()) {
            throw refusal();
        }
    }

    /** Only an administrator's request makes it ask a quorum, so that others cannot keep the leader busy. */
    CompletionStage<Void> await(Optional<Caller> caller) {
        return await(
                caller.filter(Caller::admin).isPresent() && cluster.members().size() > 1,
                System.nanoTime() + LONGEST_WAIT.toNanos());
    }

    private CompletionStage<Void> await(boolean asksQuorum, long deadline) {
        refuseIfCutOff();
        boolean seemsCurrent = cluster.staleness().isEmpty();
        return (seemsCurrent && asksQuorum ? cluster.confirmCurrent() : CompletableFuture.completedStage(seemsCurrent))
                .thenCompose(current -> {
                    if (current) {
                        return CompletableFuture.completedStage(null);
                    }
                    if (System.nanoTime() - deadline > 0) {
                        throw refusal();
                    }
                    return CompletableFuture.completedStage(deadline)
                            .thenComposeAsync(same -> await(asksQuorum, same), timers.inlineAfter(PAUSE));
                });
    }

    private ApiError refusal() {
        return ApiError.of(
                StaleHeaders.REFUSAL,
                503,
                "controller '" + cluster.self() + "' may be out of date, because it "
                        + cluster.staleness().orElse("reaches no quorum")
                        + ". A quorum is needed, so a majority of the controllers must be running and connected to each other; "
                        + ModelException.UNTOUCHED);
    }
}
