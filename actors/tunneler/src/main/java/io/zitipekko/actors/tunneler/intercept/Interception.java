package io.zitipekko.actors.tunneler.intercept;

import io.zitipekko.actors.tunneler.Engine;
import io.zitipekko.actors.tunneler.allow.WebUser;
import io.zitipekko.actors.tunneler.dial.Dials;
import io.zitipekko.actors.tunneler.dns.AddressPool;
import io.zitipekko.actors.tunneler.dns.NameListener;
import io.zitipekko.actors.tunneler.dns.NameServer;
import io.zitipekko.actors.tunneler.dns.NameServerSettings;
import io.zitipekko.actors.tunneler.dns.NameServers;
import io.zitipekko.actors.tunneler.dns.OverlayQueries;
import io.zitipekko.actors.tunneler.dns.PoolRange;
import io.zitipekko.actors.tunneler.dns.RealAddresses;
import io.zitipekko.actors.tunneler.dns.ServiceRecords;
import io.zitipekko.actors.tunneler.dns.Upstreams;
import io.zitipekko.actors.tunneler.dns.WantedNames;
import io.zitipekko.actors.tunneler.overlay.Client;
import io.zitipekko.actors.tunneler.overlay.Protocol;
import io.zitipekko.actors.tunneler.resolver.MachineNameServers;
import io.zitipekko.actors.tunneler.resolver.SystemResolver;
import io.zitipekko.actors.tunneler.status.MachineProblems;
import io.zitipekko.actors.tunneler.tproxy.InterceptionUnavailableException;
import io.zitipekko.actors.tunneler.tproxy.Preflight;
import io.zitipekko.actors.tunneler.tproxy.Tproxy;
import io.zitipekko.transport.address.AddressText;
import io.zitipekko.transport.dial.TcpDialer;
import io.zitipekko.transport.text.Cause;
import io.zitipekko.transport.text.Explanation;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Predicate;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.util.ByteString;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives all programs of this machine the services of an engine, by name and by address. The system's resolver and the
 * pool are left alone until a service has a name. Thread-safe.
 *
 * <pre>
 *   engine --&gt; ServiceFollower --+--&gt; pool --&gt; name server &lt;-- system's resolver
 *     ^                          +--&gt; rules
 *     +---- InterceptedClients &lt;------ listeners &lt;-- MachineWatch
 * </pre>
 */
public final class Interception {
    private static final Logger LOG = LoggerFactory.getLogger(Interception.class);
    private static final Duration STEP_TIMEOUT = Duration.ofSeconds(3);
    private static final Duration TEST_TIMEOUT = Duration.ofSeconds(25);
    private static final MachineProblems SLOW_TEST = new MachineProblems(
            Map.of(), List.of("this machine's name lookups time out: check its name servers and its firewall"));

    private final InterceptionSettings settings;
    private final AddressPool pool;
    private final Upstreams upstreams;
    private final OverlayQueries overlayQueries;
    private final InterceptedClients clients;
    private final Tproxy tproxy;
    private final NameServer server;
    private final NameListener listener;
    private final SystemResolver resolver;
    private final MachineWatch watch;
    private final ActorRef<ServiceFollower.Command> follower;
    private final Runnable unsubscribe;
    private final AtomicBoolean closing = new AtomicBoolean();
    private final CompletableFuture<Done> closed = new CompletableFuture<>();

    private volatile WantedNames names = WantedNames.NONE;
    private volatile List<InetSocketAddress> diverted = List.of();

    private Function<Client, Flow<ByteString, ByteString, ?>> circuits(ActorSystem<?> system, Engine engine) {
        Executor blocking = system.dispatchers().lookup(DispatcherSelector.blocking());
        Dials dials = engine.dials();
        Function<Client, Flow<ByteString, ByteString, ?>> all =
                settings.lanInterfaces().isEmpty() ? new GoneAddresses(dials, blocking)::watched : dials::intercepted;
        Optional<WebUser> owner = engine.allowed()
                .onlyWebUser()
                .map(name -> new WebUser(name, !settings.lanInterfaces().isEmpty()));
        Predicate<Client> dialsWebApp = client -> dials.table()
                .find(client)
                .flatMap(found -> found.service().behindGateway())
                .isPresent();
        return owner.isEmpty() ? all : new Guests(dialsWebApp, owner.get()::includes, all, blocking)::marked;
    }

