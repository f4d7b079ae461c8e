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
import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.net.URLDecoder;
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
import java.util.stream.Stream;

/** An OIDC provider at which a visitor picks an {@link Account}, without a password. So it listens only on loopback, and serves one redirect URI. */
final class ExampleProvider implements AutoCloseable {
    static final String CLIENT = "sample-company";
    private static final int LONGEST_FORM = 8 << 10;
    private static final int MOST_CODES = 100;
    private static final Duration TOKEN_LIFE = Duration.ofMinutes(5);
    private static final String JSON = "application/json";

    private record Login(Account account, String nonce, String challenge) {}

    private final LoopbackSite site = new LoopbackSite();
    private final RSAKey key =
            new RSAKeyGenerator(2048).keyIDFromThumbprint(true).generate();
    private final String redirect;
    /** By their codes. Guarded by this. */
    private final Map<String, Login> logins = new LinkedHashMap<>();

    /** @param tour the steps that the page shows below the accounts */
    ExampleProvider(String redirect, List<String> tour) throws IOException, JOSEException {
        this.redirect = redirect;
        site.on(
                "/.well-known/openid-configuration",
                exchange -> LoopbackSite.reply(
                        exchange,
                        200,
                        JSON,
                        """
        {"issuer": "%s", "authorization_endpoint": "%1$s/auth", "token_endpoint": "%1$s/token", "jwks_uri": "%1$s/keys",
         "response_types_supported": ["code"], "subject_types_supported": ["public"], "id_token_signing_alg_values_supported": ["RS256"],
         "code_challenge_methods_supported": ["S256"], "token_endpoint_auth_methods_supported": ["none"]}
        """
                                .formatted(issuer())));
        site.on("/keys", exchange -> LoopbackSite.reply(exchange, 200, JSON, new JWKSet(key).toString()));
        site.on("/auth", exchange -> authorize(exchange, tour));
        site.on("/token", this::redeem);
    }

    String issuer() {
        return "http://" + site.address();
    }

    private void authorize(HttpExchange exchange, List<String> tour) throws IOException {
        Map<String, String> asked = form(exchange);
        // Another site can lead its own name to loopback.
        if (!isOwnClient(asked)
                || !site.address().equals(exchange.getRequestHeaders().getFirst("Host"))) {
            LoopbackSite.reply(
                    exchange, 400, "text/plain", "This login serves only the client " + CLIENT + " at " + redirect);
            return;
        }
        if (!"code".equals(asked.get("response_type"))) {
            sendBack(exchange, asked, "error=unsupported_response_type");
            return;
        }
        // This provider keeps no session, so each login needs its page.
        if ("none".equals(asked.get("prompt"))) {
            sendBack(exchange, asked, "error=login_required");
            return;
        }
        Optional<Account> chosen = Account.ALL.stream()
                .filter(account -> account.name().equals(asked.get("account")))
                .findFirst();
        if (chosen.isEmpty()) {
            String query = asked.entrySet().stream()
                    .map(each -> encoded(each.getKey()) + "=" + encoded(each.getValue()))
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
                            + "</ol>");
            return;
        }
        String code = remember(
                new Login(chosen.get(), asked.getOrDefault("nonce", ""), asked.getOrDefault("code_challenge", "")));
        sendBack(exchange, asked, "code=" + code);
    }

    private boolean isOwnClient(Map<String, String> asked) {
        return CLIENT.equals(asked.get("client_id")) && redirect.equals(asked.get("redirect_uri"));
    }

    private void sendBack(HttpExchange exchange, Map<String, String> asked, String result) throws IOException {
        String state = asked.get("state");
        exchange.getResponseHeaders()
                .set("Location", redirect + "?" + result + (state == null ? "" : "&state=" + encoded(state)));
        exchange.sendResponseHeaders(302, -1);
    }

    private synchronized String remember(Login login) {
        if (logins.size() >= MOST_CODES) {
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
        Map<String, String> asked = form(exchange);
        if (!"authorization_code".equals(asked.get("grant_type"))) {
            LoopbackSite.reply(exchange, 400, JSON, "{\"error\": \"unsupported_grant_type\"}");
            return;
        }
        try {
            String challenge = Base64URL.encode(MessageDigest.getInstance("SHA-256")
                            .digest(asked.getOrDefault("code_verifier", "").getBytes(UTF_8)))
                    .toString();
            Optional<Login> login = take(asked.getOrDefault("code", ""))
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
                        .claim("nonce", nonce)
                        .claim("email", account.address())
                        .claim("email_verified", true)
                        .claim("groups", account.groups())
                        .build());
        token.sign(new RSASSASigner(key));
        return token.serialize();
    }

    private static Map<String, String> form(HttpExchange exchange) throws IOException {
        String text = exchange.getRequestMethod().equals("POST")
                ? new String(exchange.getRequestBody().readNBytes(LONGEST_FORM), UTF_8)
                : Objects.requireNonNullElse(exchange.getRequestURI().getRawQuery(), "");
        return Stream.of(text.split("&", -1))
                .map(pair -> pair.split("=", 2))
                .filter(pair -> pair.length == 2)
                .collect(Collectors.toMap(
                        pair -> URLDecoder.decode(pair[0], UTF_8),
                        pair -> URLDecoder.decode(pair[1], UTF_8),
                        (first, later) -> later));
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, UTF_8);
    }

    @Override
    public void close() {
        site.close();
    }
}
