package io.zitipekko.command.run;

import io.zitipekko.actors.tunneler.allow.AllowList;
import io.zitipekko.actors.tunneler.allow.AllowList.Kind;
import io.zitipekko.terminal.CommandFailure;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options by which a machine's owner limits what the network may do with it. */
public final class LimitOptions {
    @Option(
            names = "--allow-target",
            paramLabel = "HOST[:PORTS]",
            description = "Host only servers at this address, network, name or wildcard, as in 10.0.0.0/8:80-89. May"
                    + " be repeated (default: any, but none on a person's device).")
    List<String> targets = List.of();

    @Option(
            names = "--allow-name",
            paramLabel = "NAME",
            description = "Intercept only this name or wildcard, or none. May be repeated (default: any).")
    List<String> names = List.of();

    @Option(
            names = "--allow-route",
            paramLabel = "CIDR",
            description = "Intercept only addresses in this network, or none. Also covers proxy.v1 ports and source"
                    + " addresses. May be repeated (default: any).")
    List<String> routes = List.of();

    @Option(
            names = "--allow-low-port",
            paramLabel = "HOST[:PORTS]",
            description =
                    "Connect to this server from a port below 1024 if the client did, as NFS demands. The server then"
                            + " trusts each client like this machine's root. May be repeated (default: none).")
    List<String> lowPorts = List.of();

    @Option(
            names = "--allow-local-target",
            paramLabel = "HOST[:PORTS]",
            description =
                    "Let a service's wildcard or range lead to this machine's loopback or to a link-local address. Give the name,"
                            + " a wildcard or the address. May be repeated (default: none).")
    List<String> localTargets = List.of();

    @Option(
            names = AllowList.WEB_USER,
            paramLabel = "USER",
            description =
                    "Let only this account and root use web apps as the device. Others must log in with a browser (default: any; on a person's device, whoever has joined).")
    @Nullable
    String webUser;

    @Option(names = "--no-host", description = "Host nothing, not even on loopback.")
    boolean noHost;

    /** @throws CommandFailure for an invalid value */
    public AllowList given() {
        if (noHost && !targets.isEmpty()) {
            throw new CommandFailure("--no-host contradicts --allow-target: leave out one of them");
        }
        AllowList limits = with(ofWebUser(), Kind.TARGET, noHost ? List.of(AllowList.NONE) : targets);
        limits = with(with(limits, Kind.NAME, names), Kind.ROUTE, routes);
        return with(with(limits, Kind.LOW_PORT, lowPorts), Kind.LOCAL_TARGET, localTargets);
    }

    private AllowList ofWebUser() {
        try {
            return webUser == null ? AllowList.OPEN : AllowList.OPEN.withWebUser(webUser);
        } catch (IllegalArgumentException e) {
            throw new CommandFailure(AllowList.WEB_USER + ": " + e.getMessage(), e);
        }
    }

    private static AllowList with(AllowList limits, Kind kind, List<String> values) {
        try {
            return values.isEmpty() ? limits : limits.with(kind, values);
        } catch (IllegalArgumentException e) {
            throw new CommandFailure(kind.option() + ": " + e.getMessage(), e);
        }
    }
}
