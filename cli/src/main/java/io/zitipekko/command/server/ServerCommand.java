package io.zitipekko.command.server;

import io.zitipekko.actors.controller.raft.folder.StoreFolder;
import io.zitipekko.command.AddressOption;
import io.zitipekko.command.FullPackage;
import io.zitipekko.command.KnownHomes;
import io.zitipekko.command.Passwords;
import io.zitipekko.command.Subcommands;
import io.zitipekko.command.local.UpFolder;
import io.zitipekko.command.logging.LogOptions;
import io.zitipekko.command.run.ServiceManager;
import io.zitipekko.command.run.StrictOption;
import io.zitipekko.command.systemd.HandedOver;
import io.zitipekko.command.systemd.Handover;
import io.zitipekko.command.systemd.ServerUnit;
import io.zitipekko.command.systemd.Unit;
import io.zitipekko.config.ConfigException;
import io.zitipekko.config.ControllerConfig;
import io.zitipekko.config.ControllerConfigReader;
import io.zitipekko.config.RouterConfigReader;
import io.zitipekko.local.JoinFile;
import io.zitipekko.local.ServerHome;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.transport.address.FreePorts;
import io.zitipekko.transport.address.TransportAddress;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code server}: creates a network at its first run, and runs its controller and its router in this process. */
@Command(
        name = "server",
        description =
                "Run a network's controller and router. The first run creates them, with a CA and an administrator,"
                        + " and logs you in. Later runs need only the same --home.")
@Subcommands(GrowCommand.class)
@FullPackage
public final class ServerCommand implements Callable<Integer> {
    static final int CLUSTER_PORT = 6262;

    @Option(
            names = "--home",
            paramLabel = "FOLDER",
            description =
                    "Folder for the keys, config files and data (default: for root /var/lib/ziti-pekko-server; else"
                            + " ~/.local/state/ziti-pekko-server).")
    Path home = usualHome();

    @Option(
            names = "--address",
            paramLabel = "HOST[:PORT]",
            description = "First run: the DNS name or IP address at which other machines reach this one, and the"
                    + " controller's port (default: 1280). Prefer a name: every identity keeps it.")
    String address = "";

    @Option(
            names = "--router-port",
            paramLabel = "PORT",
            description = "First run: the router's port (default: 3022). It may be the controller's.")
    @Nullable
    Integer routerPort;

    @Option(
            names = "--join",
            paramLabel = "FILE",
            description =
                    "First run: join an HA cluster with the file from 'server grow', instead of creating a network.")
    @HandedOver
    @Nullable
    Path join;

    @Option(
            names = "--cluster-port",
            paramLabel = "PORT",
            description = "With --join: the port for the other controllers (default: 6262).")
    @Nullable
    Integer clusterPort;

    @Option(
            names = Handover.SERVICE_OPTION,
            negatable = true,
            description = "Run as a systemd service, now and at each boot. Repeat it to change options. --no-service"
                    + " stops and removes the service, and keeps the network. Needs root.")
    @Nullable
    Boolean service;

    @Option(names = ServerService.STEP, hidden = true)
    ServerService.@Nullable Step step;

    @Spec
    @Nullable
    CommandSpec command;

    @Mixin
    AddressChange newName = new AddressChange();

    @Mixin
    PublicNameOptions publicName = new PublicNameOptions();

    @Mixin
    FleetPortOption fleet = new FleetPortOption();

    @Mixin
    LoadBalancerOption loadBalancers = new LoadBalancerOption();

    @Mixin
    StrictOption strict = new StrictOption();

    @Option(
            names = "--hardened",
            description =
                    "Once, make the network strict but keep its direct paths, and refuse the password of 'admin'. Administrators then log in on a server, or by SSO.")
    boolean hardened;

    @Mixin
    LogOptions log = new LogOptions(this::logConfig);

    /** Root reads nothing in the service's home. */
    private Path logConfig() {
        return service == null ? new ServerHome(home).controllerFile() : Path.of("");
    }

