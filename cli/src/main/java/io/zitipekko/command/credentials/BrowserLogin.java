package io.zitipekko.command.credentials;

import com.fasterxml.jackson.databind.JsonNode;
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
import com.nimbusds.openid.connect.sdk.Nonce;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.terminal.NetworkText;
import io.zitipekko.transport.text.Explanation;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Gets a token of an identity provider by the user's browser. After the log-in the browser brings a code to a port of this machine, and the
 * provider exchanges the code for the token (RFC 8252).
 *
 * @param redirect has a free port of this machine. The provider must allow redirects to it
 * @param browser opens a page for the user
 * @param pasted where the user can paste the redirect's URL, if the browser runs on another machine
 */
record BrowserLogin(URI redirect, Consumer<URI> browser, InputStream pasted) {
    /** The port of OpenZiti's C SDK. Providers that are set up for OpenZiti already allow it. */
    private static final int USUAL_PORT = 20314;

    private static final String PATH = "/auth/callback";
    private static final Duration TIMEOUT = Duration.ofMinutes(5);
    private static final int MAX_PASTED = 16 << 10;

    /** Uses the default browser of this machine. */
    BrowserLogin() {
        this(USUAL_PORT, SystemBrowser::show);
    }

    BrowserLogin(int port, Consumer<URI> browser) {
        this(URI.create("http://localhost:" + port + PATH), browser, InputStream.nullInputStream());
    }

    BrowserLogin(URI redirect) {
        this(redirect, SystemBrowser::show, InputStream.nullInputStream());
    }

    /** For a command that needs standard input for nothing else. */
    static BrowserLogin alsoElsewhere() {
        Consumer<URI> browser = page -> {
            SystemBrowser.show(page);
            Invocation.err()
                    .println("If the browser is on another machine, it ends at a localhost URL that does not load:"
                            + " paste that URL here.");
        };
        return new BrowserLogin(new BrowserLogin().redirect(), browser, Invocation.in());
    }

    /** @param account the parameters of an {@link AccountChoice} */
    String token(ExternalProvider provider, Map<String, String> account) {
        return provider.token(tokens(provider, account));
    }

    /**
     * Gets the token of an SSO provider. If the network no longer takes the browser's session there, asks for a fresh login. That happens
     * only once, because a provider may ignore it.
     *
     * @param sso that member of the provider's signer
     * @param choose whether the person chooses an account
     */
    String ssoToken(ExternalProvider provider, JsonNode sso, boolean choose) {
        Map<String, String> asked = new HashMap<>(AccountChoice.parameters(choose, sso, provider.metadata()));
        if (sso.path("maxAge").isIntegralNumber()) {
            asked.put("max_age", sso.path("maxAge").asText());
        }
        ProviderAnswer answer = tokens(provider, asked);
        if (answer.json().path("login_again").asBoolean()) {
            Invocation.err().println("the network needs a fresh login at the provider, so the browser opens again");
            // Some providers know only one of the two. A shorter age could pass during the login, which would then
            // begin again.
            asked.putAll(Map.of("prompt", "login", "max_age", "60"));
            answer = tokens(provider, asked);
        }
        return provider.token(answer);
    }

    /** The provider's answer with all its tokens, or with a refusal. */
    ProviderAnswer tokens(ExternalProvider provider, Map<String, String> account) {
        CompletableFuture<URI> back = new CompletableFuture<>();
        HttpServer server = listen(back);
        try {
            State state = new State();
            CodeVerifier verifier = new CodeVerifier();
            AuthenticationRequest.Builder request = new AuthenticationRequest.Builder(
                            ResponseType.CODE, provider.scope(), provider.client(), redirect)
                    .endpointURI(provider.metadata()
                            .address("authorization_endpoint")
                            .orElseThrow(() -> new CommandFailure("signer '" + NetworkText.of(provider.name())
                                    + "': the identity provider has no authorization_endpoint: use --device, or pass a JWT with"
                                    + " -e FILE")))
                    .state(state)
                    .nonce(new Nonce(provider.nonce().fresh()))
                    .codeChallenge(verifier, CodeChallengeMethod.S256);
            provider.requestedAudience().ifPresent(audience -> request.customParameter("audience", audience));
            account.forEach(request::customParameter);
            browser.accept(request.build().toURI());
            AuthorizationCode code = code(await(back), state, provider);
            return provider.ask(new AuthorizationCodeGrant(code, redirect), verifier);
        } catch (IOException e) {
            throw provider.noToken(Explanation.of(e));
        } catch (TimeoutException e) {
            throw new CommandFailure("browser login timed out after " + TIMEOUT.toMinutes() + " minutes", e);
        } catch (ExecutionException e) {
            throw new IllegalStateException("the wait for an answer never fails", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandFailure("interrupted", e);
        } finally {
            server.stop(0);
        }
    }

    /** Never blocks on the input, because that read would take a line from whatever runs next. */
    private URI await(CompletableFuture<URI> back)
            throws IOException, InterruptedException, ExecutionException, TimeoutException {
        long end = System.nanoTime() + TIMEOUT.toNanos();
        StringBuilder line = new StringBuilder();
        while (true) {
            while (!back.isDone() && pasted.available() > 0) {
                int next = pasted.read();
                if (next == '\n' || line.length() == MAX_PASTED) {
                    redirectIn(line.toString().strip()).ifPresent(back::complete);
                    line.setLength(0);
                } else {
                    line.append((char) next);
                }
            }
            try {
                return back.get(100, TimeUnit.MILLISECONDS);
            } catch (TimeoutException e) {
                if (System.nanoTime() - end > 0) {
                    throw e;
                }
            }
        }
    }

    private Optional<URI> redirectIn(String line) {
        // Browsers may leave out the scheme.
        Matcher query = Pattern.compile(
                        Pattern.quote(redirect.getPath()) + "(\\?(?:[\\w.~=&+*/:,!-]|%\\p{XDigit}{2})++)")
                .matcher(line);
        if (query.find()) {
            return Optional.of(URI.create(redirect + query.group(1)));
        }
        if (!line.isEmpty()) {
            Invocation.err().println("that is not the URL (expected: " + redirect + "?...): paste it again");
        }
        return Optional.empty();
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

    private static AuthorizationCode code(URI answer, State state, ExternalProvider provider) {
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
            if (response.getIssuer() != null) {
                provider.checkAnsweredBy(response.getIssuer().getValue());
            }
            return response.toSuccessResponse().getAuthorizationCode();
        } catch (ParseException e) {
            throw new CommandFailure("invalid authorization response from the browser: " + Explanation.of(e), e);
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
