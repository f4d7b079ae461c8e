package io.zitipekko.actors.controller.raft;

import io.zitipekko.actors.model.Model;
import io.zitipekko.actors.model.Proposal;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/**
 * What the first start after a restore does to keep ended access ended.
 *
 * @param proposals each is derived from the state that those before it leave
 * @param reasons why an administrator must confirm the restore; empty if nobody must
 */
public record RestorePlan(List<Proposal> proposals, List<String> reasons) {
    public RestorePlan {
        proposals = List.copyOf(proposals);
        reasons = List.copyOf(reasons);
    }

    CompletionStage<?> carryOut(Model model, Executor executor) {
        CompletionStage<?> done = CompletableFuture.completedStage(null);
        for (Proposal proposal : proposals) {
            done = done.thenComposeAsync(_ -> model.propose(proposal), executor);
        }
        return done;
    }
}
