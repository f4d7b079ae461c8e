package io.zitipekko.actors.controller.raft;

import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Model;
import io.zitipekko.actors.model.Proposal;
import io.zitipekko.actors.model.type.ApiSessions;
import io.zitipekko.actors.model.type.Revocations;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/** Ends all logins after a restore, because the backup lacks the revocations since. A controller does this before it serves. */
final class RestoredLogins {
    private static final int SESSIONS_AT_ONCE = 250;

    private RestoredLogins() {}

    /** It can be repeated after a failure. */
    static CompletionStage<Void> end(Model model, Instant now, Executor executor) {
        List<Change> revocations = Revocations.ofAll(model.view(), now);
        return revocations.isEmpty()
                ? deleteSessions(model, executor)
                : model.propose(new Proposal(revocations, Proposal.Author.CONTROLLER))
                        .thenComposeAsync(revoked -> deleteSessions(model, executor), executor);
    }

    private static CompletionStage<Void> deleteSessions(Model model, Executor executor) {
        List<Change> some = model.view().all(ApiSessions.TYPE).stream()
                .limit(SESSIONS_AT_ONCE)
                .<Change>map(session -> new Change.Delete(ApiSessions.TYPE, session.id()))
                .toList();
        return some.isEmpty()
                ? CompletableFuture.completedStage(null)
                : model.propose(new Proposal(some, Proposal.Author.CONTROLLER))
                        .thenComposeAsync(deleted -> deleteSessions(model, executor), executor);
    }
}
