package io.zitipekko.transport.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.zitipekko.transport.identity.TrustAnchors;
import io.zitipekko.transport.pki.AlternativeNames;
import io.zitipekko.transport.pki.CertificateAuthority;
import io.zitipekko.transport.pki.CertificateSubject;
import io.zitipekko.transport.pki.KeyPairs;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ServerMismatchTest {
    private static final Duration MONTH = Duration.ofDays(30);
    private static final List<String> OF_NODE = List.of("spiffe://example.com/controller/ctrl1");

    private final CertificateAuthority own = root("root");

    private static CertificateAuthority root(String name) {
        return CertificateAuthority.selfSignedRoot(
                CertificateSubject.commonName(name), KeyPairs.p256(), "example.com", MONTH);
    }

    private static X509Certificate leaf(CertificateAuthority issuer, List<String> uris) {
        AlternativeNames names = new AlternativeNames(List.of("ziti.example.com"), List.of(), uris, List.of());
        return issuer.issueServer(
                CertificateSubject.of("server", KeyPairs.p256().getPublic(), names), MONTH);
    }

    private Throwable refusal(X509Certificate leaf, Instant now) {
        return catchThrowable(
                () -> new ServerVerification(TrustAnchors.of(own.chain()), Clock.fixed(now, ZoneOffset.UTC))
                        .checkServer(new X509Certificate[] {leaf}, "ziti.example.com"));
    }

    @Test
    void aServerThatIsNoNodeMayBeAProxyAPortalOrAnotherProgram() {
        X509Certificate leaf = leaf(root("proxy"), List.of());

        assertThat(refusal(leaf, Instant.now()))
                .hasMessageContainingAll("reverse proxy", "captive portal", "check the port")
                .hasMessageNotContainingAny("reinstalled", "clock");
        assertThat(ServerMismatch.of(leaf, Instant.now())).isEqualTo(ServerMismatch.OTHER_PROGRAM);
    }

    /** A reinstalled server has the names of its old CAs. */
    @ParameterizedTest
    @ValueSource(strings = {"root", "another root"})
    void aNodeUnderOtherKeysWasReinstalledOrIsOfAnotherNetwork(String name) {
        X509Certificate leaf = leaf(root(name), OF_NODE);

        assertThat(refusal(leaf, Instant.now()))
                .hasMessageContainingAll("reinstalled", "another network")
                .hasMessageNotContainingAny("proxy", "clock");
        assertThat(ServerMismatch.of(leaf, Instant.now())).isEqualTo(ServerMismatch.OTHER_NETWORK);
    }

    @ParameterizedTest
    @ValueSource(ints = {-60, 60})
    void theOwnServerAtAWrongTimeNamesTheClock(int days) {
        X509Certificate leaf = leaf(own, OF_NODE);
        Instant now = Instant.now().plus(Duration.ofDays(days));

        assertThat(refusal(leaf, now))
                .hasMessageContainingAll(
                        "correct the clock", "it is " + LocalDate.ofInstant(now, ZoneOffset.UTC), "renewed")
                .hasMessageNotContainingAny("proxy", "reinstalled");
        assertThat(ServerMismatch.of(leaf, now)).isEqualTo(ServerMismatch.DATES);
    }
}
