package io.zitipekko.command.server;

import io.zitipekko.command.AddressOption;
import io.zitipekko.command.systemd.HandedOver;
import io.zitipekko.command.systemd.ServerUnit;
import io.zitipekko.config.ControllerConfig;
import io.zitipekko.config.ControllerConfigReader;
import io.zitipekko.config.RouterConfigReader;
import io.zitipekko.config.SharedSettings;
import io.zitipekko.local.JoinFile;
import io.zitipekko.local.ServerHome;
import io.zitipekko.pki.PkiFolder;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.terminal.Launcher;
import io.zitipekko.transport.address.AddressRange;
import io.zitipekko.transport.address.HostPort;
import io.zitipekko.transport.address.TransportAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code server grow}: prepares a server for further ones. */
@Command(
        name = "grow",
        description = "Prepare this server for an HA cluster: give it a cluster port, and write the file with which"
                + " other servers join.")
final class GrowCommand implements Runnable {
    @Option(names = "--home", paramLabel = "FOLDER", description = "This server's folder (default: as for 'server').")
    Path home = ServerCommand.usualHome();

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FILE",
            description = "Join file to write (default: ${DEFAULT-VALUE}).")
    @HandedOver(created = true)
    Path output = Path.of("join.json");

    @Option(
            names = "--cluster-port",
            paramLabel = "PORT",
            description = "Port for the other controllers, if this server has none yet (default: ${DEFAULT-VALUE}).")
    int clusterPort = ServerCommand.CLUSTER_PORT;

    @Override
    public void run() {
        ServerHome files = new ServerHome(home);
        if (!files.exists() || !Files.exists(files.administratorFile())) {
            throw new CommandFailure(files.folder()
                    + " has no network that this user can read: pass the --home of a server that has run");
        }
        if (Files.exists(output)) {
            throw new CommandFailure(
                    output + " already exists, and may name former members: delete it, or choose another file with -o");
        }
        PkiFolder.requireWritable(output);
        ControllerConfig config = ControllerConfigReader.readOnce(files.controllerFile());
        TransportAddress own = config.settings().control().advertise();
        boolean standalone = config.cluster().host().isEmpty();
        SharedSettings shared = SharedSettings.of(files.controllerFile());
        if (standalone) {
            ServerCommand.requireFree(clusterPort, new HashSet<>(Set.of(own.port())), "--cluster-port");
            files.openClusterPort(TransportAddress.tls(own.host(), clusterPort));
        }
        JoinFile.of(config, shared).write(output);
        Invocation.out()
                .println("join file written to " + output
                        + ". It gives full control of the network: copy it securely, then delete it");
        if (!shared.names().isEmpty()) {
            Invocation.out().println("the new servers get these settings: " + String.join(", ", shared.names()));
        }
        Invocation.out().println();
        Invocation.out().println("Next steps:");
        if (standalone) {
            Invocation.out()
                    .println("  open TCP port " + clusterPort + " to the other servers only, and restart this server"
                            + (isService(files) ? ": systemctl restart " + ServerUnit.UNIT.name() : ""));
        }
        if (!shared.variables().isEmpty()) {
            Invocation.out().println("  on each new server, set " + String.join(", ", shared.variables()));
        }
        Invocation.out()
                .println("  on each new server: ziti-pekko server --join "
                        + Launcher.quoted(String.valueOf(output.getFileName())) + likeThisServer(files, config));
        config.settings()
                .publicName()
                .ifPresent(name -> Invocation.out()
                        .println("  once a new server runs, add its address to the DNS names "
                                + name.address().host() + " and *."
                                + name.gateway().domain().name()));

        Invocation.out().println("  end with three or five servers: two are less available than one");
        Invocation.out()
                .println(
                        "  then repeat 'invite' for unused invitations: each works only at the servers that ran when it was made");
    }

    private static boolean isService(ServerHome files) {
        return Files.exists(ServerUnit.UNIT.file()) && ServerUnit.home().equals(Optional.of(files.folder()));
    }

    /** The options that give a new server the ports and the folder of this one. */
    private String likeThisServer(ServerHome files, ControllerConfig config) {
        int port = config.settings().control().advertise().port();
        List<String> options =
                new ArrayList<>(List.of("--address HOST" + (port == AddressOption.CONTROLLER_PORT ? "" : ":" + port)));
        if (Files.exists(files.routerFile())) {
            RouterConfigReader.readListeners(files.routerFile()).stream()
                    .findFirst()
                    .filter(listener -> listener.port() != AddressOption.ROUTER_PORT)
                    .ifPresent(listener -> options.add("--router-port " + listener.port()));
        }
        int cluster = config.cluster()
                .address()
                .map(address -> HostPort.parse(address).port())
                .orElse(clusterPort);
        if (cluster != ServerCommand.CLUSTER_PORT) {
            options.add("--cluster-port " + cluster);
        }
        config.settings()
                .fleet()
                .ifPresent(fleet -> options.add("--fleet-port " + fleet.port().port()));
        List<AddressRange> balancers = config.settings().listenerLimits().loadBalancers();
        if (!balancers.isEmpty()) {
            options.add(balancers.stream()
                    .map(AddressRange::toString)
                    .collect(Collectors.joining(",", "--load-balancer ", "")));
        }
        if (!home.equals(ServerCommand.usualHome())) {
            options.add("--home " + Launcher.quoted(home.toString()));
        }
        if (isService(files)) {
            options.add("--service");
        }
        return " " + String.join(" ", options);
    }
}
