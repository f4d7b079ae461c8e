package io.zitipekko.command.quickstart;

import io.zitipekko.command.FullPackage;
import io.zitipekko.command.KnownHomes;
import io.zitipekko.command.Passwords;
import io.zitipekko.command.WithoutLogin;
import io.zitipekko.command.logging.LogOptions;
import io.zitipekko.command.quickstart.company.SampleCompany;
import io.zitipekko.command.quickstart.company.StopSignal;
import io.zitipekko.local.LocalNetwork;
import io.zitipekko.local.NetworkHome;
import io.zitipekko.local.NetworkNodes;
import io.zitipekko.node.LocalSystem;
import io.zitipekko.node.NodeException;
import io.zitipekko.node.controller.ControllerInit;
import io.zitipekko.node.controller.StoreCopy;
import io.zitipekko.node.trace.TracedSystem;
import io.zitipekko.pki.PkiFolder;
import io.zitipekko.sdk.ZitiIdentityFile;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Foreground;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.terminal.Launcher;
import io.zitipekko.transport.address.FreePorts;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.thread.Background;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * {@code quickstart}: starts a whole network on this machine, makes one verified exchange with end-to-end encryption,
 * and prints further commands. A second start with the same home continues the network.
 */
@Command(
        name = "quickstart",
        description = "Start a complete network on this machine and verify an encrypted round trip through it.")
@WithoutLogin
@FullPackage
public final class QuickstartCommand implements Callable<Integer> {
    private static final String SERVICE = "echo";
    private static final String CLIENT = "client";
    private static final String HOST = "host";
    private static final long EXCHANGED = 32L << 20;
    private static final int BESIDES = 4;

    @Option(
            names = "--home",
            paramLabel = "FOLDER",
            description = "Folder for the network's files, kept between runs (default: a temporary folder).")
    Path home = Path.of("");

    @Option(
            names = {"--port-base", "--ctrl-port"},
            paramLabel = "PORT",
            description = "Controller port; the other nodes use the ports after it. 0 picks free ports (default:"
                    + " ${DEFAULT-VALUE}).")
    int portBase = 1280;

    @Option(names = "--routers", paramLabel = "N", description = "Number of routers (default: ${DEFAULT-VALUE}).")
    int routers = 2;

    @Option(
            names = "--controllers",
            paramLabel = "N",
            description = "Number of controllers. With an HA cluster, each node runs as a separate process that you"
                    + " can kill (default: ${DEFAULT-VALUE}).")
    int controllers = 1;

    @Option(
            names = {"--address", "--ctrl-address"},
            description = "Host name or IP address to advertise, so that phones, containers and other machines can"
                    + " connect (default: localhost only).")
    String address = "localhost";

    @Option(
            names = {"-u", "--username"},
            description = "Administrator's username (default: ${DEFAULT-VALUE}).")
    String user = "admin";

    @Option(
            names = {"-p", "--password"},
            description = "Administrator's password (default: generate one and print it).")
    String password = "";

    @Option(
            names = {"--once", "--configure-and-exit"},
            description = "Exit after the round trip, with exit code 0 if all checks passed.")
    boolean once;

    @Option(
            names = "--company",
            description =
                    "Start a sample company instead, with people, a web app and a trial login, for a tour in your browser. It takes only --port-base and --once.")
    boolean company;

    @Spec
    @Nullable
    CommandSpec spec;

    @Mixin
    LogOptions log = new LogOptions();

    private final PrintStream out = Invocation.out();
    private long began;
    private int step;

    @Override
    public Integer call() {
        if (company) {
            return runCompany();
        }
        if (controllers == 2) {
            // Two need both for a majority, so either one's end stops all changes.
            throw new CommandFailure(
                    "--controllers 2: two are no safer than one, because quorum needs both; 3 tolerate one"
                            + " failure, 5 tolerate two");
        }
        Path folder = folder();
        try {
            return run(folder);
        } finally {
            if (once && home.toString().isEmpty()) {
                remove(folder);
            }
        }
    }

    private int runCompany() {
        Objects.requireNonNull(spec).commandLine().getParseResult().matchedOptions().stream()
                .filter(option -> Stream.of(
                                "--home", "--routers", "--controllers", "--address", "--username", "--password")
                        .anyMatch(List.of(option.names())::contains))
                .findFirst()
                .ifPresent(option -> {
                    throw new CommandFailure(
                            option.names()[option.names()[0].length() > 2 ? 0 : 1]
                                    + " does not work with --company, which takes only --port-base and --once: leave one of them out");
                });
        int port = portBase == 0 ? freePorts() : portBase;
        FreePorts.obstacle(port).ifPresent(obstacle -> {
            throw new CommandFailure("port " + port + " is unavailable (choose another with --port-base): " + obstacle);
        });
        try (StopSignal stop = new StopSignal(out)) {
            Path folder = folder();
            try {
                new SampleCompany(folder, port, stop).run(once, () -> BackgroundTraining.startIfDue(out));
            } finally {
                remove(folder);
            }
            return stop.exitCode();
        }
    }

