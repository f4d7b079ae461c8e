package io.zitipekko.api.fabric;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.actors.model.EntityType;
import io.zitipekko.actors.model.Model;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.Reference;
import io.zitipekko.actors.model.entity.Entity;
import io.zitipekko.actors.model.type.registry.EntityTypes;
import io.zitipekko.actors.model.type.registry.Orphans;
import io.zitipekko.api.http.ApiHandler;
import io.zitipekko.api.http.ApiRoutes;
import io.zitipekko.api.http.Json;
import io.zitipekko.api.http.RequestContext;
import io.zitipekko.api.http.answer.ApiError;
import io.zitipekko.api.http.answer.ApiResponse;
import io.zitipekko.api.http.caller.Access;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.thread.Background;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Checks that all referenced entities exist. Repairs nothing: the model's writer refuses references to missing entities, so a finding is a defect of
 * the program.
 */
public final class DataIntegrityRoutes {
    private static final int MAX_FINDINGS = 1000;

    private final Model model;
    private final AtomicBoolean running = new AtomicBoolean();
    private final AtomicReference<@Nullable Check> last = new AtomicReference<>();

    /** @param error the reason why the check did not finish; null if it did */
    private record Check(
            Instant started,
            Instant ended,
            List<String> findings,
            boolean tooMany,
            @Nullable String error) {}

    public DataIntegrityRoutes(Model model) {
        this.model = model;
    }

    public void addTo(ApiRoutes.Builder routes) {
        routes.post("database/check-data-integrity", Access.ADMIN, ApiHandler.direct(this::check))
                .post("database/fix-data-integrity", Access.ADMIN, ApiHandler.direct(this::check))
                .get("database/data-integrity-results", Access.ADMIN, ApiHandler.direct(this::results));
    }

    /**
     * Answers at once and searches on a thread outside the request handlers. Needs no lock, because a view of the model never changes.
     */
    private ApiResponse check(RequestContext request) {
        if (!running.compareAndSet(false, true)) {
            throw ApiError.of("RATE_LIMITED", 429, "A data integrity check is running");
        }
        ModelView view = model.view();
        Background.THREADS.execute(() -> check(view, request.now()));
        return ApiResponse.empty().withStatus(202);
    }

    private void check(ModelView view, Instant started) {
        try {
            List<String> findings = findings(view);
            last.set(new Check(started, Instant.now(), findings, findings.size() >= MAX_FINDINGS, null));
        } catch (RuntimeException e) {
            last.set(new Check(started, Instant.now(), List.of(), false, Explanation.of(e)));
        } finally {
            running.set(false);
        }
    }

    static List<String> findings(ModelView view) {
        List<String> findings = new ArrayList<>();
        EntityTypes.all().forEach(type -> check(type, view, findings));
        return findings;
    }

    private static <E extends Entity> void check(EntityType<E> type, ModelView view, List<String> findings) {
        for (Reference<E> reference : type.references()) {
            EntityType<?> target = reference.target().get();
            for (E entity : view.all(type)) {
                for (String id : reference.key().of().apply(entity)) {
                    if (findings.size() < MAX_FINDINGS
                            && view.get(target, target.idOf().apply(id)).isEmpty()
                            // The remains of a deleted entity are removed little by little.
                            && Orphans.stands(view, type, entity)) {
                        findings.add(type + " '" + entity.id() + "': "
                                + reference.key().name() + " refers to " + target + " '" + id
                                + "', which does not exist");
                    }
                }
            }
        }
    }

    private ApiResponse results(RequestContext request) {
        @Nullable Check check = last.get();
        ObjectNode data = Json.object();
        data.put("inProgress", running.get())
                .put("fixingErrors", false)
                .put("tooManyErrors", check != null && check.tooMany());
        data.put("startTime", check == null ? null : Json.date(check.started()));
        data.put("endTime", check == null ? null : Json.date(check.ended()));
        data.put("error", check == null ? null : check.error());
        ArrayNode results = data.putArray("results");
        List<String> findings = check == null ? List.of() : check.findings();
        findings.forEach(
                finding -> results.addObject().put("description", finding).put("fixed", false));
        if (findings.isEmpty()) {
            data.putNull("results");
        }
        ObjectNode out = Json.object();
        out.set("data", data);
        out.putObject("meta")
                .putObject("pagination")
                .put("limit", -1)
                .put("offset", 0)
                .put("totalCount", findings.size());
        return ApiResponse.json(200, out);
    }
}
