package io.zitipekko.api.management.identity;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.api.http.Json;
import io.zitipekko.api.http.RequestContext;
import io.zitipekko.api.http.answer.ApiErrors;
import io.zitipekko.api.management.entity.Fields;
import io.zitipekko.api.management.entity.ManagementContext;
import io.zitipekko.transport.refusal.PlainText;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * A request to undo a revocation, or to end an identity's logins. The credentials that it leaves out are removed first, so they never work in between.
 *
 * @param without their ids
 */
record Restoration(Set<String> without, boolean dryRun) {
    static Restoration of(RequestContext request) {
        Fields<Person> fields = Fields.create(request.jsonObject());
        return new Restoration(
                Set.copyOf(fields.texts("without", person -> List.of())),
                fields.bool("dryRun", person -> false, false));
    }

    /** Completes with the credentials, as they were before the change. */
    CompletionStage<ObjectNode> run(
            ManagementContext context,
            RequestContext request,
            Function<ModelView, List<Credentials.Credential>> credentials,
            Function<ModelView, List<Change>> undo) {
        ObjectNode answer = json(checked(credentials.apply(context.model().view())));
        if (dryRun) {
            return CompletableFuture.completedStage(answer);
        }
        return leaveOut(context, request, credentials)
                .thenCompose(removed -> context.writes().derived(request.author(), undo))
                .thenApply(undone -> answer);
    }

    CompletionStage<?> leaveOut(
            ManagementContext context,
            RequestContext request,
            Function<ModelView, List<Credentials.Credential>> credentials) {
        return context.writes().derived(request.author(), view -> checked(credentials.apply(view)).stream()
                .filter(credential -> without.contains(credential.id()))
                .flatMap(credential -> credential.removal().stream())
                .toList());
    }

    /** A typing error must not let the thief's credential back in. */
    private List<Credentials.Credential> checked(List<Credentials.Credential> all) {
        for (String id : without) {
            if (all.stream().noneMatch(credential -> credential.id().equals(id))) {
                throw ApiErrors.couldNotValidate(
                        "without",
                        "'" + PlainText.of(id)
                                + "' is none of the credentials, so nothing was changed: --dry-run lists their ids",
                        id);
            }
        }
        return all;
    }

    ObjectNode json(List<Credentials.Credential> all) {
        ObjectNode out = Json.object();
        ArrayNode rows = out.putArray("credentials");
        all.forEach(credential -> rows.addObject()
                .put("id", credential.id())
                .put("kind", credential.kind())
                .put("name", credential.name())
                .put("since", Json.date(credential.since()))
                .put("leftOut", without.contains(credential.id())));
        return out;
    }
}