    private Interception(ActorSystem<?> system, Engine engine, InterceptionSettings settings) throws IOException {
        Preflight.check();
        this.settings = settings;
        NameServerSettings dns = settings.nameServer();
        NameServers servers = MachineNameServers.orThoseOf(dns);
        PoolRange free = MachineWatch.freePool(settings, settings.pools().getFirst());
        pool = new AddressPool(free, settings.ipv6Pool(), settings.addressFile(), InstantSource.system());
        upstreams = new Upstreams(system, servers, dns.mode(), dns.addresses());
        overlayQueries = new OverlayQueries(system, InstantSource.system());
        ServiceRecords records =
                new ServiceRecords(pool, new ServiceZones(engine.dials(), this::isDirect), overlayQueries);
        server = new NameServer(records, upstreams, dns.unanswerable()).searching(new MachineNameServers()::search);
        PathProbes probes = new PathProbes();
        clients = new InterceptedClients(
                system, engine.dials(), circuits(system, engine), pool, this::nameServerAt, probes, settings.udpIdle());
        tproxy = await(Tproxy.start(system, clients.sinks()));
        try {
            listener = await(NameListener.open(system, server, bound()));
        } catch (IOException e) {
            awaitBriefly(tproxy.close());
            throw new IOException(
                    Cause.text(e) + ". Port 53 needs CAP_NET_BIND_SERVICE. If it is taken, leave out the option"
                            + " 'resolver', or choose another port",
                    e);
        }
        // The name server knows the names of all networks. It ends only with the engine.
        for (Protocol protocol : Protocol.values()) {
            bound().forEach(address -> engine.dials().ownPorts().add(protocol, address));
        }
        settings.addressFile().ifPresent(Interception::createFolderOf);
        TcpDialer dialer = TcpDialer.get(system);
        dialer.correctLookUps(new RealAddresses(pool, upstreams)::behind);
        resolver = new SystemResolver(new SystemResolver.Settings(
                reachable(dns.addresses().getFirst()),
                pool::ipv4,
                settings.registration().methods,
                settings.registration() == InterceptionSettings.Registration.EXCLUSIVE,
                this::divert));
        watch = new MachineWatch(new MachineWatch.Parts(
                settings, pool, resolver, engine.dials()::table, () -> awaitBriefly(confirm()), tproxy, probes));
        follower = system.systemActorOf(
                ServiceFollower.create(new ServiceFollower.Parts(
                        engine,
                        settings,
                        dialer::addresses,
                        pool,
                        servers,
                        this::intercepted,
                        this::publish,
                        tproxy::apply)),
                "ziti-interception-" + UUID.randomUUID(),
                Tproxy.DISPATCHER);
        unsubscribe = engine.dials().subscribe(_ -> follower.tell(ServiceFollower.Signal.REVIEW));
    }

    /**
     * Blocks until it listens. It then follows the engine, whose settings must come from {@link
     * InterceptionSettings#applyTo}, until it is closed or the system ends.
     *
     * @throws InterceptionUnavailableException if this machine or process lacks something
     * @throws IOException if the name server cannot listen
     */
    public static Interception start(ActorSystem<?> system, Engine engine, InterceptionSettings settings)
            throws IOException {
        Interception interception = new Interception(system, engine, settings);
        interception.watch.start();
        var _ = interception.tproxy.ended().whenComplete((_, failure) -> {
            if (failure != null && !interception.closing.get()) {
                LOG.error("interception has stopped: {}", Explanation.of(failure));
            }
            interception.close();
        });
        return interception;
    }

    /** Completes when the engine's present services are intercepted, and tested. */
    public CompletionStage<Done> ready() {
        return confirm().thenCompose(_ -> watch.test()).thenApply(_ -> Done.done());
    }

