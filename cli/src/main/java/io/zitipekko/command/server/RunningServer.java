package io.zitipekko.command.server;

import io.zitipekko.actors.controller.ControllerContext;
import io.zitipekko.actors.controller.settings.PublicName;
import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Model;
import io.zitipekko.actors.model.Proposal;
import io.zitipekko.actors.model.type.DirectModes;
import io.zitipekko.actors.router.RouterSettings;
import io.zitipekko.command.edge.login.SavedLogin;
import io.zitipekko.command.run.ControllerRun;
import io.zitipekko.command.run.ReadyPort;
import io.zitipekko.command.run.RouterFolder;
import io.zitipekko.command.run.RouterRun;
import io.zitipekko.command.run.ServiceManager;
import io.zitipekko.command.run.SetupSteps;
import io.zitipekko.command.run.StrictOption;
import io.zitipekko.config.ControllerConfig;
import io.zitipekko.config.EndpointsFile;
import io.zitipekko.config.RouterConfig;
import io.zitipekko.config.RouterConfigReader;
import io.zitipekko.local.LocalNetwork;
import io.zitipekko.local.ServerHome;
import io.zitipekko.management.ManagementClient;
import io.zitipekko.node.NodeException;
import io.zitipekko.node.controller.ControllerNode;
import io.zitipekko.node.controller.LocalAdministrator;
import io.zitipekko.node.router.RouterEnrollment;
import io.zitipekko.node.router.RouterNode;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Foreground;
import io.zitipekko.transport.address.HostPort;
import io.zitipekko.transport.address.TransportAddress;
import io.zitipekko.transport.pki.CertificateAuthority;
import io.zitipekko.transport.retry.Backoff;
import io.zitipekko.transport.retry.LogOnce;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.text.SavedText;
import io.zitipekko.transport.tls.SameProcess;
import io.zitipekko.transport.tls.listener.ListenerLimits;
import io.zitipekko.transport.tls.listener.SharedPort;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The controller and the router of a {@link ServerHome}. Each runs on its own thread, as {@code controller run} and
 * {@code router run} would, and the first to end ends the server. Each step of the setup first looks whether it is done, so a
 * retry or the next start finishes what an earlier attempt has left.
 */
final class RunningServer {
    static final String ADMINISTRATOR = "admin";

    private static final Logger LOG = LoggerFactory.getLogger(RunningServer.class);
    private static final Duration ROUTER_CONNECTS = Duration.ofSeconds(20);
    /** The longest time for which clients wait for the router, which the operator may have disabled. */
    private static final Duration ROUTER_FIRST = Duration.ofSeconds(10);

    private static final int MAX_PASSWORD_BYTES = 1024;

    private record Controller(ControllerConfig config, ControllerNode node) {}

    private record Router(RouterSettings settings, RouterNode node) {}

    private final ServerHome home;
    /** The server owns these sockets, so that either node can restart alone. */
    private final List<HostPort> sharedAddresses;

    /** Empty for a server that joins, because the others must reach it before it serves. */
    private final Optional<HostPort> publicAddress;

    private final int controlPort;
    private final ListenerLimits limits;
    private final @Nullable Integer routerPort;
    private final StrictOption strict;
    private final boolean hardened;
    private final RouterRun router;
    private final ControllerRun controller;
    private final CompletableFuture<Integer> exit = new CompletableFuture<>();
    private final CompletableFuture<Void> clientsAdmitted = new CompletableFuture<>();
    /** Completes when the router has started or failed, so that it can be stopped. */
    private CompletableFuture<?> routerStart = CompletableFuture.completedFuture(null);
    /** The latest start. */
    private volatile @Nullable Controller running;

    private final Optional<ReadyPort> readyPort = ReadyPort.wanted();

    private Optional<OwnRouter> ownRouter = Optional.empty();
    private CompletableFuture<?> trusting = CompletableFuture.completedFuture(null);
    private final LogOnce untrusted = new LogOnce();

