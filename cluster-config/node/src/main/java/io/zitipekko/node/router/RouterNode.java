package io.zitipekko.node.router;

import io.zitipekko.actors.router.CertificateFiles;
import io.zitipekko.actors.router.RouterGuardian;
import io.zitipekko.actors.router.RouterSettings;
import io.zitipekko.config.EndpointsFile;
import io.zitipekko.node.LocalSystem;
import io.zitipekko.node.NodeException;
import io.zitipekko.node.agent.AgentSocket;
import io.zitipekko.node.agent.ProcessInfo;
import io.zitipekko.node.agent.RouterAgent;
import io.zitipekko.node.logging.ModelNames;
import io.zitipekko.node.trace.TracedSystem;
import io.zitipekko.transport.address.HostPort;
import io.zitipekko.transport.address.TransportAddress;
import io.zitipekko.transport.dial.HttpProxy;
import io.zitipekko.transport.dial.OwnRouters;
import io.zitipekko.transport.identity.ReloadingIdentity;
import io.zitipekko.transport.overload.NodeLoad;
import io.zitipekko.transport.text.Cause;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.thread.Background;
import io.zitipekko.transport.tls.engine.NativeTls;
import io.zitipekko.version.ProductVersion;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.actor.BootstrapSetup;
import org.apache.pekko.actor.setup.ActorSystemSetup;
import org.apache.pekko.actor.typed.ActorSystem;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A running router with its own actor system. */
public final class RouterNode {
    private static final Logger LOG = LoggerFactory.getLogger(RouterNode.class);

    private final ActorSystem<RouterGuardian.Command> system;
    private final RouterGuardian.Running running;

    private final CompletableFuture<Done> decommissioned;

    private RouterNode(ActorSystem<RouterGuardian.Command> system, RouterGuardian.Running running) {
        this.system = system;
        this.running = running;
        RouterAgent agent = RouterAgent.register(running);
        this.decommissioned = agent.decommissioned().toCompletableFuture();
        var _ = decommissioned.thenRun(() -> {
            LOG.warn("this router was decommissioned: stopping it");
            system.terminate();
        });
        system.getWhenTerminated().whenComplete((_, _) -> agent.close());
    }

    /**
     * Starts a router. Completes when its listeners accept connections; it connects to controllers afterwards. Fails
     * with a single cause.
     */
    public static CompletionStage<RouterNode> start(RouterSettings settings, Clock clock) {
        NativeTls.prepare();
        EndpointsFile endpoints = new EndpointsFile(settings.controllers().endpointsFile());
        List<TransportAddress> controllers =
                endpoints.readOr(settings.controllers().endpoints());
        if (controllers.isEmpty()) {
            return CompletableFuture.failedFuture(new NodeException("ctrl.endpoint is missing, and "
                    + settings.controllers().endpointsFile() + " lists no controller either"));
        }
        try {
            settings.identity()
                    .get()
                    .anchors()
                    .retirements()
                    .keepIn(Path.of(settings.controllers().endpointsFile() + ".retired"), Background.THREADS);
        } catch (IOException e) {
            return CompletableFuture.failedFuture(new NodeException(Cause.text(e), e));
        }
        CertificateFiles certificates = settings.identity() instanceof ReloadingIdentity files
                ? RouterCertificateFiles.open(files)
                : CertificateFiles.NONE;
        CompletableFuture<RouterGuardian.Running> started = new CompletableFuture<>();
        ActorSystem<RouterGuardian.Command> system = new TracedSystem(
                        "ziti-router", settings.id().value())
                .create(
                        RouterGuardian.create(
                                new RouterGuardian.Start(
                                        settings,
                                        controllers,
                                        addresses -> CompletableFuture.runAsync(
                                                        () -> endpoints.write(addresses), Background.THREADS)
                                                .exceptionally(failure -> {
                                                    LOG.warn("{}", Explanation.of(failure));
                                                    return null;
                                                }),
                                        endpoints.controllerCheck(),
                                        certificates,
                                        clock),
                                started),
                        "ziti-router",
                        setup(settings));
        system.getWhenTerminated().whenComplete((_, _) -> ReloadingIdentity.close(List.of(settings.identity())));
        var _ = started.thenAccept(running -> ModelNames.addRouter(running.model(), system.getWhenTerminated()));
        return started.thenCompose(running -> RouterWeb.start(system, settings, running, clock)
                        .thenApply(_ -> {
                            answerAgents(settings, system);
                            offerShortcuts(settings, system);
                            return new RouterNode(system, running);
                        }))
                .exceptionallyCompose(failure -> {
                    system.terminate();
                    return CompletableFuture.failedFuture(new NodeException(Explanation.of(failure), failure));
                });
    }

    private static ActorSystemSetup setup(RouterSettings settings) {
        return ActorSystemSetup.create(
                BootstrapSetup.create(LocalSystem.config("ziti-router-node")),
                settings.controllers().proxy().map(HttpProxy.Choice::new).orElseGet(HttpProxy.Choice::ofTheJvm));
    }

    private static void offerShortcuts(RouterSettings settings, ActorSystem<?> system) {
        settings.edge().stream()
                .flatMap(edge -> edge.listeners().stream())
                .map(listener -> OwnRouters.add(
                        new HostPort(
                                listener.advertise().host(),
                                listener.advertise().port()),
                        new HostPort(listener.bind().host(), listener.bind().port())))
                .forEach(remove -> system.classicSystem().registerOnTermination(remove));
    }

    /** Lets OpenZiti's command line find this process. */
    private static void answerAgents(RouterSettings settings, ActorSystem<?> system) {
        AgentSocket socket = AgentSocket.open(
                new ProcessInfo("router", settings.id().value(), ProductVersion.COMPATIBLE_WITH),
                _ -> CompletableFuture.failedFuture(
                        new NodeException("this process is a router: cluster commands need a controller")));
        system.getWhenTerminated().whenComplete((_, _) -> socket.close());
    }

    public RouterGuardian.Running running() {
        return running;
    }

    public NodeLoad load() {
        return NodeLoad.get(system);
    }

    /** Whether the router ends because {@code agent router decommission} had it deleted. */
    public boolean isDecommissioned() {
        return decommissioned.isDone();
    }

    /** Moves traffic to other routers. Completes when the router may stop, within {@code forwarder.drainTimeout}. */
    public CompletionStage<Done> drain() {
        CompletableFuture<Done> over = new CompletableFuture<>();
        system.getWhenTerminated().thenAccept(over::complete);
        system.tell(new RouterGuardian.Drain(over));
        return over;
    }

    public CompletionStage<Done> stop() {
        running().forwarder().onRouterStopping();
        system.terminate();
        return system.getWhenTerminated();
    }

    /** Completes when the router has ended, by itself or because it was stopped. */
    public CompletionStage<Done> ended() {
        return system.getWhenTerminated();
    }
}
