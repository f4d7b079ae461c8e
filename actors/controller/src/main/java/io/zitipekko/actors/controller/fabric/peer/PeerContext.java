package io.zitipekko.actors.controller.fabric.peer;

import io.zitipekko.actors.controller.cluster.ControllerCluster;
import io.zitipekko.actors.controller.fabric.FabricContext;
import io.zitipekko.actors.controller.fabric.circuit.CircuitTable;
import io.zitipekko.actors.controller.fabric.link.LinkSettings;
import io.zitipekko.actors.controller.fabric.link.LinkTable;
import io.zitipekko.actors.controller.fabric.terminator.TerminatorDirectory;

/**
 * The state of {@link FabricSharing}. It owns what is known of the other controllers, merges their terminators and link
 * settings into the local ones, and reads the rest.
 */
public interface PeerContext extends FabricContext {
    OtherControllers others();

    TerminatorDirectory terminators();

    LinkSettings linkSettings();

    LinkTable links();

    CircuitTable circuits();

    ControllerCluster cluster();
}
