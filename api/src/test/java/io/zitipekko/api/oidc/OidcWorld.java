package io.zitipekko.api.oidc;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.zitipekko.actors.controller.LeaderWork;
import io.zitipekko.actors.controller.cleanup.ExpiringModel;
import io.zitipekko.actors.controller.cleanup.GrantClock;
import io.zitipekko.actors.controller.cluster.ControllerCluster;
import io.zitipekko.actors.controller.diagnosis.Availability;
import io.zitipekko.actors.controller.diagnosis.Diagnosis;
import io.zitipekko.actors.controller.enrollment.EnrollmentSettings;
import io.zitipekko.actors.controller.event.EventBus;
import io.zitipekko.actors.controller.fabric.Fabric;
import io.zitipekko.actors.controller.history.History;
import io.zitipekko.actors.controller.history.HistoryQuery;
import io.zitipekko.actors.controller.history.query.ClusterHistory;
import io.zitipekko.actors.controller.history.use.NetworkUse;
import io.zitipekko.actors.controller.login.NetworkCa;
import io.zitipekko.actors.controller.login.external.KeyFetch;
import io.zitipekko.actors.controller.login.password.PasswordHashing;
import io.zitipekko.actors.controller.oidc.OidcServices;
import io.zitipekko.actors.controller.session.SessionServices;
import io.zitipekko.actors.controller.session.SessionSettings;
import io.zitipekko.actors.controller.settings.ControllerSettings;
import io.zitipekko.actors.controller.settings.KeyFetchSettings;
import io.zitipekko.actors.controller.settings.PublicName;
import io.zitipekko.actors.controller.settings.TokenDurations;
import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.EntityType;
import io.zitipekko.actors.model.Model;
import io.zitipekko.actors.model.Proposal;
import io.zitipekko.actors.model.entity.Authenticator;
import io.zitipekko.actors.model.entity.Entity;
import io.zitipekko.actors.model.entity.IdentityBuilder;
import io.zitipekko.actors.model.id.AuthPolicyId;
import io.zitipekko.actors.model.id.AuthenticatorId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.type.Authenticators;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.writer.InMemoryModel;
import io.zitipekko.actors.token.SigningKey;
import io.zitipekko.actors.token.SigningKeys;
import io.zitipekko.actors.token.TrustedKeys;
import io.zitipekko.api.TestApiSettings;
import io.zitipekko.api.account.AccountRoutes;
import io.zitipekko.api.client.ClientApi;
import io.zitipekko.api.client.ClientContext;
import io.zitipekko.api.client.SessionCallers;
import io.zitipekko.api.diagnosis.DiagnosisRoutes;
import io.zitipekko.api.http.ApiContext;
import io.zitipekko.api.http.ApiRoutes;
import io.zitipekko.api.http.ApiSettings;
import io.zitipekko.api.http.DocumentCheck;
import io.zitipekko.api.http.server.ApiServer;
import io.zitipekko.api.management.ManagementApi;
import io.zitipekko.api.management.StubFabric;
import io.zitipekko.api.management.entity.ManagementContext;
import io.zitipekko.api.portal.PortalRoutes;
import io.zitipekko.api.request.AccessRequestRoutes;
import io.zitipekko.api.scim.ScimApi;
import io.zitipekko.api.scim.ScimTokenRoutes;
import io.zitipekko.transport.address.TransportAddress;
import io.zitipekko.transport.channel.message.VersionInfo;
import io.zitipekko.transport.identity.Fingerprint;
import io.zitipekko.transport.identity.Identity;
import io.zitipekko.transport.identity.LoginNonce;
import io.zitipekko.transport.identity.ServerChain;
import io.zitipekko.transport.identity.TrustAnchors;
import io.zitipekko.transport.identity.pem.Pem;
import io.zitipekko.transport.pki.AlternativeNames;
import io.zitipekko.transport.pki.CertificateAuthority;
import io.zitipekko.transport.pki.CertificateSubject;
import io.zitipekko.transport.pki.KeyPairs;
import io.zitipekko.transport.thread.Timers;
import io.zitipekko.transport.tls.SslContexts;
import io.zitipekko.transport.tls.TlsPeer;
import io.zitipekko.transport.tls.listener.ClientAuth;
import io.zitipekko.transport.tls.listener.ListenerLimits;
import io.zitipekko.transport.tls.listener.SharedTlsListener;
import io.zitipekko.transport.tls.listener.TlsServerProtocol;
import java.security.KeyPair;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import javax.net.ssl.SSLContext;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.util.ByteString;

/** The OpenID provider of a controller over TLS on loopback, with its model in memory. */
final class OidcWorld implements AutoCloseable {
    private static final Duration YEAR = Duration.ofDays(365);
    private static final Config CONFIG = ConfigFactory.parseString("""
                    include "ziti-transport"
                    include "ziti-sessions"
                    pekko.loglevel = WARNING
                    """).withFallback(ConfigFactory.load());

    final InMemoryModel model = InMemoryModel.create();
    final EventBus events = new EventBus();
    /** How far the controller's clock is ahead of the real time. */
    volatile Duration ahead = Duration.ZERO;

