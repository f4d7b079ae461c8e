package io.zitipekko.actors.controller;

import io.zitipekko.actors.controller.cluster.ControllerCluster;
import io.zitipekko.actors.controller.event.EventBus;
import io.zitipekko.actors.model.writer.InMemoryModel;
import java.time.InstantSource;

/** For tests of other modules that need the events of a model's commits. */
public final class AuditedModel {
    private AuditedModel() {}

    public static void publishChanges(InMemoryModel model, EventBus events, InstantSource clock) {
        model.subscribe(new ModelAudit(events, clock, ControllerCluster.alone("ctrl1"), "v1"));
    }
}
