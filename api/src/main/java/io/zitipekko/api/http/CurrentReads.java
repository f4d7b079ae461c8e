package io.zitipekko.api.http;

import io.zitipekko.actors.controller.cluster.ControllerCluster;
import io.zitipekko.actors.controller.cluster.QuorumRounds;
import io.zitipekko.actors.model.Model;
import io.zitipekko.api.http.answer.ApiError;
import io.zitipekko.api.http.caller.Caller;
import io.zitipekko.transport.staleness.StaleHeaders;
import io.zitipekko.transport.text.Reason;
import io.zitipekko.transport.thread.Timers;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** Holds a request until this controller has all committed changes, or refuses it, so that its client asks another one. Thread-safe. */
record CurrentReads(Model model, ControllerCluster cluster, Timers timers, QuorumRounds sharedRounds) {
    /** Outlasts an election. */
    private static final Duration MAX_WAIT = Duration.ofSeconds(6);

    private static final Duration PAUSE = Duration.ofMillis(100);

    CurrentReads(Model model, ControllerCluster cluster, Timers timers) {
        this(model, cluster, timers, new QuorumRounds(cluster, timers));
    }

    /** Call it before the request's token is checked, because a controller that is cut off may not know that token. */
    void refuseIfCutOff() {
        if (cluster.staleness().isPresent() && model.fault().isPresent()) {
            throw refusal();
        }
    }

    /** Only an administrator's request makes it ask a quorum, so that others cannot keep the leader busy. */
    CompletionStage<Void> await(Optional<Caller> caller) {
        boolean asksQuorum =
                caller.filter(Caller::admin).isPresent() && cluster.members().size() > 1;
        return await(asksQuorum ? cluster::confirmCurrent : () -> CompletableFuture.completedStage(true));
    }

    /**
     * Waits for what other members know of the caller's token. Without a quorum it refuses a change, and lets a read go on,
     * as it does for a revocation that it cannot know. Only an administrator gets a round of their own.
     */
    CompletionStage<?> awaitNewsOf(Caller caller, boolean reads) {
        Supplier<CompletionStage<Boolean>> quorum =
                caller.admin() ? cluster::confirmCurrent : sharedRounds::confirmCurrent;
        if (!reads) {
            return await(quorum);
        }
        return cluster.staleness().isEmpty() ? quorum.get() : CompletableFuture.completedStage(false);
    }

    private CompletionStage<Void> await(Supplier<CompletionStage<Boolean>> quorum) {
        return await(quorum, System.nanoTime() + MAX_WAIT.toNanos());
    }

    private CompletionStage<Void> await(Supplier<CompletionStage<Boolean>> quorum, long deadline) {
        refuseIfCutOff();
        return (cluster.staleness().isEmpty() ? quorum.get() : CompletableFuture.completedStage(false))
                .thenCompose(current -> {
                    if (current) {
                        return CompletableFuture.completedStage(null);
                    }
                    if (System.nanoTime() - deadline > 0) {
                        throw refusal();
                    }
                    return CompletableFuture.completedStage(deadline)
                            .thenComposeAsync(same -> await(quorum, same), timers.inlineAfter(PAUSE));
                });
    }

    private ApiError refusal() {
        Reason reason = Reason.Code.NOTHING_CHANGED.with(
                "controller '" + cluster.self() + "' may be out of date, because it "
                        + cluster.staleness().orElse("reaches no quorum")
                        + ". A quorum is needed, so a majority of the controllers must be running and connected to each other");
        return ApiError.of(StaleHeaders.REFUSAL, 503, reason.text()).coded(reason);
    }
}
