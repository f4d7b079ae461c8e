package io.zitipekko.command.server;

import io.zitipekko.actors.controller.ControllerContext;
import io.zitipekko.actors.model.entity.Controller;
import io.zitipekko.actors.model.type.Controllers;
import io.zitipekko.config.ConfigException;
import io.zitipekko.config.ControllerConfig;
import io.zitipekko.local.ServerHome;
import io.zitipekko.node.NodeException;
import io.zitipekko.transport.address.TransportAddress;
import io.zitipekko.transport.text.Explanation;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps {@code cluster.pekko.peers} in a server's config file equal to the other members. The model knows them too, but the
 * list is needed when the data directory is gone. For one thread.
 */
final class CurrentPeers {

    private static final Logger LOG = LoggerFactory.getLogger(CurrentPeers.class);

    private final ServerHome home;
    private Set<TransportAddress> known;

    CurrentPeers(ServerHome home, ControllerConfig config) {
        this.home = home;
        this.known = Set.copyOf(config.cluster().others());
    }

    /** Writes only after a change. */
    void look(ControllerContext controller) {
        Collection<Controller> members = controller.model().view().all(Controllers.TYPE);
        List<TransportAddress> peers = members.stream()
                .filter(member ->
                        !member.id().value().equals(controller.cluster().self()))
                .map(Controller::controlAddress)
                .sorted()
                .map(TransportAddress::parse)
                .toList();
        if (members.isEmpty() || known.equals(Set.copyOf(peers))) {
            return;
        }
        known = Set.copyOf(peers);
        try {
            home.setPeers(peers);
        } catch (ConfigException | NodeException e) {
            LOG.warn("set cluster.pekko.peers in {} to {}: {}", home.controllerFile(), peers, Explanation.of(e));
        }
    }
}
