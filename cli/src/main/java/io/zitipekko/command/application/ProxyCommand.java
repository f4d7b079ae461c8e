package io.zitipekko.command.application;

import io.zitipekko.actors.tunneler.Engine;
import io.zitipekko.actors.tunneler.EngineSettings;
import io.zitipekko.actors.tunneler.allow.PortUsers;
import io.zitipekko.actors.tunneler.port.Forward;
import io.zitipekko.actors.tunneler.port.PortOpener;
import io.zitipekko.actors.tunneler.port.PortSettings;
import io.zitipekko.command.logging.LogOptions;
import io.zitipekko.command.run.PortUserOption;
import io.zitipekko.node.tunnel.SdkOverlay;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Foreground;
import io.zitipekko.transport.address.AddressText;
import io.zitipekko.transport.text.Explanation;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code proxy SERVICE:PORT}: connects each client of a local port to a service. */
@Command(name = "proxy", description = "Proxy local TCP and UDP ports to services.")
public final class ProxyCommand implements Callable<Integer> {
    @Parameters(
            arity = "1..*",
            paramLabel = "SERVICE:PORT[:udp]",
            description = "Service to dial, and the local port to listen on.")
    List<String> services = List.of();

    @Mixin
    IdentityOptions identity = new IdentityOptions();

    @Mixin
    LogOptions log = new LogOptions();

    @Option(
            names = "--bind",
            paramLabel = "ADDRESS",
            description = "Local address to listen on (default: ${DEFAULT-VALUE}).")
    String bind = "127.0.0.1";

    @Mixin
    PortUserOption portUser = new PortUserOption();

    @Override
    public Integer call() {
        InetAddress local = local();
        List<Forward> ports =
                services.stream().map(text -> port(text, AddressText.of(local))).toList();
        PortUsers users = portUser.users();
        Applications app = identity.connect();
        Engine engine = Engine.start(app.system(), EngineSettings.BARE);
        Foreground.await(engine.add(
                identity.file.toString(),
                SdkOverlay.named(
                        app.system(),
                        app.ziti(),
                        ports.stream().map(Forward::target).toList())));
        for (Forward port : ports) {
            try {
                InetSocketAddress at = new InetSocketAddress(local, port.bind().port());
                new ProxiedService(
                                app,
                                port,
                                found -> PortOpener.open(
                                        app.system(), found, at, engine.dials(), PortSettings.UDP_IDLE, users))
                        .open();
            } catch (CommandFailure e) {
                Foreground.hasStopped(app.stop());
                throw e;
            }
        }
        return Foreground.untilStopped(app::stop);
    }

    private InetAddress local() {
        try {
            return InetAddress.getByName(bind);
        } catch (UnknownHostException e) {
            throw new CommandFailure("--bind " + bind + ": " + Explanation.of(e), e);
        }
    }

    /** Reads an argument {@code SERVICE:PORT[:udp]}. */
    public static Forward port(String text, String binding) {
        return Forward.parse(text, binding)
                .orElseThrow(() ->
                        new CommandFailure("'" + text + "' (expected: SERVICE:PORT, e.g. echo:9090 or dns:5353:udp)"));
    }
}
