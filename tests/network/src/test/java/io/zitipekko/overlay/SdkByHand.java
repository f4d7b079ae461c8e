package io.zitipekko.overlay;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.actors.controller.ControllerContext;
import io.zitipekko.actors.model.entity.Authenticator;
import io.zitipekko.actors.model.id.ApiSessionId;
import io.zitipekko.actors.model.type.Authenticators;
import io.zitipekko.actors.token.oidc.OidcClaims;
import io.zitipekko.actors.token.oidc.OidcClaimsBuilder;
import io.zitipekko.sdk.ZitiException;
import io.zitipekko.sdk.ZitiIdentityFile;
import io.zitipekko.sdk.auth.ApiException;
import io.zitipekko.sdk.http.HttpAnswer;
import io.zitipekko.sdk.http.HttpsCalls;
import io.zitipekko.sdk.session.ControllerClient;
import io.zitipekko.transport.address.TransportAddress;
import io.zitipekko.transport.channel.Channel;
import io.zitipekko.transport.channel.ChannelDial;
import io.zitipekko.transport.channel.ChannelDialer;
import io.zitipekko.transport.channel.ChannelHandler;
import io.zitipekko.transport.channel.ChannelKind;
import io.zitipekko.transport.channel.ChannelOptions;
import io.zitipekko.transport.channel.Lane;
import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.channel.message.Headers;
import io.zitipekko.transport.control.PeerData;
import io.zitipekko.transport.edge.EdgeContentType;
import io.zitipekko.transport.edge.EdgeHeader;
import io.zitipekko.transport.identity.Fingerprint;
import io.zitipekko.transport.identity.Identity;
import io.zitipekko.transport.identity.TrustAnchors;
import io.zitipekko.transport.identity.pem.Pem;
import io.zitipekko.transport.pki.AlternativeNames;
import io.zitipekko.transport.pki.Csr;
import io.zitipekko.transport.pki.KeyPairs;
import io.zitipekko.transport.text.Cause;
import io.zitipekko.transport.tls.SslContexts;
import io.zitipekko.transport.verified.Verification;
import java.net.URI;
import java.security.KeyPair;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import javax.net.ssl.SSLContext;
import javax.security.auth.x500.X500Principal;
import org.apache.pekko.util.ByteString;
import org.awaitility.Awaitility;

/**
 * An SDK that does only what a test tells it: one log-in, one channel, and no replacement of refused tokens. Speaks the
 * edge protocol without end-to-end encryption. Returns all data to the clients of its services.
 */
public final class SdkByHand implements AutoCloseable {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Duration SOON = Duration.ofSeconds(25);

    private final MiniOverlay overlay;
    private final Identity identity;
    private final ControllerClient client;
    private final JsonNode session;
    private final int router;
    private final Channel channel;
    private final Map<Integer, BlockingQueue<Message>> arrived = new ConcurrentHashMap<>();
    private final CompletableFuture<String> closed = new CompletableFuture<>();
    private volatile Function<Message, CompletionStage<?>> admission = CompletableFuture::completedStage;
    private volatile boolean answersInspections;
    private volatile boolean answersOffers;

    private SdkByHand(
            MiniOverlay overlay,
            ZitiIdentityFile file,
            Identity identity,
            JsonNode session,
            int router,
            Identity shown) {
        this.overlay = overlay;
        this.identity = identity;
        this.client = client(file, identity);
        this.session = session;
        this.router = router;
        this.channel = open(apiToken(), shown);
    }

    /** Logs in with the identity's certificate and opens a channel to a router. */
    public static SdkByHand connect(MiniOverlay overlay, ZitiIdentityFile file, int router) {
        Identity identity = Identity.load(file.identityConfig().orElseThrow());
        return new SdkByHand(overlay, file, identity, login(file, identity), router, identity);
    }

    /** With the token of a login that the test has made itself. */
    public static SdkByHand connect(MiniOverlay overlay, ZitiIdentityFile file, String token, int router) {
        Identity identity = Identity.load(file.identityConfig().orElseThrow());
        return new SdkByHand(overlay, file, identity, JSON.createObjectNode().put("token", token), router, identity);
    }

