package io.zitipekko.actors.model.type;

import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Entities;
import io.zitipekko.actors.model.EntityType;
import io.zitipekko.actors.model.entity.Controller;
import io.zitipekko.actors.model.entity.Entity;
import io.zitipekko.actors.model.entity.HistoryLoss;
import io.zitipekko.actors.model.id.ControllerId;
import io.zitipekko.actors.model.id.EntityId;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The entity type of the records that were lost with a controller, or by a restore. */
public final class HistoryLosses {
    /** Each login and each dial asks whether there is one. */
    static final EntityType.Key<HistoryLoss> UNCONFIRMED =
            new EntityType.Key<>("unconfirmed", Restores::unconfirmedKey);

    public static final EntityType<HistoryLoss> TYPE = EntityType.named(
                    "history-losses", HistoryLoss.class, ControllerId::new)
            .key(UNCONFIRMED)
            .build();

    /** On the controller's own entry, because the leader removes it, and may be another one by then. */
    private static final String HANDED_OVER = "historyHandedOverAt";

    /** If the removal does not follow, the controller may take over older records of another one. */
    private static final Duration HANDOVER_COUNTS_FOR = Duration.ofMinutes(2);

    private HistoryLosses() {}

    /** Notes that another controller has this one's records up to a time. */
    public static Change handedOver(Controller controller, Instant at) {
        Entity.Meta meta = controller.meta();
        Entity.Meta noted =
                new Entity.Meta(meta.createdAt(), meta.updatedAt(), Map.of(HANDED_OVER, at.toString()), false);
        return new Change.Put<>(Controllers.TYPE, controller.withMeta(noted), controller);
    }

    static Change ofRemoved(Controller controller, Instant now) {
        return new Change.Put<>(TYPE, of(controller, now), null);
    }

    private static HistoryLoss of(Controller controller, Instant now) {
        String name = controller.id().value();
        Instant handedOver = Optional.ofNullable(controller.meta().tags().get(HANDED_OVER))
                .map(text -> Instant.parse(text.toString()))
                .filter(at -> at.plus(HANDOVER_COUNTS_FOR).isAfter(now))
                .orElse(null);
        String id = now.toEpochMilli() + "-" + name;
        return new HistoryLoss(
                new ControllerId(id.substring(0, Math.min(id.length(), EntityId.MAX_LENGTH))),
                Entity.Meta.created(now, Map.of()),
                name,
                handedOver);
    }

    /**
     * Those of removed controllers, also of those that were removed before this type existed.
     *
     * @param members of the Raft log. The model learns of a removal some seconds later, also after a recovery
     */
    public static List<HistoryLoss> all(Entities entities, Set<String> members, Instant now) {
        List<HistoryLoss> losses = new ArrayList<>(entities.all(TYPE));
        losses.removeIf(Restores::isOne);
        Set<String> named = losses.stream().map(HistoryLoss::controller).collect(Collectors.toSet());
        entities.all(RemovedControllers.TYPE).stream()
                .filter(removed -> !named.contains(removed.id().value()))
                .forEach(removed -> losses.add(new HistoryLoss(
                        removed.id(), removed.meta(), removed.id().value(), null)));
        entities.all(Controllers.TYPE).stream()
                .filter(controller -> !members.contains(controller.id().value()))
                .forEach(controller -> losses.add(of(controller, now)));
        return losses;
    }
}
