package io.zitipekko.command.pki;

import io.zitipekko.bodies.KeyReplacementBody;
import io.zitipekko.bodies.json.Bodies;
import io.zitipekko.command.edge.login.SavedLogin;
import io.zitipekko.management.ManagementClient;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.terminal.TerminalText;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code pki replace}: ends the use of the keys that a stolen server has for the public name and the web apps. */
@Command(
        name = "replace",
        description = {
            "Replace keys of the public name and the web apps at all servers, after a theft. This cannot be undone.",
            "acme-account: revoke its certificates, deactivate it, and get new certificates with a new account.",
            "tls-keys: revoke the certificates of the public name and the web apps, and get new ones with new keys.",
            "assertion-keys: give each web app a new key for its assertions, and log all browsers out of the web apps."
        },
        footer = {"", "Exits with 1 if a server has not finished in time. It goes on by itself."})
final class ReplaceCommand implements Callable<Integer> {
    private static final String PATH = "key-replacements";
    private static final Duration LOOK_EVERY = Duration.ofMillis(500);

    @Parameters(arity = "0..1", paramLabel = "KEYS", description = "acme-account, tls-keys or assertion-keys.")
    @Nullable
    String keys;

    @Option(names = "--check", description = "Replace nothing, and wait for the last replacement.")
    boolean check;

    @Option(names = "--wait", paramLabel = "SECONDS", description = "How long to wait for the servers (default: 180).")
    int wait = 180;

    @Override
    public Integer call() throws InterruptedException {
        if (check == (keys != null)) {
            throw new CommandFailure("expected: one of acme-account, tls-keys, assertion-keys and --check");
        }
        ManagementClient client = SavedLogin.load().client();
        if (keys != null) {
            client.network("POST", PATH, Bodies.json(new KeyReplacementBody.Request(keys)));
        }
        if ("assertion-keys".equals(keys)) {
            Invocation.out()
                    .println(
                            "The assertion keys are deleted, and each web app gets a new one within seconds."
                                    + " Browsers must log in again. Restart the web apps that cache /.ziti/jwks.json, and replace saved copies of it.");
            return 0;
        }
        long began = System.nanoTime();
        while (true) {
            List<String> pending = Bodies.read(client.network("GET", PATH, null), KeyReplacementBody.class)
                    .pending();
            if (pending.isEmpty()) {
                Invocation.out()
                        .println(
                                "acme-account".equals(keys)
                                        ? "The old accounts are deactivated, and their certificates revoked. Every server has new ones."
                                        : "No server has a replaced key left, and nothing remains to be revoked.");
                return 0;
            }
            if (Duration.ofNanos(System.nanoTime() - began).toSeconds() >= wait) {
                pending.forEach(line -> Invocation.err().println(TerminalText.line(line)));
                throw new CommandFailure(
                        "the replacement is not finished, and goes on: follow it with 'pki replace --check'");
            }
            Thread.sleep(LOOK_EVERY.toMillis());
        }
    }
}
