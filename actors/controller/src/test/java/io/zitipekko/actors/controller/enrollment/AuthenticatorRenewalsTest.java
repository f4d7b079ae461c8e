package io.zitipekko.actors.controller.enrollment;

import static io.zitipekko.actors.controller.enrollment.EnrollmentAssertions.SOURCE;
import static io.zitipekko.actors.controller.enrollment.EnrollmentAssertions.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.actors.controller.enrollment.EnrollmentException.Code;
import io.zitipekko.actors.controller.login.CertificateLogin;
import io.zitipekko.actors.controller.login.LoginCheck;
import io.zitipekko.actors.controller.login.NetworkCa;
import io.zitipekko.actors.controller.session.SessionWorld;
import io.zitipekko.actors.controller.work.BoundedWork;
import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Samples;
import io.zitipekko.actors.model.entity.Authenticator;
import io.zitipekko.actors.model.id.AuthenticatorId;
import io.zitipekko.actors.model.type.Authenticators;
import io.zitipekko.transport.identity.pem.Pem;
import io.zitipekko.transport.identity.trust.PresentedCertificates;
import io.zitipekko.transport.pki.AlternativeNames;
import io.zitipekko.transport.pki.CertificateAuthority;
import io.zitipekko.transport.pki.CertificateSubject;
import io.zitipekko.transport.pki.Csr;
import io.zitipekko.transport.pki.KeyPairs;
import java.security.KeyPair;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Renewals by controllers whose signing authorities end soon. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class AuthenticatorRenewalsTest {
    private SessionWorld world;
    private CertificateAuthority endsFirst;
    private CertificateAuthority endsSecond;

    private KeyPair keys;
    private String id;
    private int count;

    @BeforeAll
    void start() {
        world = new SessionWorld(Duration.ofMinutes(30));
        endsFirst = signer(Duration.ofDays(20));
        endsSecond = signer(Duration.ofDays(25));
    }

    @AfterAll
    void stop() {
        world.close();
    }

    @BeforeEach
    void identity() {
        keys = KeyPairs.p256();
        id = "renewing-" + count++;
        world.put(Samples.put(Samples.identity(id)));
    }

    private CertificateAuthority signer(Duration lifetime) {
        return world.root.issueIntermediate(
                CertificateSubject.commonName("signing"), KeyPairs.p256(), "test", 0, lifetime);
    }

    /** The renewals of a controller that signs with this authority. */
    private AuthenticatorRenewals by(CertificateAuthority signer) {
        return new AuthenticatorRenewals(
                world.model,
                new NetworkCa("test", List.of(world.root.certificate()), signer, List.of()),
                world.sessions.passwords(),
                world.sessions.identities(),
                new BoundedWork(Runnable::run, 1, "signing"),
                Clock.systemUTC());
    }

    private PresentedCertificates certificateOf(CertificateAuthority signer) {
        X509Certificate leaf = signer.issueClient(
                CertificateSubject.of(id, keys.getPublic(), AlternativeNames.NONE), Duration.ofDays(365));
        PresentedCertificates presented = new PresentedCertificates(signer.presented(leaf));
        world.authenticatorOf(id, presented);
        return presented;
    }

    private Authenticator authenticator() {
        return world.model
                .view()
                .get(Authenticators.TYPE, new AuthenticatorId("cert-" + id))
                .orElseThrow();
    }

    private PresentedCertificates renewed(CertificateAuthority signer, PresentedCertificates old, KeyPair with) {
        String csr = Csr.create(CertificateSubject.commonName(id), AlternativeNames.NONE, with)
                .pem();
        return new PresentedCertificates(
                Pem.certificates(SessionWorld.get(by(signer).extend(authenticator(), old, csr, SOURCE))
                        .clientCertPem()));
    }

    private static Instant end(PresentedCertificates presented) {
        return presented.chain().get(0).getNotAfter().toInstant();
    }

    private static PresentedCertificates grown(PresentedCertificates presented, int copies) {
        List<X509Certificate> chain = new ArrayList<>(presented.chain());
        chain.addAll(Collections.nCopies(copies, chain.getLast()));
        return new PresentedCertificates(chain);
    }

    private boolean isAskedToRenew() {
        // The writer takes proposals in order.
        world.put(Samples.put(Samples.identity("after-" + count++)));
        return ((Authenticator.Certificate) authenticator().credential()).extendRequest() != null;
    }

    @Test
    void aClientWhoseChainKeepsGrowingIsAskedOnceToRenewAndGetsTheLeafAlone() {
        PresentedCertificates old = certificateOf(endsFirst);
        GrowingChains chains = by(endsFirst).growingChains();
        chains.notice(grown(old, GrowingChains.MAX_COPIES));
        assertThat(isAskedToRenew()).isFalse();

        chains.notice(grown(old, GrowingChains.MAX_COPIES + 1));
        assertThat(isAskedToRenew()).isTrue();
        PresentedCertificates fresh = renewed(endsFirst, old, keys);
        assertThat(fresh.chain()).hasSize(1);

        SessionWorld.get(by(endsFirst).verify(authenticator(), Pem.write(fresh.chain()), SOURCE));
        chains.notice(new PresentedCertificates(fresh.chain(), 100));
        assertThat(isAskedToRenew()).as("its process still has the copies").isFalse();
    }

    /** Makes the renewed certificate the current one. */
    private PresentedCertificates confirmed(CertificateAuthority signer, PresentedCertificates presented) {
        PresentedCertificates fresh = renewed(signer, presented, keys);
        SessionWorld.get(by(signer).verify(authenticator(), Pem.write(fresh.chain()), SOURCE));
        return fresh;
    }

    @Test
    void aControllerWhoseIntermediateTheClientLacksGivesTheWholeChainAndAsksAgain() {
        PresentedCertificates old = certificateOf(endsFirst);
        by(endsFirst).growingChains().notice(grown(old, 100));
        assertThat(isAskedToRenew()).isTrue();

        PresentedCertificates whole = confirmed(endsSecond, old);
        assertThat(whole.chain()).contains(endsSecond.certificate());

        by(endsFirst).growingChains().notice(grown(whole, 100));
        assertThat(isAskedToRenew()).isTrue();
        assertThat(confirmed(endsSecond, whole).chain()).hasSize(1);
    }

    @Test
    void afterARestartTheLeafAloneLogsInAtAnotherControllerAndGetsItsWholeChain() {
        PresentedCertificates old = certificateOf(endsFirst);
        by(endsFirst).growingChains().notice(grown(old, 100));
        assertThat(isAskedToRenew()).isTrue();
        PresentedCertificates alone = confirmed(endsFirst, old);

        LoginCheck login = new CertificateLogin(
                        new NetworkCa("test", List.of(world.root.certificate()), endsSecond, List.of()))
                .check(alone, world.model.view(), Instant.now());

        assertThat(alone.chain()).hasSize(1);
        assertThat(login)
                .isInstanceOfSatisfying(
                        LoginCheck.Passed.class,
                        passed -> assertThat(passed.improperChain()).isTrue());
        assertThat(confirmed(endsSecond, alone).chain()).contains(endsSecond.certificate());
    }

    @Test
    void aCertificateThatEndsWithTheAuthorityIsNotRenewed() {
        PresentedCertificates old = certificateOf(endsFirst);

        assertRefused(() -> renewed(endsFirst, old, keys), Code.CAN_NOT_UPDATE_AUTHENTICATOR);
    }

    @Test
    void controllersWithDifferentAuthoritiesRenewOnlyForALongerTime() {
        PresentedCertificates old = certificateOf(endsFirst);

        PresentedCertificates longer = renewed(endsSecond, old, keys);

        assertThat(end(longer)).isEqualTo(endsSecond.certificate().getNotAfter().toInstant());
        SessionWorld.get(by(endsFirst).verify(authenticator(), Pem.write(longer.chain()), SOURCE));
        assertRefused(() -> renewed(endsFirst, longer, keys), Code.CAN_NOT_UPDATE_AUTHENTICATOR);
        assertRefused(() -> renewed(endsSecond, longer, keys), Code.CAN_NOT_UPDATE_AUTHENTICATOR);
        assertThat(end(renewed(world.intermediate, longer, keys)))
                .isAfter(Instant.now().plus(Duration.ofDays(364)));
    }

    @Test
    void aNewKeyIsCertifiedUntilTheAuthorityEnds() {
        PresentedCertificates old = certificateOf(endsFirst);

        assertThat(end(renewed(endsFirst, old, KeyPairs.p256()))).isEqualTo(end(old));
    }

    @Test
    void aProgramWithoutTheIntermediatesGetsThem() {
        PresentedCertificates whole = certificateOf(endsFirst);
        PresentedCertificates leaf = new PresentedCertificates(whole.chain().subList(0, 1));

        assertThat(renewed(endsFirst, leaf, keys).chain()).hasSameSizeAs(whole.chain());
    }

    @Test
    void anAdministratorsRequestIsFulfilledOnce() {
        PresentedCertificates old = certificateOf(endsFirst);
        Authenticator before = authenticator();
        Authenticator.Certificate certificate = (Authenticator.Certificate) before.credential();
        world.put(new Change.Put<>(
                Authenticators.TYPE,
                new Authenticator(
                        before.id(),
                        before.meta(),
                        before.identityId(),
                        certificate.withExtendRequest(new Authenticator.ExtendRequest(Instant.now(), false))),
                before));

        PresentedCertificates fresh = renewed(endsFirst, old, keys);

        SessionWorld.get(by(endsFirst).verify(authenticator(), Pem.write(fresh.chain()), SOURCE));
        assertRefused(() -> renewed(endsFirst, fresh, keys), Code.CAN_NOT_UPDATE_AUTHENTICATOR);
    }
}
