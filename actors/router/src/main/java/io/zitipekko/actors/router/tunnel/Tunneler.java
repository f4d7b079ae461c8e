package io.zitipekko.actors.router.tunnel;

import io.zitipekko.actors.router.Registration;
import io.zitipekko.actors.router.RouterSettings;
import io.zitipekko.actors.router.dial.EgressDialer;
import io.zitipekko.actors.tunneler.Engine;
import io.zitipekko.actors.tunneler.EngineSettings;
import io.zitipekko.actors.tunneler.allow.AllowList;
import io.zitipekko.actors.tunneler.allow.PortUsers;
import io.zitipekko.actors.tunneler.host.HostSettings;
import io.zitipekko.actors.tunneler.port.PortSettings;
import io.zitipekko.transport.control.LimitQuestion;
import java.time.Duration;
import java.util.Collection;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** The running tunneler of a router. Its actors are children of the router's guardian. */
public final class Tunneler implements AutoCloseable {
    private static final SupervisorStrategy RESTART =
            SupervisorStrategy.restartWithBackoff(Duration.ofMillis(200), Duration.ofSeconds(10), 0.1);

    private final TunnelTerminators terminators = new TunnelTerminators();
    private final String key;
    private final Engine engine;
    private final EgressDialer dialer;
    private final Registration controllers;
    private final Optional<RouterInterception> interception;

    private Tunneler(ActorContext<?> parent, TunnelParts parts, AllowList allowed) {
        this.key = parts.router().value();
        ActorRef<TerminatorAnnouncer.Command> announcer = parent.spawn(
                Behaviors.supervise(TerminatorAnnouncer.create(parts, terminators))
                        .onFailure(RESTART),
                "tunnel-terminators");
        this.dialer = new TunnelDialer(parent.getSystem(), parts, terminators);
        this.controllers =
                parts.controllers().onChange(_ -> announcer.tell(TerminatorAnnouncer.ControllerConnected.INSTANCE));
        this.engine = Engine.start(parent, settings(parts).allowing(allowed));
        engine.add(key, new RouterOverlay(parts, terminators, announcer, parts.localEnd(parent.getSystem())));
        this.interception = parts.settings()
                .interception()
                .map(settings -> new RouterInterception(parent.getSystem(), engine, settings));
        interception.ifPresent(RouterInterception::start);
    }

    /** Starts its actors. */
    public static Tunneler start(ActorContext<?> parent, TunnelParts parts, AllowList allowed) {
        return new Tunneler(parent, parts, allowed);
    }

    private static EngineSettings settings(TunnelParts parts) {
        RouterSettings.Tunnel tunnel = parts.settings();
        EngineSettings hosting = EngineSettings.BARE.withClock(parts.clock()).withHosting(HostSettings.BY_CONFIGS);
        if (tunnel.interception().isPresent()) {
            return tunnel.interception().get().applyTo(hosting, "this router");
        }
        return tunnel.offersServices()
                ? hosting.withPorts(
                        new PortSettings(tunnel.ports(), tunnel.bind(), tunnel.udpIdle(), "this router", PortUsers.ANY))
                : hosting;
    }

    /** Connects the clients of hosted services. */
    public EgressDialer dialer() {
        return dialer;
    }

    /** Empty for a question about another identity. */
    public Optional<CompletionStage<String>> blocked(LimitQuestion question) {
        return question.identity().equals(key) ? Optional.of(engine.blocked(key, question)) : Optional.empty();
    }

    /** The hosted terminators. */
    public Collection<TunnelTerminator> terminators() {
        return terminators.all();
    }

    /** Stops to follow the model. The actors stop with their parent. */
    @Override
    public void close() {
        interception.ifPresent(RouterInterception::close);
        engine.close();
        controllers.close();
    }
}
