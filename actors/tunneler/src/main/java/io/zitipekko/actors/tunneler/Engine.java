package io.zitipekko.actors.tunneler;

import io.zitipekko.actors.tunneler.config.HostTerminator;
import io.zitipekko.actors.tunneler.config.Intercept;
import io.zitipekko.actors.tunneler.config.PortRange;
import io.zitipekko.actors.tunneler.dial.DialTable;
import io.zitipekko.actors.tunneler.dial.DialedService;
import io.zitipekko.actors.tunneler.dial.Dials;
import io.zitipekko.actors.tunneler.overlay.Overlay;
import io.zitipekko.actors.tunneler.overlay.Protocol;
import io.zitipekko.actors.tunneler.overlay.Service;
import io.zitipekko.actors.tunneler.status.TunnelStatus;
import io.zitipekko.transport.address.TransportAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.jspecify.annotations.Nullable;

/**
 * The tunneler of routers and commands. It hosts and dials the services of any number of identities, and follows their
 * changes. Front ends bring it their clients through {@link #dials}. Thread-safe, and no method blocks.
 */
public final class Engine implements AutoCloseable {
    private static final AtomicInteger STARTED = new AtomicInteger();

    private final EngineState state;
    private final ActorRef<EngineActor.Command> actor;

    private Engine(
            EngineSettings settings, Function<Behavior<EngineActor.Command>, ActorRef<EngineActor.Command>> spawn) {
        this.state = new EngineState(settings);
        this.actor = spawn.apply(EngineActor.create(state));
    }

    /** Starts an engine that stops with this actor. */
    public static Engine start(ActorContext<?> parent, EngineSettings settings) {
        return new Engine(settings, behavior -> parent.spawn(behavior, "tunnel"));
    }

    /** Starts an engine that stops with the system. */
    public static Engine start(ActorSystem<?> system, EngineSettings settings) {
        return new Engine(
                settings,
                behavior -> system.systemActorOf(behavior, "tunnel-" + STARTED.incrementAndGet(), Props.empty()));
    }

    /**
     * Serves an identity, in place of any other with this key. Where services overlap, the smaller key wins.
     *
     * @return completes when the identity's present catalog is in force
     */
    public CompletionStage<Done> add(String key, Overlay overlay) {
        EngineState.Entry entry = new EngineState.Entry(overlay);
        entry.unsubscribe = overlay.onChange(() -> {
            if (!entry.changed.getAndSet(true)) {
                actor.tell(EngineActor.Signal.CHANGED);
            }
        });
        replaced(state.entries.put(key, entry));
        return entry.served.minimalCompletionStage();
    }

    /** Ends an identity's terminators, ports and circuits. The caller still owns its overlay. */
    public void remove(String key) {
        replaced(state.entries.remove(key));
    }

    private void replaced(EngineState.@Nullable Entry entry) {
        if (entry != null) {
            entry.unsubscribe.run();
            entry.served.complete(Done.done());
        }
        actor.tell(EngineActor.Signal.COMPARE);
    }

    public Dials dials() {
        return state.dials;
    }

    /** The controllers and routers of all identities. A front end must not intercept them. Cheap enough to poll. */
    public Set<TransportAddress> nodes() {
        return state.entries.values().stream()
                .flatMap(entry -> entry.overlay.nodes().stream())
                .collect(Collectors.toUnmodifiableSet());
    }

    /** The configs of the terminators that it hosts now. */
    public List<HostTerminator> hosted() {
        return state.terminators.configs();
    }

    public TunnelStatus status() {
        DialTable table = state.dials.table();
        Map<String, List<String>> listening = state.ports.listening();
        Map<String, String> portProblems = state.ports.problems();
        Map<String, List<TunnelStatus.Dialed>> dialed = table.services().stream()
                .collect(Collectors.groupingBy(
                        service -> service.identity().key(),
                        Collectors.mapping(
                                service -> status(service, listening, portProblems), Collectors.toUnmodifiableList())));
        return new TunnelStatus(
                table.identities().stream()
                        .map(identity -> new TunnelStatus.Identity(
                                identity.key(),
                                identity.catalog().name(),
                                identity.catalog().problem().orElse(""),
                                dialed.getOrDefault(identity.key(), List.of()),
                                state.terminators.status(identity.overlay()),
                                identity.catalog().services().stream()
                                        .filter(Service::requiresVerification)
                                        .map(Service::name)
                                        .sorted()
                                        .toList()))
                        .toList(),
                state.counts.counters(state.circuits.size()),
                state.counts.refusals());
    }

    private TunnelStatus.Dialed status(
            DialedService service, Map<String, List<String>> listening, Map<String, String> portProblems) {
        Optional<Intercept> intercept = service.intercept();
        List<String> ports = List.copyOf(listening.getOrDefault(service.name(), List.of()));
        boolean unreachable = state.settings.intercepts() && intercept.isEmpty() && ports.isEmpty();
        return new TunnelStatus.Dialed(
                service.name(),
                intercept.stream()
                        .flatMap(config -> config.protocols().stream())
                        .map(Protocol::text)
                        .toList(),
                intercept.map(Intercept::addresses).orElse(List.of()),
                intercept.stream()
                        .flatMap(config -> config.ports().stream())
                        .map(PortRange::toString)
                        .toList(),
                ports,
                service.problem()
                        .orElse(portProblems.getOrDefault(
                                service.name(),
                                unreachable ? "it has no intercept.v1 config to specify its addresses" : "")));
    }

    /** Stops following the identities. Terminators and circuits stay until their overlays end. */
    @Override
    public void close() {
        state.entries.values().forEach(entry -> entry.unsubscribe.run());
    }
}