    /** With an access token for the identity's certificate, as the network's OpenID provider issues it, in place of a stored session. */
    public static SdkByHand connectByToken(MiniOverlay overlay, ZitiIdentityFile file, int router) {
        Identity identity = Identity.load(file.identityConfig().orElseThrow());
        ControllerContext controller = overlay.network().controller().context();
        Fingerprint leaf = Fingerprint.of(identity.clientChain().get(0));
        Authenticator authenticator = controller
                .model()
                .view()
                .find(Authenticators.TYPE, Authenticators.BY_FINGERPRINT, leaf.hex())
                .orElseThrow();
        Instant now = Instant.ofEpochSecond(Instant.now().getEpochSecond());
        OidcClaims claims = OidcClaimsBuilder.builder()
                .type(OidcClaims.Type.ACCESS)
                .tokenId(UUID.randomUUID().toString())
                .issuer("https://localhost/oidc")
                .identityId(authenticator.identityId())
                .apiSessionId(new ApiSessionId(UUID.randomUUID().toString()))
                .clientId("native")
                .authTime(now)
                .issuedAt(now)
                .expiresAt(now.plus(Duration.ofMinutes(30)))
                .methods(List.of("cert"))
                .certFingerprints(List.of(leaf))
                .loginFingerprint(leaf)
                .authenticatorId(authenticator.id().value())
                .build();
        JsonNode session = JSON.createObjectNode()
                .put("token", controller.sessions().accessTokens().sign(claims))
                .put("id", claims.apiSessionId().value())
                .put("tokenId", claims.tokenId());
        return new SdkByHand(overlay, file, identity, session, router, identity);
    }

    /** Logs in with an external signer's token, and opens a channel with a certificate that the network issued to the session. */
    public static SdkByHand connectByExternalToken(
            MiniOverlay overlay, ZitiIdentityFile file, String token, int router) {
        SSLContext anybody = SslContexts.anonymousClient(file.trust());
        URI logIn = URI.create(ZitiIdentityFile.clientApi(file.controllers().get(0)) + "/authenticate?method=ext-jwt");
        HttpAnswer answer = MiniOverlay.await(new HttpsCalls(anybody, SOON, 1 << 20)
                .send(
                        "POST",
                        logIn,
                        Map.of("Authorization", "Bearer " + token, "Content-Type", "application/json"),
                        "{}"));
        if (answer.status() != 200) {
            throw new IllegalStateException("login refused: " + answer.status() + " " + answer.body());
        }
        JsonNode session;
        try {
            session = JSON.readTree(answer.body()).path("data");
        } catch (JsonProcessingException e) {
            throw new IllegalStateException(answer.body(), e);
        }
        Identity issued = issued(
                        new ControllerClient(file.controllers(), anybody, SOON),
                        session.path("token").asText(),
                        file.trust())
                .identity();
        return new SdkByHand(overlay, file, issued, session, router, issued);
    }

    private static ControllerClient client(ZitiIdentityFile file, Identity identity) {
        return new ControllerClient(file.controllers(), SslContexts.client(identity), SOON);
    }

    private static JsonNode login(ZitiIdentityFile file, Identity identity) {
        return MiniOverlay.await(
                client(file, identity).post("/authenticate?method=cert", JSON.createObjectNode(), null));
    }

    /** Opens a channel with any token and certificate. The router answers the hello before it checks them. */
    public Channel open(String apiToken, Identity shown) {
        AtomicReference<Channel> self = new AtomicReference<>();
        return MiniOverlay.await(ChannelDialer.dial(
                overlay.applications().classicSystem(),
                new ChannelDial(
                        ChannelKind.EDGE,
                        TransportAddress.tls(
                                "localhost", overlay.network().home().routerPort(router)),
                        () -> shown,
                        List.of("ziti-edge"),
                        "sdk by hand",
                        Headers.builder()
                                .string(EdgeHeader.SESSION_TOKEN, apiToken)
                                .build(),
                        ChannelOptions.EDGE,
                        false,
                        Map.of()),
                opened -> {
                    self.set(opened);
                    return new ChannelHandler() {
                        @Override
                        public void onMessage(Message message) {
                            SdkByHand.this.onMessage(opened, message);
                        }

                        @Override
                        public void onClosed(String reason) {
                            if (opened == channel || channel == null) {
                                closed.complete(reason);
                            }
                        }
                    };
                }));
    }

