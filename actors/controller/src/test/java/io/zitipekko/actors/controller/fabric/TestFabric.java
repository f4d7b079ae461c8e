package io.zitipekko.actors.controller.fabric;

import io.zitipekko.actors.controller.cleanup.ExpiringModel;
import io.zitipekko.actors.controller.cleanup.GrantClock;
import io.zitipekko.actors.controller.cluster.ControllerCluster;
import io.zitipekko.actors.controller.enrollment.RouterNames;
import io.zitipekko.actors.controller.enrollment.RouterRenewals;
import io.zitipekko.actors.controller.event.EventBus;
import io.zitipekko.actors.controller.identity.LiveIdentities;
import io.zitipekko.actors.controller.login.NetworkCa;
import io.zitipekko.actors.controller.login.password.PasswordHashing;
import io.zitipekko.actors.controller.session.ApiSessions;
import io.zitipekko.actors.controller.session.AuthenticatedSession;
import io.zitipekko.actors.controller.session.AuthenticationResult;
import io.zitipekko.actors.controller.session.DialAuthorizer;
import io.zitipekko.actors.controller.session.DialDecision;
import io.zitipekko.actors.controller.session.LoginRequest;
import io.zitipekko.actors.controller.session.Parties;
import io.zitipekko.actors.controller.session.PeerLookup;
import io.zitipekko.actors.controller.session.SessionServices;
import io.zitipekko.actors.controller.session.SessionServicesBuilder;
import io.zitipekko.actors.controller.session.Vouchers;
import io.zitipekko.actors.controller.settings.ControllerSettings;
import io.zitipekko.actors.controller.settings.NetworkTuning;
import io.zitipekko.actors.controller.work.BoundedWork;
import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Proposal;
import io.zitipekko.actors.model.Samples;
import io.zitipekko.actors.model.entity.ApiSession;
import io.zitipekko.actors.model.entity.EdgeRouter;
import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.id.ApiSessionId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.RouterId;
import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.actors.model.id.SessionId;
import io.zitipekko.actors.model.policy.verdict.StoredOrigin;
import io.zitipekko.actors.model.type.EdgeRouters;
import io.zitipekko.actors.model.writer.InMemoryModel;
import io.zitipekko.actors.model.writer.MemberModel;
import io.zitipekko.actors.token.ServiceSessionTokens;
import io.zitipekko.actors.token.SignedTokens;
import io.zitipekko.actors.token.SigningKey;
import io.zitipekko.actors.token.SigningKeys;
import io.zitipekko.actors.token.TrustedKeys;
import io.zitipekko.transport.HeldTimeouts;
import io.zitipekko.transport.address.TransportAddress;
import io.zitipekko.transport.channel.message.VersionInfo;
import io.zitipekko.transport.identity.Fingerprint;
import io.zitipekko.transport.identity.Identity;
import io.zitipekko.transport.identity.ServerChain;
import io.zitipekko.transport.identity.TrustAnchors;
import io.zitipekko.transport.identity.trust.PresentedCertificates;
import io.zitipekko.transport.pki.AlternativeNames;
import io.zitipekko.transport.pki.CertificateAuthority;
import io.zitipekko.transport.pki.CertificateSubject;
import io.zitipekko.transport.xgress.CircuitId;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.Collectors;
import javax.security.auth.x500.X500Principal;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** A controller's fabric in one JVM with a model in memory and a clock that tests move. */
final class TestFabric implements AutoCloseable {
    /** The start of a token whose signature the controller has not verified yet. */
    static final String UNVERIFIED = "ey-new";

    /** A clock that stands still until a test moves it. */
    static final class TestClock extends Clock {
        private volatile Instant now = Instant.now();
        private final AtomicLong nanos = new AtomicLong();

        void advance(Duration by) {
            nanos.addAndGet(by.toNanos());
            setForward(by);
        }

