package io.zitipekko.command.tunnel;

import io.zitipekko.actors.tunneler.EngineSettings;
import io.zitipekko.actors.tunneler.host.HostSettings;
import io.zitipekko.actors.tunneler.port.Forward;
import io.zitipekko.actors.tunneler.port.PortSettings;
import io.zitipekko.command.Subcommands;
import io.zitipekko.command.application.ProxyCommand;
import io.zitipekko.command.run.PortUserOption;
import io.zitipekko.terminal.CommandFailure;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code tunnel …}: a tunneler that follows the services' configs. */
@Command(name = "tunnel", description = "Connect unmodified programs to services, by their configs.")
@Subcommands({
    InterceptCommand.class,
    SocksCommand.class,
    TunnelCommand.Host.class,
    TunnelCommand.Proxy.class,
    TunnelStatusCommand.class
})
public final class TunnelCommand {
    private TunnelCommand() {}

    @Command(
            name = "host",
            description = "Host every service that the identities may bind, by its host.v1 or host.v2 config.")
    static final class Host implements Callable<Integer> {
        @Mixin
        TunnelOptions options = new TunnelOptions();

        @Mixin
        IgnoredDnsOptions dns = new IgnoredDnsOptions();

        @Override
        public Integer call() {
            return options.start(EngineSettings.BARE.withHosting(HostSettings.BY_CONFIGS))
                    .untilStopped();
        }
    }

    @Command(name = "proxy", description = "Offer services at local ports, and host like 'tunnel host'.")
    static final class Proxy implements Callable<Integer> {
        @Parameters(
                paramLabel = "TARGET:PORT[:udp]",
                description =
                        "Service to dial, or HOST:PORT of a subnet, and the local port to listen on. A proxy.v1 config overrides it.")
        List<String> services = List.of();

        @Option(
                names = "--bind",
                paramLabel = "ADDRESS",
                description = "IP address or network interface to listen on (default: ${DEFAULT-VALUE}).")
        String bind = "127.0.0.1";

        @Mixin
        PortUserOption portUser = new PortUserOption();

        @Mixin
        TunnelOptions options = new TunnelOptions();

        @Mixin
        IgnoredDnsOptions dns = new IgnoredDnsOptions();

        @Override
        public Integer call() {
            return start().untilStopped();
        }

        RunningTunnel start() {
            List<Forward> ports = services.stream().map(this::port).toList();
            return options.start(EngineSettings.BARE
                    .withHosting(HostSettings.BY_CONFIGS)
                    .withPorts(
                            new PortSettings(ports, bind, PortSettings.UDP_IDLE, "this identity", portUser.users())));
        }

        private Forward port(String text) {
            Forward port = ProxyCommand.port(text, bind);
            if (port.bind().port() == 0) {
                throw new CommandFailure("'" + text + "' (expected: a port from 1 to 65535)");
            }
            return port;
        }
    }
}
