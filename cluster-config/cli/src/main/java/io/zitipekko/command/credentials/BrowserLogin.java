package io.zitipekko.command.credentials;

import com.nimbusds.oauth2.sdk.AuthorizationCode;
import com.nimbusds.oauth2.sdk.AuthorizationCodeGrant;
import com.nimbusds.oauth2.sdk.AuthorizationResponse;
import com.nimbusds.oauth2.sdk.ErrorObject;
import com.nimbusds.oauth2.sdk.ParseException;
import com.nimbusds.oauth2.sdk.ResponseType;
import com.nimbusds.oauth2.sdk.id.State;
import com.nimbusds.oauth2.sdk.pkce.CodeChallengeMethod;
import com.nimbusds.oauth2.sdk.pkce.CodeVerifier;
import com.nimbusds.openid.connect.sdk.AuthenticationRequest;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.zitipekko.command.CommandFailure;
import io.zitipekko.transport.text.Explanation;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Gets a token of an identity provider by the user's browser. After the log-in the browser brings a code to a port of this machine, and the
 * provider exchanges the code for the token (RFC 8252).
 *
 * @param redirect has a free port of this machine. The provider must allow redirects to it
 * @param browser opens a page for the user
 */
record BrowserLogin(URI redirect, Consumer<URI> browser) {
    /** The port of OpenZiti's C SDK. Providers that are set up for OpenZiti already allow it. */
    private static final int USUAL_PORT = 20314;

    private static final String PATH = "/auth/callback";
    private static final Duration PATIENCE = Duration.ofMinutes(5);

    /** Uses the default browser of this machine. */
    BrowserLogin() {
        this(USUAL_PORT, BrowserLogin::open);
    }

    BrowserLogin(int port, Consumer<URI> browser) {
        this(URI.create("http://localhost:" + port + PATH), browser);
    }

    BrowserLogin(URI redirect) {
        this(redirect, BrowserLogin::open);
    }

    String token(ExternalProvider provider) {
        return provider.token(tokens(provider));
    }

    /** The provider's answer with all its tokens, or with a refusal. */
    ProviderAnswer tokens(ExternalProvider provider) {
        CompletableFuture<URI> back = new CompletableFuture<>();
        HttpServer server = listen(back);
        try {
            State state = new State();
            CodeVerifier verifier = new CodeVerifier();
            AuthenticationRequest.Builder request = new AuthenticationRequest.Builder(
                            ResponseType.CODE, provider.scope(), provider.client(), redirect)
                    .endpointURI(provider.metadata()
                            .address("authorization_endpoint")
                            .orElseThrow(() -> new CommandFailure("signer '" + provider.name()
                                    + "': the identity provider has no authorization_endpoint: use --device, or pass a JWT with"
                                    + " -e FILE")))
                    .state(state)
                    .codeChallenge(verifier, CodeChallengeMethod.S256);
            provider.requestedAudience().ifPresent(audience -> request.customParameter("audience", audience));
            browser.accept(request.build().toURI());
            AuthorizationCode code = code(back.get(PATIENCE.toSeconds(), TimeUnit.SECONDS), state);
            return provider.ask(new AuthorizationCodeGrant(code, redirect), verifier);
        } catch (IOException e) {
            throw provider.noToken(Explanation.of(e));
        } catch (TimeoutException e) {
            throw new CommandFailure("browser login timed out after " + PATIENCE.toMinutes() + " minutes", e);
        } catch (ExecutionException e) {
            throw new IllegalStateException("the wait for an answer never fails", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandFailure("interrupted", e);
        } finally {
            server.stop(0);
        }
    }

    private HttpServer listen(CompletableFuture<URI> back) {
        int port = redirect.getPort();
        try {
            HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
            server.createContext("/", exchange -> answer(exchange, back));
            server.start();
            return server;
        } catch (IOException e) {
            throw new CommandFailure(
                    "port " + port + " on this machine is needed for the browser's redirect, but is unavailable: "
                            + Explanation.of(e) + "; --device needs no port",
                    e);
        }
    }

    private void answer(HttpExchange exchange, CompletableFuture<URI> back) throws IOException {
        boolean expected = exchange.getRequestURI().getPath().equals(redirect.getPath());
        URI answer = URI.create("http://localhost").resolve(exchange.getRequestURI());
        byte[] page = (expected ? ReturnPage.after(answer) : ReturnPage.NOTHING).getBytes(StandardCharsets.UTF_8);
        ReturnPage.HEADERS.forEach(exchange.getResponseHeaders()::set);
        exchange.sendResponseHeaders(expected ? 200 : 404, page.length);
        exchange.getResponseBody().write(page);
        exchange.close();
        if (expected) {
            back.complete(answer);
        }
    }

    private static AuthorizationCode code(URI answer, State state) {
        try {
            AuthorizationResponse response = AuthorizationResponse.parse(answer);
            if (!state.equals(response.getState())) {
                throw new CommandFailure(
                        "the browser's redirect belongs to a different login (state mismatch): try again");
            }
            if (!response.indicatesSuccess()) {
                throw new CommandFailure("the identity provider refused the login: "
                        + reason(response.toErrorResponse().getErrorObject()));
            }
            return response.toSuccessResponse().getAuthorizationCode();
        } catch (ParseException e) {
            throw new CommandFailure("invalid authorization response from the browser: " + Explanation.of(e), e);
        }
    }

    /** Opens the default browser. Prints the address, too, for machines without a browser. */
    private static void open(URI page) {
        System.err.println("log in with your browser at:\n  " + page);
        String system = System.getProperty("os.name", "").toLowerCase(Locale.ROOT);
        List<String> command = system.startsWith("windows")
                ? List.of("rundll32", "url.dll,FileProtocolHandler")
                : List.of(system.startsWith("mac") ? "open" : "xdg-open");
        try {
            CompletionStage<Process> opener = new ProcessBuilder(
                            Stream.concat(command.stream(), Stream.of(page.toString()))
                                    .toList())
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start()
                    .onExit();
            opener.thenAccept(ended -> {
                if (ended.exitValue() != 0) {
                    System.err.println("(could not open a browser: " + command.get(0) + " exited with code "
                            + ended.exitValue() + "; open the URL yourself, or use --device)");
                }
            });
        } catch (IOException e) {
            System.err.println("(could not open a browser: " + command.get(0) + " is not available)");
        }
    }

    private static String reason(ErrorObject refusal) {
        if (refusal.getCode() == null) {
            return "HTTP status " + refusal.getHTTPStatusCode() + ", no reason given";
        }
        String description = refusal.getDescription();
        return refusal.getCode() + (description == null ? "" : ": " + description);
    }
}