        /** Only the time of day changes, as when somebody sets the clock. */
        void setForward(Duration by) {
            now = now.plus(by);
        }

        /** A clock like {@link System#nanoTime}. */
        long nanos() {
            return nanos.get();
        }

        @Override
        public Instant instant() {
            return now;
        }

        @Override
        public ZoneId getZone() {
            return ZoneOffset.UTC;
        }

        @Override
        public Clock withZone(ZoneId zone) {
            return this;
        }
    }

    static final NetworkTuning QUICK = withCycle(Duration.ofHours(1));

    final TestClock clock = new TestClock();
    final LiveIdentities identities;
    final InMemoryModel model;
    /** The model as this controller sees it. */
    final MemberModel member;

    final CertificateAuthority authority;
    final Fabric fabric;
    final PeerLookup peers;
    final EventBus events = new EventBus();
    /** Decides about tokens in a test. */
    @FunctionalInterface
    interface Decisions {
        DialDecision decide(String apiSessionToken, String sessionToken, PolicyType type, RouterId router);
    }

    volatile boolean hasFormerMember;

    volatile Decisions authorizer = (_, _, _, _) ->
            new DialDecision.Denied(DialDecision.Refusal.INVALID_API_SESSION, "no session", false, Parties.UNKNOWN);
    /** The answer to a repeated question. */
    volatile Function<DialDecision.Allowed, DialDecision> confirmation = allowed -> allowed;

    volatile Set<String> knownTokens = Set.of();
    private final ActorTestKit kit;

    TestFabric() {
        this(QUICK);
    }

    TestFabric(NetworkTuning tuning) {
        this(tuning, InMemoryModel.create(), newAuthority(), ControllerCluster.alone("test"));
    }

    /** A controller with {@link #timeouts}. */
    static TestFabric withHeldTimeouts(NetworkTuning tuning) {
        return new TestFabric(
                tuning,
                InMemoryModel.create(),
                newAuthority(),
                ControllerCluster.alone("test"),
                Optional.empty(),
                ActorTestKit.create(HeldTimeouts.config()));
    }

    HeldTimeouts timeouts() {
        return HeldTimeouts.of(kit.system());
    }

    /** Another controller of the same network. */
    TestFabric(TestFabric first, ControllerCluster cluster) {
        this(QUICK, first.model, first.authority, cluster);
    }

    TestFabric(NetworkTuning tuning, InMemoryModel model, CertificateAuthority authority, ControllerCluster cluster) {
        this(tuning, model, authority, cluster, Optional.empty());
    }

    TestFabric(
            NetworkTuning tuning,
            InMemoryModel model,
            CertificateAuthority authority,
            ControllerCluster cluster,
            Optional<Duration> maxStaleness) {
        this(tuning, model, authority, cluster, maxStaleness, ActorTestKit.create());
    }

