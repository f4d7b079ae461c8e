package io.zitipekko.command.tunnel;

import io.zitipekko.actors.tunneler.socks.LocalProxy;
import io.zitipekko.command.CommandFailure;
import io.zitipekko.command.Invocation;
import io.zitipekko.command.Launcher;
import io.zitipekko.command.Passwords;
import io.zitipekko.command.run.Foreground;
import io.zitipekko.pki.PkiFolder;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.text.SavedText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of commands that offer the SOCKS5 and HTTP proxy. */
final class SocksOptions {
    private static final int USUAL_PORT = 1080;
    /** What SOCKS5 can carry. */
    private static final int MAX_PASSWORD = 255;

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
     * Opens the proxy, or stops the tunnel if that fails. Returns what to type to use it.
     *
     * @param state holds the password if the system needs one and the user has named no file
     */
    String open(RunningTunnel tunnel, Path state) {
        try {
            Optional<Path> file = Optional.ofNullable(passwordFile)
                    .or(() -> LocalProxy.knowsUsers() ? Optional.empty() : Optional.of(state.resolve("proxy-password")))
                    .map(Path::toAbsolutePath);
            LocalProxy.Listening proxy = listen(tunnel, file.map(SocksOptions::password));
            tunnel.status().add("proxy", () -> proxy);
            return guide(proxy, file);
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
        try {
            String password = SavedText.read(file, 4_096).strip();
            if (password.lines().count() != 1 || password.getBytes(StandardCharsets.UTF_8).length > MAX_PASSWORD) {
                throw new CommandFailure(file + " must hold one line of at most " + MAX_PASSWORD
                        + " bytes: correct it, or delete it to get a random password");
            }
            return password;
        } catch (IOException e) {
            throw new CommandFailure("cannot read the proxy's password: " + Explanation.of(e), e);
        }
    }

    /** It holds no password, because a service's output goes to its log. */
    private static String guide(LocalProxy.Listening proxy, Optional<Path> file) {
        String at = proxy.address();
        String login = file.map(path -> "me:$(cat " + Launcher.quoted(path.toString()) + ")")
                .orElse("");
        return String.join(
                System.lineSeparator(),
                "The SOCKS5 and HTTP proxy at " + at + " leads to your services. "
                        + file.map(path -> "It takes any user name, and the password in " + path + ".")
                                .orElse("Only your own programs can use it."),
                file.isEmpty()
                        ? "  curl     curl -x socks5h://" + at + " http://NAME/"
                        : "  curl     curl -x \"socks5h://" + login + "@" + at + "\" http://NAME/",
                file.isEmpty()
                        ? "  ssh      ssh -o ProxyCommand='nc -x " + at + " %h %p' NAME"
                        : "  ssh      NCAT_PROXY_AUTH=\"" + login + "\" ssh -o ProxyCommand='ncat --proxy " + at
                                + " %h %p' NAME",
                "  browser  set the automatic proxy configuration URL to " + proxy.pacUrl());
    }
}
