package io.zitipekko.command.create;

import io.zitipekko.command.CommandFailure;
import io.zitipekko.command.TokenFile;
import io.zitipekko.config.MinimalConfigs;
import io.zitipekko.pki.PkiFolder;
import io.zitipekko.transport.address.TransportAddress;
import io.zitipekko.transport.identity.pem.WholeFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code create config controller|router}: writes the smallest working node file. Users run it as it is or extend it. */
@Command(
        name = "create",
        description = "Create the file of a new controller or router.",
        subcommands = {CreateFileCommand.Config.class})
public final class CreateFileCommand {
    private CreateFileCommand() {}

    @Command(
            name = "config",
            description = "Create the smallest node file that works.",
            subcommands = {Controller.class, Router.class})
    static final class Config {}

    static final class Output {
        @Option(
                names = {"-o", "--output"},
                description = "File to write (default: print the text).")
        Path file = Path.of("");

        void write(String text) {
            // OpenZiti's scripts name the default.
            if (file.toString().isEmpty() || file.toString().equalsIgnoreCase("stdout")) {
                System.out.print(text);
                return;
            }
            if (Files.exists(file) && !WholeFile.isDevice(file)) {
                throw new CommandFailure(file + " exists: choose another with -o, or remove it");
            }
            PkiFolder.write(file, text, "rw-r--r--");
            TokenFile.linesBeside(file).println("written to " + file);
        }
    }

    private static TransportAddress address(String option, String text) {
        try {
            return TransportAddress.parse("tls:" + text.strip());
        } catch (IllegalArgumentException e) {
            throw new CommandFailure(option + " '" + text + "' (expected: HOST:PORT, e.g. localhost:1280)", e);
        }
    }

    @Command(name = "controller", description = "Create a controller's file. It uses the certificates of 'pki create'.")
    static final class Controller implements Runnable {
        @Option(
                names = "--address",
                paramLabel = "HOST:PORT",
                description =
                        "Address for routers, applications and administrators. Its certificate must contain the host"
                                + " (default: ${DEFAULT-VALUE}).")
        String address = "localhost:1280";

        @Option(
                names = "--cluster-address",
                paramLabel = "HOST:PORT",
                description = "Address for other controllers, at a port of its own (default: there are no others).")
        String others = "";

        @Option(names = "--name", description = "Name of the controller's certificate (default: ${DEFAULT-VALUE}).")
        String name = "ctrl1";

        @Option(
                names = "--pki-root",
                description = "Folder of the certificates, as for 'pki create' (default: ${DEFAULT-VALUE}).")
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

    @Command(name = "router", description = "Create a router's file. Then enroll the router with 'router enroll'.")
    static final class Router implements Runnable {
        @Parameters(paramLabel = "NAME", description = "Folder for the router's certificates, e.g. its name.")
        String name = "";

        @Option(
                names = "--address",
                paramLabel = "HOST:PORT",
                description = "Address for applications and other routers (default: ${DEFAULT-VALUE}).")
        String address = "localhost:3022";

        @Option(
                names = "--controller",
                paramLabel = "HOST:PORT",
                description = "Address of the controller (default: ${DEFAULT-VALUE}).")
        String controller = "localhost:1280";

        @Option(
                names = "--tunneler",
                description = "Let the router host services itself. Its tunneler must be enabled, see 'edge create"
                        + " edge-router -t'.")
        boolean tunneler;

        @Mixin
        Output output = new Output();

        @Override
        public void run() {
            output.write(MinimalConfigs.router(
                    name, address("--address", address), address("--controller", controller), tunneler));
        }
    }
}
