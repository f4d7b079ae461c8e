package io.zitipekko.config.section;

import io.zitipekko.actors.controller.settings.FleetSettings;
import io.zitipekko.actors.fleet.FleetPort;
import java.util.Optional;

/** Reads the section {@code fleet} of controllers' and routers' files: the port for the actor cluster of a fleet. */
public final class FleetSection {
    private static final int MAX_COUNT = 1_000;

    private FleetSection() {}

    /** A controller with this section is a member of the cluster. */
    public static Optional<FleetSettings> ofController(Section root) {
        return root.section("fleet")
                .map(fleet -> new FleetSettings(
                        port(fleet),
                        fleet.integer("maxRouters", 1, MAX_COUNT).orElse(FleetSettings.DEFAULT_MAX_ROUTERS)));
    }

    /** A router joins the cluster if its file says {@code ctrl.join: cluster}. */
    public static Optional<FleetPort> ofRouter(Section root, Section ctrl) {
        Optional<String> join = ctrl.text("join");
        if (join.isEmpty()) {
            root.ignore("fleet");
            return Optional.empty();
        }
        if (!join.get().equals("cluster")) {
            throw ctrl.wrong("join", join.get(), "cluster, or omit the key");
        }
        return Optional.of(port(root.section("fleet")
                .orElseThrow(() -> ctrl.error(
                        "join",
                        ": cluster needs a 'fleet' section with the host and port at which the other members"
                                + " reach this router"))));
    }

    private static FleetPort port(Section fleet) {
        return new FleetPort(
                MemberHost.host(fleet),
                fleet.integer("port", 1, 65535).orElseThrow(() -> fleet.missing("port")),
                MemberHost.bind(fleet));
    }
}
