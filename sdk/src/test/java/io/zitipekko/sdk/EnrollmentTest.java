package io.zitipekko.sdk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.zitipekko.sdk.auth.Credentials;
import io.zitipekko.sdk.enroll.Enrollment;
import io.zitipekko.sdk.enroll.NetworkUrl;
import io.zitipekko.transport.identity.Identity;
import io.zitipekko.transport.identity.RootPins;
import io.zitipekko.transport.identity.SpiffeId;
import io.zitipekko.transport.pki.KeyPairs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.PrivateKey;
import java.time.Instant;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EnrollmentTest {
    private final Instant later = Instant.now().plusSeconds(600);

    private final TestKeys keys = new TestKeys(TestKeys.LOCALHOST.with(SpiffeId.controller("test.domain", "ctrl1")));
    private FakeController controller;

    @BeforeEach
    void start() throws Exception {
        controller = new FakeController(keys);
    }

    @AfterEach
    void stop() {
        controller.close();
    }

    @Test
    void aOneTimeTokenBecomesAnIdentityFileForItsOwnerOnly(@TempDir Path folder) throws Exception {
        String token = controller.enrollmentToken("ott", keys.serverKeys.getPrivate(), later);
        Path file = folder.resolve("id.json");

        Enrollment.withOneTimeToken(token).write(file);

        ZitiIdentityFile read = ZitiIdentityFile.read(file);
        Identity identity = Identity.load(read.identityConfig().orElseThrow());
        assertThat(identity.token()).isEqualTo("client-id");
        assertThat(identity.anchors().certificates()).containsExactly(keys.authority.certificate());
        assertThat(read.controllers().get(0)).hasToString(controller.uri() + "/edge/client/v1");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
    }

    @Test
    void aUsedOneTimeTokenIsRefusedWithAdvice() throws Exception {
        String token = controller.enrollmentToken("ott", keys.serverKeys.getPrivate(), later);
        controller.isEnrolled = true;

        assertThatThrownBy(() -> Enrollment.withOneTimeToken(token)).hasMessageContaining("Request a new one");
    }

    @Test
    void aPasswordEnrollmentKeepsNoPassword() throws Exception {
        String token = controller.enrollmentToken("updb", keys.serverKeys.getPrivate(), later);

        ZitiIdentityFile file = Enrollment.withPassword(token, new Credentials.Password("me", "secret"));

        assertThat(file.identityConfig()).isEmpty();
        assertThat(file.toJson()).doesNotContain("secret").contains("ca");
    }

    @Test
    void refusesATokenThatTheControllerDidNotSign() throws Exception {
        String forged = controller.enrollmentToken("ott", KeyPairs.p256().getPrivate(), later);

        assertThatThrownBy(() -> Enrollment.withOneTimeToken(forged)).hasMessageContaining("is not signed by");
        assertThat(controller.requests).isEmpty();
    }

    @Test
    void eachWayToJoinNamesAProxyIfNoNodeHasAnswered() throws Exception {
        try (FakeController proxy = new FakeController(new TestKeys())) {
            String token = proxy.enrollmentToken("ott", keys.serverKeys.getPrivate(), later);

            assertThatThrownBy(() -> Enrollment.withOneTimeToken(token)).hasMessageContaining("reverse proxy");
            assertThatThrownBy(NetworkUrl.pinned(proxy.uri(), keys.authority.chain())::networkToken)
                    .hasMessageContaining("reverse proxy");
            assertThatThrownBy(NetworkUrl.parse(proxy.uri().toString())::networkToken)
                    .hasMessageContainingAll("reverse proxy", "SSL_CERT_FILE");
        }
    }

    @Test
    void aTokenOfAnotherControllerUnderTheSameRootEnrolls() throws Exception {
        RootPins roots = RootPins.of(keys.authority.chain());
        PrivateKey other = KeyPairs.p256().getPrivate();
        String old = controller.enrollmentToken("ott", other, Instant.now().minusSeconds(1), roots);

        ZitiIdentityFile file = Enrollment.withOneTimeToken(controller.enrollmentToken("ott", other, later, roots));

        assertThat(file.trust().certificates()).containsExactly(keys.authority.certificate());
        assertThatThrownBy(() -> Enrollment.withOneTimeToken(old))
                .hasMessageContainingAll("has expired", "this machine's clock shows");
    }

    @Test
    void aRouterWithTheHostNameOfTheControllerDoesNotGetTheToken() throws Exception {
        TestKeys routerKeys = new TestKeys();
        try (FakeController router = new FakeController(routerKeys)) {
            String token = router.enrollmentToken(
                    "ott", KeyPairs.p256().getPrivate(), later, RootPins.of(routerKeys.authority.chain()));

            assertThatThrownBy(() -> Enrollment.withOneTimeToken(token)).hasMessageContaining("is not signed by");

            assertThat(router.requests).isNotEmpty().noneMatch(request -> request.contains("enroll"));
        }
    }

    @Test
    void aServerThatOnlyOffersThePinnedRootDoesNotGetTheToken() throws Exception {
        TestKeys network = new TestKeys();
        String token = controller.enrollmentToken(
                "ott", network.serverKeys.getPrivate(), later, RootPins.of(network.authority.chain()));

        assertThatThrownBy(() -> Enrollment.withOneTimeToken(token)).hasMessageContaining("is not signed by");
        controller.furtherAuthorities = network.authority.chain();
        assertThatThrownBy(() -> Enrollment.withOneTimeToken(token)).hasMessageContaining("is not signed by");

        assertThat(controller.requests).isNotEmpty().noneMatch(request -> request.contains("enroll"));
    }

    @Test
    void aUrlWithTheRightPinLeadsToTheTokenOfTheNetwork() {
        String url = NetworkUrl.pinned(controller.uri(), keys.authority.chain()).toString();

        assertThat(NetworkUrl.parse(" " + url.replace("#", "/#") + "\n").networkToken())
                .isEqualTo("of the network");
        assertThatThrownBy(() -> NetworkUrl.parse(url.substring(0, url.length() - 1)))
                .hasMessageContaining("pin in the network's URL is incomplete");
    }

    @Test
    void aUrlLeadsNowhereUnlessItsPinOrTheSystemVerifiesTheServer() {
        TestKeys network = new TestKeys();
        controller.furtherAuthorities = network.authority.chain();

        assertThatThrownBy(NetworkUrl.pinned(controller.uri(), network.authority.chain())::networkToken)
                .hasMessageContaining("under the pinned CA");
        assertThatThrownBy(NetworkUrl.parse(controller.uri().toString())::networkToken)
                .hasMessageContainingAll("no certificate that this machine trusts", "#ca=PIN");
        assertThat(controller.requests).noneMatch(request -> request.contains("network-jwts"));
    }

    /** The connections fetch the CA bundle, verify the server, and fetch the token. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void aHandshakeThatTheServerClosesIsRetried(int closed) throws IOException {
        try (ImpatientRelay relay = new ImpatientRelay(controller.uri(), number -> number == closed)) {
            assertThat(NetworkUrl.pinned(relay.uri(), keys.authority.chain()).networkToken())
                    .isEqualTo("of the network");
        }
    }

    @Test
    void aClosedHandshakeIsNotBlamedOnTheCertificate() throws IOException {
        try (ImpatientRelay relay = new ImpatientRelay(controller.uri(), number -> number > 1)) {
            assertThatThrownBy(NetworkUrl.pinned(relay.uri(), keys.authority.chain())::networkToken)
                    .hasMessageContainingAll("cannot be reached", "closed the connection");
            assertThatThrownBy(NetworkUrl.parse(relay.uri().toString())::networkToken)
                    .hasMessageContainingAll("cannot be reached", "closed the connection");
        }
    }

    @Test
    void anExpiredTokenIsRefused() throws Exception {
        String old = controller.enrollmentToken(
                "ott", keys.serverKeys.getPrivate(), Instant.now().minusSeconds(1));

        assertThatThrownBy(() -> Enrollment.withOneTimeToken(old))
                .hasMessageContainingAll("has expired", "this machine's clock shows");
        assertThat(controller.requests).isEmpty();
    }

    @Test
    void explainsOtherTokensAndOtherText() throws Exception {
        String router = controller.enrollmentToken("erott", keys.serverKeys.getPrivate(), later);

        assertThatThrownBy(() -> Enrollment.withOneTimeToken(router)).hasMessageContaining("'erott' (expected: 'ott')");
        assertThatThrownBy(() -> Enrollment.withOneTimeToken("nonsense")).hasMessageContaining("not a signed JWT");
    }

    @Test
    void whomAThirdPartyVouchesForGetsACertificateOrNone() throws Exception {
        String network = controller.enrollmentToken("network", keys.serverKeys.getPrivate(), null);

        ZitiIdentityFile certified = Enrollment.withExternalToken(network, FakeControllerOidc.SECOND_TOKEN, true);
        ZitiIdentityFile other = Enrollment.withExternalToken(network, FakeControllerOidc.SECOND_TOKEN, false);

        assertThat(Identity.load(certified.identityConfig().orElseThrow()).clientChain())
                .hasSize(1);
        assertThat(other.identityConfig()).isEmpty();
        assertThat(other.trust().certificates()).containsExactly(keys.authority.certificate());
        assertThatThrownBy(() -> Enrollment.withExternalToken(network, "another", true))
                .hasMessageContaining("nobody vouches");
    }

    /** An administrator has created it, or its owner has enrolled another device. */
    @Test
    void anIdentityThatExistsGetsAFileForLogInsByToken() throws Exception {
        controller.isEnrolled = true;
        String network = controller.enrollmentToken("network", keys.serverKeys.getPrivate(), null);

        ZitiIdentityFile file = Enrollment.withExternalToken(network, FakeControllerOidc.SECOND_TOKEN, false);

        assertThat(file.identityConfig()).isEmpty();
        assertThat(file.controllers().get(0)).hasToString(controller.uri() + "/edge/client/v1");
        assertThat(file.trust().certificates()).containsExactly(keys.authority.certificate());
        assertThatThrownBy(() -> Enrollment.withExternalToken(network, FakeControllerOidc.SECOND_TOKEN, true))
                .hasMessageContaining("ALREADY_ENROLLED")
                .hasMessageContaining("--no-cert")
                .hasMessageContaining("edge create enrollment ott");
    }

    @Test
    void onlyTokensWithoutASecretMayLastForEver() throws Exception {
        String token = controller.enrollmentToken("ott", keys.serverKeys.getPrivate(), null);

        assertThatThrownBy(() -> Enrollment.withOneTimeToken(token)).hasMessageContaining("has expired");
    }
}
