package io.zitipekko.sdk;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.security.interfaces.ECPrivateKey;
import java.time.Instant;
import java.util.Arrays;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** The OpenID provider of {@link FakeController}, with all factors of a log-in (protocol/05 section 6). */
final class FakeControllerOidc {
    private static final ObjectMapper JSON = new ObjectMapper();
    static final String SECOND_TOKEN = "token-of-a-third-party";
    /** The same as a JWT that ended long ago. */
    static final String ENDED_TOKEN = "eyJhbGciOiJIUzI1NiJ9.eyJleHAiOjF9.c2lnbmF0dXJl";

    final Set<String> refreshTokens = ConcurrentHashMap.newKeySet();
    volatile int lifetimeSeconds = 1800;
    /** The required one-time password, if any. */
    volatile @Nullable String code;
    /** Whether the user must first set up an authenticator. */
    volatile boolean isNewAuthenticator;
    /** Whether the log-in and each request need a third party's token. */
    volatile boolean wantsSecondToken;

    volatile boolean acceptsEndedToken;

    /** Whether no token can be renewed now. */
    volatile boolean isOverloaded;
    /** Times of the attempts to renew a token while {@link #isOverloaded}, in nanoseconds. */
    final List<Long> vainAttempts = new CopyOnWriteArrayList<>();

    private static final class Request {
        private String redirect = "";
        private String state = "";
        private String challenge = "";
        private boolean codeProved;
    }

    private final FakeController controller;
    private final ECPrivateKey key;
    private final Map<String, Request> requests = new ConcurrentHashMap<>();
    private final AtomicInteger counter = new AtomicInteger();

    FakeControllerOidc(FakeController controller, ECPrivateKey key) {
        this.controller = controller;
        this.key = key;
    }

    void handle(HttpExchange exchange, String call, String body) throws Exception {
        Map<String, String> query = fields(exchange.getRequestURI().getRawQuery());
        switch (call) {
            case "GET /oidc/authorize" -> {
                Request request = new Request();
                request.redirect = query.get("redirect_uri");
                request.state = query.get("state");
                request.challenge = query.get("code_challenge");
                String id = "request-" + counter.incrementAndGet();
                requests.put(id, request);
                redirect(exchange, "/oidc/login/" + query.get("method") + "?authRequestID=" + id);
            }
            case "POST /oidc/login/cert", "POST /oidc/login/ext-jwt" -> next(exchange, JSON.readTree(body));
            case "POST /oidc/login/password" -> {
                JsonNode json = JSON.readTree(body);
                if (json.path("password").asText().equals("secret")) {
                    next(exchange, json);
                } else {
                    FakeController.reply(exchange, 401, "{\"code\":\"INVALID_AUTH\",\"message\":\"wrong\"}");
                }
            }
            case "POST /oidc/login/totp/enroll" ->
                FakeController.reply(
                        exchange,
                        201,
                        "{\"isVerified\":false,\"provisioningUrl\":\"otpauth://totp/x\",\"recoveryCodes\":[\"ABCDEF\"]}");
            case "POST /oidc/login/totp", "POST /oidc/login/totp/enroll/verify" -> {
                JsonNode json = JSON.readTree(body);
                if (!json.path("code").asText().equals(code)) {
                    FakeController.reply(exchange, 400, "{\"code\":\"INVALID TOTP CODE\",\"message\":\"wrong\"}");
                    return;
                }
                requests.get(json.path("id").asText()).codeProved = true;
                next(exchange, json);
            }
            case "GET /oidc/authorize/callback" -> {
                Request request = requests.get(query.get("id"));
                redirect(exchange, request.redirect + "?code=code-of-" + query.get("id") + "&state=" + request.state);
            }
            case "POST /oidc/oauth/token" -> token(exchange, fields(body));
            case "POST /oidc/revoke" -> {
                refreshTokens.remove(fields(body).get("token"));
                FakeController.reply(exchange, 200, "");
            }
            default -> FakeController.reply(exchange, 404, "404 page not found");
        }
    }