    private void onMessage(Channel on, Message message) {
        int id = message.headers().int32(EdgeHeader.CONN_ID).orElse(-1);
        if (message.contentType() == EdgeContentType.DIAL) {
            admission
                    .apply(message)
                    .whenComplete((_, refusal) -> on.reply(Lane.HIGH, message, answer(message, id, refusal)));
        } else if (message.contentType() == EdgeContentType.INSPECT_REQUEST && answersInspections) {
            on.reply(Lane.HIGH, message, Message.of(EdgeContentType.INSPECT_RESPONSE, Headers.EMPTY, "{}"));
        } else if (message.contentType() == EdgeContentType.CONN_INSPECT_REQUEST && answersInspections) {
            on.reply(Lane.HIGH, message, Message.of(EdgeContentType.CONN_INSPECT_RESPONSE, Headers.EMPTY, ""));
        } else if (id < 0 && message.contentType() == EdgeContentType.DATA) {
            on.send(Lane.DEFAULT, data(id, message.body()));
        } else {
            arrived(id).add(message);
        }
    }

    private static boolean isOffer(String marker) {
        return Verification.isOffered(PeerData.EMPTY.with(EdgeHeader.CONNECTION_MARKER, marker));
    }

    private Message answer(Message dial, int id, Throwable refusal) {
        Headers.Builder fields = Headers.builder().int32(EdgeHeader.CONN_ID, id);
        if (dial.headers()
                        .string(EdgeHeader.CONNECTION_MARKER)
                        .filter(SdkByHand::isOffer)
                        .isPresent()
                && answersOffers) {
            // Any text that is longer than a key passes for the first step of a proof.
            fields.bytes(EdgeHeader.PUBLIC_KEY, new byte[64]);
        }
        Headers headers = fields.build();
        if (refusal != null) {
            return Message.of(EdgeContentType.DIAL_FAILED, headers, Cause.text(Cause.of(refusal)));
        }
        int child = dial.headers().int32(EdgeHeader.ROUTER_PROVIDED_CONN_ID).orElseThrow();
        return Message.of(EdgeContentType.DIAL_SUCCESS, headers, ByteString.fromArray(new byte[] {
            (byte) child, (byte) (child >> 8), (byte) (child >> 16), (byte) (child >> 24)
        }));
    }

    /** From now on it accepts only the dials for which this completes normally, and takes up each offer of a proof. */
    public void admitting(Function<Message, CompletionStage<?>> check) {
        admission = check;
        answersOffers = true;
    }

    /** From now on it has nothing to report, so that no router waits for it. */
    public SdkByHand answeringInspections() {
        answersInspections = true;
        return this;
    }

    private BlockingQueue<Message> arrived(int id) {
        return arrived.computeIfAbsent(id, _ -> new LinkedBlockingQueue<>());
    }

    public String apiToken() {
        return session.path("token").asText();
    }

    public String apiSessionId() {
        return session.path("id").asText();
    }

    /** The {@code jti} of its access token. */
    public String tokenId() {
        return session.path("tokenId").asText();
    }

    public Identity identity() {
        return identity;
    }

    public Channel channel() {
        return channel;
    }

    /** Creates a service session and returns the controller's answer with {@code id} and {@code token}. */
    public JsonNode serviceSession(String service, String type) {
        ObjectNode body = JSON.createObjectNode().put("serviceId", service).put("type", type);
        return MiniOverlay.await(client.post("/sessions", body, apiToken()));
    }

    public JsonNode post(String path, ObjectNode body) {
        return MiniOverlay.await(client.post(path, body, apiToken()));
    }

    /** A certificate with its key that the network issued for an API session. */
    public record SessionCertificate(String id, Identity identity) {}

    /** Requests a certificate for this API session. */
    public SessionCertificate sessionCertificate() {
        return issued(client, apiToken(), identity.anchors());
    }

    private static SessionCertificate issued(ControllerClient client, String token, TrustAnchors trust) {
        KeyPair keys = KeyPairs.p256();
        String csr = Csr.create(new X500Principal("CN=anything"), AlternativeNames.NONE, keys)
                .pem();
        JsonNode issued = MiniOverlay.await(client.post(
                "/current-api-session/certificates", JSON.createObjectNode().put("csr", csr), token));
        return new SessionCertificate(
                issued.path("id").asText(),
                Identity.of(
                        Pem.certificates(issued.path("certificate").asText()), keys.getPrivate(), List.of(), trust));
    }

