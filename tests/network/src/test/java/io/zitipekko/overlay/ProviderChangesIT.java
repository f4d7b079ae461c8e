package io.zitipekko.overlay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.provider.TotpApp;
import io.zitipekko.sdk.ZitiContext;
import io.zitipekko.sdk.enroll.Enrollment;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/** What {@code sso update} and {@code sso remove} do to open connections and to revocations. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class ProviderChangesIT {
    private WebNetwork net;

    @BeforeAll
    void start() throws IOException {
        net = new WebNetwork("{}");
        net.expose("wiki", "--allow", "group:staff", "--verified=false");
    }

    @AfterAll
    void stop() throws IOException {
        net.close();
    }

    private OverlayCircuit openFromNewDevice(String user) throws IOException {
        String jwt = net.data(net.browser(), "POST", "devices", "{}", net.portalSession(user, "staff"))
                .path("jwt")
                .asText();
        ZitiContext device = net.overlay.connect(Enrollment.withOneTimeToken(jwt));
        return await().atMost(MiniOverlay.PATIENCE)
                .ignoreExceptions()
                .until(() -> net.overlay.open(device, "wiki"), OverlayCircuit::isOpen);
    }

    @Test
    @Order(0)
    void aNewRuleOnWhoMayJoinSaysThatOthersAreLoggedOut() {
        assertThat(net.cli.run("sso", "update", "company", "--domain", "example.com"))
                .contains("Who may join", "are logged out");
        assertThat(net.cli.run("sso", "update", "company", "--anyone")).doesNotContain("logged out");
    }

    @Test
    @Order(1)
    void aPolicyWithTotpClosesEarlierDevicesAndBrowsersAndTellsBrowsersWhy() throws IOException {
        WebClient browser = net.visitor("wiki", "ann");
        net.cli.run(
                "edge",
                "create",
                "auth-policy",
                "mfa",
                "--primary-cert-allowed",
                "--primary-ext-jwt-allowed",
                "--secondary-req-totp");
        try (OverlayCircuit circuit = openFromNewDevice("ann");
                WebClient.Connection socket = net.webSocket(browser, "wiki")) {
            net.cli.run("sso", "update", "company", "--auth-policy", "mfa");

            socket.awaitEnd();
            await().until(() -> !circuit.isOpen());
        }
        assertThat(browser.send(
                                "POST",
                                net.portal() + "/portal/data/apps/wiki/login",
                                "{}",
                                net.portalSession("ann", "staff"),
                                "Content-Type: application/json",
                                "Sec-Fetch-Site: same-origin")
                        .body())
                .contains("demands a TOTP code");
        WebClient withCode = net.browser();
        String session = net.portalSession(withCode, "ann", "staff");
        JsonNode setup = net.data(withCode, "POST", "totp/setup", "{}", session);
        String code = WebNetwork.JSON
                .createObjectNode()
                .put("id", setup.path("id").asText())
                .put(
                        "code",
                        new TotpApp(setup.path("secret").asText())
                                .code(net.overlay.clock().instant()))
                .toString();
        String passed = "Authorization: Bearer "
                + net.data(withCode, "POST", "totp", code, session)
                        .path("token")
                        .asText();
        net.data(withCode, "POST", "apps/wiki/login", "{}", passed);
        assertThat(withCode.navigate(net.origin("wiki") + "/").status()).isEqualTo(200);

        net.cli.run("sso", "update", "company", "--auth-policy", "Default");
        assertThat(browser.get(net.origin("wiki") + "/").status()).isEqualTo(401);
    }

    @Test
    @Order(2)
    void connectionsCloseWhenTheEndOfAShortenedPeriodArrives() throws IOException {
        try (OverlayCircuit circuit = openFromNewDevice("bob");
                WebClient.Connection socket = net.webSocket(net.visitor("wiki", "bob"), "wiki")) {
            net.cli.run("sso", "update", "company", "--login-period", "4m");
            WebNetwork.assertEchoes(socket);
            assertThat(circuit.isOpen()).isTrue();

            net.overlay.clock().advance(Duration.ofMinutes(4));

            socket.awaitEnd();
            await().until(() -> !circuit.isOpen());
        }
    }

    @Test
    @Order(3)
    void aRevocationCanBeSeenAndUndoneAfterItsProviderIsGone() throws IOException {
        net.portalSession("cem");
        net.cli.run("revoke", "person:cem@example.com");

        assertThat(net.cli.refusal("sso", "remove", "company")).contains("a new id", "Revocations hold");
        assertThat(net.cli.attempt("sso", "remove", "company", "--with-people").out())
                .contains("a new id", "Revocations hold")
                .contains("Revoked accounts at its issuer: 1");

        assertThat(net.cli.attempt("list", "revoked-accounts").out()).contains("cem@example.com");
        assertThat(net.cli.attempt("revoke", "--undo", "cem@example.com").out()).contains("Undid");
        assertThat(net.cli.attempt("list", "revoked-accounts").out()).doesNotContain("cem");
    }
}
