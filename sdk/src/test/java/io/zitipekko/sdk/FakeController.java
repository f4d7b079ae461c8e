package io.zitipekko.sdk;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.zitipekko.transport.identity.RootPins;
import io.zitipekko.transport.identity.pem.Pem;
import io.zitipekko.transport.pki.AlternativeNames;
import io.zitipekko.transport.pki.CertificateSubject;
import io.zitipekko.transport.pki.CertsOnlyPkcs7;
import io.zitipekko.transport.pki.Csr;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECPrivateKey;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The part of the client API that the SDK needs, over real HTTPS. Records all requests. */
final class FakeController implements AutoCloseable {
    private static final ObjectMapper JSON = new ObjectMapper();

    final List<String> requests = new CopyOnWriteArrayList<>();
    final Set<String> tokens = ConcurrentHashMap.newKeySet();
    final Map<String, Boolean> services = new ConcurrentHashMap<>();
    final Map<String, String> routers = new ConcurrentHashMap<>();
    /** A part of all service ids. A new value stands for services that were deleted and created again. */
    volatile String generation = "";

    volatile String lastChange = "once";
    volatile String password = "secret";
    volatile int expirationSeconds = 1800;
    volatile String permissions = "[\"Dial\",\"Bind\"]";

    private final AtomicInteger counter = new AtomicInteger();
    private final ExecutorService threads = Executors.newCachedThreadPool(task -> {
        Thread thread = new Thread(task, "fake-controller");
        thread.setDaemon(true);
        return thread;
    });
    final FakeControllerOidc provider;
    volatile boolean offersOidc;
    volatile boolean bindOnAllRouters;
    /** Whether the identity of each external token exists. */
    volatile List<X509Certificate> furtherAuthorities = List.of();

    volatile boolean isEnrolled;

    /** Queries of the services' posture checks, as JSON. */
    volatile String postureQueries = "[]";

    final List<String> postureAnswers = new CopyOnWriteArrayList<>();
    /** Factors that the next log-ins to stored sessions leave open, as JSON. */
    volatile String authQueries = "[]";
    /** Whether services need a one-time password after the log-in. */
    volatile boolean wantsFreshCode;

    final List<String> codes = new CopyOnWriteArrayList<>();
    /** Number of posture answers that are refused. */
    final AtomicInteger refusedPostureAnswers = new AtomicInteger();
    /** Whether requests for service sessions get no answer. */
    volatile boolean hangs;
    /** Calls that get no answer, such as {@code GET /services}. */
    final Set<String> silentTo = ConcurrentHashMap.newKeySet();
    /** The next poll for changes takes this latch, and is answered once it opens. */
    final BlockingQueue<CountDownLatch> heldPolls = new LinkedBlockingQueue<>();
    /** Other controllers of the network. */
    final List<URI> others = new CopyOnWriteArrayList<>();

    /** Whether it knows verified connections, and then who may dial and bind, by certificate. */
    volatile boolean verifies;

    final Map<X509Certificate, String> peers = new ConcurrentHashMap<>();
    /** Stands for a service that is granted just after the query for its name. */
    volatile boolean filtersFindNothing;
    /** Whether services have a config that requires verification. */
    volatile boolean requiresVerification;
    /** Whether services have {@code verified: auto}, and then whether an identity lifts it. */
    volatile boolean autoVerified;

    volatile boolean lifted;
    /** The same for an identity without the mark. */
    volatile boolean vouching;

    final List<String> routersWithoutProof = new CopyOnWriteArrayList<>();
    /** Further headers of each answer. */
    final Map<String, String> headers = new ConcurrentHashMap<>();
    /** The status for a call, in place of its answer. */
    final Map<String, Integer> failures = new ConcurrentHashMap<>();

    private final TestKeys keys;
    private final HttpsServer server;

    FakeController(TestKeys keys) throws Exception {
        this(keys, 0);
    }

