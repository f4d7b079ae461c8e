package io.zitipekko.junit;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.sdk.ZitiException;
import io.zitipekko.sdk.auth.ServiceDetail;
import io.zitipekko.sdk.dial.DialOptions;
import io.zitipekko.sdk.dial.OutgoingConnection;
import io.zitipekko.sdk.host.AcceptedDial;
import io.zitipekko.sdk.host.BindOptions;
import io.zitipekko.sdk.host.Caller;
import io.zitipekko.sdk.host.ServiceBinding;
import io.zitipekko.transport.thread.Timers;
import io.zitipekko.transport.verified.VerifiedPeer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.stream.BoundedSourceQueue;
import org.apache.pekko.stream.javadsl.Flow;

/** Stands for the controller and the routers: knows the services and their hosts, connects dials, and closes connections that have lost access. Thread-safe. */
final class Switchboard {
    static final int MAX_WAITING_DIALS = 256;

    private static final String ROUTER = "memory";
    private static final String HOST_STOPPED = "the host has stopped listening";

    /** As long as a router waits for a host. */
    private static final Duration ACCEPT_TIMEOUT = Duration.ofSeconds(5);

    private record Circuit(String service, MemoryAccess dialer, MemoryAccess host, MemoryConnection connection) {}

    /** The hosts among which a dial chooses. */
    private record HostGroup(String service, Optional<String> instance) {}

    private record Host(
            MemoryAccess access,
            String service,
            BindOptions options,
            BoundedSourceQueue<AcceptedDial> dials,
            CompletableFuture<Done> whenUnbound)
            implements ServiceBinding {
        @Override
        public List<String> routers() {
            return whenUnbound.isDone() ? List.of() : List.of(ROUTER);
        }

        @Override
        public CompletionStage<Done> unbind() {
            if (whenUnbound.complete(Done.done()) && !dials.isCompleted()) {
                dials.complete();
            }
            return whenUnbound;
        }
    }

    private final ActorSystem system;
    /** Who may dial each service: {@code #all}, an identity's name, a person, {@code #role} or {@code group:NAME}. */
    private final Map<String, List<String>> services = new ConcurrentSkipListMap<>();

    private final List<Host> hosts = new CopyOnWriteArrayList<>();
    private final Set<Circuit> circuits = ConcurrentHashMap.newKeySet();
    /** The dials that wait in a host's queue, which drops them silently when its stream ends. */
    private final Map<AcceptedDial, Host> queued = new ConcurrentHashMap<>();

    private final Map<HostGroup, AtomicLong> roundRobin = new ConcurrentHashMap<>();
    private final AtomicLong dialCount = new AtomicLong();

    Switchboard(ActorSystem system) {
        this.system = system;
    }

    void declare(String service, List<String> allowed) {
        services.put(service, allowed);
        enforce();
    }

    static ZitiException noService(String name) {
        return new ZitiException(
                ZitiException.Kind.NO_SERVICE,
                "the test network has no service '" + name + "': add it with TestNetwork.service");
    }

    List<ServiceDetail> services(Caller identity) {
        return services.keySet().stream()
                .map(name -> new ServiceDetail(
                        name,
                        name,
                        true,
                        mayDial(identity, name) ? Set.of("Dial", "Bind") : Set.of("Bind"),
                        Map.of("intercept.v1", intercept(name))))
                .toList();
    }

    private static JsonNode intercept(String service) {
        ObjectNode config = JsonNodeFactory.instance.objectNode();
        config.putArray("protocols").add("tcp");
        config.putArray("addresses").add(service + ".ziti");
        config.putArray("portRanges").addObject().put("low", 0).put("high", 65_535);
        return config;
    }

    private boolean mayDial(Caller identity, String service) {
        return services.getOrDefault(service, List.of()).stream()
                .anyMatch(allowed -> allowed.equals("#all")
                        || allowed.equals(identity.identityName())
                        || identity.person().equals(Optional.of(allowed))
                        || (allowed.startsWith("#") && identity.hasRole(allowed.substring(1)))
                        || (allowed.startsWith("group:")
                                && identity.groups().contains(allowed.substring("group:".length()))));
    }

    CompletionStage<ServiceBinding> bind(
            MemoryAccess access,
            String service,
            BindOptions options,
            BoundedSourceQueue<AcceptedDial> queue,
            CompletionStage<Done> streamEnded) {
        try {
            access.requireAccess();
            requireService(service);
        } catch (ZitiException refused) {
            queue.fail(refused);
            return CompletableFuture.failedFuture(refused);
        }
        Host host = new Host(access, service, options, queue, new CompletableFuture<>());
        hosts.add(host);
        var _ = host.whenUnbound().thenRun(() -> hosts.remove(host));
        streamEnded.whenComplete((_, _) -> {
            host.whenUnbound().complete(Done.done());
            queued.forEach((dial, owner) -> {
                if (owner.equals(host)) {
                    dequeued(dial).refusal().accept(HOST_STOPPED);
                }
            });
        });
        if (access.hasEnded()) {
            // end() may have missed this host.
            host.unbind();
        }
        return CompletableFuture.completedFuture(host);
    }

