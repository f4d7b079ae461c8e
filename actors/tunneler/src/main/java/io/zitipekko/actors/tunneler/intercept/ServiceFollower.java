package io.zitipekko.actors.tunneler.intercept;

import io.zitipekko.actors.tunneler.Engine;
import io.zitipekko.actors.tunneler.allow.AllowList;
import io.zitipekko.actors.tunneler.allow.AllowedAddresses;
import io.zitipekko.actors.tunneler.dial.DialTable;
import io.zitipekko.actors.tunneler.dns.AddressPool;
import io.zitipekko.actors.tunneler.dns.NameServers;
import io.zitipekko.actors.tunneler.dns.PoolRange;
import io.zitipekko.actors.tunneler.dns.WantedNames;
import io.zitipekko.actors.tunneler.intercept.MachineWatch.Applied;
import io.zitipekko.actors.tunneler.network.Name;
import io.zitipekko.actors.tunneler.tproxy.Wanted;
import io.zitipekko.transport.address.AddressRange;
import io.zitipekko.transport.address.HostPort;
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
import org.jspecify.annotations.Nullable;

/**
 * Derives the wanted names and rules from the engine's services, terminators and nodes: at each change of the services,
 * and every second for the rest. A name is
 * published only when its rules are in force, or its first client would be refused. It runs on a dispatcher that may block, because the machine's name servers are in files.
 *
 * <p>Supervision: it resumes, because each review starts from the whole state. {@link Interception} starts and stops it.
 */
final class ServiceFollower extends AbstractBehavior<ServiceFollower.Command> {
    private static final Duration REVIEW_EVERY = Duration.ofSeconds(1);
    /** The terminators follow the table of services by a moment. */
    private static final Duration AFTER_CHANGE = Duration.ofMillis(50);
    /** How long new rules wait for the address of a new node, which they must not intercept. */
    private static final Duration MAX_WAIT = Duration.ofMillis(500);

    private static final Duration LOOK_UP_EVERY = Duration.ofSeconds(30);

    /** The rules for the ports of more names would delay each change, so they follow when the services are at rest. */
    private static final int FEW_NAMES = 256;

    private static final Duration AT_REST = Duration.ofSeconds(5);

    private static final List<AddressRange> EVERYWHERE =
            List.of(AddressRange.parse("0.0.0.0/0"), AddressRange.parse("::/0"));

    sealed interface Command {}

    /** @param inForce completes when the rules match the state of this moment; fails if the kernel refuses them */
    record Confirm(CompletableFuture<Done> inForce) implements Command {}

    enum Signal implements Command {
        REVIEW,
        LOOK_UP_AGAIN,
        STOP_WAITING,
        CLOSE_PORTS,
        STOP
    }

    private record InForce(
            long number,
            Applied state,
            List<CompletableFuture<Done>> waiting,
            @Nullable Throwable failure) implements Command {}

    private record Found(String host, List<InetAddress> addresses) implements Command {}

    /**
     * @param upstreams the name servers that get forwarded queries
     * @param nameServers the addresses whose queries come to our name server
     * @param inForce gets the services and names after each change of the rules
     * @param rules gets each change of the rules
     */
    record Parts(
            Engine engine,
            InterceptionSettings settings,
            Function<String, CompletionStage<List<InetAddress>>> lookUp,
            AddressPool pool,
            NameServers upstreams,
            Supplier<Set<InetSocketAddress>> nameServers,
            Consumer<Applied> inForce,
            Function<Wanted, CompletionStage<?>> rules) {}

    private final TimerScheduler<Command> timers;
    private final Parts parts;
    private final List<CompletableFuture<Done>> waiting = new ArrayList<>();
    private final Map<String, List<InetAddress>> nodeAddresses = new HashMap<>();
    private final Set<String> awaited = new HashSet<>();

