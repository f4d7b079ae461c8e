package io.zitipekko.actors.tunneler.intercept;

import io.zitipekko.actors.tunneler.config.Intercept;
import io.zitipekko.actors.tunneler.dial.DialTable;
import io.zitipekko.actors.tunneler.dial.DialedService;
import io.zitipekko.actors.tunneler.dns.AddressPool;
import io.zitipekko.actors.tunneler.dns.PoolRange;
import io.zitipekko.actors.tunneler.dns.WantedNames;
import io.zitipekko.actors.tunneler.resolver.SystemResolver;
import io.zitipekko.actors.tunneler.status.MachineProblems;
import io.zitipekko.actors.tunneler.tproxy.MachineRoutes;
import io.zitipekko.actors.tunneler.tproxy.Surroundings;
import io.zitipekko.actors.tunneler.tproxy.Tproxy;
import io.zitipekko.transport.retry.LogOnce;
import io.zitipekko.transport.text.Explanation;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Watches the machine for as long as we intercept: it maintains the system's resolver, moves the pool out of the way of other
 * routes, and runs the {@link SelfTest}. No event tells of a change of a firewall, so the test also runs every few seconds. It is
 * no actor because all its work blocks, on a thread of its own. Thread-safe.
 */
final class MachineWatch {
    private static final Logger LOG = LoggerFactory.getLogger(MachineWatch.class);
    private static final Duration TICK = Duration.ofSeconds(1);
    private static final Duration MIN_PAUSE = Duration.ofSeconds(5);
    private static final Duration MAX_PAUSE = Duration.ofSeconds(20);
    /** The tests take about a hundredth of the time. */
    private static final int PAUSE_FACTOR = 100;

    /** The first clients of a new service go first. */
    private static final Duration AFTER_CHANGE = Duration.ofSeconds(2);

    /** Services for a test that nobody has asked for. What hinders one usually hinders all. */
    private static final int SAMPLE = 16;

    private static final int MAX_WARNINGS = 16;

    /** What is in force. */
    record Applied(DialTable table, WantedNames names, Set<InetSocketAddress> exempt) {}

    /**
     * @param latest the services, of which the rules may not know yet
     * @param followPool returns when the rules match the pool
     */
    record Parts(
            InterceptionSettings settings,
            AddressPool pool,
            SystemResolver resolver,
            Supplier<DialTable> latest,
            Runnable followPool,
            Tproxy tproxy,
            PathProbes probes) {}

    private final Parts parts;
    private final Semaphore wakeUp = new Semaphore(0);
    private final LogOnce failures = new LogOnce();
    /** The services that somebody waits for. They go first, and make the test a full one. */
    private final Set<String> askedFor = ConcurrentHashMap.newKeySet();

    private volatile Applied applied = new Applied(DialTable.EMPTY, WantedNames.NONE, Set.of());
    private volatile MachineProblems findings = MachineProblems.NONE;
    private volatile Map<PoolRange, List<String>> collisions = Map.of();
    private volatile boolean stopped;
    /** For the test that has not begun yet. Guarded by this. */
    private CompletableFuture<MachineProblems> requested = new CompletableFuture<>();

    private boolean isRequested;

    // Only the thread uses these.
    private boolean hasNames;
    private DialTable seen = DialTable.EMPTY;
    private long nextTest = System.nanoTime();

    MachineWatch(Parts parts) {
        this.parts = parts;
    }

    void start() {
        Thread thread = new Thread(this::run, "ziti.machine-watch");
        thread.setDaemon(true);
        thread.start();
    }

    void follow(Applied now) {
        applied = now;
        wakeUp.release();
    }

    MachineProblems findings() {
        return findings;
    }

    /** The routes of this machine that share addresses with a pool. */
    List<String> collidingRoutes() {
        return collisions.values().stream().flatMap(List::stream).toList();
    }

    /** As {@link #test()}, but for as many services as a test may have. */
    synchronized CompletionStage<MachineProblems> testFully(String firstService) {
        askedFor.add(applied.table().named(firstService).isPresent() ? firstService : "");
        return test();
    }

    /** Runs a test that begins after this call. Requests share it. */
    synchronized CompletionStage<MachineProblems> test() {
        isRequested = true;
        wakeUp.release();
        return stopped ? CompletableFuture.completedStage(findings) : requested.minimalCompletionStage();
    }

    synchronized void stop() {
        stopped = true;
        parts.probes().stop();
        requested.complete(findings);
        wakeUp.release();
    }

    private void run() {
        while (!stopped) {
            CompletableFuture<MachineProblems> waiting;
            boolean now;
            synchronized (this) {
                now = isRequested;
                waiting = now ? requested : new CompletableFuture<>();
                requested = now ? new CompletableFuture<>() : requested;
                isRequested = false;
            }
            try {
                review(now);
                failures.clear();
            } catch (IOException | RuntimeException e) {
                String problem = "the tunneler cannot test itself: " + Explanation.of(e);
                findings = new MachineProblems(Map.of(), List.of(problem));
                failures.log(LOG::warn, problem);
            }
            waiting.complete(findings);
            try {
                boolean _ = wakeUp.tryAcquire(TICK.toMillis(), TimeUnit.MILLISECONDS);
                wakeUp.drainPermits();
            } catch (InterruptedException _) {
                return;
            }
        }
    }