    /** Deletes a temporary folder, because it holds the keys of an authority. */
    private static void remove(Path folder) {
        try {
            StoreCopy.delete(folder);
        } catch (IOException e) {
            Invocation.err().println("ziti-pekko: " + folder + " cannot be removed: " + Explanation.of(e));
        }
    }

    private Integer run(Path folder) {
        began = System.nanoTime();
        NetworkHome files = network(folder, portBase == 0 ? freePorts() : portBase);
        if (files.holdsOther()) {
            throw new CommandFailure("--home " + files.folder()
                    + " has a network with a different number of controllers: use the --controllers of its first"
                    + " run, or choose another folder");
        }
        if (files.lacksAddress()) {
            throw new CommandFailure("--home " + files.folder() + " has a network that does not advertise " + address
                    + ": use the --address of its first run, or choose another folder");
        }
        if (files.differs()) {
            throw new CommandFailure("--home " + files.folder()
                    + " has a network with different ports or fewer routers: use the --port-base and --routers of"
                    + " its first run, or choose another folder. "
                    + files.controllerFile() + " shows its first port, in ctrl.listener");
        }
        requireFreePorts(files);
        LocalNetwork network = new LocalNetwork(files);
        NetworkNodes nodes = controllers == 1 ? network : new ClusteredNetwork(network);
        AtomicBoolean ready = new AtomicBoolean();
        if (nodes instanceof ClusteredNetwork) {
            // Its processes would outlive this one when a step fails or the user stops it early.
            Runtime.getRuntime()
                    .addShutdownHook(new Thread(
                            () -> {
                                if (!ready.get()) {
                                    nodes.close();
                                }
                            },
                            "stop-nodes"));
        }
        // Do independent steps at the same time, because most of a start is loading and compiling code.
        ExecutorService besides = Executors.newFixedThreadPool(BESIDES, task -> {
            Thread thread = new Thread(task, "quickstart");
            thread.setDaemon(true);
            return thread;
        });
        CompletableFuture<ActorSystem<Void>> starting = CompletableFuture.supplyAsync(
                () -> TracedSystem.ofApplication("applications", LocalSystem.config("ziti-router-node")), besides);
        try {
            boolean again = files.exists();
            out.println("ziti-pekko quickstart in " + files.folder() + (again ? " (existing network)" : ""));
            if (again) {
                start(network, nodes, besides);
            } else {
                setUp(network, nodes, besides);
            }
            ActorSystem<Void> applications = Foreground.await(starting);
            try {
                sayExchange(exchange(network, applications, again), again);
            } catch (NodeException e) {
                if (!again || once) {
                    throw e;
                }
                // The network belongs to its user, who may have deleted the example.
                say("exchange", "the network is running, but " + e.getMessage());
            }
            if (!again) {
                openToAll(network);
                network.turnDirectPaths(true);
            }
            report(files);
            if (!once && nodes instanceof ClusteredNetwork several) {
                ProcessGuide.print(several, out);
            }
            if (once) {
                return 0;
            }
            ready.set(true);
            BackgroundTraining.startIfDue(out);
            return Foreground.untilStopped(
                    () -> CompletableFuture.runAsync(() -> stop(nodes, applications), Background.THREADS));
        } finally {
            besides.shutdown();
            if (once) {
                stop(nodes, Foreground.await(starting));
            }
        }
    }

    private NetworkHome network(Path folder, int base) {
        return new NetworkHome(folder, base, routers, base, controllers, address);
    }

    private int freePorts() {
        try {
            return FreePorts.neighbors(NetworkHome.ports(controllers, routers));
        } catch (IllegalStateException e) {
            throw new CommandFailure(e.getMessage() + ": choose them with --port-base", e);
        }
    }

    private Path folder() {
        try {
            Path folder = home.toString().isEmpty()
                    ? Files.createTempDirectory("ziti-pekko-")
                    : Files.createDirectories(home);
            if (!Files.isWritable(folder)) {
                throw new CommandFailure("--home " + folder + " is not writable: choose another folder");
            }
            if (!home.toString().isEmpty()) {
                KnownHomes.add(folder);
            }
            return folder;
        } catch (IOException e) {
            throw new CommandFailure(
                    "--home " + home + " cannot be created: " + Explanation.of(e) + ": choose another folder", e);
        }
    }

