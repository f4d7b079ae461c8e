package io.zitipekko.node.controller;

import io.zitipekko.actors.controller.ControllerContext;
import io.zitipekko.actors.controller.event.EntityCountEvent;
import io.zitipekko.actors.controller.event.output.EventOutputSettings;
import io.zitipekko.actors.controller.event.output.EventSubscription;
import io.zitipekko.api.management.system.EntityCounts;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.pekko.actor.typed.ActorSystem;

/** Publishes the number of entities at each interval that an output of events asks for. */
final class EntityCountPublisher {
    private EntityCountPublisher() {}

    /** Counts until the system ends. */
    static void start(ActorSystem<?> system, ControllerContext context, List<EventOutputSettings> outputs) {
        outputs.stream()
                .flatMap(output -> output.subscriptions().stream())
                .filter(EventSubscription::countsEntities)
                .map(EventSubscription::interval)
                .distinct()
                .forEach(every -> system.scheduler()
                        .scheduleWithFixedDelay(
                                every, every, () -> publish(context, every), system.executionContext()));
    }

    private static void publish(ControllerContext context, Duration every) {
        Map<String, Integer> counts = new HashMap<>();
        EntityCounts.of(context.model().view(), context.fabric())
                .fields()
                .forEachRemaining(
                        kind -> counts.put(kind.getKey(), kind.getValue().asInt()));
        boolean leads = context.cluster().leads() || context.cluster().leader().isEmpty();
        context.events().publish(new EntityCountEvent(context.clock().instant(), every, leads, counts));
    }
}