    /** What the portal finds in the history. */
    volatile Function<HistoryQuery, CompletionStage<ClusterHistory.Answer>> history =
            _ -> CompletableFuture.failedStage(new History.Unavailable("its history is off"));

    final int port;
    final List<ApiRoutes> routes;
    private final CertificateAuthority root = CertificateAuthority.selfSignedRoot(
            CertificateSubject.commonName("root"), KeyPairs.p256(), "test", YEAR.multipliedBy(3));
    private final DocumentCheck documents = new DocumentCheck();
    private final ActorTestKit kit = ActorTestKit.create("oidc-api", CONFIG.resolve());
    private final PasswordHashing passwords;
    final SessionServices sessions;
    private final SharedTlsListener listener;

    OidcWorld() {
        this(Optional.empty());
    }

    /** @param publicName with one, the controller also has web apps, and explains access on a fabric without routers */
    OidcWorld(Optional<PublicName> publicName) {
        this(publicName, ControllerCluster.alone("test"));
    }

    OidcWorld(Optional<PublicName> publicName, ControllerCluster cluster) {
        KeyPair keys = KeyPairs.p256();
        X509Certificate leaf = root.issueServer(
                CertificateSubject.of(
                        "ctrl",
                        keys.getPublic(),
                        AlternativeNames.hosts(List.of("localhost", "*.wild.example"), List.of("127.0.0.1"))),
                YEAR);
        SigningKey signingKey = SigningKey.of(leaf, keys.getPrivate());
        Identity server = Identity.of(
                List.of(leaf),
                keys.getPrivate(),
                List.of(new ServerChain(List.of(leaf), keys.getPrivate())),
                TrustAnchors.of(List.of(root.certificate())));
        InstantSource time = () -> Instant.now().plus(ahead);
        Clock clock = time.withZone(ZoneOffset.UTC);
        Model timed = new ExpiringModel(model, new GrantClock(time, System::nanoTime));
        SessionSettings settings = new SessionSettings(
                Duration.ofMinutes(30),
                "localhost:1280",
                () -> signingKey,
                () -> signingKey,
                TrustedKeys.only(() -> signingKey),
                new NetworkCa("test", List.of(root.certificate()), root, List.of()),
                new EnrollmentSettings(Duration.ofHours(3), Duration.ofHours(3), () -> List.of("tls:localhost:6262")),
                ControllerSettings.DEFAULT_TOTP_ISSUER,
                KeyFetch.by(KeyFetchSettings.DEFAULT.withTimeout(Duration.ofMinutes(1))),
                Duration.ofHours(24));
        sessions = SessionServices.start(kit.system(), timed, cluster, settings, events, clock);
        LeaderWork.start(kit.system(), timed, cluster, sessions, settings.longestToken(), clock);
        passwords = sessions.passwords();
        OidcServices oidc = OidcServices.of(
                timed,
                settings,
                TokenDurations.DEFAULT,
                sessions,
                () -> List.of(leaf),
                events,
                clock,
                Timers.withoutSystem());
        // The port is known once the listener has one, and the issuers are those of that port.
        AtomicReference<Function<TlsPeer, Flow<ByteString, ByteString, NotUsed>>> answers = new AtomicReference<>();
        listener = SharedTlsListener.bind(
                        kit.system(),
                        "127.0.0.1",
                        0,
                        List.of(new TlsServerProtocol(
                                Set.of("", "http/1.1", "h2"),
                                () -> server,
                                ClientAuth.REQUEST,
                                TlsServerProtocol::admitEveryone,
                                peer -> answers.get().apply(peer))),
                        ListenerLimits.DEFAULT)
                .toCompletableFuture()
                .join();
        port = listener.localAddress().getPort();
        ApiSettings plain = TestApiSettings.at("localhost:" + port);
        ApiContext api = new ApiContext(
                kit.system(),
                new ApiSettings(
                        plain.version(),
                        plain.revision(),
                        plain.buildDate(),
                        plain.controllerId(),
                        plain.edgeApiAddress(),
                        plain.addresses(),
                        plain.capabilities(),
                        plain.instanceId(),
                        plain.limits(),
                        plain.newAddresses(),
                        publicName),
                timed,
                cluster,
                new SessionCallers(timed, sessions),
                events,
                clock);
        StubFabric fabric = new StubFabric(model);
        ClientContext client = new ClientContext(api, sessions, fabric, settings.authority());
        routes = new ArrayList<>(List.of(
                ClientApi.routes(client),
                ClientApi.managementRoutes(client),
                ManagementApi.routes(
                        ManagementContext.of(api, sessions, fabric),
                        _ -> CompletableFuture.completedStage(
                                new NetworkUse(List.of(), List.of("its history is off"), List.of(), Instant.EPOCH))),
                new AccessRequestRoutes(client).ofClients(),
                new AccessRequestRoutes(client).ofAdministrators(),
                PortalRoutes.routes(client, _ -> Availability.DOWN, (_, query) -> history.apply(query)),
                ScimApi.routes(api),
                AccountRoutes.routes(client),
                new ScimTokenRoutes(api).routes(),
                OidcApi.routes(new OidcContext(
                        oidc,
                        new Issuers(List.of("localhost:" + port), () -> server, List.of("a.wild.example")),
                        RedirectRules.DEFAULT,
                        api.settings().portalUrl(),
                        sessions.authenticatorRenewals().growingChains()))));
        if (publicName.isPresent()) {
            ControllerSettings controller = ControllerSettings.of(
                            "test",
                            () -> server,
                            "test",
                            new ControllerSettings.Control(
                                    "127.0.0.1", 0, TransportAddress.tls("localhost", 6262), Optional.empty()),
                            new ControllerSettings.EdgeApi("localhost:" + port, Map.of()),
                            new ControllerSettings.Trust(root, List.of(root.certificate()), List.of()),
                            new VersionInfo("v2.1.0", "rev", "date", "linux", "amd64"))
                    .withPublicName(publicName);
            CompletableFuture<Fabric> spawned = new CompletableFuture<>();
            kit.spawn(Behaviors.setup(context -> {
                spawned.complete(Fabric.spawn(
                        context,
                        controller,
                        timed,
                        cluster,
                        sessions,
                        SigningKeys.only(signingKey),
                        events,
                        clock,
                        System::nanoTime));
                return Behaviors.empty();
            }));
            Diagnosis diagnosis = new Diagnosis(
                    controller,
                    timed,
                    cluster,
                    spawned.join(),
                    sessions.identities(),
                    sessions.externalTokens(),
                    events,
                    Timers.withoutSystem(),
                    clock);
            routes.addAll(DiagnosisRoutes.routes(Set.of("edge-management"), diagnosis, client));
        }
        answers.set(ApiServer.handler(api, documents.watch(routes)));
    }