    private DialTable table = DialTable.EMPTY;
    private List<Wanted.Entry> entries = List.of();
    private List<AddressRange> pool = List.of();
    private List<AddressRange> fromMachine = List.of();
    private WantedNames names = WantedNames.NONE;
    private Wanted sent = Wanted.NOTHING;
    private boolean changed;
    private long changesSent;
    private long changesInForce;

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
                .onMessage(InForce.class, this::onInForce)
                .onMessage(Found.class, this::onFound)
                .onMessageEquals(Signal.LOOK_UP_AGAIN, this::onLookUpAgain)
                .onMessageEquals(Signal.STOP_WAITING, this::onStopWaiting)
                .onMessageEquals(Signal.CLOSE_PORTS, this::onClosePorts)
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
        // The engine knows no node of a network that is away.
        Set<HostPort> nodes = new HashSet<>(now.networks().loginServers());
        parts.engine().nodes().forEach(node -> nodes.add(new HostPort(node.host(), node.port())));
        Set<String> hosts = nodes.stream().map(HostPort::host).collect(Collectors.toSet());
        boolean moved =
                !pool.isEmpty() && !pool.getFirst().equals(parts.pool().ipv4().network());
        if (now != table || moved || !hosts.equals(nodeAddresses.keySet())) {
            follow(now, withholding(now, InterceptedClients.namesOf(now, hosts)));
            follow(hosts);
        }
        if (awaited.isEmpty()) {
            apply(wanted(nodes));
        }
        return this;
    }

    private WantedNames withholding(DialTable services, WantedNames served) {
        return served.withholding(services.owners().withheld().stream()
                .map(Name::toString)
                .filter(AllowedAddresses.names(parts.engine().allowed()))
                .toList());
    }

    private void follow(DialTable services, WantedNames wanted) {
        table = services;
        names = wanted;
        changed = true;
        // The pool stays when the last name goes, because programs may have cached its addresses.
        if (!names.isEmpty() || !pool.isEmpty()) {
            pool = parts.pool().ranges().stream().map(PoolRange::network).toList();
        }
        fromMachine = parts.settings().clientAddress() == InterceptionSettings.ClientAddress.MACHINE
                ? EVERYWHERE
                : WantedRules.fromMachine(table, this::addressesOf, pool);
        if (names.plain().size() <= FEW_NAMES) {
            closePorts();
        } else {
            entries = withRoutes(WantedRules.withWholePool(table, pool));
            timers.startSingleTimer(Signal.CLOSE_PORTS, AT_REST);
        }
    }

    /** The name of a controller or router gets none. */
    private Map<String, List<InetAddress>> addressesOf(Set<String> some) {
        return parts.pool()
                .reserve(some.stream().filter(names.plain()::contains).collect(Collectors.toSet()));
    }

    private Behavior<Command> onClosePorts() {
        closePorts();
        return review();
    }

    private void closePorts() {
        entries = withRoutes(WantedRules.ofServices(table, parts.pool().reserve(names.plain()), pool));
    }

    /** The addresses of a network that is away stay intercepted. No service has them, so their clients are refused. */
    private List<Wanted.Entry> withRoutes(List<Wanted.Entry> ofServices) {
        AllowList limits = parts.engine().allowed();
        return Stream.concat(
                        ofServices.stream(),
                        table.networks().routes().stream()
                                .filter(route ->
                                        limits.isOpen(AllowList.Kind.ROUTE) || limits.namesRoute(route.network()))
                                .map(route -> new Wanted.Entry(
                                        route.network(),
                                        Wanted.Protocol.valueOf(route.protocol().name()),
                                        route.ports().low(),
                                        route.ports().high(),
                                        route.sources())))
                .distinct()
                .toList();
    }

    private void follow(Set<String> hosts) {
        nodeAddresses.keySet().retainAll(hosts);
        for (String host : hosts) {
            if (nodeAddresses.putIfAbsent(host, List.of()) == null) {
                awaited.add(host);
                timers.startSingleTimer(Signal.STOP_WAITING, MAX_WAIT);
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

    private Wanted wanted(Set<HostPort> nodes) {
        Set<InetSocketAddress> exempt = new HashSet<>();
        for (HostPort node : nodes) {
            nodeAddresses
                    .getOrDefault(node.host(), List.of())
                    .forEach(address -> exempt.add(new InetSocketAddress(address, node.port())));
        }
        parts.upstreams().all().forEach(upstream -> exempt.add(upstream.address()));
        Set<InetSocketAddress> nameServers = new HashSet<>(parts.nameServers().get());
        if (!pool.isEmpty()) {
            nameServers.add(parts.pool().ipv4().nameServer());
        }
        return new Wanted(
                entries,
                pool,
                exempt,
                nameServers,
                parts.settings().lanInterfaces(),
                WantedRules.hostSources(parts.engine().hosted()),
                fromMachine,
                parts.settings().ownLan());
    }

    private void apply(Wanted wanted) {
        boolean needsKernel = !wanted.equals(sent) || !waiting.isEmpty();
        if (!changed && !needsKernel) {
            return;
        }
        changed = false;
        Applied state = new Applied(table, names, wanted.exempt());
        if (!needsKernel && changesInForce == changesSent) {
            parts.inForce().accept(state);
            return;
        }
        sent = wanted;
        List<CompletableFuture<Done>> served = List.copyOf(waiting);
        waiting.clear();
        long number = ++changesSent;
        getContext()
                .pipeToSelf(parts.rules().apply(wanted), (_, failure) -> new InForce(number, state, served, failure));
    }

    /** After a failure too, which is retried without us. Meanwhile the self-test tells which services suffer. */
    private Behavior<Command> onInForce(InForce change) {
        if (change.number() > changesInForce) {
            changesInForce = change.number();
            parts.inForce().accept(change.state());
            // Such a name may have been withheld until now.
            nodeAddresses.entrySet().stream()
                    .filter(node -> node.getValue().isEmpty())
                    .forEach(node -> lookUp(node.getKey()));
        }
        for (CompletableFuture<Done> inForce : change.waiting()) {
            if (change.failure() == null) {
                inForce.complete(Done.done());
            } else {
                inForce.completeExceptionally(change.failure());
            }
        }
        return this;
    }
}
