package io.zitipekko.actors.controller.identity;

import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.EntityType;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.Entity;
import io.zitipekko.actors.model.id.ApiSessionId;
import io.zitipekko.actors.model.id.EntityId;
import io.zitipekko.actors.model.type.registry.Orphans;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * One period in which this controller leads. The deletions that it has not written yet are dropped when it is over.
 *
 * @param reschedule makes the sweeper compute the deadline of a session again
 */
record LeaderTerm(Consumer<ApiSessionId> reschedule, ActorRef<BatchWriter.Command> deletions) {
    /**
     * Deletes an entity in one of the next batches, unless its access has been restored by then. Leaves the dependants
     * of deleted entities to the {@code OrphanReaper}.
     */
    <E extends Entity> void close(EntityType<E> type, EntityId id, BiPredicate<ModelView, E> lost) {
        deletions.tell(new BatchWriter.Write(
                id,
                view -> Orphans.standing(view, type, id)
                                .filter(entity -> lost.test(view, entity))
                                .isPresent()
                        ? List.of(new Change.Delete(type, id))
                        : List.of()));
    }
}