    FakeController(TestKeys keys, int port) throws Exception {
        this.keys = keys;
        this.provider = new FakeControllerOidc(this, (ECPrivateKey) keys.serverKeys.getPrivate());
        this.server = HttpsServer.create(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), port), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(keys.serverContext()));
        server.setExecutor(threads);
        server.createContext("/", this::handle);
        server.start();
    }

    URI uri() {
        return URI.create("https://localhost:" + server.getAddress().getPort());
    }

    /** An enrollment token, signed by this key. */
    String enrollmentToken(String method, PrivateKey signer, @Nullable Instant expires) throws Exception {
        return enrollmentToken(method, signer, expires, null);
    }

    /** @param roots null for a token of a standalone controller */
    String enrollmentToken(String method, PrivateKey signer, @Nullable Instant expires, @Nullable RootPins roots)
            throws Exception {
        SignedJWT jwt = new SignedJWT(
                new JWSHeader(JWSAlgorithm.ES256),
                new JWTClaimsSet.Builder()
                        .issuer(uri().toString())
                        .subject("client-id")
                        .jwtID("one-time-secret")
                        .claim("em", method)
                        .claim(RootPins.CLAIM, roots == null ? null : roots.digests())
                        .expirationTime(expires == null ? null : Date.from(expires))
                        .build());
        jwt.sign(new ECDSASigner((ECPrivateKey) signer));
        return jwt.serialize();
    }

    private void handle(HttpExchange exchange) throws IOException {
        String path = exchange.getRequestURI().getPath();
        String call = exchange.getRequestMethod() + " " + path.replace("/edge/client/v1", "");
        String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
        requests.add(call);
        try {
            if (silentTo.contains(call)) {
                new CountDownLatch(1).await();
            }
            headers.forEach(exchange.getResponseHeaders()::add);
            Integer failure = failures.get(call);
            if (failure != null) {
                reply(exchange, failure, "{}");
                return;
            }
            answer(exchange, call, body);
        } catch (Exception e) {
            reply(exchange, 500, "{\"error\":{\"code\":\"UNHANDLED\",\"message\":\"" + e.getMessage() + "\"}}");
        }
    }

    private void answer(HttpExchange exchange, String call, String body) throws Exception {
        if (call.contains(" /oidc/")) {
            if (offersOidc) {
                provider.handle(exchange, call, body);
            } else {
                reply(exchange, 404, "404 page not found");
            }
            return;
        }
        String token = token(exchange);
        switch (call) {
            case "GET /version" ->
                data(
                        exchange,
                        200,
                        offersOidc
                                ? "{\"capabilities\":[\"OIDC_AUTH\"],\"apiVersions\":{\"edge-oidc\":{\"v1\":{\"path\":\"/oidc\"}}}}"
                                : "{\"capabilities\":[]}");
            case "GET /.well-known/est/cacerts" ->
                reply(
                        exchange,
                        200,
                        CertsOnlyPkcs7.encodeBase64(
                                Stream.concat(keys.authority.chain().stream(), furtherAuthorities.stream())
                                        .toList()));
            case "GET /network-jwts" -> data(exchange, 200, "[{\"token\":\"of the network\"}]");
            case "POST /enroll" -> enroll(exchange, body);
            case "POST /enroll/token" -> {
                if (isEnrolled) {
                    reply(
                            exchange,
                            409,
                            "{\"error\":{\"code\":\"ENROLLMENT_IDENTITY_ALREADY_ENROLLED\",\"message\":\"exists\"}}");
                } else if (provider.hasSecondToken(exchange)) {
                    issue(exchange, JSON.readTree(body).path("clientCsr").asText(""));
                } else {
                    reply(
                            exchange,
                            400,
                            "{\"error\":{\"code\":\"INVALID_ENROLLMENT_TOKEN\",\"message\":\"nobody vouches\"}}");
                }
            }
            case "POST /authenticate" -> authenticate(exchange, body);
            default -> {
                boolean alone = provider.wantsSecondToken && !provider.hasSecondToken(exchange);
                if (token == null || !tokens.contains(token) || alone) {
                    reply(exchange, 401, "{\"error\":{\"code\":\"UNAUTHORIZED\",\"message\":\"no such session\"}}");
                } else {
                    authenticated(exchange, call, body, token);
                }
            }
        }
    }

    private static @Nullable String token(HttpExchange exchange) {
        String stored = exchange.getRequestHeaders().getFirst("zt-session");
        return stored != null
                ? stored
                : exchange.getRequestHeaders().getOrDefault("Authorization", List.of()).stream()
                        .map(bearer -> bearer.replace("Bearer ", ""))
                        .filter(bearer -> bearer.startsWith("ey"))
                        .findFirst()
                        .orElse(null);
    }

    private void authenticate(HttpExchange exchange, String body) throws IOException {
        JsonNode json = JSON.readTree(body);
        if (json.has("password") && !password.equals(json.path("password").asText())) {
            reply(exchange, 401, "{\"error\":{\"code\":\"INVALID_AUTH\",\"message\":\"wrong\"}}");
            return;
        }
        String token = "token-" + counter.incrementAndGet();
        tokens.add(token);
        data(exchange, 200, session(token));
    }

    private String session(String token) {
        return "{\"id\":\"session-of-" + token + "\",\"token\":\"" + token + "\",\"identityId\":\"client-id\","
                + "\"identity\":{\"id\":\"client-id\",\"name\":\"client\"},\"authQueries\":" + authQueries
                + ",\"expirationSeconds\":"
                + expirationSeconds + "}";
    }

    private void authenticated(HttpExchange exchange, String call, String body, String token) throws Exception {
        switch (call) {
            case "GET /current-api-session" -> data(exchange, 200, session(token));
            case "DELETE /current-api-session" -> {
                tokens.remove(token);
                data(exchange, 200, "{}");
            }
            case "POST /current-api-session/certificates" -> {
                Csr csr = Csr.parse(JSON.readTree(body).path("csr").asText());
                String pem = Pem.write(keys.authority.issueClient(
                        CertificateSubject.of("client-id", csr.publicKey(), AlternativeNames.NONE),
                        Duration.ofHours(12)));
                data(
                        exchange,
                        201,
                        JSON.createObjectNode().put("certificate", pem).toString());
            }
            case "GET /current-api-session/service-updates" -> {
                CountDownLatch held = heldPolls.poll();
                if (held != null) {
                    held.await();
                }
                data(exchange, 200, "{\"lastChangeAt\":\"" + lastChange + "\"}");
            }
            case "GET /current-identity" -> data(exchange, 200, "{\"id\":\"client-id\"}");
            case "GET /services" -> services(exchange);
            case "GET /controllers" -> controllers(exchange);
            case "POST /authenticate/mfa", "POST /current-api-session/totp-token" -> {
                if (JSON.readTree(body).path("code").asText().equals("123456")) {
                    codes.add(call);
                    data(exchange, 200, "{\"token\":\"proof-of-" + codes.size() + "\"}");
                } else {
                    reply(exchange, 400, "{\"error\":{\"code\":\"MFA_INVALID_TOKEN\",\"message\":\"wrong\"}}");
                }
            }
            case "POST /posture-response-bulk" -> {
                if (refusedPostureAnswers.getAndUpdate(left -> Math.max(0, left - 1)) > 0) {
                    reply(exchange, 400, "{\"error\":{\"code\":\"COULD_NOT_VALIDATE\",\"message\":\"no\"}}");
                    return;
                }
                postureAnswers.add(body);
                data(exchange, 200, "{\"services\":[]}");
            }
            case "GET /current-identity/edge-routers" -> page(exchange);
            case "POST /sessions" -> {
                if (hangs) {
                    new CountDownLatch(1).await();
                }
                JsonNode json = JSON.readTree(body);
                String kind = json.path("type").asText();
                if (services.keySet().stream()
                        .noneMatch(
                                name -> id(name).equals(json.path("serviceId").asText()))) {
                    reply(exchange, 404, "{\"error\":{\"code\":\"NOT_FOUND\",\"message\":\"no such service\"}}");
                    return;
                }
                if (wantsFreshCode && codes.isEmpty()) {
                    reply(exchange, 409, "{\"error\":{\"code\":\"INVALID_POSTURE\",\"message\":\"failing\"}}");
                    return;
                }
                data(
                        exchange,
                        201,
                        "{\"id\":\"s" + counter.incrementAndGet() + "\",\"token\":\"" + kind + ":"
                                + json.path("serviceId").asText() + "\",\"edgeRouters\":" + routers() + "}");
            }
            default -> {
                if (call.matches("GET /services/.*/edge-routers")) {
                    data(exchange, 200, "{\"edgeRouters\":" + routers() + "}");
                } else if (verifies && call.matches("POST /services/.*/verify-peer")) {
                    String name = peer(JSON.readTree(body));
                    data(
                            exchange,
                            200,
                            JSON.createObjectNode()
                                    .put("allowed", name != null)
                                    .put("identityId", "id-of-" + name)
                                    .put("identityName", name)
                                    .toString());
                } else {
                    reply(exchange, 404, "{\"error\":{\"code\":\"NOT_FOUND\",\"message\":\"nothing here\"}}");
                }
            }
        }
    }

    /** Null if it is not allowed. */
    private @Nullable String peer(JsonNode query) {
        if (query.path("unproved").asBoolean()) {
            routersWithoutProof.add(query.path("router").asText());
            return lifted ? "" : null;
        }
        String name =
                peers.get(Pem.certificates(query.path("certificate").asText()).get(0));
        String instance = query.path("instance").asText();
        return peers.containsValue(instance) && !instance.equals(name) ? null : name;
    }

    private void controllers(HttpExchange exchange) throws IOException {
        StringBuilder list = new StringBuilder("[");
        others.forEach(other -> list.append(list.length() == 1 ? "" : ",")
                .append("{\"apiAddresses\":{\"edge-client\":[{\"version\":\"v1\",\"url\":\"" + other
                        + "/edge/client/v1\"}]}}"));
        data(exchange, 200, list + "]");
    }

    private void services(HttpExchange exchange) throws IOException {
        String query = exchange.getRequestURI().getQuery();
        String config =
                requiresVerification && query.contains("configTypes=verified.v1") ? "{\"verified.v1\":{}}" : "{}";
        StringBuilder list = new StringBuilder("[");
        services.forEach((name, encrypted) -> {
            if (!query.contains("filter=")
                    || (!filtersFindNothing
                            && (query.contains("\"" + name + "\"") || query.contains("\"" + id(name) + "\"")))) {
                list.append(list.length() == 1 ? "" : ",")
                        .append("{\"id\":\"" + id(name) + "\",\"name\":\"" + name + "\",\"encryptionRequired\":"
                                + encrypted + ",\"permissions\":" + permissions
                                + (verifies ? ",\"verifiable\":true" : "") + ",\"bindOnAllRouters\":" + bindOnAllRouters
                                + ",\"autoVerified\":" + autoVerified + ",\"vouching\":" + vouching + ",\"config\":"
                                + config
                                + ",\"postureQueries\":"
                                + postureQueries + "}");
            }
        });
        data(exchange, 200, list + "]");
    }

    private String id(String service) {
        return "id-of-" + service + generation;
    }

    /** Returns pages of ten, whatever the request asks for, as OpenZiti does for requests without a limit. */
    private void page(HttpExchange exchange) throws IOException {
        String query = String.valueOf(exchange.getRequestURI().getQuery());
        int offset = query.contains("offset=") ? Integer.parseInt(query.replaceAll(".*offset=(\\d+).*", "$1")) : 0;
        JsonNode all = JSON.readTree(routers());
        var some = JSON.createArrayNode();
        for (int i = offset; i < Math.min(all.size(), offset + 10); i++) {
            some.add(all.get(i));
        }
        reply(exchange, 200, "{\"data\":" + some + ",\"meta\":{\"pagination\":{\"totalCount\":" + all.size() + "}}}");
    }

    private String routers() {
        StringBuilder list = new StringBuilder("[");
        routers.forEach((name, url) -> list.append(list.length() == 1 ? "" : ",")
                .append("{\"name\":\"" + name + "\",\"isOnline\":true,\"supportedProtocols\":{\"tls\":\"" + url
                        + "\"}}"));
        return list + "]";
    }

    private void enroll(HttpExchange exchange, String body) throws Exception {
        String query = exchange.getRequestURI().getQuery();
        if (isEnrolled || !query.contains("token=one-time-secret")) {
            reply(exchange, 400, "{\"error\":{\"code\":\"INVALID_ENROLLMENT_TOKEN\",\"message\":\"used\"}}");
        } else if (query.contains("method=ott")) {
            issue(exchange, body);
        } else {
            data(exchange, 200, body);
        }
    }

    private void issue(HttpExchange exchange, String csrPem) throws Exception {
        if (csrPem.isEmpty()) {
            data(exchange, 200, "{}");
            return;
        }
        Csr csr = Csr.parse(csrPem);
        String pem = Pem.write(
                keys.authority.issueClient(CertificateSubject.of(csr, AlternativeNames.NONE), Duration.ofDays(1)));
        data(exchange, 200, JSON.createObjectNode().put("cert", pem).toString());
    }

    private static void data(HttpExchange exchange, int status, String data) throws IOException {
        reply(exchange, status, "{\"data\":" + data + ",\"meta\":{}}");
    }

    static void reply(HttpExchange exchange, int status, String body) throws IOException {
        byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders().add("content-type", "application/json");
        exchange.sendResponseHeaders(status, bytes.length);
        exchange.getResponseBody().write(bytes);
        exchange.close();
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }
}
