package io.zitipekko.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.zitipekko.actors.controller.login.NetworkCa;
import io.zitipekko.actors.controller.session.token.TokenSessions;
import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Samples;
import io.zitipekko.actors.model.entity.AuthPolicy;
import io.zitipekko.actors.model.id.ApiSessionId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.type.AuthPolicies;
import io.zitipekko.actors.model.type.Revocations;
import io.zitipekko.actors.model.writer.InMemoryModel;
import io.zitipekko.actors.token.SignedTokens;
import io.zitipekko.actors.token.SigningKey;
import io.zitipekko.actors.token.TrustedKeys;
import io.zitipekko.actors.token.oidc.OidcClaims;
import io.zitipekko.actors.token.oidc.OidcClaimsBuilder;
import io.zitipekko.actors.token.oidc.OidcTokens;
import io.zitipekko.transport.http.BadMessageException;
import io.zitipekko.transport.identity.Fingerprint;
import io.zitipekko.transport.identity.TestPki;
import io.zitipekko.transport.identity.trust.PresentedCertificates;
import io.zitipekko.transport.pki.AlternativeNames;
import io.zitipekko.transport.pki.CertificateSubject;
import io.zitipekko.transport.pki.KeyPairs;
import java.security.KeyPair;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class DevicePassTest {
    private static final IdentityId LAPTOP = new IdentityId("laptop");
    private static final TestPki PKI = new TestPki("network");

    private final InMemoryModel model = InMemoryModel.create();
    private final KeyPair keys = KeyPairs.p256();
    private final X509Certificate leaf = PKI.intermediate.issueClient(
            CertificateSubject.of("laptop", keys.getPublic(), AlternativeNames.NONE), Duration.ofDays(1));
    private final PresentedCertificates presented = new PresentedCertificates(PKI.intermediate.presented(leaf));
    private final SigningKey key = SigningKey.of(leaf, keys.getPrivate());
    private Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
    private final Clock clock = ((InstantSource) () -> now).withZone(ZoneOffset.UTC);
    private final OidcTokens tokens = new OidcTokens(new SignedTokens(() -> key, TrustedKeys.only(() -> key), clock));
    private final TokenSessions sessions = new TokenSessions(
            model,
            tokens,
            new NetworkCa("network", List.of(PKI.root.certificate()), PKI.intermediate, List.of()),
            clock);

    @BeforeEach
    void theLaptopExists() {
        commit(Samples.put(Samples.identity("laptop")));
    }

    private void commit(Change change) {
        model.propose(Samples.proposal(change)).toCompletableFuture().join();
    }

    private DevicePass pass(List<Fingerprint> boundTo, PresentedCertificates shown) throws BadMessageException {
        OidcClaims claims = OidcClaimsBuilder.builder()
                .type(OidcClaims.Type.ACCESS)
                .tokenId("token")
                .issuer("https://controller/oidc")
                .identityId(LAPTOP)
                .apiSessionId(new ApiSessionId("session"))
                .clientId("native")
                .authTime(now)
                .issuedAt(now)
                .expiresAt(now.plusSeconds(60))
                .methods(List.of("cert"))
                .certFingerprints(boundTo)
                .build();
        return DevicePass.of("wiki", tokens.sign(claims), shown, sessions);
    }

    private DevicePass pass() throws BadMessageException {
        return pass(List.of(Fingerprint.of(leaf)), presented);
    }

    private void demandTotp() {
        AuthPolicy usual =
                model.view().get(AuthPolicies.TYPE, AuthPolicies.DEFAULT).orElseThrow();
        commit(Samples.replace(
                AuthPolicies.TYPE, usual, usual.withSecondary(new AuthPolicy.SecondFactors(true, null))));
    }

    @Test
    void itIsForOneAppAndOneLogin() throws BadMessageException {
        DevicePass pass = pass();

        assertThat(List.of(pass.isFor("wiki"), pass.isFor("payroll"))).containsExactly(true, false);
        assertThat(pass.device()).isEqualTo(LAPTOP);
        assertThat(pass.session()).isEqualTo(new ApiSessionId("session"));
    }

    @Test
    void aTokenAloneIsTooLittle() {
        assertThatThrownBy(() -> pass(List.of(), presented)).hasMessageContaining("not bound to a certificate");
        assertThatThrownBy(() -> pass(List.of(Fingerprint.of(leaf)), new PresentedCertificates(List.of())))
                .hasMessageContaining("did not present");
    }

    @Test
    void itOutlastsItsTokenWhileItIsInUseButNotASecondFactorThatItLacks() throws BadMessageException {
        DevicePass pass = pass();

        for (int i = 0; i < 3; i++) {
            now = now.plusSeconds(40);
            assertThat(pass.current()).isPresent();
        }
        demandTotp();
        // As if its login had come just after the revocation that the new policy brings.
        model.view().all(Revocations.TYPE).forEach(each -> commit(new Change.Delete(Revocations.TYPE, each.id())));

        assertThat(pass.current()).isEmpty();
        assertThatThrownBy(this::pass).hasMessageContaining("lacks a second factor");
    }
}
