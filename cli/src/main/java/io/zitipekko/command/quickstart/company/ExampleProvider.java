package io.zitipekko.command.quickstart.company;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.jwk.gen.RSAKeyGenerator;
import com.nimbusds.jose.util.Base64URL;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import com.nimbusds.oauth2.sdk.ParseException;
import com.nimbusds.oauth2.sdk.pkce.CodeChallengeMethod;
import com.nimbusds.oauth2.sdk.util.URLUtils;
import com.nimbusds.openid.connect.sdk.AuthenticationRequest;
import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.net.URLEncoder;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;

/** An OIDC provider at which a visitor picks an {@link Account}, without a password. So it listens only on loopback, and serves one redirect URI. */
final class ExampleProvider implements AutoCloseable {
    static final String CLIENT = "sample-company";
    private static final int MAX_FORM_LENGTH = 8 << 10;
    private static final int MAX_CODES = 100;
    private static final Duration TOKEN_LIFE = Duration.ofMinutes(5);
    private static final String JSON = "application/json";

    private record Login(Account account, String nonce, String challenge) {}

    private final LoopbackSite site = new LoopbackSite();
    private final RSAKey key =
            new RSAKeyGenerator(2048).keyIDFromThumbprint(true).generate();
    private final String redirect;
    /** By their codes. Guarded by this. */
    private final Map<String, Login> logins = new LinkedHashMap<>();

    /** Its page shows the steps of the tour and the sample's limits below the accounts. */
    ExampleProvider(String redirect, List<String> tour, String limits) throws IOException, JOSEException {
        this.redirect = redirect;
        site.on(
                "/.well-known/openid-configuration",
                exchange -> LoopbackSite.reply(exchange, 200, JSON, """
        {"issuer": "%s", "authorization_endpoint": "%1$s/auth", "token_endpoint": "%1$s/token", "jwks_uri": "%1$s/keys",
         "response_types_supported": ["code"], "subject_types_supported": ["public"], "id_token_signing_alg_values_supported": ["RS256"],
         "code_challenge_methods_supported": ["S256"], "token_endpoint_auth_methods_supported": ["none"], "request_uri_parameter_supported": false}
        """.formatted(issuer())));
        site.on("/keys", exchange -> LoopbackSite.reply(exchange, 200, JSON, new JWKSet(key).toString()));
        site.on("/auth", exchange -> authorize(exchange, tour, limits));
        site.on("/token", this::redeem);
    }

    String issuer() {
        return "http://" + site.address();
    }

    private void authorize(HttpExchange exchange, List<String> tour, String limits) throws IOException {
        Map<String, List<String>> asked = form(exchange);
        // Another site can lead its own name to loopback.
        if (!isOwnClient(asked)
                || !site.address().equals(exchange.getRequestHeaders().getFirst("Host"))) {
            LoopbackSite.reply(
                    exchange, 400, "text/plain", "This login serves only the client " + CLIENT + " at " + redirect);
            return;
        }
        Optional<String> error = errorOf(asked);
        Optional<Account> chosen = Account.ALL.stream()
                .filter(account -> account.name().equals(value(asked, "account")))
                .findFirst();
        if (error.isPresent()) {
            sendBack(exchange, asked, "error=" + error.get());
        } else if (chosen.isPresent()) {
            Login login = new Login(chosen.get(), value(asked, "nonce"), value(asked, "code_challenge"));
            sendBack(exchange, asked, "code=" + remember(login));
        } else {
            offerAccounts(exchange, asked, tour, limits);
        }
    }

    /** The error code for a request that this provider cannot serve. */
    private static Optional<String> errorOf(Map<String, List<String>> asked) {
        if (asked.values().stream().anyMatch(values -> values.size() > 1)) {
            return Optional.of("invalid_request");
        }
        if (!value(asked, "request").isEmpty()) {
            return Optional.of("request_not_supported");
        }
        if (!value(asked, "request_uri").isEmpty()) {
            return Optional.of("request_uri_not_supported");
        }
        if (!value(asked, "response_type").equals("code")) {
            return Optional.of("unsupported_response_type");
        }
        AuthenticationRequest request;
        try {
            request = AuthenticationRequest.parse(asked);
        } catch (ParseException _) {
            return Optional.of("invalid_request");
        }
        if (request.getCodeChallenge() == null || !CodeChallengeMethod.S256.equals(request.getCodeChallengeMethod())) {
            return Optional.of("invalid_request");
        }
        // This provider keeps no session, so each login needs its page.
        return value(asked, "prompt").equals("none") ? Optional.of("login_required") : Optional.empty();
    }

