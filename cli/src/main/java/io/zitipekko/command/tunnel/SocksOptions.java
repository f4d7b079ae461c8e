package io.zitipekko.command.tunnel;

import io.zitipekko.actors.tunneler.socks.LocalProxy;
import io.zitipekko.command.Passwords;
import io.zitipekko.command.local.ProxyClient;
import io.zitipekko.pki.PkiFolder;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Foreground;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.terminal.Launcher;
import io.zitipekko.terminal.Shell;
import io.zitipekko.transport.address.HostPort;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of commands that offer the SOCKS5 and HTTP proxy. */
final class SocksOptions {
    private static final int USUAL_PORT = 1080;

    /** @param guide what to type to use it */
    record Opened(ProxyClient client, String guide) {}

    @Option(
            names = "--port",
            description = "Port of the SOCKS5 and HTTP proxy on 127.0.0.1 (default: " + USUAL_PORT
                    + ", or a free one if that is taken).")
    @Nullable
    Integer port;

    @Option(
            names = "--password-file",
            paramLabel = "FILE",
            description = "Require the password in this file from the proxy's clients; a missing file gets a random one"
                    + " (default: on Linux, serve only your own programs; elsewhere, a file in the state directory).")
    @Nullable
    Path passwordFile;

    /**
     * Opens the proxy, or stops the tunnel if that fails.
     *
     * @param state holds the password if the system needs one and the user has named no file
     * @param ofUp whether {@code connect} can ask the tunneler for the proxy
     */
    Opened open(RunningTunnel tunnel, Path state, boolean ofUp) {
        try {
            Optional<Path> file = Optional.ofNullable(passwordFile)
                    .or(() -> LocalProxy.knowsUsers() ? Optional.empty() : Optional.of(state.resolve("proxy-password")))
                    .map(Path::toAbsolutePath);
            LocalProxy.Listening proxy = listen(tunnel, file.map(SocksOptions::password));
            tunnel.status().show(proxy);
            ProxyClient client = new ProxyClient(HostPort.parse(proxy.address()).port(), file);
            return new Opened(client, new ProxyGuide(Shell.usual(), Launcher.anywhere(), ofUp).text(proxy, client));
        } catch (RuntimeException e) {
            Foreground.hasStopped(tunnel.stop());
            throw e;
        }
    }

    private LocalProxy.Listening listen(RunningTunnel tunnel, Optional<String> password) {
        int wanted = Objects.requireNonNullElse(port, USUAL_PORT);
        if (wanted < 0 || wanted > 65_535) {
            throw new CommandFailure("--port " + wanted + " (expected: 1 to 65535, or 0 for a free one)");
        }
        try {
            return Foreground.await(
                    LocalProxy.open(tunnel.system(), tunnel.engine().dials(), wanted, password));
        } catch (CommandFailure taken) {
            if (port != null) {
                throw new CommandFailure(
                        "cannot listen at 127.0.0.1:" + wanted + ": free the port, or choose another --port", taken);
            }
            Invocation.err()
                    .println("port " + wanted + " is taken, so the proxy has another: update your programs' settings");
            return Foreground.await(
                    LocalProxy.open(tunnel.system(), tunnel.engine().dials(), 0, password));
        }
    }

    private static String password(Path file) {
        if (Files.notExists(file)) {
            PkiFolder.requireWritable(file);
            PkiFolder.write(file, Passwords.random() + "\n", "rw-------");
        }
        return ProxyClient.password(file);
    }
}
