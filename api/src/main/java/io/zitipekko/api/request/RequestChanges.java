package io.zitipekko.api.request;

import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Model;
import io.zitipekko.actors.model.ModelException;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.Proposal;
import io.zitipekko.actors.model.entity.AccessRequest;
import io.zitipekko.actors.model.id.AccessRequestId;
import io.zitipekko.actors.model.type.access.AccessRequests;
import io.zitipekko.actors.model.type.access.Decider;
import io.zitipekko.actors.model.type.access.Grants;
import io.zitipekko.api.http.RequestContext;
import io.zitipekko.api.http.answer.ApiError;
import io.zitipekko.api.http.answer.ApiErrors;
import io.zitipekko.api.management.entity.Writes;
import io.zitipekko.bodies.AccessRequestBody;
import io.zitipekko.bodies.DecisionBody;
import io.zitipekko.transport.text.Cause;
import io.zitipekko.transport.text.DayDuration;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** Makes and decides access requests, for whomever a route has identified. Each result is the request as the change has left it. */
public final class RequestChanges {
    static final String REFUSED = "ACCESS_REQUEST_REFUSED";

    /** People type an id, so it is short and has no characters that look alike. It is no secret. */
    private static final String ID_CHARACTERS = "abcdefghjkmnpqrstuvwxyz23456789";

    private static final int ID_LENGTH = 8;

    private final Model model;
    private final SecureRandom random = new SecureRandom();

    public RequestChanges(Model model) {
        this.model = model;
    }

    public CompletionStage<AccessRequest> ask(
            RequestContext call, Proposal.Author author, Function<ModelView, Decider> who) {
        AccessRequestBody.Create body = call.body(AccessRequestBody.Create.class);
        Optional<Long> asked = body.durationSeconds();
        long seconds = asked.orElse(1L);
        if (seconds < 1 || seconds > Grants.MAX_DURATION.toSeconds()) {
            throw ApiError.of(
                    REFUSED,
                    400,
                    "duration '" + seconds + "s': expected 1s to " + DayDuration.text(Grants.MAX_DURATION));
        }
        AccessRequestId id = newId();
        return change(
                author,
                id,
                view -> List.of(AccessRequests.ask(
                        view,
                        id,
                        who.apply(view),
                        body.service(),
                        asked.map(Duration::ofSeconds).orElse(null),
                        body.reason(),
                        call.now())));
    }

    private AccessRequestId newId() {
        StringBuilder id = new StringBuilder();
        random.ints(ID_LENGTH, 0, ID_CHARACTERS.length()).forEach(at -> id.append(ID_CHARACTERS.charAt(at)));
        return new AccessRequestId(id.toString());
    }

    public CompletionStage<AccessRequest> decide(
            RequestContext call, Proposal.Author author, Function<ModelView, Decider> who, boolean approved) {
        AccessRequestId id = call.id("id", AccessRequestId::new);
        String comment = call.body(DecisionBody.class).comment().orElse("");
        return change(
                author,
                id,
                view -> approved
                        ? AccessRequests.approve(view, id, who.apply(view), comment, call.now())
                        : AccessRequests.deny(view, id, who.apply(view), comment, call.now()));
    }

    public CompletionStage<AccessRequest> end(
            RequestContext call, Proposal.Author author, Function<ModelView, Decider> who) {
        AccessRequestId id = call.id("id", AccessRequestId::new);
        return change(author, id, view -> AccessRequests.end(view, id, who.apply(view), call.now()));
    }

    private CompletionStage<AccessRequest> change(
            Proposal.Author author, AccessRequestId id, Function<ModelView, List<Change>> derive) {
        return CompletableFuture.completedStage(new Writes(model))
                .thenCompose(writes -> writes.derived(author, derive))
                .exceptionallyCompose(failure -> CompletableFuture.failedStage(forUsers(Cause.of(failure))))
                .thenApply(_ -> model.view()
                        .get(AccessRequests.TYPE, id)
                        .orElseThrow(() -> ApiErrors.notFound("request " + id + " was deleted meanwhile")));
    }

    /** The usual errors speak of fields and entities, which users do not know. */
    private static Throwable forUsers(Throwable failure) {
        if (!(failure instanceof ModelException refusal)) {
            return failure;
        }
        String message = String.valueOf(refusal.getMessage());
        return switch (refusal.kind()) {
            case INVALID -> ApiError.of(REFUSED, 400, message);
            case PROTECTED -> ApiError.of(REFUSED, 403, message);
            case NOT_FOUND -> ApiError.of(REFUSED, 404, message);
            case OVERLOADED -> ApiError.of(REFUSED, 429, message);
            default -> refusal;
        };
    }
}
