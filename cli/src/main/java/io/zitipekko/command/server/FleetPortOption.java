package io.zitipekko.command.server;

import io.zitipekko.actors.fleet.FleetPort;
import io.zitipekko.config.ConfigException;
import io.zitipekko.config.ControllerConfig;
import io.zitipekko.config.ControllerConfigReader;
import io.zitipekko.config.FirstDocument;
import io.zitipekko.config.FleetLines;
import io.zitipekko.config.RouterConfigReader;
import io.zitipekko.local.ServerHome;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.transport.address.HostPort;
import io.zitipekko.transport.identity.pem.WholeFile;
import io.zitipekko.transport.text.SavedText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The option of {@code server} for the actor cluster. It is kept in both config files. */
final class FleetPortOption {
    private static final int MAX_CONFIG_BYTES = 4 << 20;

    @Option(
            names = "--fleet-port",
            paramLabel = "PORT",
            description =
                    "Join the actor cluster: the controller listens at this port, such as 6263, and the router at the"
                            + " next. Later runs keep it; 0 closes both ports (default: closed).")
    @Nullable
    Integer port;

    /** Returns the config with this option. Changes both files or none. */
    ControllerConfig apply(ServerHome home, ControllerConfig config) throws IOException {
        if (port == null || isApplied(home, config, port)) {
            return config;
        }
        int own = port;
        boolean router = Files.exists(home.routerFile());
        if (own != 0) {
            Set<Integer> taken = ports(home, config);
            ServerCommand.requireFree(own, taken, "--fleet-port");
            if (router) {
                ServerCommand.requireFree(own + 1, taken, "--fleet-port");
            }
        }
        String host = config.settings().control().advertise().host();
        Map<Path, String> before = new LinkedHashMap<>();
        try {
            edit(
                    home.controllerFile(),
                    before,
                    text -> own == 0 ? FleetLines.remove(text) : FleetLines.addToController(text, host, own));
            if (router) {
                edit(
                        home.routerFile(),
                        before,
                        text -> own == 0 ? FleetLines.remove(text) : FleetLines.addToRouter(text, host, own + 1));
            }
            ControllerConfig changed = ControllerConfigReader.readOnce(home.controllerFile());
            if (!isApplied(home, changed, own)) {
                throw new CommandFailure("--fleet-port cannot edit the config files in " + home.folder()
                        + ": change their 'fleet' sections and the router's 'ctrl.join' by hand");
            }
            if (own != 0) {
                Invocation.out()
                        .println("joining the actor cluster: open TCP "
                                + (router ? "ports " + own + " and " + (own + 1) : "port " + own)
                                + " to its members only");
            }
            return changed;
        } catch (ConfigException | CommandFailure | IOException e) {
            for (Map.Entry<Path, String> file : before.entrySet()) {
                WholeFile.replace(file.getKey(), file.getValue());
            }
            throw e;
        }
    }

    private static void edit(Path file, Map<Path, String> before, UnaryOperator<String> change) throws IOException {
        String text = SavedText.read(file, MAX_CONFIG_BYTES);
        WholeFile.replace(file, FirstDocument.edited(text, change));
        before.put(file, text);
    }

    private static boolean isApplied(ServerHome home, ControllerConfig config, int port) {
        return config.settings().fleet().map(fleet -> fleet.port().port()).orElse(0) == port
                && (!Files.exists(home.routerFile())
                        || RouterConfigReader.readFleetPort(home.routerFile())
                                        .map(FleetPort::port)
                                        .orElse(0)
                                == (port == 0 ? 0 : port + 1));
    }

    /** Those at which this server will listen anyway. */
    private static Set<Integer> ports(ServerHome home, ControllerConfig config) {
        Set<Integer> ports = new HashSet<>();
        config.listeners().forEach(listener -> ports.add(listener.port()));
        config.cluster()
                .address()
                .ifPresent(address -> ports.add(HostPort.parse(address).port()));
        if (Files.exists(home.routerFile())) {
            RouterConfigReader.readListeners(home.routerFile()).forEach(listener -> ports.add(listener.port()));
        }
        return ports;
    }
}
