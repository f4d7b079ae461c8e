package io.zitipekko.api.http;

import io.zitipekko.actors.controller.cluster.ControllerCluster;
import io.zitipekko.actors.controller.event.EventBus;
import io.zitipekko.actors.model.Model;
import io.zitipekko.api.http.caller.CallerResolver;
import io.zitipekko.transport.thread.Timers;
import java.time.InstantSource;
import java.util.concurrent.Executor;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.DispatcherSelector;

/**
 * The parts that all APIs of a controller need. Parts for a single API are passed to that API alone.
 *
 * @param cluster the controllers of the network
 * @param callers identifies the caller of a request
 * @param events receives an event for each refused request
 */
public record ApiContext(
        ActorSystem<?> system,
        ApiSettings settings,
        Model model,
        ControllerCluster cluster,
        CallerResolver callers,
        EventBus events,
        InstantSource clock) {
    /** The parts of a controller without others. */
    public ApiContext(
            ActorSystem<?> system,
            ApiSettings settings,
            Model model,
            CallerResolver callers,
            EventBus events,
            InstantSource clock) {
        this(system, settings, model, ControllerCluster.alone(settings.controllerId()), callers, events, clock);
    }

    private static final DispatcherSelector HANDLERS = DispatcherSelector.fromConfig("ziti.api.dispatcher");

    /** Timers that end with the controller. */
    public Timers timers() {
        return Timers.of(system);
    }

    /** The threads that run request handlers. They do no other work, because callers influence how long a request takes. */
    public Executor handlers() {
        return system.dispatchers().lookup(HANDLERS);
    }
}
