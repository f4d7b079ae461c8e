package io.zitipekko.command.create;

import io.zitipekko.config.MinimalConfigs;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.transport.address.HostPort;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code create config router edge|fabric}, with the options and environment variables of OpenZiti's scripts. */
abstract class RouterKinds implements Runnable {
    @Option(
            names = {"-n", "--router-name", "--routerName"},
            paramLabel = "NAME",
            defaultValue = "${env:ZITI_ROUTER_NAME}",
            description = "Folder for the router's certificates, usually its name (default: ZITI_ROUTER_NAME).")
    @Nullable
    String name;

    @Option(
            names = "--address",
            paramLabel = "HOST:PORT",
            description =
                    "Address to advertise (default: ZITI_ROUTER_ADVERTISED_ADDRESS and ZITI_ROUTER_PORT, else localhost:3022).")
    String address = HostPort.bracketed(variable("ZITI_ROUTER_ADVERTISED_ADDRESS", "localhost")) + ":"
            + variable("ZITI_ROUTER_PORT", "3022");

    @Option(
            names = "--controller",
            paramLabel = "HOST:PORT",
            description =
                    "Controller address (default: ZITI_CTRL_ADVERTISED_ADDRESS and ZITI_CTRL_ADVERTISED_PORT, else localhost:1280).")
    String controller = HostPort.bracketed(variable("ZITI_CTRL_ADVERTISED_ADDRESS", "localhost")) + ":"
            + variable("ZITI_CTRL_ADVERTISED_PORT", "1280");

    @Spec
    CommandSpec spec = CommandSpec.create();

    @Mixin
    CreateFileCommand.Output output = new CreateFileCommand.Output();

    private static String variable(String name, String otherwise) {
        String value = System.getenv().getOrDefault(name, "");
        return value.isBlank() ? otherwise : value;
    }

    abstract MinimalConfigs.RouterRoles roles();

    @Override
    public void run() {
        if (name == null || name.isBlank()) {
            throw new CommandFailure("the router has no name: add --router-name NAME");
        }
        if (!spec.commandLine().getParent().getParseResult().matchedArgs().isEmpty()) {
            throw new CommandFailure("put all options after '" + spec.name() + "'");
        }
        output.write(MinimalConfigs.router(
                name,
                CreateFileCommand.address("--address", address),
                CreateFileCommand.address("--controller", controller),
                roles()));
    }

    @Command(name = "edge", description = "Generate the config file of an edge router, which accepts SDK connections.")
    static final class Edge extends RouterKinds {
        @Option(names = "--private", description = "Accept no links: the router dials the others.")
        boolean dialsOnly;

        @Option(
                names = {"--tunneler-mode", "--tunnelerMode"},
                paramLabel = "MODE",
                description =
                        "none, host, proxy or tproxy. The router must allow a tunneler: see 'edge create edge-router -t' (default: host).")
        String mode = "host";

        @Option(
                names = {"--lan-interface", "--lanInterface"},
                paramLabel = "NAME",
                description = "With tproxy: also intercept what arrives on this interface.")
        String lan = "";

        @Override
        MinimalConfigs.RouterRoles roles() {
            if (!Set.of("none", "host", "proxy", "tproxy").contains(mode)) {
                throw new CommandFailure("--tunneler-mode '" + mode + "' (expected: none, host, proxy or tproxy)");
            }
            if (!lan.isEmpty() && !mode.equals("tproxy")) {
                throw new CommandFailure("--lan-interface needs --tunneler-mode tproxy");
            }
            return new MinimalConfigs.RouterRoles(!dialsOnly, true, mode.equals("none") ? "" : mode, lan);
        }
    }

    @Command(name = "fabric", description = "Generate the config file of a transit router, which only has links.")
    static final class Fabric extends RouterKinds {
        @Override
        MinimalConfigs.RouterRoles roles() {
            return new MinimalConfigs.RouterRoles(true, false, "", "");
        }
    }
}
