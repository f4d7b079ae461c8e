package io.zitipekko.actors.tunneler.intercept;

import io.zitipekko.actors.tunneler.dial.Dials;
import io.zitipekko.actors.tunneler.dns.AddressPool;
import io.zitipekko.actors.tunneler.dns.Forwarding;
import io.zitipekko.actors.tunneler.dns.NameServer;
import io.zitipekko.actors.tunneler.dns.OverlayQueries;
import io.zitipekko.actors.tunneler.dns.PoolRange;
import io.zitipekko.actors.tunneler.dns.ServiceRecords;
import io.zitipekko.actors.tunneler.overlay.Circuit;
import io.zitipekko.actors.tunneler.overlay.Client;
import io.zitipekko.actors.tunneler.overlay.Protocol;
import io.zitipekko.actors.tunneler.port.PortSettings;
import io.zitipekko.actors.tunneler.sandbox.CommandExit;
import io.zitipekko.actors.tunneler.sandbox.Job;
import io.zitipekko.actors.tunneler.sandbox.Sandbox;
import io.zitipekko.transport.thread.Timers;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.Done;
import org.apache.pekko.actor.ClassicActorSystemProvider;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Keep;
import org.apache.pekko.util.ByteString;

/** A command in a {@link Sandbox} that reaches an engine's services and nothing else. No other name exists for it. */
public final class SandboxedCommand implements AutoCloseable {
    /** What a command sends just before its exit may still be in the kernel. */
    private static final Duration MOMENT = Duration.ofMillis(100);

    private static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(10);

    private final Dials dials;
    private final Timers timers;
    private final InterceptedClients clients;
    private final Sandbox sandbox;
    private final Runnable unsubscribe;

    /** One for each flow that has not yet handed all of the command's data to an open circuit. */
    private final Map<Circuit, CompletableFuture<?>> sending = new ConcurrentHashMap<>();

    /**
     * Sets up the sandbox, and blocks meanwhile.
     *
     * @throws io.zitipekko.actors.tunneler.tproxy.InterceptionUnavailableException if this machine lacks something
     */
    public SandboxedCommand(ClassicActorSystemProvider system, Dials dials, Job job) throws IOException {
        this.dials = dials;
        this.timers = Timers.of(system);
        AddressPool pool = new AddressPool(
                PoolRange.parse(PoolRange.DEFAULT), Optional.empty(), Optional.empty(), InstantSource.system());
        ServiceRecords records = new ServiceRecords(
                pool, new ServiceZones(dials, _ -> false), new OverlayQueries(system, InstantSource.system()));
        NameServer names = new NameServer(records, Forwarding.NONE, NameServer.Unanswerable.NXDOMAIN);
        clients = new InterceptedClients(
                system,
                dials,
                this::circuit,
                pool,
                address -> Optional.of(names).filter(_ -> Sandbox.isNameServer(address)),
                new PathProbes(),
                PortSettings.UDP_IDLE);
        sandbox = Sandbox.prepare(system, job, clients.sinks());
        unsubscribe = dials.subscribe(table -> pool.want(InterceptedClients.namesOf(table, List.of())));
    }

    private Flow<ByteString, ByteString, ?> circuit(Client client) {
        return Flow.of(ByteString.class)
                .watchTermination(Keep.right())
                .viaMat(dials.intercepted(client), (read, circuit) -> track(client, read, circuit));
    }

    private CompletionStage<?> track(Client client, CompletionStage<Done> read, Circuit circuit) {
        // UDP has no end.
        CompletionStage<?> handedOver = client.protocol() == Protocol.UDP
                ? circuit.opened()
                : circuit.opened().thenCompose(_ -> read);
        CompletableFuture<?> sent = handedOver.handle((_, _) -> Done.done()).toCompletableFuture();
        sending.put(circuit, sent);
        return sent.thenRun(() -> sending.remove(circuit));
    }

    /** Starts the command. Tells how it has ended, once its last data is on the way. */
    public CompletionStage<CommandExit> run() {
        return sandbox.run()
                .thenCompose(code -> moment().thenCompose(_ -> sending.isEmpty()
                                ? CompletableFuture.<Void>completedFuture(null)
                                : CompletableFuture.allOf(sending.values().toArray(CompletableFuture<?>[]::new))
                                        .thenCompose(_ -> moment()))
                        .completeOnTimeout(null, DRAIN_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                        .thenApply(_ -> code));
    }

    private CompletableFuture<Void> moment() {
        // The exit code counts even if the actor system has ended.
        return timers.pause(MOMENT).exceptionally(_ -> null);
    }

    /** Sends the running command a signal, such as 15 for SIGTERM. */
    public void signal(int number) {
        sandbox.signal(number);
    }

    /** Kills what still runs in the sandbox. */
    @Override
    public void close() {
        unsubscribe.run();
        sandbox.close();
        clients.close();
    }
}
