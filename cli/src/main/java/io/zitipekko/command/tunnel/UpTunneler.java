package io.zitipekko.command.tunnel;

import io.zitipekko.actors.tunneler.Engine;
import io.zitipekko.actors.tunneler.allow.AllowList;
import io.zitipekko.actors.tunneler.allow.PortUsers;
import io.zitipekko.actors.tunneler.intercept.InterceptionSettings;
import io.zitipekko.actors.tunneler.port.Forward;
import io.zitipekko.actors.tunneler.tproxy.InterceptionUnavailableException;
import io.zitipekko.command.application.ConnectionOptions;
import io.zitipekko.command.application.ProxyCommand;
import io.zitipekko.command.credentials.CredentialOptions;
import io.zitipekko.command.local.UpFolder;
import io.zitipekko.command.run.PortUserOption;
import io.zitipekko.command.systemd.ServiceUser;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Foreground;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.terminal.Launcher;
import io.zitipekko.transport.address.TransportAddress;
import io.zitipekko.tunneler.service.KeptForwards;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The tunneler of {@code up}, with its options. It intercepts if it can, and otherwise offers the proxy. */
public final class UpTunneler {
    @Mixin
    InterceptOptions intercept = new InterceptOptions();

    @Mixin
    SocksOptions socks = new SocksOptions();

    @Mixin
    CredentialOptions credentials = new CredentialOptions();

    @Mixin
    ConnectionOptions connections = new ConnectionOptions();

    @Option(
            names = "--forward",
            paramLabel = "TARGET:PORT[:udp]",
            description =
                    "Also offer a service, or HOST:PORT of a subnet, at this port of 127.0.0.1, as 'forward' does. Except on"
                            + " Linux, every user can use the port. May be repeated. Without root, --service keeps these ports, until you give others, or none.")
    List<String> forwarded = List.of();

    @Mixin
    PortUserOption portUser = new PortUserOption();

    public boolean forwards() {
        return !forwarded.isEmpty() || portUser.isGiven();
    }

    /** Refuses a wrong option before a token is spent. */
    public void requireValid() {
        portUser.users();
        Set<TransportAddress> taken = new HashSet<>();
        for (Forward port : ports()) {
            if (port.bind().port() == 0 || !taken.add(port.bind())) {
                throw new CommandFailure(
                        "--forward " + port + " (expected: a port from 1 to 65535 that no other --forward has)");
            }
        }
    }

    private List<Forward> ports() {
        return forwarded.stream()
                .filter(text -> !text.equals(AllowList.NONE))
                .map(text -> ProxyCommand.port(text, KeptForwards.LOOPBACK))
                .toList();
    }

    /** For a start at login. Earlier releases have put the kept ports among its arguments, where 'forward' cannot remove them. */
    public void useOnlyKeptPorts() {
        forwarded = List.of();
    }

    /** A given port wins over a kept one of the same number, and none leaves out all kept ones. */
    List<Forward> withKept(Path state) {
        List<Forward> given = ports();
        if (forwarded.contains(AllowList.NONE)) {
            return given;
        }
        return Stream.concat(
                        given.stream(),
                        new KeptForwards(state)
                                .readOrWarn().stream()
                                        .filter(kept -> given.stream()
                                                .noneMatch(port -> port.bind().equals(kept.bind()))))
                .toList();
    }

    /** Whether {@code --forward} names a port. */
    public boolean hasPorts() {
        return !ports().isEmpty();
    }

    public Optional<Boolean> direct() {
        return connections.direct();
    }

    public CredentialOptions credentials() {
        return credentials;
    }

    /** Like {@link #run}, for a certificate that must not be renewed. */
    public int runWithoutRenewal(Path state, Path identities, AllowList limits) {
        credentials.borrowed = true;
        return run(state, identities, limits);
    }

    /** Blocks until the process is stopped, and returns the exit code. */
    public int run(Path state, Path identities, AllowList limits) {
        intercept.stateDirectory = Objects.requireNonNullElse(intercept.stateDirectory, state);
        InterceptionSettings settings = intercept.settings();
        TunnelOptions options = new TunnelOptions();
        options.directory = identities;
        options.credentials = credentials;
        options.connections = connections;
        options.home = Optional.of(state);
        options.stored = limits;
        options.forwarded = withKept(state);
        boolean ofSystem = new UpFolder(state).equals(UpFolder.OF_ROOT) && !ServiceUser.isRoot();
        options.portUsers = portUser.users(usualPortUsers(ofSystem, limits));
        try {
            return InterceptCommand.run(options, settings, UpTunneler::announce);
        } catch (CommandFailure e) {
            if (!(e.getCause() instanceof InterceptionUnavailableException unavailable)) {
                throw e;
            }
            RunningTunnel tunnel = options.start(options.engine(settings));
            Foreground.await(tunnel.served());
            SocksOptions.Opened proxy = socks.open(tunnel, state, true);
            LocalService.start(tunnel, options.home, Optional.of(proxy.client()));
            ServiceSummary.print(tunnel.engine());
            // Neither root nor the proxy would then reach anything.
            if (!limits.interceptsNothing()) {
                Invocation.out()
                        .println("Programs reach services only through a proxy, because "
                                + reason(unavailable, identities, limits));
                Invocation.out().println(proxy.guide());
            }
            return tunnel.untilStopped();
        }
    }

    /**
     * The device's owner. The system's service has an account that nobody uses, so without an owner it serves the whole machine.
     *
     * @param ofSystem whether this is the system's service
     */
    static PortUsers usualPortUsers(boolean ofSystem, AllowList limits) {
        Optional<String> owner = limits.onlyWebUser();
        return ofSystem
                ? owner.map(name -> new PortUsers(false, List.of(name, "root"))).orElse(PortUsers.ANY)
                : new PortUsers(false, owner.stream().toList());
    }

    private static void announce(Engine engine) {
        ServiceSummary.print(engine);
        if (Invocation.console() != null
                && engine.status().identities().stream()
                        .anyMatch(identity -> identity.problem().isEmpty())) {
            Invocation.out()
                    .println("Leave this running; Ctrl-C disconnects. To run it in the background and at each boot"
                            + " instead: " + Launcher.typed() + " up --service");
        }
    }

    /** The token is spent, so root needs these identities. And {@code tunnel run} reads no stored limits. */
    private static String reason(InterceptionUnavailableException unavailable, Path identities, AllowList limits) {
        return unavailable.missing() == InterceptionUnavailableException.Missing.CAPABILITY
                ? "interception needs root or CAP_NET_ADMIN." + System.lineSeparator()
                        + "To reach them by name from every program, stop this and run: sudo " + Launcher.typed()
                        + " tunnel run --identity-dir " + Launcher.quoted(identities.toString())
                        + limits.spelledOut().options().stream()
                                .map(option -> " " + Launcher.quoted(option))
                                .collect(Collectors.joining())
                : unavailable.getMessage() + ".";
    }
}
