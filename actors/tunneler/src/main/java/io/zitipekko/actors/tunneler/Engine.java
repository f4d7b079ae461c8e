package io.zitipekko.actors.tunneler;

import io.zitipekko.actors.tunneler.allow.AllowList;
import io.zitipekko.actors.tunneler.allow.PortUsers;
import io.zitipekko.actors.tunneler.config.HostTerminator;
import io.zitipekko.actors.tunneler.dial.Dials;
import io.zitipekko.actors.tunneler.host.HostSettings;
import io.zitipekko.actors.tunneler.network.Name;
import io.zitipekko.actors.tunneler.network.Networks;
import io.zitipekko.actors.tunneler.overlay.Overlay;
import io.zitipekko.actors.tunneler.port.Forward;
import io.zitipekko.actors.tunneler.port.ForwardState;
import io.zitipekko.actors.tunneler.port.PortSettings;
import io.zitipekko.actors.tunneler.ssh.SshServer;
import io.zitipekko.actors.tunneler.status.LastDials;
import io.zitipekko.actors.tunneler.status.MachineProblems;
import io.zitipekko.actors.tunneler.status.TunnelStatus;
import io.zitipekko.transport.address.TransportAddress;
import io.zitipekko.transport.control.LimitQuestion;
import io.zitipekko.transport.thread.Background;
import io.zitipekko.transport.thread.Timers;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Predicate;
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
    private static final int SETTLING_SECONDS = 20;

    private final ActorSystem<?> system;
    private final EngineState state;
    private final LimitAnswers limits;
    private final ActorRef<EngineActor.Command> actor;

    private Engine(
            EngineSettings settings,
            ActorSystem<?> system,
            Function<Behavior<EngineActor.Command>, ActorRef<EngineActor.Command>> spawn) {
        this.system = system;
        this.state = new EngineState(settings);
        this.limits = new LimitAnswers(system, state, state.targets(system));
        this.actor = spawn.apply(EngineActor.create(state));
        state.networks.onNewVersion(() -> actor.tell(EngineActor.Signal.CHANGED));
    }

    /** Starts an engine that stops with this actor. */
    public static Engine start(ActorContext<?> parent, EngineSettings settings) {
        return new Engine(settings, parent.getSystem(), behavior -> parent.spawn(behavior, "tunnel"));
    }

    /** Timers that end with the system. */
    public Timers timers() {
        return Timers.of(system);
    }

    /** Starts an engine that stops with the system. */
    public static Engine start(ActorSystem<?> system, EngineSettings settings) {
        return new Engine(
                settings,
                system,
                behavior -> system.systemActorOf(behavior, "tunnel-" + STARTED.incrementAndGet(), Props.empty()));
    }

    /**
     * Serves an identity, in place of any other with this key. Where services of one network overlap, the smaller key wins.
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

    /** Tell them of an identity before it is added. Without that, all identities count as one network. */
    public Networks networks() {
        return state.networks;
    }

    /** Gives names to a network, and completes when new connections go there. Open ones stay. */
    public CompletionStage<Done> move(Collection<Name> names, String network) {
        state.networks.move(names, network);
        return inForce();
    }

    private CompletionStage<Done> inForce() {
        CompletableFuture<Done> inForce = new CompletableFuture<>();
        actor.tell(new EngineActor.NamesMoved(inForce));
        return inForce.orTimeout(SETTLING_SECONDS, TimeUnit.SECONDS);
    }

    /** Completes when the services that may be requested now have their names. */
    public CompletionStage<Done> claimRequestable() {
        return RequestableNames.refresh(state, state.identities()).thenCompose(_ -> inForce());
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

    /** The status without a question to anybody. */
    public TunnelStatus status() {
        return new StatusReport(state, state.dials.table(), Map.of(), MachineProblems.NONE).status();
    }

    /** The status after each identity has {@linkplain Overlay#check asked} the network, and doubtful certificates were looked at. */
    public CompletionStage<TunnelStatus> checked(CompletionStage<MachineProblems> machine) {
        Map<String, String> cutOff = new ConcurrentHashMap<>();
        return CompletableFuture.allOf(state.identities().stream()
                        .map(identity -> identity.overlay()
                                .check()
                                .thenAccept(problem -> problem.ifPresent(text -> {
                                    cutOff.put(identity.key(), text);
                                    state.networks.demote(identity.key());
                                }))
                                .toCompletableFuture())
                        .toArray(CompletableFuture<?>[]::new))
                .thenCombine(
                        CompletableFuture.allOf(
                                state.counts.outgoing().checkCertificates(system, _ -> true),
                                state.counts.incoming().checkCertificates(system, _ -> true)),
                        (asked, _) -> asked)
                .thenCombineAsync(
                        machine,
                        (_, found) -> new StatusReport(state, state.dials.table(), cutOff, found).status(),
                        Background.THREADS);
    }

    /** The limits that the machine's owner has set. */
    public AllowList allowed() {
        return state.settings.allowed();
    }

    /** Whom the open ports of these services serve. Empty unless one of them refuses other users. */
    public Optional<String> portUsers(Predicate<String> services) {
        return state.settings
                .ports()
                .map(PortSettings::users)
                .filter(users -> state.ports.guardedBy(users).anyMatch(services))
                .map(users -> "only " + users + "; " + PortUsers.OPTION + " USER allows another user");
    }

    /** Adds a local port, and completes when {@link #forwards} tells what has become of it. */
    public CompletionStage<Done> forward(Forward forward) {
        state.ports.add(forward);
        return settled();
    }

    /** Removes a local port, and completes when it is closed. Its TCP connections stay. */
    public CompletionStage<Done> unforward(Forward forward) {
        state.ports.remove(forward);
        return settled();
    }

    private CompletionStage<Done> settled() {
        CompletableFuture<Done> settled = new CompletableFuture<>();
        actor.tell(new EngineActor.ForwardsChanged(settled));
        // An actor that restarts forgets who waits.
        return settled.orTimeout(SETTLING_SECONDS, TimeUnit.SECONDS);
    }

    /** Those of its start, and those that were added. */
    public List<ForwardState> forwards() {
        return state.ports.forwards();
    }

    /** Empty unless the machine's owner allows SSH. */
    public Optional<SshServer> sshServer() {
        return state.settings.hosting().flatMap(HostSettings::ssh);
    }

    /** Answers a {@link LimitQuestion} about the identity with this key. Never fails. */
    public CompletionStage<String> blocked(String key, LimitQuestion question) {
        return limits.to(key, question).thenApply(reason -> reason.orElse(""));
    }

    /** Takes the results of dials that did not come through {@link #dials}, such as a trial. */
    public LastDials lastDials() {
        return state.counts.outgoing();
    }

    /** Stops following the identities. Terminators and circuits stay until their overlays end. */
    @Override
    public void close() {
        state.entries.values().forEach(entry -> entry.unsubscribe.run());
    }
}