    /** @param routerPort the port that the user expects; null for any */
    RunningServer(
            ServerHome home,
            ControllerConfig config,
            @Nullable Integer routerPort,
            StrictOption strict,
            boolean hardened) {
        this.sharedAddresses = home.sharedAddresses(config);
        this.publicAddress =
                config.settings().publicName().map(PublicName::bind).filter(_ -> ControllerNode.hasServed(config));
        this.controlPort = config.settings().control().bindPort();
        this.limits = config.settings().listenerLimits();
        this.strict = strict;
        this.hardened = hardened;
        this.home = home;
        this.routerPort = routerPort;
        this.router = new RouterRun(home.routerFile());
        this.controller = new ControllerRun(home.controllerFile(), router::stop);
    }

    /** Blocks until a node ends or this thread is interrupted. Returns the exit code. */
    int run() {
        List<SharedPort> shared = new ArrayList<>();
        Runnable endPairing = SameProcess.allowAt(controlPort);
        try {
            sharedAddresses.forEach(address -> shared.add(
                    publicAddress.equals(Optional.of(address))
                            ? SharedPort.openForPublicName(address, limits)
                            : SharedPort.open(address, limits)));
            if (start()) {
                keepFiles();
            }
            return exit.get();
        } catch (InterruptedException _) {
            return 0;
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : new CommandFailure(Explanation.of(e), e);
        } finally {
            readyPort.ifPresent(port -> port.set(false));
            Foreground.hasStopped(routerStart.handle((_, _) -> router.stop()).thenCompose(stop -> stop));
            Foreground.hasStopped(controller.stop());
            shared.forEach(SharedPort::close);
            endPairing.run();
        }
    }

    /** Returns false if a node has ended meanwhile. */
    private boolean start() throws InterruptedException, ExecutionException {
        boolean first = !Files.exists(home.administratorFile());
        CompletableFuture<Void> ready = new CompletableFuture<>();
        // Returning clients need the router, and would leave its start no CPU time.
        boolean routerFirst = !first && Files.exists(home.routerFile());
        inThread(
                "controller",
                () -> exit.complete(controller.run((config, node) -> {
                    if (routerFirst) {
                        node.load()
                                .deferClientsUntil(clientsAdmitted.completeOnTimeout(
                                        null, ROUTER_FIRST.toMillis(), TimeUnit.MILLISECONDS));
                    }
                    running = new Controller(config, node);
                    ready.complete(null);
                })));
        if (!hasStarted(ready)) {
            return false;
        }
        SetupSteps steps = new SetupSteps(exit);
        if (!steps.run("set the strict mode", () -> strict.apply(latest().node()))
                || !steps.run("create the administrator", this::createAdministrator)
                || !steps.run("create the local administrator", () -> keepAdministrator(latest()))
                || !steps.run("harden the network", this::harden)) {
            return false;
        }
        Controller started = latest();
        LocalAdministrator local = new LocalAdministrator(started.config(), home.administratorFile());
        SavedLogin login = SavedLogin.lasting(local.url(), local.file(), local.caPem());
        boolean loggedIn = save(login, first);
        List<TransportAddress> routerAddresses = List.of();
        // An operator who wants only the controller deletes this file.
        if (Files.exists(home.routerFile())) {
            if (!prepareRouter(steps, ServerHome.routerName(started.config()), login)) {
                return false;
            }
            CompletableFuture<Router> listening = new CompletableFuture<>();
            routerStart = CompletableFuture.anyOf(listening, exit);
            inThread("router", () -> {
                int code = router.run((settings, node) -> listening.complete(new Router(settings, node)));
                // The network needs its controller also without this router.
                if (!router.isDecommissioned()) {
                    exit.complete(code);
                }
            });
            if (!hasStarted(listening)) {
                return false;
            }
            ownRouter = Optional.of(new OwnRouter(
                    started.config().settings().nodeId(),
                    listening.get().settings().identity()));
            trustRouter();
            routerAddresses = awaitConnected(listening.get());
            clientsAdmitted.complete(null);
        }
        ServiceManager.ready();
        new ServerGuide(home, started.config(), routerAddresses, hardened)
                .print(first, loggedIn ? ServerGuide.Login.SAVED : ServerGuide.Login.NONE);
        return true;
    }

