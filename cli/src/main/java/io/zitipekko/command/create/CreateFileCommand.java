package io.zitipekko.command.create;

import io.zitipekko.command.Subcommands;
import io.zitipekko.command.TokenFile;
import io.zitipekko.command.WithoutLogin;
import io.zitipekko.command.edge.CreateCommand;
import io.zitipekko.command.fabric.FabricCreation;
import io.zitipekko.config.FleetLines;
import io.zitipekko.config.MinimalConfigs;
import io.zitipekko.pki.PkiFolder;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.transport.address.TransportAddress;
import io.zitipekko.transport.identity.pem.WholeFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * {@code create}: the entities of {@code edge create} and {@code fabric create}, and config files of nodes. Such a file is the smallest that works;
 * users run it as it is or extend it.
 */
@Command(name = "create", description = "Create an entity, or the config file of a controller or router.")
@Subcommands(
        value = {CreateFileCommand.Config.class, FabricCreation.Terminator.class},
        renamed = {
            @Subcommands.Renamed(name = "fabric-router", command = FabricCreation.Router.class),
            @Subcommands.Renamed(name = "fabric-service", command = FabricCreation.Service.class)
        },
        alsoOf = CreateCommand.class)
public final class CreateFileCommand {
    private CreateFileCommand() {}

    @Command(
            name = "config",
            description = "Create a config of a service, or generate the config file of a controller or router.")
    @Subcommands({Controller.class, Router.class})
    static final class Config extends CreateCommand.Config {}

    static final class Output {
        @Option(
                names = {"-o", "--output"},
                description = "File to write (default: standard output).")
        Path file = Path.of("");

        void write(String text) {
            // OpenZiti's scripts name the default.
            if (file.toString().isEmpty() || file.toString().equalsIgnoreCase("stdout")) {
                Invocation.out().print(text);
                return;
            }
            if (Files.exists(file) && !WholeFile.isDevice(file)) {
                throw new CommandFailure(file + " already exists: choose another file with -o, or delete it");
            }
            PkiFolder.write(file, text, "rw-r--r--");
            TokenFile.linesBeside(file).println("written to " + file);
        }
    }

    static TransportAddress address(String option, String text) {
        try {
            return TransportAddress.parse("tls:" + text.strip());
        } catch (IllegalArgumentException e) {
            throw new CommandFailure(option + " '" + text + "' (expected: HOST:PORT, e.g. localhost:1280)", e);
        }
    }

    @Command(
            name = "controller",
            description = "Generate a controller config file that uses the certificates from 'pki create'.")
    @WithoutLogin
    static final class Controller implements Runnable {
        @Option(
                names = "--address",
                paramLabel = "HOST:PORT",
                description = "Address to advertise to routers, SDKs and administrators. The host must be a SAN of the"
                        + " controller's certificate (default: ${DEFAULT-VALUE}).")
        String address = "localhost:1280";

        @Option(
                names = "--cluster-address",
                paramLabel = "HOST:PORT",
                description =
                        "Address for Raft traffic in an HA cluster. Needs its own port (default: none, a standalone"
                                + " controller).")
        String others = "";

        @Option(
                names = "--name",
                description = "Common name of the controller's certificate (default: ${DEFAULT-VALUE}).")
        String name = "ctrl1";

        @Option(
                names = "--pki-root",
                paramLabel = "FOLDER",
                description = "PKI folder, as given to 'pki create' (default: ${DEFAULT-VALUE}).")
        Path pki = Path.of("pki");

        @Mixin
        Output output = new Output();

        @Override
        public void run() {
            output.write(MinimalConfigs.controller(
                    pki,
                    name,
                    address("--address", address),
                    others.isEmpty() ? Optional.empty() : Optional.of(address("--cluster-address", others))));
        }
    }

    @Command(name = "router", description = "Generate a router config file. Next, run 'router enroll'.")
    @Subcommands({RouterKinds.Edge.class, RouterKinds.Fabric.class})
    @WithoutLogin
    static final class Router implements Runnable {
        @Parameters(
                arity = "0..1",
                paramLabel = "NAME",
                description = "Folder for the router's certificates, usually its name. Required.")
        String name = "";

        @Spec
        CommandSpec spec = CommandSpec.create();

        @Option(
                names = "--address",
                paramLabel = "HOST:PORT",
                description = "Address to advertise to SDKs and other routers (default: localhost:3022).")
        String address = "";

        @Option(
                names = "--dial-only",
                description =
                        "Open no port and advertise no address, for a router behind NAT. It links to other routers,"
                                + " and can host services.")
        boolean dialOnly;

        @Option(
                names = "--controller",
                paramLabel = "HOST:PORT",
                description = "Controller address (default: ${DEFAULT-VALUE}).")
        String controller = "localhost:1280";

        @Option(
                names = "--tunneler",
                description =
                        "Add a tunneler that hosts services. The router must allow it: see 'edge create edge-router -t'.")
        boolean tunneler;

        @Option(
                names = "--fleet-port",
                paramLabel = "PORT",
                description = "Join the actor cluster, and listen for its members at this port, such as 6263.")
        int fleetPort;

        @Mixin
        Output output = new Output();

        @Override
        public void run() {
            if (name.isEmpty()) {
                throw new CommandLine.ParameterException(spec.commandLine(), "a router needs a NAME");
            }
            TransportAddress ctrl = address("--controller", controller);
            if (dialOnly) {
                if (!address.isEmpty()) {
                    throw new CommandFailure("a --dial-only router has no --address: leave out one of them");
                }
                if (fleetPort != 0) {
                    throw new CommandFailure("a --dial-only router has no --fleet-port: leave out one of them");
                }
                output.write(MinimalConfigs.dialOnlyRouter(name, ctrl, tunneler));
                return;
            }
            TransportAddress own = address("--address", address.isEmpty() ? "localhost:3022" : address);
            MinimalConfigs.unreachable(own, List.of(ctrl))
                    .ifPresent(warning -> Invocation.err().println("warning: " + warning));
            if (fleetPort < 0 || fleetPort > 65535 || fleetPort == own.port()) {
                throw new CommandFailure(
                        "--fleet-port " + fleetPort + " (expected: 1 to 65535, and not the port of --address)");
            }
            String file = MinimalConfigs.router(name, own, ctrl, tunneler);
            output.write(fleetPort == 0 ? file : FleetLines.addToRouter(file, own.host(), fleetPort));
        }
    }
}
