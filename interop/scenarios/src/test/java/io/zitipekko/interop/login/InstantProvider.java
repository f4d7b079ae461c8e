package io.zitipekko.interop.login;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import com.nimbusds.oauth2.sdk.pkce.CodeChallenge;
import com.nimbusds.oauth2.sdk.pkce.CodeChallengeMethod;
import com.nimbusds.oauth2.sdk.pkce.CodeVerifier;
import com.nimbusds.oauth2.sdk.util.URLUtils;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;

/** An OIDC provider on loopback that logs a browser in without a form. It checks the redirect URI, PKCE and the client secret. */
final class InstantProvider implements AutoCloseable {
    static final String SECRET = "client-secret";

    /** Adds the claims of whoever logs in next. */
    volatile UnaryOperator<JWTClaimsSet.Builder> user = UnaryOperator.identity();

    private final String redirectUri;
    private final HttpServer server;
    private final ECKey key = new ECKeyGenerator(Curve.P_256).keyID("key").generate();
    private final Map<String, Map<String, List<String>>> codes = new ConcurrentHashMap<>();

    InstantProvider(String redirectUri) throws IOException, JOSEException {
        this.redirectUri = redirectUri;
        server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.createContext(
                "/.well-known",
                exchange -> reply(
                        exchange,
                        200,
                        """
                {"issuer": "%1$s", "jwks_uri": "%1$s/keys", "authorization_endpoint": "%1$s/auth", "token_endpoint": "%1$s/token"}"""
                                .formatted(issuer())));
        server.createContext("/keys", exchange -> reply(exchange, 200, new JWKSet(key).toString()));
        server.createContext("/auth", this::authorize);
        server.createContext("/token", this::redeem);
        server.start();
    }

    String issuer() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    private void authorize(HttpExchange exchange) throws IOException {
        Map<String, List<String>> asked =
                URLUtils.parseParameters(exchange.getRequestURI().getRawQuery());
        if (!List.of(redirectUri).equals(asked.get("redirect_uri"))) {
            reply(exchange, 400, "unknown redirect URI");
            return;
        }
        String code = UUID.randomUUID().toString();
        codes.put(code, asked);
        exchange.getResponseHeaders()
                .add(
                        "location",
                        redirectUri + "?code=" + code + "&state="
                                + asked.get("state").get(0));
        reply(exchange, 302, "found");
    }

    private void redeem(HttpExchange exchange) throws IOException {
        Map<String, List<String>> form =
                URLUtils.parseParameters(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
        Map<String, List<String>> asked = codes.remove(form.get("code").get(0));
        String challenge = CodeChallenge.compute(
                        CodeChallengeMethod.S256,
                        new CodeVerifier(form.get("code_verifier").get(0)))
                .getValue();
        if (asked == null
                || !List.of(challenge).equals(asked.get("code_challenge"))
                || !List.of(redirectUri).equals(form.get("redirect_uri"))
                || !List.of(SECRET).equals(form.get("client_secret"))) {
            reply(exchange, 400, "{\"error\": \"invalid_grant\"}");
        } else {
            reply(
                    exchange,
                    200,
                    "{\"id_token\": \"" + idToken(asked.get("nonce").get(0)) + "\"}");
        }
    }

    private String idToken(String nonce) throws IOException {
        JWTClaimsSet.Builder claims = new JWTClaimsSet.Builder()
                .issuer(issuer())
                .audience("ziti")
                .issueTime(new Date())
                .expirationTime(Date.from(Instant.now().plusSeconds(600)))
                .claim("nonce", nonce);
        SignedJWT token = new SignedJWT(
                new JWSHeader.Builder(JWSAlgorithm.ES256).keyID("key").build(),
                user.apply(claims).build());
        try {
            token.sign(new ECDSASigner(key));
        } catch (JOSEException e) {
            throw new IOException(e);
        }
        return token.serialize();
    }

    private static void reply(HttpExchange exchange, int status, String body) throws IOException {
        byte[] bytes = body.getBytes(UTF_8);
        exchange.sendResponseHeaders(status, bytes.length);
        exchange.getResponseBody().write(bytes);
        exchange.close();
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