    /** The nonce of a login that is made for this network. */
    String nonce(LoginNonce.Purpose purpose, Optional<PublicKey> key) {
        return LoginNonce.of(purpose, List.of(root.certificate()), key).fresh();
    }

    <E extends Entity> void add(EntityType<E> type, E entity) {
        model.propose(new Proposal(List.of(new Change.Put<>(type, entity, null)), Proposal.Author.CONTROLLER))
                .toCompletableFuture()
                .join();
    }

    void change(Change... changes) {
        model.propose(new Proposal(List.of(changes), Proposal.Author.CONTROLLER))
                .toCompletableFuture()
                .join();
    }

    private static Entity.Meta meta() {
        return Entity.Meta.created(Instant.now(), Map.of());
    }

    private IdentityId identity(String name) {
        IdentityId id = new IdentityId(name);
        add(
                Identities.TYPE,
                IdentityBuilder.builder()
                        .id(id)
                        .meta(meta())
                        .name("name of " + name)
                        .type("Default")
                        .externalId(name + "@example.com")
                        .authPolicyId(new AuthPolicyId("default"))
                        .build());
        return id;
    }

    /** Somebody who logs in with {@code name} and the password {@code password}. */
    void user(String name) {
        add(
                Authenticators.TYPE,
                new Authenticator(
                        new AuthenticatorId("updb-" + name),
                        meta(),
                        identity(name),
                        passwords.hash(name, "password").toCompletableFuture().join()));
    }

    /** A new identity, and the TLS side of its certificate. */
    SSLContext device(String name) {
        return device(name, YEAR);
    }

    /** @param lifetime of the certificate */
    SSLContext device(String name, Duration lifetime) {
        KeyPair keys = KeyPairs.p256();
        X509Certificate leaf =
                root.issueClient(CertificateSubject.of(name, keys.getPublic(), AlternativeNames.NONE), lifetime);
        add(
                Authenticators.TYPE,
                new Authenticator(
                        new AuthenticatorId("cert-" + name),
                        meta(),
                        identity(name),
                        new Authenticator.Certificate(Fingerprint.of(leaf), Pem.write(leaf), true, null, null)));
        return SslContexts.client(
                Identity.of(List.of(leaf), keys.getPrivate(), List.of(), TrustAnchors.of(List.of(root.certificate()))));
    }

    /** A certificate as a renewal stores it. */
    Authenticator.Certificate credential(String name, Duration lifetime) {
        X509Certificate leaf = root.issueClient(
                CertificateSubject.of(name, KeyPairs.p256().getPublic(), AlternativeNames.NONE), lifetime);
        return new Authenticator.Certificate(Fingerprint.of(leaf), Pem.write(leaf), true, null, null);
    }

    /** The TLS side of a certificate that the controller has issued. */
    SSLContext with(String chainPem, KeyPair keys) {
        return SslContexts.client(Identity.of(
                Pem.certificates(chainPem),
                keys.getPrivate(),
                List.of(),
                TrustAnchors.of(List.of(root.certificate()))));
    }

    SSLContext nobody() {
        return SslContexts.anonymousClient(TrustAnchors.of(List.of(root.certificate())));
    }

    @Override
    public void close() {
        listener.close().toCompletableFuture().join();
        kit.shutdownTestKit();
        documents.assertNoFindings();
    }
}