    private Controller latest() {
        return Objects.requireNonNull(running);
    }

    private void harden() {
        ControllerContext context = latest().node().context();
        List<Change> changes = hardened
                ? Hardening.changes(context.model().view(), context.clock().instant())
                : List.of();
        if (!changes.isEmpty()) {
            Foreground.await(context.model().propose(new Proposal(changes, Proposal.Author.commandLine("--hardened"))));
        }
    }

    /** It does not wait, because a server serves without a leader too. The next look repeats a change that has failed. */
    private void trustRouter() {
        ControllerContext context = latest().node().context();
        List<Change> changes = ownRouter
                .map(own -> own.changes(context.model().view(), context.clock().instant()))
                .orElse(List.of());
        if (!changes.isEmpty() && trusting.isDone()) {
            trusting = context.model()
                    .propose(new Proposal(changes, Proposal.Author.CONTROLLER))
                    .handle((_, failure) -> {
                        if (failure != null) {
                            untrusted.log(
                                    LOG::warn,
                                    "cannot mark this server's router as trusted, retrying: "
                                            + Explanation.of(failure));
                        }
                        return null;
                    })
                    .toCompletableFuture();
        }
    }

    private void createAdministrator() {
        ControllerNode node = latest().node();
        if (!node.hasAdministrator()) {
            // Only a new network lacks an administrator. This comes first, so that a retry repeats it.
            Model model = node.context().model();
            Instant now = node.context().clock().instant();
            List<Change> modes = DirectModes.turn(true, model.view(), now);
            if (!modes.isEmpty()) {
                Foreground.await(model.propose(new Proposal(modes, Proposal.Author.CONTROLLER)));
            }
            try {
                String password =
                        SavedText.read(home.passwordFile(), MAX_PASSWORD_BYTES).strip();
                Foreground.await(node.createAdministrator(ADMINISTRATOR, password));
            } catch (IOException e) {
                throw new CommandFailure(Explanation.of(e), e);
            }
        }
    }

    private void keepAdministrator(Controller at) {
        Foreground.await(new LocalAdministrator(at.config(), home.administratorFile())
                .keep(at.node().context()));
    }

    private void inThread(String name, Runnable node) {
        Thread thread = new Thread(node, name);
        thread.setUncaughtExceptionHandler((_, failure) -> exit.completeExceptionally(failure));
        thread.setDaemon(true);
        thread.start();
    }

    private boolean hasStarted(CompletableFuture<?> start) throws InterruptedException, ExecutionException {
        CompletableFuture.anyOf(start, exit).get();
        return !exit.isDone();
    }

    /** A service may have no home directory. The network does not depend on the login. */
    private static boolean save(SavedLogin login, boolean first) {
        try {
            return login.offer(first);
        } catch (CommandFailure | UncheckedIOException e) {
            LOG.warn("this user is not logged in: {}", Explanation.of(e));
            return false;
        }
    }

    /** Returns false if a node has ended meanwhile. */
    private boolean prepareRouter(SetupSteps steps, String name, SavedLogin login) {
        RouterConfig config = RouterConfigReader.readForEnrollment(home.routerFile());
        if (!RouterEnrollment.isEnrolled(config) || isRouterDamaged()) {
            // It enrolls as a client.
            clientsAdmitted.complete(null);
            if (!steps.run("enroll the router", () -> enrollRouter(config, name, login))
                    || !steps.run("confirm the router", () -> confirmRouter(name, login.client()))) {
                return false;
            }
        }
        // In a cluster the router may have replaced localhost by the public address, which this machine may not reach.
        EndpointsFile endpoints = new EndpointsFile(config.endpointsFile());
        if (!endpoints.read().containsAll(config.endpoints())) {
            endpoints.write(config.endpoints());
        }
        return true;
    }