    @SuppressWarnings("ReferenceEquality") // Each change makes a new table.
    private void review(boolean requested) throws IOException {
        long start = System.nanoTime();
        Applied current = applied;
        if (current.table() != seen) {
            seen = current.table();
            nextTest = start + Math.min(nextTest - start, AFTER_CHANGE.toNanos());
        }
        boolean due = requested || start - nextTest >= 0;
        // The pool stays when the last name goes.
        hasNames |= !current.names().isEmpty();
        if (hasNames && due) {
            findCollisions();
        }
        boolean changed = hasNames && parts.resolver().maintain(current.names(), requested);
        if (due || changed) {
            test(current);
            long pause = PAUSE_FACTOR * (System.nanoTime() - start);
            nextTest = System.nanoTime() + Math.max(MIN_PAUSE.toNanos(), Math.min(MAX_PAUSE.toNanos(), pause));
        }
    }

    /** Moves the pool if it can. */
    private void findCollisions() throws IOException {
        Map<PoolRange, List<String>> found = new LinkedHashMap<>();
        for (PoolRange range : parts.pool().ranges()) {
            if (range.isIpv4() || parts.tproxy().hasIpv6()) {
                found.put(range, MachineRoutes.collisions(range.network()));
            }
        }
        found.values().removeIf(List::isEmpty);
        PoolRange present = parts.pool().ipv4();
        PoolRange free = found.containsKey(present) ? freePool(parts.settings(), present) : present;
        if (!free.equals(present)) {
            found.remove(present);
            parts.pool().moveTo(free);
            parts.followPool().run();
        }
        collisions = found;
    }

    /** The present pool, unless a route leads into it and another is free. */
    static PoolRange freePool(InterceptionSettings settings, PoolRange present) throws IOException {
        List<String> routes = settings.pools().size() > 1 ? MachineRoutes.collisions(present.network()) : List.of();
        for (PoolRange other : routes.isEmpty() ? List.<PoolRange>of() : settings.pools()) {
            if (!other.equals(present)
                    && MachineRoutes.collisions(other.network()).isEmpty()) {
                LOG.info(
                        "names get their addresses from {}, because {} has the route '{}'",
                        other,
                        present,
                        routes.getFirst());
                return other;
            }
        }
        return present;
    }

    private void test(Applied current) throws IOException {
        Set<String> first = Set.copyOf(askedFor);
        askedFor.removeAll(first);
        Surroundings surroundings = parts.tproxy().outcome().surroundings();
        List<DialedService> services = current.table().services().stream()
                .filter(service -> service.intercept().isPresent())
                .sorted(Comparator.comparing((DialedService service) -> !first.contains(service.name()))
                        .thenComparing(service -> !findings.byService().containsKey(service.name())))
                .limit(first.isEmpty() ? SAMPLE : SelfTest.MAX_SERVICES)
                .toList();
        Map<String, String> verdicts = new HashMap<>(SelfTest.of(services, parts, current.exempt()));
        // A service that has changed meanwhile gets its verdict from the next test.
        verdicts.entrySet()
                .removeIf(verdict -> !verdict.getValue().isEmpty()
                        && !interceptOf(current.table(), verdict.getKey())
                                .equals(interceptOf(parts.latest().get(), verdict.getKey())));
        Set<String> passed = new HashSet<>(verdicts.keySet());
        verdicts.values().removeIf(String::isEmpty);
        passed.removeAll(verdicts.keySet());
        // With --system-resolver none, the system may ask us for the services' names only.
        boolean needsAdvice = !verdicts.isEmpty() || passed.isEmpty();
        List<String> general = Stream.of(
                        Stream.of(parts.tproxy().outcome().problem()).filter(problem -> !problem.isEmpty()),
                        collisions.entrySet().stream()
                                .map(
                                        pool -> "the address pool " + pool.getKey() + " collides with the route '"
                                                + pool.getValue().getFirst()
                                                + "': choose another range with --dns-svc-ip-range, or dnsSvcIpRange for a router"),
                        needsAdvice ? parts.resolver().status().advice().stream() : Stream.<String>empty(),
                        surroundings.filteredBridges().stream().map(MachineWatch::bridgeAdvice))
                .flatMap(lines -> lines)
                .toList();
        List<String> direct = Stream.concat(
                        surroundings.takenNetworks().stream()
                                .map(
                                        own -> own.network() + " on " + own.link()
                                                + " is also a service's subnet, so programs reach it through that service. On a machine that"
                                                + " never leaves this LAN, use '--own-lan direct', or 'ownLan: direct' for a router"),
                        surroundings.ownNetworks().stream()
                                .map(own -> own.network() + " is this machine's own "
                                        + (own.network().isSingle() ? "gateway" : "network") + " on " + own.link()
                                        + ", so programs reach it directly and not through a service. '--own-lan intercept' changes that,"
                                        + " or 'ownLan: intercept' for a router"))
                .toList();
        if (!stopped) {
            publish(new MachineProblems(verdicts, general, passed, direct));
        }
    }

    private static Optional<Intercept> interceptOf(DialTable table, String service) {
        return table.named(service).flatMap(DialedService::intercept);
    }

    private static String bridgeAdvice(String bridge) {
        return "clients on " + bridge
                + " cannot reach services, because br_netfilter handles that bridge: set the sysctls"
                + " net.bridge.bridge-nf-call-iptables and bridge-nf-call-ip6tables to 0, or run a tunneler in the container";
    }

    private void publish(MachineProblems next) {
        List<String> known = warnings(findings);
        warnings(next).stream().filter(line -> !known.contains(line)).forEach(LOG::warn);
        if (!findings.isEmpty() && next.isEmpty()) {
            LOG.info("the self-test passes again");
        }
        findings = next;
    }

    private static List<String> warnings(MachineProblems findings) {
        return Stream.of(findings.general(), new TreeSet<>(findings.byService().values()), findings.notices())
                .flatMap(Collection::stream)
                .distinct()
                .limit(MAX_WARNINGS)
                .toList();
    }
}
