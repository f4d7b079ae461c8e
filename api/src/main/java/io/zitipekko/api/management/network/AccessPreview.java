package io.zitipekko.api.management.network;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.actors.controller.fabric.FabricDirectory;
import io.zitipekko.actors.controller.history.use.UseHistory;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.api.http.Json;
import java.time.Instant;
import java.util.Collection;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/** What a change of a few identities would do, in the words of a plan: its {@code access} and its {@code connections}. */
public record AccessPreview(FabricDirectory fabric, UseHistory history, Executor executor) {

    /** @param identities all whose access the changes concern, by their names before and after */
    public CompletionStage<ObjectNode> of(
            ModelView before, ModelView after, Collection<String> identities, Instant now) {
        AccessChanges access = new AccessChanges(new AccessMatrix.Numbers(before, after), false);
        access.compare(before, after, identities, now);
        ObjectNode report = Json.object();
        return RecentUse.addTo(
                        access.addTo(report, fabric.circuitsLost(before, after, now), before, after), history, executor)
                .thenApply(added -> report);
    }
}