    private TestFabric(
            NetworkTuning tuning,
            InMemoryModel model,
            CertificateAuthority authority,
            ControllerCluster cluster,
            Optional<Duration> maxStaleness,
            ActorTestKit kit) {
        this.kit = kit;
        this.model = model;
        this.member = new MemberModel(model);
        this.authority = authority;
        KeyPair keys = newKeys();
        X509Certificate leaf = authority.issueNode(
                CertificateSubject.of("ctrl1", keys.getPublic(), AlternativeNames.NONE), Duration.ofDays(1));
        List<X509Certificate> chain = List.of(leaf);
        Identity identity = Identity.of(
                chain,
                keys.getPrivate(),
                List.of(new ServerChain(chain, keys.getPrivate())),
                TrustAnchors.of(List.of(authority.certificate())));
        SigningKey signing = SigningKey.of(leaf, keys.getPrivate());
        ControllerSettings settings = ControllerSettings.of(
                        "ctrl1",
                        () -> identity,
                        "test",
                        new ControllerSettings.Control(
                                "127.0.0.1",
                                0,
                                TransportAddress.tls("127.0.0.1", 6262),
                                Optional.of(TransportAddress.tls("127.0.0.1", 6263))),
                        new ControllerSettings.EdgeApi("127.0.0.1:1280", Map.of()),
                        new ControllerSettings.Trust(authority, List.of(authority.certificate()), List.of()),
                        new VersionInfo("v2.1.0", "rev", "date", "linux", "amd64"))
                .withNetwork(tuning)
                .withMaxStaleness(maxStaleness);
        SignedTokens signed = new SignedTokens(() -> signing, TrustedKeys.only(() -> signing), clock);
        NetworkCa network = new NetworkCa("test", List.of(authority.certificate()), authority, List.of());
        identities = LiveIdentities.start(
                kit.system(),
                model,
                cluster,
                new PasswordHashing(new BoundedWork(Runnable::run, 1, "hashing")),
                Duration.ofMinutes(30),
                Duration.ofHours(1),
                events,
                clock);
        SessionServices sessions = SessionServicesBuilder.builder()
                .apiSessions(new NoSessions())
                .peers(new PeerLookup(
                        model,
                        network,
                        new Vouchers(signed, clock),
                        new BoundedWork(Runnable::run, 1, "peer verification"),
                        () -> CompletableFuture.completedStage(true),
                        () -> hasFormerMember,
                        clock))
                .serviceSessionTokens(new ServiceSessionTokens(signed, "127.0.0.1:1280", clock))
                .dialAuthorizer(new DialAuthorizer() {
                    @Override
                    public DialDecision decide(String api, String session, PolicyType type, RouterId router) {
                        return authorizer.decide(api, session, type, router);
                    }

                    @Override
                    public DialDecision decide(
                            String accessToken, IdentityId said, ServiceId service, RouterId router) {
                        return authorizer.decide(accessToken, "", PolicyType.DIAL, router);
                    }

                    @Override
                    public boolean mustVerify(String api, String session) {
                        return api.startsWith(UNVERIFIED);
                    }

                    @Override
                    public DialDecision decideBind(String accessToken, ServiceId service, RouterId router) {
                        return authorizer.decide(accessToken, "", PolicyType.BIND, router);
                    }

                    @Override
                    public DialDecision confirm(DialDecision.Allowed allowed, PolicyType type, RouterId router) {
                        return confirmation.apply(allowed);
                    }
                })
                .identities(identities)
                .routerRenewals(new RouterRenewals(
                        model,
                        network,
                        new BoundedWork(Runnable::run, 10, "signing"),
                        new RouterNames(List::of, "localhost:1280"),
                        clock))
                .build();
        peers = sessions.peers();
        CompletableFuture<Fabric> spawned = new CompletableFuture<>();
        kit.spawn(Behaviors.setup(context -> {
            spawned.complete(Fabric.spawn(
                    context,
                    settings,
                    new ExpiringModel(member, new GrantClock(clock, clock::nanos)),
                    cluster,
                    sessions,
                    SigningKeys.only(signing),
                    events,
                    clock,
                    clock::nanos));
            return Behaviors.empty();
        }));
        fabric = spawned.join();
    }

    /** @param cycle time between two rounds of the fabric's periodic work */
    /** No route times out, because that timer runs in real time. A test of it has its own tuning. */
    static NetworkTuning withCycle(Duration cycle) {
        return new NetworkTuning(
                10, Duration.ofMinutes(1), Duration.ofHours(1), 2, Duration.ofSeconds(65), cycle, 0.02, 4, 15);
    }

    static CertificateAuthority newAuthority() {
        return CertificateAuthority.selfSignedRoot(
                new X500Principal("CN=root"), newKeys(), "test", Duration.ofDays(10));
    }

