package io.zitipekko.command.tunnel;

import io.zitipekko.actors.tunneler.EngineSettings;
import io.zitipekko.command.local.UpIdentity;
import io.zitipekko.terminal.Foreground;
import io.zitipekko.terminal.Invocation;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code tunnel socks}. */
@Command(
        name = "socks",
        description = "Offer the services by name through a SOCKS5 and HTTP proxy on loopback. Needs no root, and"
                + " works on any system.")
final class SocksCommand implements Callable<Integer> {
    @Mixin
    TunnelOptions options = new TunnelOptions();

    @Mixin
    SocksOptions socks = new SocksOptions();

    @Override
    public Integer call() {
        if (options.files.isEmpty() && options.directory == null) {
            options.files = List.of(UpIdentity.file());
            options.credentials.borrowed = true;
            options.stored = new StoredLimits(
                            options.files.getFirst().resolveSibling("..").normalize())
                    .read();
        }
        RunningTunnel tunnel = options.start(EngineSettings.BARE.withIntercepts());
        Foreground.await(tunnel.served());
        String guide = socks.open(tunnel, new InterceptOptions().stateDirectory(System.getenv()), false)
                .guide();
        ServiceSummary.print(tunnel.engine());
        Invocation.out().println(guide);
        return tunnel.untilStopped();
    }
}
