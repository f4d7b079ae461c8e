package io.zitipekko.command.tunnel;

import io.zitipekko.actors.tunneler.dial.DialTable;
import io.zitipekko.command.local.ProxyClient;
import io.zitipekko.command.local.StatusScreen;
import io.zitipekko.command.local.UpFolder;
import io.zitipekko.command.ssh.UpSsh;
import io.zitipekko.terminal.Launcher;
import io.zitipekko.terminal.Shell;
import io.zitipekko.tunneler.protocol.Response;
import io.zitipekko.tunneler.service.Tunneler;
import io.zitipekko.tunneler.service.TunnelerService;
import io.zitipekko.tunneler.service.UpgradeNotice;
import io.zitipekko.version.ProductVersion;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Optional;
import java.util.stream.Stream;

/** Lets the commands of this machine ask a running tunneler. It also starts the parts that only {@code up} has. */
final class LocalService {
    private LocalService() {}

    /**
     * @param home the state directory, if this is {@code up}
     * @param proxy empty if the tunneler intercepts
     */
    static void start(RunningTunnel tunnel, Optional<Path> home, Optional<ProxyClient> proxy) {
        String connect = new ProxyGuide(Shell.usual(), Launcher.anywhere(), true).connect();
        UpSsh.Tunneler forSsh = new UpSsh.Tunneler(
                proxy.isEmpty(), connect, Tunneler.ownerOf(tunnel.engine()).isEmpty());
        TunnelerService.start(
                new Tunneler(
                        tunnel.system(),
                        tunnel.engine(),
                        tunnel.logins()::context,
                        tunnel.networks(),
                        tunnel.status(),
                        new Response.Proxy(
                                proxy.map(ProxyClient::port),
                                proxy.flatMap(ProxyClient::passwordFile).map(Path::toString)),
                        connect,
                        home.map(folder -> startUp(tunnel, folder, forSsh))),
                StatusScreen::answer);
    }

    private static Tunneler.Up startUp(RunningTunnel tunnel, Path home, UpSsh.Tunneler forSsh) {
        LoginReminder logins = LoginReminder.start(tunnel, home);
        UpSsh ssh = UpSsh.start(tunnel.system(), tunnel.engine(), home, forSsh);
        UpgradeNotice upgrade = new UpgradeNotice(ProductVersion.OWN, () -> downloads(tunnel), InstantSource.system());
        tunnel.status()
                .showWarnings(() -> Stream.of(
                                new UpFolder(home).writeWarning().stream(), upgrade.text().stream(), ssh.warnings())
                        .flatMap(texts -> texts)
                        .toList());
        return new Tunneler.Up(home, logins, ssh);
    }

    private static Stream<UpgradeNotice.Asked> downloads(RunningTunnel tunnel) {
        DialTable table = tunnel.engine().dials().table();
        return table.identities().stream()
                .flatMap(identity -> tunnel.logins().context(identity.key()).stream()
                        .map(ziti ->
                                new UpgradeNotice.Asked(table.owners().in(identity.key()), ziti.get("downloads"))));
    }
}