    static KeyPair newKeys() {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(256);
            return generator.generateKeyPair();
        } catch (java.security.GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    X509Certificate issue(String name) {
        return authority.issueClient(
                CertificateSubject.of(name, newKeys().getPublic(), AlternativeNames.NONE), Duration.ofDays(1));
    }

    /** Adds an enrolled router that is not connected yet. */
    FakeRouter enroll(String id) {
        return enroll(id, false);
    }

    FakeRouter enroll(String id, boolean tunneler) {
        X509Certificate leaf = issue(id);
        EdgeRouter router = Samples.router(id, tunneler).withCertificate(Fingerprint.of(leaf), "pem", clock.instant());
        change(Samples.put(router));
        return new FakeRouter(this, id, leaf);
    }

    /** Adds an enrolled router without an edge, and connects it. */
    FakeRouter connectTransit(String id) {
        X509Certificate leaf = issue(id);
        change(Samples.put(Samples.transitRouter(id).withCertificate(Fingerprint.of(leaf), "pem", clock.instant())));
        FakeRouter router = new FakeRouter(this, id, leaf);
        router.connect();
        return router;
    }

    /** The same router, with a control channel to this controller. */
    FakeRouter connect(FakeRouter enrolled) {
        FakeRouter router = enrolled.at(this);
        router.connect();
        return router;
    }

    /** Adds an enrolled router and connects it. */
    FakeRouter connect(String id) {
        FakeRouter router = enroll(id);
        router.connect();
        return router;
    }

    EdgeRouter router(String id) {
        return model.view().get(EdgeRouters.TYPE, new RouterId(id)).orElseThrow();
    }

    void change(Change... changes) {
        propose(Samples.proposal(changes));
    }

    void propose(Proposal proposal) {
        model.propose(proposal).toCompletableFuture().join();
    }

    /** Whether this controller decides about the circuit. */
    boolean owns(String circuit) {
        return ((LiveFabricDirectory) fabric.directory())
                .state()
                .circuits()
                .status(new CircuitId(circuit))
                .isPresent();
    }

    boolean quiesced(String routerId) {
        return ((LiveFabricDirectory) fabric.directory())
                .state()
                .terminators()
                .quiesced()
                .contains(new RouterId(routerId));
    }

    FabricDirectory directory() {
        return fabric.directory();
    }

    @Override
    public void close() {
        kit.shutdownTestKit();
    }

    private final class NoSessions implements ApiSessions {
        @Override
        public CompletionStage<AuthenticationResult> authenticateByCertificate(
                PresentedCertificates presented, LoginRequest request) {
            throw new UnsupportedOperationException();
        }

        @Override
        public CompletionStage<AuthenticationResult> authenticateByPassword(
                String username, String password, LoginRequest request) {
            throw new UnsupportedOperationException();
        }

        @Override
        public CompletionStage<AuthenticationResult> authenticateByExternalToken(
                List<String> bearers, LoginRequest request) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Optional<AuthenticatedSession> resolve(String token, PresentedCertificates presented) {
            return Optional.empty();
        }

        @Override
        public Optional<AuthenticatedSession> resolve(String token) {
            return Optional.empty();
        }

        @Override
        public Optional<AuthenticatedSession> find(ApiSessionId id) {
            return Optional.empty();
        }

        @Override
        public void touch(ApiSessionId id) {}

        @Override
        public Set<String> heartbeat(Collection<String> tokens) {
            return tokens.stream().filter(t -> !knownTokens.contains(t)).collect(Collectors.toSet());
        }

        @Override
        public CompletionStage<Void> delete(ApiSessionId id, Proposal.Author author) {
            throw new UnsupportedOperationException();
        }
    }

    /** The decision for an SDK that may dial and bind. */
    static DialDecision.Allowed allowed(
            ApiSession apiSession,
            io.zitipekko.actors.model.entity.Identity identity,
            Service service,
            String session) {
        return new DialDecision.Allowed(
                apiSession,
                identity,
                service,
                new SessionId(session),
                new StoredOrigin(apiSession.id(), new SessionId(session)));
    }
}
