package io.zitipekko.command.request;

import io.zitipekko.command.local.LocalTunneler;
import io.zitipekko.command.local.UpIdentity;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Launcher;
import io.zitipekko.transport.address.IpLiteral;
import io.zitipekko.transport.system.OperatingSystem;
import io.zitipekko.tunneler.protocol.Request;
import io.zitipekko.tunneler.protocol.Response;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** How a command of this device would get to a service. It is known before anybody is asked for access. */
enum DeviceReach {
    INTERCEPTED,
    /** By a {@link CommandWay}. */
    LED,
    /** The user wants the command unchanged. */
    AS_IS,
    /** No tunneler that this process finds has the identity. */
    NO_TUNNELER;

    /**
     * Blocks.
     *
     * @param file null for the identity of {@code up}
     */
    static DeviceReach find(@Nullable Path file, boolean asIs) {
        Optional<Response.About> about = LocalTunneler.askAll(new Request.About()).stream()
                .filter(each -> file == null || has(each, file))
                .findFirst();
        if (file == null && about.isEmpty()) {
            throw new CommandFailure(UpIdentity.notRunning());
        }
        if (about.isEmpty()) {
            return NO_TUNNELER;
        }
        if (asIs) {
            return AS_IS;
        }
        return about.get().intercepts() ? INTERCEPTED : LED;
    }

    private static boolean has(Response.About about, Path file) {
        return about.files().stream()
                .anyMatch(own -> own.normalize().equals(file.toAbsolutePath().normalize()));
    }

    /**
     * What the user must know before the request.
     *
     * @throws CommandFailure if the command would fail, so that no approval is spent on it
     */
    Optional<String> notice(CommandWords command) {
        String without = "This device does not intercept, so ";
        String exec = OperatingSystem.isLinux()
                ? " With '-- " + Launcher.typed() + " exec COMMAND', every name of the network works, and nothing else."
                : "";
        String variables = CommandWay.HOST_VARIABLE + " and " + CommandWay.PORT_VARIABLE;
        if (this == INTERCEPTED || this == AS_IS || command.hasOwnWay()) {
            return Optional.empty();
        }
        if (this == NO_TUNNELER) {
            return Optional.of(
                    "No 'up' of this user has that identity, so the command needs its own way to the service,"
                            + " such as a proxy or a local port.");
        }
        command.nameInScript().ifPresent(name -> {
            throw new CommandFailure("nothing was requested, because this device does not intercept, and " + name
                    + " is inside a script. The command gets a local port: write the variables " + variables
                    + " there, or pass the name as an argument." + exec + " --as-is runs it anyway.");
        });
        return Optional.of(without + "the command gets a local port or the proxy for the service's addresses in its"
                + " arguments. A script must use the variables " + variables + "."
                + withoutPort(command)
                        .map(host -> " The command names no port for " + host + ", which it must in a subnet.")
                        .orElse("")
                + (OperatingSystem.isLinux() ? exec : " Every user of this machine can use such a port."));
    }

    private static Optional<String> withoutPort(CommandWords command) {
        return command
                .mentions(host -> IpLiteral.parse(host)
                        .filter(ip -> !ip.isLoopbackAddress())
                        .isPresent())
                .stream()
                .filter(mention -> mention.port().isEmpty()
                        && !mention.isUrl()
                        && command.portOf(mention, _ -> true).isEmpty()
                        && !command.runsKnownProgram())
                .map(CommandWords.Mention::host)
                .findFirst();
    }
}
