package io.zitipekko.node.controller;

import io.zitipekko.actors.controller.ControllerContext;
import io.zitipekko.actors.controller.cluster.ControllerCluster;
import io.zitipekko.actors.controller.event.output.EventOutput;
import io.zitipekko.actors.controller.event.output.EventOutputSettings;
import io.zitipekko.actors.controller.event.output.RunningWebhooks;
import io.zitipekko.actors.model.type.people.SsoProviders;
import io.zitipekko.config.ControllerConfig;
import io.zitipekko.node.NodeException;
import io.zitipekko.transport.text.Explanation;
import java.io.IOException;
import java.time.Clock;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/** The event outputs of a controller's config file, and its stored webhooks. Thread-safe. */
final class ControllerEvents {
    private final List<EventOutput> outputs = new CopyOnWriteArrayList<>();
    private volatile @Nullable RunningWebhooks webhooks;

    void start(ControllerConfig file, ControllerSystem controller, Clock clock) {
        ControllerContext context = controller.running().context();
        file.events().forEach(settings -> outputs.add(output(settings, file, context, clock)));
        EntityCountPublisher.start(controller.system(), context, file.events());
        webhooks = new RunningWebhooks(
                outputs,
                context.model(),
                settings -> output(settings, file, context, clock),
                RunningWebhooks.GUARD,
                controller.blocking());
    }

    RunningWebhooks webhooks() {
        return Objects.requireNonNull(webhooks, "the event outputs have not started");
    }

    void controllerStops() {
        outputs.forEach(EventOutput::controllerStops);
        webhooks().controllerStops();
    }

    void close() {
        outputs.forEach(EventOutput::close);
        Optional.ofNullable(webhooks).ifPresent(RunningWebhooks::close);
    }

    static NodeException unwritable(EventOutputSettings output, IOException cause) {
        return new NodeException("events." + output.name() + " cannot be written: " + Explanation.of(cause), cause);
    }

    private static EventOutput output(
            EventOutputSettings settings, ControllerConfig file, ControllerContext context, Clock clock) {
        ControllerCluster cluster = context.cluster();
        try {
            return EventOutput.start(
                    settings,
                    file.settings().nodeId(),
                    file.dataDir(),
                    context.events(),
                    clock,
                    () -> cluster.leader().map(cluster.self()::equals).orElse(true),
                    () -> WebServers.portalUrl(file)
                            .filter(_ -> context.model().view().count(SsoProviders.TYPE) > 0));
        } catch (IOException e) {
            throw unwritable(settings, e);
        }
    }
}