    private static void requireFreePorts(NetworkHome files) {
        for (int port = files.portBase(); port < files.portBase() + files.ports(); port++) {
            Optional<String> obstacle = FreePorts.obstacle(port);
            if (obstacle.isPresent()) {
                throw new CommandFailure(
                        "port " + port + " is unavailable (choose other ports with --port-base): " + obstacle.get());
            }
        }
    }

    private void setUp(LocalNetwork network, NetworkNodes nodes, Executor besides) {
        NetworkHome files = network.home();
        if (password.isEmpty()) {
            password = Passwords.random();
        }
        // Check this before creating files that would disturb the next attempt.
        ControllerInit.check(user, password, ControllerInit.DEFAULT_NAME);
        files.prepare();
        PkiFolder.write(files.administratorFile(), user + "\n" + password + "\n", "rw-------");
        say("certificates", "root CA, intermediate CA and controller " + names(files));
        nodes.startNew(user, password);
        sayControllers(files);
        network.login(user, password);
        say("administrator", user + " with password " + password);
        List<CompletableFuture<Void>> enrolling = forEachRouter(besides, i -> {
            network.enrollRouter(i);
            nodes.runRouter(i);
        });
        CompletableFuture<Void> configuring = CompletableFuture.runAsync(() -> createService(network), besides);
        List<CompletableFuture<?>> identities = List.of(
                CompletableFuture.supplyAsync(() -> network.enrollIdentity(CLIENT, "clients"), besides),
                CompletableFuture.supplyAsync(() -> network.enrollIdentity(HOST, "hosts"), besides));
        for (int i = 0; i < routers; i++) {
            Foreground.await(enrolling.get(i));
            say("router", NetworkHome.routerName(i) + " enrolled, listening on localhost:" + files.routerPort(i));
        }
        Foreground.await(configuring);
        say("service", SERVICE + ", end-to-end encrypted, with its policies");
        identities.forEach(Foreground::await);
        say("identities", CLIENT + " and " + HOST + " enrolled");
        nodes.awaitMesh();
        say("links", "all routers linked in a full mesh");
        files.complete();
    }

    private static String names(NetworkHome files) {
        return IntStream.range(0, files.controllers())
                .mapToObj(NetworkHome::controllerName)
                .collect(Collectors.joining(", "));
    }

    private void sayControllers(NetworkHome files) {
        for (int i = 0; i < files.controllers(); i++) {
            say("controller", NetworkHome.controllerName(i) + " listening on https://" + files.apiAddress(i));
        }
    }

    private void createService(LocalNetwork network) {
        network.createService(SERVICE, true, SERVICE);
        network.createPolicy("service-policies", "echo-dial", "Dial", List.of("#clients"), List.of("#" + SERVICE));
        network.createPolicy("service-policies", "echo-bind", "Bind", List.of("#hosts"), List.of("#" + SERVICE));
        // Client and host use different routers, so every payload crosses a link.
        String first = "#" + NetworkHome.routerAttribute(0);
        String last = "#" + NetworkHome.routerAttribute(routers - 1);
        network.createPolicy("edge-router-policies", "clients", "", List.of("#clients"), List.of(first));
        network.createPolicy("edge-router-policies", "hosts", "", List.of("#hosts"), List.of(last));
        network.createPolicy("service-edge-router-policies", "all", "", List.of("#all"), List.of("#all"));
    }

    /**
     * Lets new identities use every router. OpenZiti's quickstart does the same, and users' commands rely on it. The
     * policies are created after the exchange, because its client and host must use different routers.
     */
    private static void openToAll(LocalNetwork network) {
        network.createPolicy(
                "edge-router-policies", "all-endpoints-public-routers", "", List.of("#all"), List.of("#public"));
    }

    private List<CompletableFuture<Void>> forEachRouter(Executor besides, IntConsumer work) {
        return IntStream.range(0, routers)
                .mapToObj(i -> CompletableFuture.runAsync(() -> work.accept(i), besides))
                .toList();
    }

