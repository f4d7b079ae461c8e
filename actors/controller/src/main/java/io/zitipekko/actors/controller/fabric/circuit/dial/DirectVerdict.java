package io.zitipekko.actors.controller.fabric.circuit.dial;

import io.zitipekko.actors.controller.fabric.path.Path;
import io.zitipekko.actors.controller.fabric.router.RouterView;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.Terminator;
import io.zitipekko.actors.model.policy.DirectRule;
import io.zitipekko.transport.channel.message.CapabilityLevel;
import io.zitipekko.transport.control.PeerData;
import io.zitipekko.transport.edge.EdgeHeader;
import java.util.Optional;
import java.util.stream.Stream;

/** Tells the ends of a circuit whether they may take a direct path (protocol/02 section 20). */
public final class DirectVerdict {
    private DirectVerdict() {}

    /** Empty if the two ends may take one, provided that they verify each other. */
    public static Optional<String> refusal(
            ModelView view, RouterView routers, CircuitDial dial, Path path, Terminator terminator) {
        return DirectRule.refusal(view, dial.service()).or(() -> {
            if (dial.access().isEmpty() || !terminator.binding().equals("edge")) {
                return Optional.of("one end is a router, and routers take no direct paths");
            }
            return Stream.of(path.ingress(), path.egress()).allMatch(end -> routers.get(end)
                            .filter(router -> CapabilityLevel.DIRECT.isReachedBy(
                                    router.status().version().revision()))
                            .isPresent())
                    ? Optional.empty()
                    : Optional.of("the router of one end cannot count direct bytes (upgrade it to ziti-pekko 0.5.0)");
        });
    }

    /** The data for one end. Only a controller may write the verdict, and only ends that verify each other need it. */
    public static PeerData in(PeerData data, ModelView view, RouterView routers, CircuitDial dial, RoutePlan plan) {
        return dial.offersProof()
                ? data.with(
                        EdgeHeader.DIRECT,
                        refusal(view, routers, dial, plan.path(), plan.terminator())
                                .orElse(EdgeHeader.DIRECT_ALLOWED))
                : data.without(EdgeHeader.DIRECT);
    }
}
