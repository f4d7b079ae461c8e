package io.zitipekko.actors.tunneler.intercept;

import io.zitipekko.actors.tunneler.Engine;
import io.zitipekko.actors.tunneler.dial.DialTable;
import io.zitipekko.actors.tunneler.dns.PoolRange;
import io.zitipekko.actors.tunneler.dns.Upstream;
import io.zitipekko.actors.tunneler.dns.WantedNames;
import io.zitipekko.actors.tunneler.tproxy.Wanted;
import io.zitipekko.transport.address.AddressRange;
import io.zitipekko.transport.address.TransportAddress;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * Derives the wanted names and rules from the engine's services, terminators and nodes: at each change of the services,
 * and every second for the rest. It runs on the blocking dispatcher, because the machine's name servers are in files.
 *
 * <p>Supervision: it resumes, because each review starts from the whole state. {@link Interception} starts and stops it.
 */
final class ServiceFollower extends AbstractBehavior<ServiceFollower.Command> {
    private static final Duration REVIEW_EVERY = Duration.ofSeconds(1);
    /** The terminators follow the table of services by a moment. */
    private static final Duration AFTER_CHANGE = Duration.ofMillis(50);
    /** How long new rules wait for the address of a new node, which they must not intercept. */
    private static final Duration LONGEST_WAIT = Duration.ofMillis(500);

    private static final Duration LOOK_UP_EVERY = Duration.ofSeconds(30);

    sealed interface Command {}

    /** @param inForce completes when the rules match the state of this moment; fails if the kernel refuses them */
    record Confirm(CompletableFuture<Done> inForce) implements Command {}

    enum Signal implements Command {
        REVIEW,
        LOOK_UP_AGAIN,
        STOP_WAITING,
        STOP
    }

    private record Found(String host, List<InetAddress> addresses) implements Command {}

    /**
     * @param upstreams the name servers that get forwarded queries
     * @param diverted the name servers whose queries we answer in their place
     * @param names gets each change of the names
     * @param rules gets each change of the rules
     */
    record Parts(
            Engine engine,
            InterceptionSettings settings,
            Function<String, CompletionStage<List<InetAddress>>> lookUp,
            Supplier<List<Upstream>> upstreams,
            Supplier<List<InetSocketAddress>> diverted,
            Consumer<WantedNames> names,
            Function<Wanted, CompletionStage<?>> rules) {}

    private final TimerScheduler<Command> timers;
    private final Parts parts;
    private final List<CompletableFuture<Done>> waiting = new ArrayList<>();
    private final Map<String, List<InetAddress>> nodeAddresses = new HashMap<>();
    private final Set<String> awaited = new HashSet<>();

    private DialTable table = DialTable.EMPTY;
    private List<Wanted.Entry> entries = List.of();
    private List<AddressRange> pool = List.of();
    private Wanted sent = Wanted.NOTHING;

    private ServiceFollower(ActorContext<Command> context, TimerScheduler<Command> timers, Parts parts) {
        super(context);
        this.timers = timers;
        this.parts = parts;
        timers.startTimerWithFixedDelay(Signal.LOOK_UP_AGAIN, LOOK_UP_EVERY);
    }

    static Behavior<Command> create(Parts parts) {
        Behavior<Command> follower =
                Behaviors.setup(context -> Behaviors.withTimers(timers -> new ServiceFollower(context, timers, parts)));
        return Behaviors.supervise(follower).onFailure(SupervisorStrategy.resume());
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessageEquals(Signal.REVIEW, this::review)
                .onMessage(Confirm.class, this::onConfirm)
                .onMessage(Found.class, this::onFound)
                .onMessageEquals(Signal.LOOK_UP_AGAIN, this::onLookUpAgain)
                .onMessageEquals(Signal.STOP_WAITING, this::onStopWaiting)
                .onMessageEquals(Signal.STOP, Behaviors::stopped)
                .build();
    }

    private Behavior<Command> onConfirm(Confirm confirm) {
        waiting.add(confirm.inForce());
        return review();
    }

    private Behavior<Command> onFound(Found found) {
        // A failed look-up does not end an exemption.
        if (!found.addresses().isEmpty()) {
            nodeAddresses.replace(found.host(), found.addresses());
        }
        awaited.remove(found.host());
        return review();
    }

    private Behavior<Command> onLookUpAgain() {
        nodeAddresses.keySet().forEach(this::lookUp);
        return this;
    }

    private Behavior<Command> onStopWaiting() {
        awaited.clear();
        return review();
    }

    @SuppressWarnings("ReferenceEquality") // Each change makes a new table.
    private Behavior<Command> review() {
        DialTable now = parts.engine().dials().table();
        timers.startSingleTimer(Signal.REVIEW, now == table ? REVIEW_EVERY : AFTER_CHANGE);
        Set<TransportAddress> nodes = parts.engine().nodes();
        Set<String> hosts = nodes.stream().map(TransportAddress::host).collect(Collectors.toSet());
        if (now != table || !hosts.equals(nodeAddresses.keySet())) {
            table = now;
            entries = WantedRules.ofServices(now);
            follow(InterceptedClients.namesOf(now, hosts));
            follow(hosts);
        }
        if (awaited.isEmpty()) {
            apply(wanted(nodes));
        }
        return this;
    }

    private void follow(WantedNames names) {
        parts.names().accept(names);
        // The pool stays when the last name goes, because programs may have cached its addresses.
        if (!names.isEmpty()) {
            pool = Stream.concat(Stream.of(parts.settings().pool()), parts.settings().ipv6Pool().stream())
                    .map(PoolRange::network)
                    .toList();
        }
    }

    private void follow(Set<String> hosts) {
        nodeAddresses.keySet().retainAll(hosts);
        for (String host : hosts) {
            if (nodeAddresses.putIfAbsent(host, List.of()) == null) {
                awaited.add(host);
                timers.startSingleTimer(Signal.STOP_WAITING, LONGEST_WAIT);
                lookUp(host);
            }
        }
    }

    private void lookUp(String host) {
        getContext()
                .pipeToSelf(
                        parts.lookUp().apply(host),
                        (addresses, failure) -> new Found(host, failure == null ? addresses : List.of()));
    }

    private Wanted wanted(Set<TransportAddress> nodes) {
        List<InetSocketAddress> diverted = parts.diverted().get();
        Set<InetSocketAddress> exempt = new HashSet<>();
        for (TransportAddress node : nodes) {
            nodeAddresses
                    .getOrDefault(node.host(), List.of())
                    .forEach(address -> exempt.add(new InetSocketAddress(address, node.port())));
        }
        parts.upstreams().get().forEach(upstream -> exempt.add(upstream.address()));
        // Our own queries still reach these, because our sockets are marked.
        diverted.forEach(exempt::remove);
        return new Wanted(
                Stream.concat(entries.stream(), diverted.stream().flatMap(WantedRules::ofNameServer))
                        .toList(),
                pool,
                exempt,
                parts.settings().lanInterfaces(),
                WantedRules.hostSources(parts.engine().hosted()));
    }

    private void apply(Wanted wanted) {
        if (wanted.equals(sent) && waiting.isEmpty()) {
            return;
        }
        sent = wanted;
        List<CompletableFuture<Done>> served = List.copyOf(waiting);
        waiting.clear();
        var unused = parts.rules()
                .apply(wanted)
                .whenComplete((applied, failure) -> served.forEach(inForce -> {
                    if (failure == null) {
                        inForce.complete(Done.done());
                    } else {
                        inForce.completeExceptionally(failure);
                    }
                }));
    }
}