    @Override
    public Integer call() throws IOException {
        if (clusterPort != null && join == null) {
            throw new CommandFailure("--cluster-port needs --join: a first server opens that port with 'server grow'");
        }
        ServerHome files = new ServerHome(home);
        if (Boolean.TRUE.equals(service)) {
            Unit.requirePossible("server");
        }
        if (Boolean.FALSE.equals(service)) {
            Unit.requireRemovable("server");
            new ServerService(files).remove();
            return 0;
        }
        if (!files.exists() && address.isEmpty()) {
            throw new CommandFailure(files.folder() + " has no network yet: to create one, add --address with the name"
                    + " at which other machines reach this one");
        }
        if (service != null) {
            new ServerService(files)
                    .install(
                            Objects.requireNonNull(command).root().commandLine().getParseResult());
            return 0;
        }
        if (step != null && step != ServerService.Step.SETUP) {
            ServerGuide.ofService(files, hardened)
                    .print(step == ServerService.Step.FIRST_GUIDE, ServerGuide.Login.OF_ROOT);
            return 0;
        }
        Optional<Runnable> creation = files.exists() ? Optional.empty() : Optional.of(creation(files));
        Closeable lock = files.lock();
        try (lock) {
            KnownHomes.add(files.folder());
            boolean first = !files.exists();
            if (first) {
                creation.orElseThrow().run();
            }
            ControllerConfig config = ControllerConfigReader.readOnce(files.controllerFile());
            if (!first) {
                files.requireStopped(config);
                check(files, config);
            }
            config = newName.apply(files, config);
            config = publicName.apply(files, config);
            config = fleet.apply(files, config);
            config = loadBalancers.apply(files, config);
            if (step != null) {
                requireRouterPort(files);
                return 0;
            }
            return new RunningServer(files, config, routerPort, strict, hardened).run();
        } catch (ConfigException e) {
            // Another start would fail in the same way.
            Invocation.err().println("ziti-pekko: " + e.getMessage());
            return ServiceManager.STAY_STOPPED;
        }
    }

    static Path usualHome() {
        return ServerUnit.homeForRoot().orElse(UpFolder.usual().path().resolveSibling("ziti-pekko-server"));
    }

    /** The unit does not get this option, so its log would not tell that it has no effect. */
    private void requireRouterPort(ServerHome files) {
        if (routerPort != null
                && Files.exists(files.routerFile())
                && RouterConfigReader.readListeners(files.routerFile()).stream()
                        .noneMatch(listener -> listener.port() == routerPort)) {
            throw new CommandFailure(
                    "--router-port " + routerPort + " has no effect after the first run: edit " + files.routerFile());
        }
    }

    /** Checks the options of a first run before anything is written. */
    private Runnable creation(ServerHome files) {
        TransportAddress own = AddressOption.read(address, AddressOption.CONTROLLER_PORT);
        int router = Objects.requireNonNullElse(routerPort, AddressOption.ROUTER_PORT);
        Set<Integer> taken = new HashSet<>();
        requireFree(own.port(), taken, "--address HOST:PORT");
        if (router != own.port()) {
            requireFree(router, taken, "--router-port");
        }
        publicName.check(own.host(), taken);
        loadBalancers.ranges();
        if (join == null) {
            return () -> files.create(own, router, Passwords.random());
        }
        int cluster = Objects.requireNonNullElse(clusterPort, CLUSTER_PORT);
        requireFree(cluster, taken, "--cluster-port");
        JoinFile network = JoinFile.read(join);
        network.requirePeerBesides(own);
        return () -> {
            files.join(network, own, router, cluster);
            Invocation.out()
                    .println("joining the cluster: the other servers must reach this one at TCP ports " + own.port()
                            + " and " + cluster + ". " + join + " is no longer needed here: delete it");
        };
    }

    /** @param taken the ports that this server has chosen so far */
    static void requireFree(int port, Set<Integer> taken, String option) {
        if (port < 1 || port > 65535) {
            throw new CommandFailure(option + " " + port + " (expected: 1 to 65535)");
        }
        if (!taken.add(port)) {
            throw new CommandFailure("port " + port + " is given twice: choose another with " + option);
        }
        FreePorts.obstacle(port).ifPresent(reason -> {
            throw new CommandFailure(
                    "port " + port + " is unavailable (" + reason + "): " + option + " chooses another");
        });
    }

    private boolean isAddress(String host, int port) {
        TransportAddress given = AddressOption.read(address, port);
        return given.host().equalsIgnoreCase(host) && given.port() == port;
    }

    /** A unit file repeats the options of the first run. They may stay, but they change nothing. */
    private void check(ServerHome files, ControllerConfig config) {
        TransportAddress known =
                TransportAddress.parse("tls:" + config.settings().edgeApi().hostAndPort());
        // A container repeats its command at each start, so --address must be able to have the new name at once.
        if (!address.isEmpty()
                && Stream.of(known.host(), Objects.requireNonNullElse(newName.host, known.host()))
                        .noneMatch(host -> isAddress(host, known.port()))) {
            throw new CommandFailure(
                    "--address " + address + ": the network in " + files.folder() + " has the address "
                            + known.hostAndPort()
                            + ", which its certificates and identities name. Leave out --address; or move it with --new-name; or choose an empty --home for a new network");
        }
        boolean member = config.cluster().host().isPresent();
        if (join != null && !member) {
            throw new CommandFailure("--join: " + files.folder() + " has a network of its own: choose an empty --home");
        }
        // A member without data waits until the cluster adds it again. A standalone controller would begin an empty
        // network.
        if (!member && Files.exists(files.administratorFile()) && !StoreFolder.holdsLog(config.dataDir())) {
            throw new CommandFailure(
                    "the data directory " + config.dataDir() + " is missing or empty: restore a backup with"
                            + " 'controller restore', or choose an empty --home for a new network");
        }
    }
}