    private void next(HttpExchange exchange, JsonNode body) throws IOException {
        String id = body.path("id").asText();
        if (wantsSecondToken && !hasSecondToken(exchange)) {
            queries(exchange, "{\"typeId\":\"EXT-JWT\",\"id\":\"signer\",\"httpUrl\":\"https://idp.test\"}");
        } else if (code != null && !requests.get(id).codeProved) {
            queries(exchange, "{\"typeId\":\"TOTP\",\"isTotpEnrolled\":" + !isNewAuthenticator + "}");
        } else {
            redirect(exchange, controller.uri() + "/oidc/authorize/callback?id=" + id);
        }
    }

    boolean hasSecondToken(HttpExchange exchange) {
        return exchange.getRequestHeaders().getOrDefault("Authorization", List.of()).stream()
                .anyMatch(header -> header.equals("Bearer " + SECOND_TOKEN)
                        || acceptsEndedToken && header.equals("Bearer " + ENDED_TOKEN));
    }

    private static void queries(HttpExchange exchange, String query) throws IOException {
        FakeController.reply(exchange, 200, "{\"authQueries\":[" + query + "]}");
    }

    private void token(HttpExchange exchange, Map<String, String> form) throws Exception {
        String session;
        if (form.get("grant_type").equals("refresh_token")) {
            if (isOverloaded) {
                vainAttempts.add(System.nanoTime());
                FakeController.reply(exchange, 503, "{}");
                return;
            }
            if (!refreshTokens.remove(form.get("refresh_token"))) {
                FakeController.reply(exchange, 400, "{\"error\":\"invalid_grant\"}");
                return;
            }
            session =
                    SignedJWT.parse(form.get("refresh_token")).getJWTClaimsSet().getStringClaim("z_asid");
        } else {
            Request request = requests.remove(form.get("code").replace("code-of-", ""));
            if (!new io.zitipekko.sdk.login.CodeVerifier(form.get("code_verifier"))
                    .challenge()
                    .equals(request.challenge)) {
                FakeController.reply(exchange, 400, "{\"error\":\"invalid_grant\"}");
                return;
            }
            session = "oidc-session-" + counter.incrementAndGet();
        }
        String access = jwt(session);
        String refresh = jwt(session);
        refreshTokens.add(refresh);
        controller.tokens.add(access);
        FakeController.reply(
                exchange,
                200,
                JSON.createObjectNode()
                        .put("access_token", access)
                        .put("refresh_token", refresh)
                        .put("id_token", jwt(session))
                        .put("expires_in", lifetimeSeconds)
                        .toString());
    }

    private String jwt(String session) throws Exception {
        SignedJWT jwt = new SignedJWT(
                new JWSHeader(JWSAlgorithm.ES256),
                new JWTClaimsSet.Builder()
                        .subject("client-id")
                        .jwtID("jti-" + counter.incrementAndGet())
                        .claim("name", "client")
                        .claim("z_asid", session)
                        .expirationTime(Date.from(Instant.now().plusSeconds(lifetimeSeconds)))
                        .build());
        jwt.sign(new ECDSASigner(key));
        return jwt.serialize();
    }

    private static void redirect(HttpExchange exchange, String to) throws IOException {
        exchange.getResponseHeaders().add("Location", to);
        exchange.sendResponseHeaders(302, -1);
        exchange.close();
    }

    private static Map<String, String> fields(@Nullable String encoded) {
        Map<String, String> fields = new HashMap<>();
        Arrays.stream((encoded == null ? "" : encoded).split("&"))
                .map(field -> field.split("=", 2))
                .filter(field -> field.length == 2)
                .forEach(field -> fields.put(field[0], URLDecoder.decode(field[1], StandardCharsets.UTF_8)));
        return fields;
    }
}
