package io.zitipekko.actors.controller.session;

import static io.zitipekko.actors.controller.session.SessionWorld.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.zitipekko.actors.controller.login.TimeOrderedIds;
import io.zitipekko.actors.controller.work.BoundedWork;
import io.zitipekko.actors.model.Proposal;
import io.zitipekko.actors.model.Samples;
import io.zitipekko.actors.model.entity.Authenticator;
import io.zitipekko.actors.model.entity.EdgeRouter;
import io.zitipekko.actors.model.entity.Entity;
import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.entity.Revocation;
import io.zitipekko.actors.model.entity.Semantic;
import io.zitipekko.actors.model.id.AuthenticatorId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.type.Authenticators;
import io.zitipekko.actors.model.type.EdgeRouters;
import io.zitipekko.transport.identity.Fingerprint;
import io.zitipekko.transport.identity.SpiffeId;
import io.zitipekko.transport.identity.trust.PresentedCertificates;
import io.zitipekko.transport.pki.AlternativeNames;
import io.zitipekko.transport.pki.CertificateSubject;
import io.zitipekko.transport.pki.KeyPairs;
import io.zitipekko.transport.secret.KeyExchange;
import io.zitipekko.transport.verified.DialTerms;
import io.zitipekko.transport.verified.PeerQuery;
import io.zitipekko.transport.verified.Verification;
import io.zitipekko.transport.verified.VerifiedPeer;
import io.zitipekko.transport.verified.Voucher;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.Test;

final class PeerLookupTest {
    private static final IdentityId ASKER = new IdentityId("host");

    @Test
    void aControllerThatLagsDoesNotRefuseANewPeer() {
        try (SessionWorld world = new SessionWorld(Duration.ofMinutes(30))) {
            world.aServiceNetwork("");
            PresentedCertificates enrolled =
                    new PresentedCertificates(world.intermediate.presented(world.intermediate.issueClient(
                            CertificateSubject.of("client", KeyPairs.p256().getPublic(), AlternativeNames.NONE),
                            Duration.ofDays(1))));
            PeerQuery query = new PeerQuery("service", false, enrolled.chain());

            assertThat(find(world, query, () -> true)).isEmpty();
            assertThatThrownBy(() -> find(world, query, () -> false)).hasMessageContaining("may be out of date");
            assertThat(find(world, query, () -> {
                        world.authenticatorOf("client", enrolled);
                        return true;
                    }))
                    .map(VerifiedPeer::identityId)
                    .contains("client");
        }
    }

    @Test
    void aConnectionResumesAfterARenewalButNotAfterANewEnrollment() {
        try (SessionWorld world = new SessionWorld(Duration.ofMinutes(30))) {
            world.aServiceNetwork("");
            PeerQuery opened = new PeerQuery(
                    "service", false, world.certificateFor("client").chain());
            Authenticator first = world.model
                    .view()
                    .get(Authenticators.TYPE, new AuthenticatorId("cert-client"))
                    .orElseThrow();
            Authenticator renewed = createdAt(Samples.certificate("cert-client", "client"), Instant.now());
            world.replace(Authenticators.TYPE, first, renewed);

            assertThat(find(world, opened, () -> true)).as("a new connection").isEmpty();
            assertThat(find(world, opened.provedBy("client"), () -> true)).isPresent();
            assertThat(find(world, opened.provedBy("host"), () -> true))
                    .as("it may not dial")
                    .isEmpty();

            world.replace(
                    Authenticators.TYPE,
                    renewed,
                    createdAt(renewed, Instant.now().plusSeconds(300)));

            assertThat(find(world, opened.provedBy("client"), () -> true)).isEmpty();
        }
    }

    @Test
    void onlyTheIdentityOfThatNameIsTheHostOfAnInstance() {
        try (SessionWorld world = new SessionWorld(Duration.ofMinutes(30))) {
            world.aServiceNetwork("");
            world.put(Samples.put(Samples.identity("db2", "hosts")));
            PeerQuery db2 =
                    new PeerQuery("service", true, world.certificateFor("db2").chain());

            assertThat(find(world, db2.about("host", ""), () -> true)).isEmpty();
            for (String instance : List.of("db2", "", "no identity", "client")) {
                assertThat(find(world, db2.about(instance, ""), () -> true))
                        .as(instance)
                        .isPresent();
            }
        }
    }

    @Test
    void aTrialNeedsNoProofOnlyWithAControllersTokenForItsTerms() {
        try (SessionWorld world = new SessionWorld(Duration.ofMinutes(30))) {
            world.aServiceNetwork("");
            Vouchers tokens = world.sessions.peers().vouchers();
            DialTerms terms = new DialTerms("service", "", ByteString.fromString("target"));
            byte[] key = KeyExchange.generate().publicKey();
            String token = tokens.marker(terms, key, ASKER)
                    .substring(Voucher.marker("").length());
            String expired = new Vouchers(tokens.tokens(), () -> Instant.now().minusSeconds(31))
                    .marker(terms, key, ASKER)
                    .substring(Voucher.marker("").length());
            String anothers = tokens.marker(terms, key, new IdentityId("db2"))
                    .substring(Voucher.marker("").length());
            String subject = Voucher.subject(terms, key);
            PeerQuery dialer = new PeerQuery("service", false, List.of());

            assertThat(find(world, dialer.about("", subject + " " + token), () -> true))
                    .isPresent();
            for (String shown : List.of(
                    "",
                    subject + " " + expired,
                    subject + " " + anothers,
                    subject + " forged",
                    Voucher.subject(terms, KeyExchange.generate().publicKey()) + " " + token,
                    Voucher.subject(new DialTerms("service", "", ByteString.fromString("other")), key) + " " + token)) {
                assertThat(find(world, dialer.about("", shown), () -> true)).isEmpty();
            }
        }
    }

