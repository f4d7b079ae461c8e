package io.zitipekko.actors.controller.fabric;

import io.zitipekko.actors.controller.event.EventBus;
import io.zitipekko.actors.controller.fabric.router.RouterView;
import io.zitipekko.actors.controller.settings.ControllerSettings;
import io.zitipekko.actors.model.Model;
import io.zitipekko.actors.model.entity.EdgeRouter;
import io.zitipekko.actors.model.id.RouterId;
import io.zitipekko.actors.model.type.EdgeRouters;
import io.zitipekko.transport.thread.Timers;
import java.time.Instant;
import java.time.InstantSource;

/**
 * What every part of the fabric may use. A subpackage that needs more declares it in a subinterface, and gets a table
 * that it does not own either as a view, or as a class whose write methods are private to the owner's package.
 */
public interface FabricContext {
    ControllerSettings settings();

    Model model();

    EventBus events();

    InstantSource clock();

    /** They end with the controller. */
    Timers timers();

    RouterView routers();

    default Instant now() {
        return clock().instant();
    }

    /** Whether the router is enrolled and enabled. */
    default boolean trusts(RouterId router) {
        return model().view()
                .get(EdgeRouters.TYPE, router)
                .filter(EdgeRouter::active)
                .isPresent();
    }

    /** Whether SDKs may connect to the router. A router without an edge gets no API sessions. */
    default boolean hasEdge(RouterId router) {
        return model().view()
                .get(EdgeRouters.TYPE, router)
                .filter(known -> !known.transit())
                .isPresent();
    }
}
