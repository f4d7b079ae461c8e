package io.zitipekko.actors.router.tunnel;

import io.zitipekko.actors.router.Registration;
import io.zitipekko.actors.router.dial.EgressDialer;
import io.zitipekko.actors.router.tunnel.health.ServerProbes;
import io.zitipekko.actors.router.tunnel.host.TunnelDialer;
import io.zitipekko.actors.router.tunnel.host.TunnelHosting;
import io.zitipekko.actors.router.tunnel.host.TunnelTerminators;
import io.zitipekko.actors.router.tunnel.proxy.ServicePorts;
import io.zitipekko.transport.tls.SystemRoots;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** The running tunneler of a router. Its actors are children of the router's guardian. */
public final class Tunneler implements AutoCloseable {
    private static final SupervisorStrategy RESTART =
            SupervisorStrategy.restartWithBackoff(Duration.ofMillis(200), Duration.ofSeconds(10), 0.1);

    private final TunnelTerminators terminators;
    private final EgressDialer dialer;
    private final List<Registration> registrations;

    private Tunneler(TunnelTerminators terminators, EgressDialer dialer, List<Registration> registrations) {
        this.terminators = terminators;
        this.dialer = dialer;
        this.registrations = registrations;
    }

    /** Starts its actors. */
    public static Tunneler start(ActorContext<?> parent, TunnelParts parts) {
        TunnelTerminators terminators = new TunnelTerminators();
        ServerProbes probes = new ServerProbes(
                parent.getSystem(),
                parent.getSystem().dispatchers().lookup(DispatcherSelector.blocking()),
                SystemRoots::trust);
        ActorRef<TunnelHosting.Command> hosting = parent.spawn(
                Behaviors.supervise(TunnelHosting.create(parts, terminators, probes::look))
                        .onFailure(RESTART),
                "tunnel-hosting");
        ActorRef<ServicePorts.Command> ports =
                parent.spawn(Behaviors.supervise(ServicePorts.create(parts)).onFailure(RESTART), "tunnel-ports");
        return new Tunneler(
                terminators,
                new TunnelDialer(parent.getSystem(), parts, terminators),
                List.of(
                        parts.model().onChange(change -> {
                            hosting.tell(new TunnelHosting.ModelChanged(change));
                            ports.tell(new ServicePorts.ModelChanged(change));
                        }),
                        parts.controllers()
                                .onChange(controller -> hosting.tell(TunnelHosting.ControllerConnected.INSTANCE))));
    }

    /** Connects the clients of hosted services. */
    public EgressDialer dialer() {
        return dialer;
    }

    /** The hosted terminators. */
    public Collection<TunnelTerminators.Status> terminators() {
        return terminators.all();
    }

    /** Stops to follow the model. The actors stop with their parent. */
    @Override
    public void close() {
        registrations.forEach(Registration::close);
    }
}
