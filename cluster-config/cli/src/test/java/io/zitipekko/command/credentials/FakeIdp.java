package io.zitipekko.command.credentials;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.PlainJWT;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.zitipekko.sdk.http.HttpsCalls;
import io.zitipekko.transport.identity.TrustAnchors;
import io.zitipekko.transport.pki.AlternativeNames;
import io.zitipekko.transport.pki.CertificateAuthority;
import io.zitipekko.transport.pki.CertificateSubject;
import io.zitipekko.transport.pki.KeyPairs;
import io.zitipekko.transport.tls.SslContexts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.security.KeyPair;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;

/** A third party's OpenID provider with the few functions that a log-in needs, over real HTTPS. */
final class FakeIdp implements AutoCloseable {
    static final String ACCESS_TOKEN = jwt("access");
    static final String ID_TOKEN = jwt("id");

    final List<String> tokenRequests = new CopyOnWriteArrayList<>();
    final AtomicInteger pending = new AtomicInteger();
    final AtomicInteger failing = new AtomicInteger();
    /** This many token requests get no answer. */
    final AtomicInteger dropped = new AtomicInteger();

    /** Members that each successful answer has, too, e.g. {@code "a":1,}. */
    volatile String further = "";

    volatile String accessToken = ACCESS_TOKEN;
    volatile String issuer = "URL";

    private final CertificateAuthority authority = CertificateAuthority.selfSignedRoot(
            CertificateSubject.commonName("root"), KeyPairs.p256(), "test.domain", Duration.ofDays(1));
    private final HttpsServer server;

    private static String jwt(String subject) {
        return new PlainJWT(new JWTClaimsSet.Builder()
                        .subject(subject)
                        .audience("ziti")
                        .build())
                .serialize();
    }

    FakeIdp() throws Exception {
        server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(context()));
        server.createContext("/", this::answer);
        server.start();
    }

    private SSLContext context() throws Exception {
        KeyPair keys = KeyPairs.p256();
        X509Certificate leaf = authority.issueServer(
                CertificateSubject.of("idp", keys.getPublic(), AlternativeNames.hosts(List.of("localhost"), List.of())),
                Duration.ofDays(1));
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        store.setKeyEntry("idp", keys.getPrivate(), new char[0], new Certificate[] {leaf});
        KeyManagerFactory managers = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        managers.init(store, new char[0]);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(managers.getKeyManagers(), null, null);
        return context;
    }

    String url() {
        return "https://localhost:" + server.getAddress().getPort();
    }

    /** The provider with the settings of a signer with this target token. */
    ExternalProvider provider(String targetToken) throws IOException {
        return provider(targetToken, "ziti");
    }

    ExternalProvider provider(String targetToken, String audience) throws IOException {
        JsonNode signer = new ObjectMapper()
                .readTree("{\"name\":\"idp\",\"clientId\":\"cli\",\"externalAuthUrl\":\"" + url()
                        + "\",\"targetToken\":\"" + targetToken + "\",\"scopes\":[\"email\"],\"audience\":\"" + audience
                        + "\"}");
        return ExternalProvider.of(signer, calls());
    }

    ProviderCalls calls() {
        SSLContext trust = SslContexts.anonymousClient(TrustAnchors.of(authority.chain()));
        return new ProviderCalls(new HttpsCalls(trust, Duration.ofSeconds(10), 1 << 20));
    }

    private void answer(HttpExchange exchange) throws IOException {
        String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
        switch (exchange.getRequestURI().getPath()) {
            case "/.well-known/openid-configuration" ->
                reply(
                        exchange,
                        200,
                        ("{'issuer':'" + issuer + "','authorization_endpoint':'URL/auth','token_endpoint':'URL/token',"
                                        + "'device_authorization_endpoint':'URL/device','jwks_uri':'URL/keys',"
                                        + "'subject_types_supported':['public'],'response_types_supported':['code'],"
                                        + "'id_token_signing_alg_values_supported':['ES256']}")
                                .replace('\'', '"')
                                .replace("URL", url()));
            case "/device" ->
                reply(
                        exchange,
                        200,
                        "{\"device_code\":\"device\",\"user_code\":\"WXYZ\",\"verification_uri\":\"" + url()
                                + "/activate\",\"expires_in\":60,\"interval\":1}");
            case "/token" -> {
                tokenRequests.add(body);
                if (dropped.getAndDecrement() > 0) {
                    exchange.close();
                } else if (failing.getAndDecrement() > 0) {
                    reply(exchange, 502, "<html>Bad Gateway</html>");
                } else if (pending.getAndDecrement() > 0) {
                    reply(exchange, 400, "{\"error\":\"authorization_pending\"}");
                } else {
                    reply(
                            exchange,
                            200,
                            "{\"access_token\":\"" + accessToken + "\",\"id_token\":\"" + ID_TOKEN
                                    + "\",\"token_type\":\"Bearer\"}");
                }
            }
            default -> reply(exchange, 404, "{}");
        }
    }

    private void reply(HttpExchange exchange, int status, String body) throws IOException {
        byte[] bytes = (status == 200 ? "{" + further + body.substring(1) : body).getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders().add("content-type", "application/json");
        exchange.sendResponseHeaders(status, bytes.length);
        exchange.getResponseBody().write(bytes);
        exchange.close();
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
