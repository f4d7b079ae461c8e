package io.zitipekko.command.edge.login;

import io.zitipekko.sdk.auth.SessionToken;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.terminal.TerminalText;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code login token}. */
@Command(
        name = "token",
        description = "Print a token of the saved login, for curl and other programs.",
        footer = {
            "",
            "Send it as 'Authorization: Bearer TOKEN'. It has all permissions of the identity, even if the login is read-only.",
            "A login by certificate opens a new session for it, which outlives 'login forget'."
        })
public final class TokenCommand implements Runnable {
    @Option(
            names = "--headers",
            description =
                    "Print header lines instead, for 'curl -H @-'. They also work at OpenZiti's controller, and include"
                            + " an external JWT that the auth policy requires.")
    boolean headers;

    @Override
    public void run() {
        SavedLogin login = SavedLogin.load();
        SessionToken token = login.tokenForOthers();
        if (headers) {
            login.headers(token).forEach(header -> print(header.getKey() + ": " + header.getValue()));
        } else {
            print(token.value());
        }
    }

    private static void print(String line) {
        Invocation.out().println(TerminalText.line(line));
    }
}