    private void start(LocalNetwork network, NetworkNodes nodes, Executor besides) {
        network.home().prepare();
        recallAdministrator(network.home());
        boolean mayAsk = nodes.startAgain(user, password);
        List<CompletableFuture<Void>> starting = forEachRouter(besides, nodes::runRouter);
        sayControllers(network.home());
        for (int i = 0; i < routers; i++) {
            Foreground.await(starting.get(i));
            say(
                    "router",
                    NetworkHome.routerName(i) + " listening on localhost:"
                            + network.home().routerPort(i));
        }
        if (!mayAsk) {
            say("links", "not checked, because the first password of " + user + " no longer logs in");
            return;
        }
        nodes.awaitMesh();
        say("links", "all routers linked in a full mesh");
    }

    private VerifiedExchange.Result exchange(LocalNetwork network, ActorSystem<?> applications, boolean again) {
        try {
            VerifiedExchange.host(
                    applications,
                    ZitiIdentityFile.read(network.home().identityFile(HOST)),
                    SERVICE,
                    // The user of an older network may have deleted the service.
                    Duration.ofSeconds(again ? 5 : 60));
            say("host", "identity " + HOST + " hosts " + SERVICE + " without listening on any port");
            ZitiIdentityFile client = ZitiIdentityFile.read(network.home().identityFile(CLIENT));
            return VerifiedExchange.exchange(applications, client, SERVICE, EXCHANGED);
        } catch (IOException e) {
            throw new CommandFailure("cannot read an identity file: " + Explanation.of(e), e);
        }
    }

    private void sayExchange(VerifiedExchange.Result r, boolean again) {
        say(
                "exchange",
                String.format(
                        Locale.ROOT,
                        "%d MiB echoed in %.2f s (%.0f MB/s in each direction), SHA-256 equal",
                        r.bytes() >> 20,
                        r.seconds(),
                        r.bytes() / 1e6 / r.seconds()));
        out.printf(
                "      circuit %s via %s%s; end-to-end encrypted%n",
                r.connection().circuitId(), r.connection().router(), again ? "" : ", a link and the host's router");
        out.printf(Locale.ROOT, "      sha256 %s%n", r.sha256());
    }

    private void report(NetworkHome files) {
        out.printf(Locale.ROOT, "ready in %.1f s%n", (System.nanoTime() - began) / 1e9);
        if (once) {
            return;
        }
        out.println();
        String program = Launcher.typed();
        out.println("Next steps, in another terminal:");
        out.println(
                "  log in:           " + program + " edge login " + files.apiAddress() + " -u " + Launcher.quoted(user)
                        + " -p " + Launcher.quoted(password) + " --ca "
                        + Launcher.quoted(files.authorities().toString()));
        out.println("  list services:    " + program + " edge list services");
        out.println("  dashboard:        https://" + files.apiAddress() + "/dashboard/");
        if (files.hasConsole()) {
            out.println("  open the console: https://" + files.apiAddress() + "/zac/");
        }
        out.println("  use the service:  " + program + " proxy " + SERVICE + ":9090 -i "
                + Launcher.quoted(files.identityFile(CLIENT).toString()));
        out.println("                    echo hello | nc -w 3 localhost 9090");
        out.println("  stop:             Ctrl-C here; to restart with the same data: " + sameAgain(files));
    }

    /** The command that starts this network again. The nodes' files name the ports, so the next start needs the same. */
    static String sameAgain(NetworkHome files) {
        QuickstartCommand usual = new QuickstartCommand();
        return Launcher.typed() + " quickstart --home "
                + Launcher.quoted(files.folder().toString())
                + option("--port-base", files.portBase(), usual.portBase)
                + option("--controllers", files.controllers(), usual.controllers)
                + option("--routers", files.routers(), usual.routers)
                + (files.address().equals(usual.address) ? "" : " --address " + files.address());
    }

    private static String option(String name, int value, int usual) {
        return value == usual ? "" : " " + name + " " + value;
    }

    /** Reads the administrator of the first start. The password may have been changed through the API since then. */
    private void recallAdministrator(NetworkHome files) {
        try {
            List<String> lines = Files.readAllLines(files.administratorFile());
            user = lines.get(0);
            password = lines.get(1);
        } catch (IOException _) {
            // A home of an earlier version has no such file.
            password = password.isEmpty() ? "THE-PASSWORD-OF-THE-FIRST-START" : password;
        }
    }

    private static void stop(NetworkNodes nodes, ActorSystem<?> applications) {
        applications.terminate();
        // Stop the host before its routers. Otherwise it would report that it lost them.
        Foreground.await(applications.getWhenTerminated());
        nodes.close();
    }

    private void say(String what, String how) {
        out.printf(Locale.ROOT, "%4d  %-14s %s (%.1f s)%n", ++step, what, how, (System.nanoTime() - began) / 1e9);
    }
}