    @Test
    void onlyAnIdentityThatMayBeTheOtherEndMayAskOrIsNamed() {
        try (SessionWorld world = new SessionWorld(Duration.ofMinutes(30))) {
            world.aServiceNetwork("");
            PeerQuery aboutAHost = new PeerQuery(
                    "service", true, world.certificateFor("client").chain());

            assertThat(Stream.of("client", "host")
                            .filter(asker -> world.sessions.peers().mayAsk(new IdentityId(asker), aboutAHost)))
                    .containsExactly("client");
            assertThat(find(world, aboutAHost, () -> true))
                    .as("it may only dial")
                    .isEmpty();
        }
    }

    @Test
    void aRoutersCertificateProvesItsTunnelerUntilItExpiresOrTheRouterIsDisabled() {
        try (SessionWorld world = new SessionWorld(Duration.ofMinutes(30))) {
            world.aServiceNetwork("");
            PeerQuery query = dialer(world, AlternativeNames.NONE);
            X509Certificate leaf = query.chain().get(0);
            EdgeRouter office = Samples.router("office", true).withFingerprint(Fingerprint.of(leaf));
            world.put(
                    Samples.put(office),
                    Samples.put(Samples.servicePolicy(
                            "all", PolicyType.DIAL, Semantic.ANY_OF, List.of("#all"), List.of("#all"))));
            Instant end = leaf.getNotAfter().toInstant();

            assertThat(find(world, query, () -> true, end))
                    .map(VerifiedPeer::identityId)
                    .contains("office");
            assertThat(find(world, query, () -> true, end.plusSeconds(1))).isEmpty();
            world.replace(EdgeRouters.TYPE, office, office.withDisabled(true));
            assertThat(find(world, query, () -> true)).isEmpty();
        }
    }

    @Test
    void aSessionCertificateProvesItsIdentityForADayIfItIsMarkedAndItsSessionStands() {
        try (SessionWorld world = new SessionWorld(Duration.ofMinutes(30))) {
            world.aServiceNetwork("");
            Instant made = Instant.now().minusSeconds(60).truncatedTo(ChronoUnit.SECONDS);
            Instant end = made.plus(Duration.ofDays(1));
            String name =
                    "/identity/client/apiSession/login/apiSessionCertificate/" + new TimeOrderedIds(() -> made).next();
            PeerQuery marked = dialer(
                    world, AlternativeNames.of(new SpiffeId("test", name + Verification.SESSION_CERTIFICATE_MARK)));

            assertThat(find(world, marked, () -> true, end.minusMillis(1)))
                    .map(VerifiedPeer::identityId)
                    .contains("client");
            assertThat(find(world, marked, () -> true, end)).isEmpty();
            assertThat(find(world, dialer(world, AlternativeNames.of(new SpiffeId("test", name))), () -> true))
                    .isEmpty();
            get(world.sessions
                    .revocations()
                    .revoke(Revocation.Type.API_SESSION, "login", Map.of(), Proposal.Author.CONTROLLER));
            assertThat(find(world, marked, () -> true)).isEmpty();
        }
    }

    @Test
    void aClientWithoutProofExcusesNoOther() {
        try (SessionWorld world = new SessionWorld(Duration.ofMinutes(30))) {
            world.aServiceNetwork("");
            world.put(Samples.put(Samples.unverified(Samples.service("open", "services"))));
            world.certificateFor("client");

            for (boolean hosts : List.of(false, true)) {
                assertThat(find(world, new PeerQuery("service", hosts, List.of()), () -> true))
                        .isEmpty();
                assertThat(find(world, new PeerQuery("open", hosts, List.of()), () -> true))
                        .contains(PeerQuery.ANYONE);
            }
        }
    }

    private static PeerQuery dialer(SessionWorld world, AlternativeNames names) {
        X509Certificate leaf = world.intermediate.issueClient(
                CertificateSubject.of("peer", KeyPairs.p256().getPublic(), names), Duration.ofDays(2));
        return new PeerQuery("service", false, List.of(leaf));
    }

    private static Optional<VerifiedPeer> find(SessionWorld world, PeerQuery query, BooleanSupplier catchUp) {
        return find(world, query, catchUp, Instant.now());
    }

    private static Optional<VerifiedPeer> find(
            SessionWorld world, PeerQuery query, BooleanSupplier catchUp, Instant now) {
        return get(new PeerLookup(
                        world.model,
                        world.authority,
                        world.sessions.peers().vouchers(),
                        new BoundedWork(Runnable::run, 2, "peer verification"),
                        () -> CompletableFuture.completedStage(catchUp.getAsBoolean()),
                        () -> false,
                        () -> now)
                .find(ASKER, query));
    }

    private static Authenticator createdAt(Authenticator key, Instant time) {
        return new Authenticator(key.id(), Entity.Meta.created(time, Map.of()), key.identityId(), key.credential());
    }
}