    /** Call it for each dial that leaves a host's queue. */
    AcceptedDial dequeued(AcceptedDial dial) {
        queued.remove(dial);
        return dial;
    }

    private void requireService(String service) {
        if (!services.containsKey(service)) {
            throw noService(service);
        }
    }

    /** @throws ZitiException if the dial is refused before it reaches a host */
    MemoryStage.Opening<OutgoingConnection> dial(MemoryAccess dialer, String service, DialOptions options) {
        dialer.requireAccess();
        requireService(service);
        if (!mayDial(dialer.identity(), service)) {
            throw new ZitiException(
                    ZitiException.Kind.NO_PERMISSION,
                    "service '" + service + "': no policy lets this identity dial it");
        }
        long number = dialCount.incrementAndGet();
        Host host = choose(service, options);
        Caller hostIdentity = host.access().identity();
        if (options.host()
                .filter(name -> !name.equals(hostIdentity.identityName()))
                .isPresent()) {
            throw new ZitiException("verification failed: the host is '" + hostIdentity.identityName() + "'");
        }
        Circuit circuit = new Circuit(service, dialer, host.access(), new MemoryConnection());
        circuits.add(circuit);
        circuit.connection().whenClosed().thenRun(() -> circuits.remove(circuit));
        enforce(circuit);
        AcceptedDial.Details details = new AcceptedDial.Details(
                service,
                ROUTER,
                Long.toString(number),
                dialer.identity().identityName(),
                options.appData(),
                true,
                true);
        VerifiedPeer verified = new VerifiedPeer(hostIdentity.identityId(), hostIdentity.identityName());
        return new MemoryStage.Opening<>(
                circuit.connection().dialer,
                offer(circuit, host, details)
                        .thenApply(_ -> new OutgoingConnection(
                                service, ROUTER, details.circuitId(), true, true, Optional.of(verified))));
    }

    /** The hosts of one service and instance take turns. */
    private Host choose(String service, DialOptions options) {
        List<Host> fitting = hosts.stream()
                .filter(host -> host.service().equals(service)
                        && host.options().instance().equals(options.instance()))
                .toList();
        if (fitting.isEmpty()) {
            throw new ZitiException(ZitiException.Kind.NO_HOST, "service '" + service + "' has no host");
        }
        long turn = roundRobin
                .computeIfAbsent(new HostGroup(service, options.instance()), _ -> new AtomicLong())
                .incrementAndGet();
        return fitting.get((int) (turn % fitting.size()));
    }

    /** Completes when the host has accepted. */
    private CompletionStage<Void> offer(Circuit circuit, Host host, AcceptedDial.Details details) {
        PendingDial pending = new PendingDial(circuit.service(), circuit.connection());
        // The caller's roles are read at each use, so nothing has to keep them up to date.
        Consumer<CompletionStage<?>> keepCaller = _ -> {};
        AcceptedDial dial = new AcceptedDial(
                details,
                circuit.dialer()::identity,
                keepCaller,
                framing -> Flow.fromGraph(new MemoryStage<>(framing, pending::accept))
                        .mapMaterializedValue(_ -> NotUsed.getInstance()),
                pending::refuse);
        queued.put(dial, host);
        if (!host.dials().offer(dial).isEnqueued()) {
            queued.remove(dial);
            pending.refuse(
                    host.dials().isCompleted() ? HOST_STOPPED : "too many dials are waiting for the application");
        } else if (host.options().decidesItself()) {
            Timers.of(system).once(ACCEPT_TIMEOUT, () -> pending.refuse("the application did not respond in time"));
        } else {
            pending.succeedEarly();
        }
        return pending.result();
    }

    /** Breaks the connections that a change no longer allows. */
    void enforce() {
        circuits.forEach(this::enforce);
    }

    private void enforce(Circuit circuit) {
        if (circuit.dialer().hasEnded()
                || circuit.host().hasEnded()
                || !mayDial(circuit.dialer().identity(), circuit.service())) {
            circuit.connection()
                    .close(new ZitiException(
                            ZitiException.Kind.NO_PERMISSION,
                            "the access to service '" + circuit.service() + "' has ended"));
        }
    }

    void end(MemoryAccess access) {
        access.markEnded();
        hosts.stream().filter(host -> host.access() == access).forEach(Host::unbind);
        enforce();
    }
}
