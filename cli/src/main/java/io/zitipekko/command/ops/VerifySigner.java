package io.zitipekko.command.ops;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.command.credentials.ProviderTokens;
import io.zitipekko.command.edge.login.LoginFlags;
import io.zitipekko.management.ManagementClient;
import io.zitipekko.sdk.auth.Credentials;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.terminal.TerminalText;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ops verify ext-jwt-signer oidc}. */
@Command(
        name = "oidc",
        description = "Log in at a signer's identity provider in a browser, and print the claims of its tokens.")
final class VerifySigner implements Runnable {
    @Parameters(paramLabel = "SIGNER", description = "Name or id of the external JWT signer.")
    String signer = "";

    @Option(
            names = "--controller-url",
            paramLabel = "URL",
            description = "Controller API address (default: that of the saved login).")
    String url = "";

    @Option(names = "--authenticate", description = "Also log in at the controller with the token.")
    boolean authenticate;

    @Option(
            names = {"-a", "--additional-scopes"},
            split = ",",
            paramLabel = "SCOPE",
            description = "Scopes to request besides the signer's own.")
    List<String> scopes = List.of();

    @Option(
            names = {"-r", "--redirect-url"},
            paramLabel = "URL",
            description = "Where the provider sends the browser (default: http://localhost:20314/auth/callback).")
    @Nullable
    String redirect;

    @Option(names = "--id-token", description = "Also print the ID token, which is a secret.")
    boolean idToken;

    @Option(names = "--access-token", description = "Also print the access token, which is a secret.")
    boolean accessToken;

    @Option(names = "--refresh-token", description = "Also print the refresh token, which is a secret.")
    boolean refreshToken;

    @Mixin
    LoginFlags flags = new LoginFlags();

    @Override
    public void run() {
        if (redirect != null && !redirect.matches("http://(localhost|127\\.0\\.0\\.1):\\d{1,5}/[\\w./-]*")) {
            throw new CommandFailure("--redirect-url '" + redirect + "' (expected: http://localhost:PORT/PATH)");
        }
        LoginFlags.Site site = flags.site(url);
        JsonNode signers = new ManagementClient(site.url(), List.of(), site.tls()).signers();
        ProviderTokens tokens = ProviderTokens.byBrowser(
                signers, signer, scopes, Optional.ofNullable(redirect).map(URI::create));
        print(tokens, "ID token", "id_token", idToken);
        print(tokens, "access token", "access_token", accessToken);
        print(tokens, "refresh token", "refresh_token", refreshToken);
        String token = tokens.forController();
        if (!authenticate) {
            Invocation.out()
                    .println(
                            "the token has the signer's type and audience; --authenticate also tries it at the controller");
            return;
        }
        LoginFlags.Session session =
                flags.logIn(site, new Credentials.ExternalToken(() -> CompletableFuture.completedStage(token)));
        session.login().endSession();
        Invocation.out().println("logged in to " + site.url() + TerminalText.line(session.about()) + ", and out again");
    }

    private static void print(ProviderTokens tokens, String name, String member, boolean whole) {
        Invocation.out().println(name + ": " + TerminalText.line(tokens.claims(member)));
        if (whole && !tokens.token(member).isEmpty()) {
            Invocation.out().println("  " + TerminalText.line(tokens.token(member)));
        }
    }
}