    private static void offerAccounts(
            HttpExchange exchange, Map<String, List<String>> asked, List<String> tour, String limits)
            throws IOException {
        String query = asked.keySet().stream()
                .filter(name -> !name.equals("account"))
                .map(name -> encoded(name) + "=" + encoded(value(asked, name)))
                .collect(Collectors.joining("&amp;"));
        LoopbackSite.page(
                exchange,
                "Trial login",
                "<p>A real network sends you to your company's login. Here you choose an example account:</p><ul>"
                        + Account.ALL.stream()
                                .map(account -> "<li><a id=%s href='?%s&amp;account=%1$s'>%1$s</a> %s.</li>"
                                        .formatted(account.name(), query, account.role()))
                                .collect(Collectors.joining())
                        + "</ul><h2>The tour</h2><ol>"
                        + tour.stream().map(step -> "<li>" + step + "</li>").collect(Collectors.joining())
                        + "</ol><p>" + limits + "</p>");
    }

    private boolean isOwnClient(Map<String, List<String>> asked) {
        return CLIENT.equals(value(asked, "client_id")) && redirect.equals(value(asked, "redirect_uri"));
    }

    private void sendBack(HttpExchange exchange, Map<String, List<String>> asked, String result) throws IOException {
        String state = value(asked, "state");
        exchange.getResponseHeaders()
                .set("Location", redirect + "?" + result + (state.isEmpty() ? "" : "&state=" + encoded(state)));
        exchange.sendResponseHeaders(302, -1);
    }

    private synchronized String remember(Login login) {
        if (logins.size() >= MAX_CODES) {
            logins.remove(logins.keySet().iterator().next());
        }
        String code = UUID.randomUUID().toString();
        logins.put(code, login);
        return code;
    }

    private synchronized Optional<Login> take(String code) {
        return Optional.ofNullable(logins.remove(code));
    }

    private void redeem(HttpExchange exchange) throws IOException {
        Map<String, List<String>> asked = form(exchange);
        if (!"authorization_code".equals(value(asked, "grant_type"))) {
            LoopbackSite.reply(exchange, 400, JSON, "{\"error\": \"unsupported_grant_type\"}");
            return;
        }
        try {
            String challenge = Base64URL.encode(MessageDigest.getInstance("SHA-256")
                            .digest(value(asked, "code_verifier").getBytes(UTF_8)))
                    .toString();
            Optional<Login> login = take(value(asked, "code"))
                    .filter(open -> isOwnClient(asked) && open.challenge().equals(challenge));
            LoopbackSite.reply(
                    exchange,
                    login.isPresent() ? 200 : 400,
                    JSON,
                    login.isEmpty()
                            ? "{\"error\": \"invalid_grant\"}"
                            : "{\"token_type\": \"Bearer\", \"access_token\": \"unused\", \"id_token\": \"%s\"}"
                                    .formatted(idToken(
                                            login.get().account(), login.get().nonce())));
        } catch (JOSEException | NoSuchAlgorithmException e) {
            throw new IOException("the trial login cannot sign a token", e);
        }
    }

    String idToken(Account account, String nonce) throws JOSEException {
        Instant now = Instant.now();
        SignedJWT token = new SignedJWT(
                new JWSHeader.Builder(JWSAlgorithm.RS256).keyID(key.getKeyID()).build(),
                new JWTClaimsSet.Builder()
                        .issuer(issuer())
                        .audience(CLIENT)
                        .subject(account.name())
                        .issueTime(Date.from(now))
                        .expirationTime(Date.from(now.plus(TOKEN_LIFE)))
                        .claim("auth_time", now.getEpochSecond())
                        .claim("nonce", nonce.isEmpty() ? null : nonce)
                        .claim("email", account.address())
                        .claim("email_verified", true)
                        .claim("groups", account.groups())
                        .build());
        token.sign(new RSASSASigner(key));
        return token.serialize();
    }

    /** A form that cannot be decoded names no client, and so is refused. */
    private static Map<String, List<String>> form(HttpExchange exchange) throws IOException {
        String text = exchange.getRequestMethod().equals("POST")
                ? new String(exchange.getRequestBody().readNBytes(MAX_FORM_LENGTH), UTF_8)
                : Objects.requireNonNullElse(exchange.getRequestURI().getRawQuery(), "");
        try {
            return URLUtils.parseParameters(text);
        } catch (IllegalArgumentException _) {
            return Map.of();
        }
    }

    /** Empty unless the parameter occurs exactly once. */
    private static String value(Map<String, List<String>> asked, String name) {
        List<String> values = asked.getOrDefault(name, List.of());
        return values.size() == 1 ? values.getFirst() : "";
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, UTF_8);
    }

    @Override
    public void close() {
        site.close();
    }
}
