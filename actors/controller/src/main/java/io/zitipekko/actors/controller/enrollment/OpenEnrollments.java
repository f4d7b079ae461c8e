package io.zitipekko.actors.controller.enrollment;

import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Model;
import io.zitipekko.actors.model.Proposal;
import io.zitipekko.actors.model.entity.Controller;
import io.zitipekko.actors.model.entity.Enrollment;
import io.zitipekko.actors.model.type.Controllers;
import io.zitipekko.actors.model.type.Enrollments;
import io.zitipekko.transport.text.Cause;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the tokens of unused enrollments valid when the controller gets a new key. Clients verify a token with the key
 * of the certificate that the controller presents (protocol/05 section 7.2). So they refuse all token files that are
 * signed with the old key. This class signs the tokens in the model again, with the same secrets. The log names the
 * enrollments whose files an administrator must hand out again. Thread-safe; nothing blocks.
 */
public final class OpenEnrollments {
    private static final Logger LOG = LoggerFactory.getLogger(OpenEnrollments.class);
    private static final int MAX_NAMED = 20;

    private final String self;
    private final Model model;
    private final EnrollmentTokens tokens;
    private final Executor signing;
    private final InstantSource clock;

    /**
     * @param self node id of this controller
     * @param signing runs the verifying and signing of tokens
     */
    public OpenEnrollments(String self, Model model, EnrollmentTokens tokens, Executor signing, InstantSource clock) {
        this.self = self;
        this.model = model;
        this.tokens = tokens;
        this.signing = signing;
        this.clock = clock;
    }

    /**
     * Signs all tokens again that clients refuse. Skips an enrollment that is used at the same time. Completes when all
     * tokens are stored, and never fails.
     */
    public CompletionStage<Void> signAnew() {
        return CompletableFuture.supplyAsync(this::refused, signing)
                .thenCompose(this::replace)
                .exceptionally(failure -> {
                    LOG.warn(
                            "could not re-sign enrollment tokens with the controller's new key, so"
                                    + " clients will refuse them: {}",
                            Cause.text(failure));
                    return null;
                });
    }

    private List<Enrollment> refused() {
        return model.view().all(Enrollments.TYPE).stream()
                .filter(enrollment -> clock.instant().isBefore(enrollment.expiresAt()))
                .filter(enrollment -> !tokens.isAccepted(enrollment.jwt()))
                .filter(enrollment -> !byAnother(enrollment.jwt()))
                .toList();
    }

    /**
     * Another controller signs its own tokens again: clients verify them with that controller's certificate. Controllers
     * that share a certificate all try, and the first one does it.
     */
    private boolean byAnother(String jwt) {
        List<Controller> signers = tokens.keyOf(jwt)
                .map(kid -> model.view().findAll(Controllers.TYPE, Controllers.BY_KEY, kid))
                .orElse(List.of());
        return !signers.isEmpty()
                && signers.stream()
                        .noneMatch(controller -> controller.id().value().equals(self));
    }

    private CompletionStage<Void> replace(List<Enrollment> refused) {
        List<String> replaced = new ArrayList<>();
        CompletionStage<Void> done = CompletableFuture.completedStage(null);
        for (Enrollment old : refused) {
            done = done.thenComposeAsync(_ -> replace(old), signing).thenAccept(stored -> {
                if (stored) {
                    replaced.add(named(old));
                }
            });
        }
        return done.thenRun(() -> tell(replaced));
    }

    private CompletionStage<Boolean> replace(Enrollment old) {
        Enrollment signed = old.withJwt(tokens.issueAgain(old, model.view()), clock.instant());
        return model.propose(new Proposal(
                        List.of(new Change.Put<>(Enrollments.TYPE, signed, old)), Proposal.Author.CONTROLLER))
                .handle((_, failure) -> {
                    if (failure != null) {
                        LOG.debug("could not re-sign the token of enrollment {}: {}", old.id(), Cause.text(failure));
                    }
                    return failure == null;
                });
    }

    private static String named(Enrollment enrollment) {
        return enrollment.identityId() != null
                ? "identity " + enrollment.identityId()
                : "router " + enrollment.routerId();
    }

    private static void tell(List<String> replaced) {
        if (!replaced.isEmpty()) {
            int more = replaced.size() - MAX_NAMED;
            LOG.warn(
                    "the signing key has changed, so clients will refuse the tokens already distributed"
                            + " for {} pending enrollments: distribute the new tokens (see 'edge list enrollments"
                            + " -j') to {}{}",
                    replaced.size(),
                    String.join(", ", replaced.subList(0, Math.min(replaced.size(), MAX_NAMED))),
                    more > 0 ? " and " + more + " more" : "");
        }
    }
}