    public void delete(String path) {
        MiniOverlay.await(client.delete(path, apiToken()));
    }

    /** The HTTP status of a request with the API session's token. */
    public int httpStatus() {
        try {
            MiniOverlay.await(client.get("/current-identity", apiToken()));
            return 200;
        } catch (CompletionException e) {
            if (ZitiException.unwrapped(e) instanceof ApiException refused) {
                return refused.status();
            }
            throw e;
        }
    }

    /** Sends a Connect and returns the answer. */
    public Message dial(int connId, String serviceToken) {
        return request(EdgeContentType.CONNECT, connId, serviceToken);
    }

    /** A ConnectV2, which needs no service session, and its answer. */
    public Message dialWithoutSession(int connId, String serviceId) {
        Headers headers = Headers.builder()
                .int32(EdgeHeader.CONN_ID, connId)
                .string(EdgeHeader.SERVICE_ID, serviceId)
                .build();
        return MiniOverlay.await(channel.request(Lane.HIGH, Message.of(EdgeContentType.CONNECT_V2, headers, ""), SOON));
    }

    /** Sends a Bind and returns the answer. */
    public Message bind(int connId, String serviceToken) {
        return request(EdgeContentType.BIND, connId, serviceToken);
    }

    /** Sends a Bind that names its service, and returns the answer. */
    public Message bindWithoutSession(int connId, String serviceId) {
        Headers headers = Headers.builder()
                .int32(EdgeHeader.CONN_ID, connId)
                .bool(EdgeHeader.ROUTER_PROVIDED_CONN_ID, true)
                .bool(EdgeHeader.SUPPORTS_BIND_SUCCESS, true)
                .string(EdgeHeader.SERVICE_ID, serviceId)
                .build();
        return MiniOverlay.await(channel.request(Lane.HIGH, Message.of(EdgeContentType.BIND, headers, ""), SOON));
    }

    /** Sends a Connect that cannot succeed. Only an authenticated channel gets an answer. */
    public static Message ask(Channel channel) {
        return MiniOverlay.await(channel.request(
                Lane.HIGH,
                Message.of(
                        EdgeContentType.CONNECT,
                        Headers.builder().int32(EdgeHeader.CONN_ID, 99).build(),
                        ""),
                SOON));
    }

    private Message request(int contentType, int connId, String body) {
        Headers headers = Headers.builder()
                .int32(EdgeHeader.CONN_ID, connId)
                .bool(EdgeHeader.ROUTER_PROVIDED_CONN_ID, contentType == EdgeContentType.BIND)
                .bool(EdgeHeader.SUPPORTS_BIND_SUCCESS, contentType == EdgeContentType.BIND)
                .build();
        return MiniOverlay.await(channel.request(Lane.HIGH, Message.of(contentType, headers, body), SOON));
    }

    private static Message data(int connId, ByteString body) {
        return Message.of(
                EdgeContentType.DATA,
                Headers.builder().int32(EdgeHeader.CONN_ID, connId).build(),
                body);
    }

    /** The next message of a connection. */
    public Message next(int connId) {
        try {
            Message message = arrived(connId).poll(MiniOverlay.PATIENCE.toMillis(), TimeUnit.MILLISECONDS);
            assertThat(message).as("next message on connection %s", connId).isNotNull();
            return message;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted", e);
        }
    }

    /** Sends a text to an echo over an open circuit and checks the answer. */
    public void assertEchoes(int connId, String text) {
        channel.send(Lane.DEFAULT, data(connId, ByteString.fromString(text)));

        assertThat(next(connId).bodyText()).isEqualTo(text);
    }

    /** Waits for the StateClosed of a connection, or for the end of the channel; returns the text. */
    public String awaitEnd(int connId) {
        Message[] end = new Message[1];
        Awaitility.await("connection " + connId + " ends")
                .atMost(MiniOverlay.PATIENCE)
                .until(() -> {
                    end[0] = arrived(connId).poll();
                    return end[0] != null || closed.isDone();
                });
        return end[0] == null ? closed.join() : end[0].bodyText();
    }

    /** Waits until the router closes the channel. */
    public void awaitChannelClosed() {
        assertThat(closed).as("the channel is closed").succeedsWithin(MiniOverlay.PATIENCE);
    }

    public boolean isOpen() {
        return !channel.isClosed();
    }

    @Override
    public void close() {
        channel.close("done");
    }
}