    /**
     * Tests the way of this machine's programs now. Never fails.
     *
     * @param service is tested even if there are too many for all; empty for none
     */
    public CompletionStage<MachineProblems> selfTest(String service) {
        // The test reports rules that the kernel has refused.
        return confirm()
                .handle((_, _) -> watch.testFully(service))
                .thenCompose(Function.identity())
                .toCompletableFuture()
                .completeOnTimeout(SLOW_TEST, TEST_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Completes when all is undone: after {@link #close}, or after a failure, which is logged. */
    public CompletionStage<Done> ended() {
        return closed.minimalCompletionStage();
    }

    public InterceptionStatus status() {
        Map<String, List<String>> addresses = new TreeMap<>();
        for (String name : names.plain()) {
            addresses.put(
                    name, pool.addresses(name).stream().map(AddressText::of).toList());
        }
        return new InterceptionStatus(
                settings.nameServer().addresses().stream().map(AddressText::of).toList(),
                pool.ranges().stream().map(PoolRange::toString).toList(),
                addresses,
                InterceptionStatus.Resolver.of(resolver.status()),
                watch.collidingRoutes(),
                watch.findings().notices(),
                tproxy.outcome().problem(),
                new InterceptionStatus.Counters(
                        pool.size(),
                        pool.refused(),
                        upstreams.refused() + overlayQueries.refused(),
                        tproxy.droppedDatagrams()));
    }

    /** Restores the resolver and removes the rules. Log the identities out first, so that programs see their connections end. */
    public CompletionStage<Done> close() {
        if (closing.compareAndSet(false, true)) {
            // The steps block, and the system's threads may be gone.
            new Thread(this::undo, "ziti-interception-close").start();
        }
        return ended();
    }

    private void undo() {
        try {
            unsubscribe.run();
            follower.tell(ServiceFollower.Signal.STOP);
            watch.stop();
            resolver.close();
            clients.close();
            pool.close();
        } finally {
            var _ = listener.close();
            awaitBriefly(tproxy.close());
            closed.complete(Done.done());
        }
    }

    private void publish(MachineWatch.Applied applied) {
        names = applied.names();
        pool.want(names);
        watch.follow(applied);
    }

    private boolean isDirect(InetAddress address) {
        return tproxy.outcome().surroundings().ownNetworks().stream()
                .anyMatch(own -> own.network().contains(address));
    }

    /** The default address has no socket, so that another name server can have port 53 of all addresses. */
    private List<InetSocketAddress> bound() {
        return settings.nameServer().addresses().stream()
                .filter(address -> !address.equals(NameListener.DEFAULT_ADDRESS))
                .toList();
    }

    private Set<InetSocketAddress> intercepted() {
        Set<InetSocketAddress> all = new HashSet<>(diverted);
        if (settings.nameServer().addresses().contains(NameListener.DEFAULT_ADDRESS)) {
            all.add(NameListener.DEFAULT_ADDRESS);
        }
        return all;
    }

    private Optional<NameServer> nameServerAt(InetSocketAddress destination) {
        if (destination.getPort() != 53) {
            return Optional.empty();
        }
        if (destination.equals(NameListener.DEFAULT_ADDRESS)
                || destination.equals(pool.ipv4().nameServer())) {
            return Optional.of(server);
        }
        // A query goes on to the server that it was meant for. A local cache would otherwise get its own queries back.
        boolean chosen = !settings.nameServer().upstreams().isEmpty();
        return diverted.contains(destination)
                ? Optional.of(chosen ? server : server.inPlaceOf(destination, upstreams.only(destination)))
                : Optional.empty();
    }

    /** Waits for the rules, because the check of the resolver comes next. */
    private void divert(List<InetSocketAddress> servers) {
        if (!closing.get()) {
            diverted = servers;
            awaitBriefly(confirm());
        }
    }

    private CompletionStage<Done> confirm() {
        CompletableFuture<Done> inForce = new CompletableFuture<>();
        follower.tell(new ServiceFollower.Confirm(inForce));
        return inForce;
    }

    private static InetSocketAddress reachable(InetSocketAddress listener) {
        return listener.getAddress().isAnyLocalAddress()
                ? new InetSocketAddress(InetAddress.getLoopbackAddress(), listener.getPort())
                : listener;
    }

    private static void createFolderOf(Path file) {
        try {
            Files.createDirectories(file.toAbsolutePath().resolveSibling(""));
        } catch (IOException e) {
            LOG.warn("cannot create the folder of {}: {}", file, Explanation.of(e));
        }
    }

    private static <T> T await(CompletionStage<T> step) throws IOException {
        try {
            return step.toCompletableFuture().join();
        } catch (CompletionException e) {
            throw Cause.of(e) instanceof IOException cause ? cause : new IOException(Explanation.of(e), e);
        }
    }

    /** A step that fails has logged why. */
    private static void awaitBriefly(CompletionStage<?> step) {
        step.handle((_, _) -> Done.done())
                .toCompletableFuture()
                .completeOnTimeout(Done.done(), STEP_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                .join();
    }
}
