package io.zitipekko.provider;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.util.JSONObjectUtils;
import com.nimbusds.jwt.JWTClaimsSet;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import javax.net.ssl.SSLContext;

/**
 * An OpenID provider on loopback, with an issuer for each first segment of a path. It publishes its {@link #keys}, and its {@link #logins} let
 * a browser or a device in without a form.
 */
public final class FakeProvider implements AutoCloseable {
    public static final String AUDIENCE = "ziti";

    private static final AtomicInteger PROVIDERS = new AtomicInteger();

    public final SigningKeys keys = new SigningKeys();
    public final Logins logins = new Logins(this);

    /** Members that each successful answer has too, or in place of its own. */
    public volatile Map<String, Object> further = Map.of();

    /** The product whose discovery document it has. Of that document's endpoints, only the keys are sure to answer. */
    public volatile Optional<SelfHosted> product = Optional.empty();

    /** A port may be used twice in a run, an issuer may not. */
    private final String tenant = Integer.toString(PROVIDERS.getAndIncrement());

    private final HttpServer server;

    /** The status and JSON body of an answer. */
    record Answer(int status, Map<String, Object> body) {}

    /** Over HTTP. */
    public FakeProvider() {
        this(listening(false));
    }

    /** Over HTTPS, with a certificate for {@code localhost}. */
    public FakeProvider(SSLContext tls) {
        this(secured((HttpsServer) listening(true), tls));
    }

    private FakeProvider(HttpServer server) {
        this.server = server;
        server.createContext("/", exchange -> {
            try (exchange) {
                answer(exchange);
            }
        });
        server.start();
    }

    private static HttpServer listening(boolean tls) {
        InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        try {
            return tls ? HttpsServer.create(address, 0) : HttpServer.create(address, 0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static HttpServer secured(HttpsServer server, SSLContext tls) {
        server.setHttpsConfigurator(new HttpsConfigurator(tls));
        return server;
    }

    public String issuer() {
        return issuer(tenant);
    }

    public String issuer(String path) {
        return (server instanceof HttpsServer ? "https" : "http") + "://localhost:"
                + server.getAddress().getPort() + "/" + path;
    }

    public String keysAddress() {
        return issuer() + "/keys";
    }

    /** A token for that subject, good for ten minutes. */
    public String token(String subject) {
        return token(claims -> claims.subject(subject));
    }

    /** The same with other claims. */
    public String token(UnaryOperator<JWTClaimsSet.Builder> change) {
        return keys.sign(claims(change));
    }

    public JWTClaimsSet claims(UnaryOperator<JWTClaimsSet.Builder> change) {
        return change.apply(issued(issuer(), Instant.now(), 600).subject("nobody"))
                .build();
    }

    /** The claims of USER@example.com in the group staff, good for an hour. */
    public JWTClaimsSet.Builder claims(String path, String user, Instant now) {
        return issued(issuer(path), now, 3600)
                .subject(user)
                .jwtID(UUID.randomUUID().toString())
                .claim("email", user + "@example.com")
                .claim("email_verified", true)
                .claim("groups", List.of("staff"));
    }

    /** The claims of an account's ID token as that product makes it, good for an hour. */
    public JWTClaimsSet.Builder claims(String path, Profile profile, Account account, Instant now) {
        return profile.idToken(
                issued(issuer(path), now, 3600).jwtID(UUID.randomUUID().toString()), account, now);
    }

    public String sign(JWTClaimsSet.Builder claims) {
        return keys.sign(claims.build());
    }

    private static JWTClaimsSet.Builder issued(String issuer, Instant now, int seconds) {
        return new JWTClaimsSet.Builder()
                .issuer(issuer)
                .audience(AUDIENCE)
                .issueTime(Date.from(now))
                .expirationTime(Date.from(now.plusSeconds(seconds)));
    }

    private void answer(HttpExchange exchange) throws IOException {
        String path = exchange.getRequestURI().getPath();
        switch (path.substring(path.lastIndexOf('/'))) {
            case "/openid-configuration" -> reply(exchange, discovery(path));
            case "/keys", "/jwks.json", "/public_key.jwk" ->
                reply(exchange, new Answer(200, new JWKSet(keys.all()).toJSONObject()));
            case "/auth" -> reply(exchange, logins.authorize(exchange, issuerAt(path)));
            case "/device" -> reply(exchange, logins.deviceCode(exchange, issuerAt(path)));
            case "/userinfo" -> reply(exchange, logins.userInfo(exchange));
            case "/token" -> logins.redeem(exchange);
            default -> reply(exchange, new Answer(404, Map.of()));
        }
    }

    /** Authentik's issuers have three segments, and end with a slash. */
    private String issuerAt(String path) {
        return issuer(path.replaceFirst("^/(application/o/[^/]*/|[^/]*).*", "$1"));
    }

    private Answer discovery(String path) {
        String issuer = issuerAt(path);
        if (product.isPresent()) {
            return new Answer(200, product.get().discovery(issuer));
        }
        String base = issuer.replaceFirst("/$", "");
        return new Answer(
                200,
                Map.ofEntries(
                        Map.entry("issuer", issuer),
                        Map.entry("jwks_uri", base + "/keys"),
                        Map.entry("authorization_endpoint", base + "/auth"),
                        Map.entry("token_endpoint", base + "/token"),
                        Map.entry("userinfo_endpoint", base + "/userinfo"),
                        Map.entry("device_authorization_endpoint", base + "/device"),
                        Map.entry("token_endpoint_auth_methods_supported", logins.secretMethods),
                        Map.entry("scopes_supported", List.of("groups")),
                        Map.entry("subject_types_supported", List.of("public")),
                        Map.entry("response_types_supported", List.of("code")),
                        Map.entry("id_token_signing_alg_values_supported", List.of("RS256", "ES256"))));
    }

    void reply(HttpExchange exchange, Answer answer) throws IOException {
        Map<String, Object> body = new HashMap<>(answer.body);
        if (answer.status == 200) {
            body.putAll(further);
        }
        exchange.getResponseHeaders().add("content-type", "application/json");
        reply(exchange, answer.status, JSONObjectUtils.toJSONString(body));
    }

    static void reply(HttpExchange exchange, int status, String body) throws IOException {
        byte[] bytes = body.getBytes(UTF_8);
        exchange.sendResponseHeaders(status, bytes.length);
        exchange.getResponseBody().write(bytes);
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
