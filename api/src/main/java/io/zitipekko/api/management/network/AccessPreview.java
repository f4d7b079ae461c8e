package io.zitipekko.api.management.network;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.actors.controller.fabric.FabricDirectory;
import io.zitipekko.actors.controller.history.use.UseHistory;
import io.zitipekko.actors.model.Entities;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.Entity;
import io.zitipekko.actors.model.type.people.Subject;
import io.zitipekko.api.http.Json;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;

/** What a change for one subject would do, in the words of a plan: its {@code access} and its {@code connections}. */
public record AccessPreview(FabricDirectory fabric, UseHistory history, Executor executor) {

    /** @param subject finds the one whose access changes in either state */
    public CompletionStage<ObjectNode> of(
            ModelView before, ModelView after, Function<Entities, Optional<Subject>> subject, Instant now) {
        return ofAll(before, after, List.of(subject), now);
    }

    public CompletionStage<ObjectNode> ofAll(
            ModelView before, ModelView after, List<Function<Entities, Optional<Subject>>> subjects, Instant now) {
        AccessChanges access = new AccessChanges(new AccessMatrix.Numbers(before, after), false);
        subjects.forEach(subject -> access.compare(before, after, subject, now));
        ObjectNode report = Json.object();
        return RecentUse.addTo(access.addTo(report, fabric.circuitsLost(before, after, now), before), history, executor)
                .thenApply(added -> report);
    }

    /** Adds the identities that newly lift {@code verified: auto}. */
    public static void addLifted(ObjectNode report, ModelView before, ModelView after) {
        new LiftedVerification(before, after).addTo(report, Set.of(), false, new TimeLimit());
    }

    /** Empty unless a network file owns the entity. */
    public static Optional<String> fileWarning(Entity entity, String what) {
        return Optional.ofNullable(Ownership.file(entity)).map(file -> Ownership.undoneBy(file, what));
    }
}
