package io.zitipekko.actors.controller;

import io.zitipekko.actors.controller.cluster.ControllerCluster;
import io.zitipekko.actors.controller.event.EventBus;
import io.zitipekko.actors.controller.fabric.FabricDirectory;
import io.zitipekko.actors.controller.history.History;
import io.zitipekko.actors.controller.oidc.OidcServices;
import io.zitipekko.actors.controller.session.SessionServices;
import io.zitipekko.actors.controller.settings.ControllerSettings;
import io.zitipekko.actors.model.Model;
import java.time.Clock;

/**
 * The parts of a running controller that its APIs use.
 *
 * @param settings the controller's settings
 * @param model the replicated model
 * @param cluster the controllers of the network
 * @param fabric connected routers, links, circuits and terminators
 * @param sessions log-in, sessions and enrollment
 * @param oidc the OpenID provider
 * @param events publishes the controller's events
 * @param history this controller's own records
 * @param clock the current time
 */
public record ControllerContext(
        ControllerSettings settings,
        Model model,
        ControllerCluster cluster,
        FabricDirectory fabric,
        SessionServices sessions,
        OidcServices oidc,
        EventBus events,
        History history,
        Clock clock) {}