    /** The server can enroll its router again, so a damaged file need not stop the network. */
    private boolean isRouterDamaged() {
        RouterFolder files = new RouterFolder(home.folder().resolve("router"));
        try {
            Optional<Path> damaged = files.damagedFile();
            damaged.ifPresent(file -> LOG.warn("{} is empty or truncated, so the router enrolls again", file));
            files.discardDamagedKey();
            return damaged.isPresent();
        } catch (IOException e) {
            throw new CommandFailure(Explanation.of(e), e);
        }
    }

    private static void enrollRouter(RouterConfig config, String name, SavedLogin login) {
        ManagementClient client = login.client();
        // A router that enrolls again keeps the roles that the operator gave it.
        boolean exists = client.find("edge-routers", "name:" + name).isPresent();
        List<String> roles = exists ? List.of() : List.of("public");
        List<String> hosts = Stream.concat(config.csr().dnsNames().stream(), config.csr().ipAddresses().stream())
                .toList();
        String token = new Invitations(client, LOG::info)
                .router(name, hosts, new Invitation(roles, Duration.ofHours(1), exists, Optional.empty()));
        RouterEnrollment.enrollOwnEnd(config, token, Optional.of(login.url()), Optional.empty());
    }

    /** Its former certificate cannot confirm, but it ran here. */
    private static void confirmRouter(String name, ManagementClient client) {
        client.deleteIfPresent("unconfirmed-routers", client.resolve("edge-routers", "name:" + name));
    }

    /** Returns the addresses that the router advertises. */
    private List<TransportAddress> awaitConnected(Router started) {
        List<TransportAddress> advertised = ServerGuide.advertised(started.settings());
        if (routerPort != null && advertised.stream().noneMatch(address -> address.port() == routerPort)) {
            LOG.warn("--router-port {} has no effect after the first run: edit {}", routerPort, home.routerFile());
        }
        try {
            LocalNetwork.awaitUntil(
                    "the router is connected",
                    ROUTER_CONNECTS,
                    () -> exit.isDone()
                            || !started.node()
                                    .running()
                                    .connections()
                                    .connected()
                                    .isEmpty());
        } catch (NodeException e) {
            // The operator may have disabled the router, and needs the controller to enable it.
            LOG.warn("{}", e.getMessage());
        }
        return advertised;
    }

    /** Keeps the list of peers current and the router trusted, and renews the local administrator's certificate in time, until a node ends. */
    private void keepFiles() throws InterruptedException, ExecutionException {
        CertificateAuthority signer = latest().config().settings().trust().signer();
        long due = System.nanoTime() + TimeUnit.DAYS.toNanos(1);
        // A rotation may coincide with an election, and the former CA cannot be retired until the renewal.
        Backoff retries = new Backoff(Backoff.Policy.doubling(Duration.ofSeconds(5), Duration.ofDays(1)));
        CurrentPeers peers = new CurrentPeers(home, latest().config());
        while (!exit.isDone()) {
            try {
                exit.get(2, TimeUnit.SECONDS);
            } catch (TimeoutException stillRunning) {
                Controller now = latest();
                peers.look(now.node().context());
                trustRouter();
                // By now the login is saved and the router runs, so the next command works.
                readyPort.ifPresent(port ->
                        port.set(now.node().context().model().storeFault().isEmpty()));
                CertificateAuthority present = now.config().settings().trust().signer();
                // Daily, and after a rotation of the CA.
                if (present.equals(signer) && System.nanoTime() - due < 0) {
                    continue;
                }
                signer = present;
                try {
                    keepAdministrator(now);
                    retries.reset();
                    due = System.nanoTime() + TimeUnit.DAYS.toNanos(1);
                } catch (RuntimeException e) {
                    due = System.nanoTime() + retries.next().toNanos();
                    LOG.warn("cannot renew {}, retrying: {}", home.administratorFile(), Explanation.of(e));
                }
            }
        }
    }
}
