package io.zitipekko.overlay;

import static io.zitipekko.overlay.MiniOverlay.CLIENT_ROUTER;
import static io.zitipekko.overlay.MiniOverlay.ECHO;
import static io.zitipekko.overlay.MiniOverlay.HOST_ROUTER;
import static io.zitipekko.overlay.MiniOverlay.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.zitipekko.local.NetworkHome;
import io.zitipekko.sdk.TunnelerView;
import io.zitipekko.sdk.ZitiContext;
import io.zitipekko.sdk.ZitiIdentityFile;
import io.zitipekko.sdk.ZitiOptions;
import io.zitipekko.sdk.login.LoginKind;
import io.zitipekko.sdk.login.LoginOptions;
import io.zitipekko.transport.address.FreePorts;
import io.zitipekko.transport.resume.Lost;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Routers end grants while no controller runs. {@code GrantExpiryTest} has the times, the clocks and a model that lags. */
@Timeout(value = 5, unit = TimeUnit.MINUTES)
@Tag("slow")
final class GrantsAtRoutersIT {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
    private static final int PROXY = FreePorts.neighbors(1);
    private static final ZitiOptions RESUMING = ZitiOptions.DEFAULTS.withResumeTimeout(Duration.ofHours(1));
    private static final Duration GRANTED = Duration.ofMinutes(10);

    private final MiniOverlay overlay = MiniOverlay.start(
            2,
            false,
            home -> VerifiedConnectionsIT.addTunneler(
                    home, CLIENT_ROUTER, "mode: proxy\n      services: ['plain:" + PROXY + "']"));

    @AfterEach
    void stop() {
        overlay.close();
    }

    private JsonNode grant(String identityId, String service) {
        return overlay.management()
                .create(
                        "grants",
                        JSON.createObjectNode()
                                .put("identityId", identityId)
                                .put("serviceId", overlay.management().resolve("services", service))
                                .put("reason", "test")
                                .put("durationSeconds", GRANTED.toSeconds()));
    }

    private OverlayCircuit echoing(ZitiIdentityFile client, ZitiOptions options) {
        ZitiContext ziti = overlay.connect(client, options);
        OverlayCircuit circuit =
                await().atMost(PATIENCE).ignoreExceptions().until(() -> overlay.open(ziti, ECHO), _ -> true);
        circuit.assertEchoes("before");
        return circuit;
    }

    private ZitiIdentityFile holder(String name, String... attributes) {
        ZitiIdentityFile identity = overlay.network().enrollIdentity(name, attributes);
        grant(overlay.identityId(name), ECHO);
        return identity;
    }

    private String routerId(int router) {
        return overlay.management().resolveRouter("name:" + NetworkHome.routerName(router));
    }

    private static void assertEnds(Socket socket) throws IOException {
        socket.setSoTimeout((int) PATIENCE.toMillis());
        try {
            assertThat(socket.getInputStream().read()).isEqualTo(-1);
        } catch (SocketException reset) {
            assertThat(reset).hasMessageContaining("reset");
        }
    }

    @Test
    void theEndClosesBothEndsOfWhatNothingElseAllows() throws IOException {
        ZitiIdentityFile early = holder("early");
        // It learns of that grant from a snapshot, and of the others from changes.
        overlay.network().stopRouter(CLIENT_ROUTER);
        overlay.network().startRouter(CLIENT_ROUTER);
        overlay.network().awaitMesh();
        ZitiContext host = overlay.connect(overlay.network().enrollIdentity("host", "hosts"), RESUMING);
        overlay.hostEcho(host, ECHO);
        OverlayCircuit resumable = echoing(early, RESUMING);
        OverlayCircuit legacy = echoing(
                holder("legacy"), ZitiOptions.DEFAULTS.withLogin(LoginOptions.DEFAULTS.withKind(LoginKind.LEGACY)));
        OverlayCircuit allowed = echoing(holder("allowed", "clients"), RESUMING);
        ZitiIdentityFile extending = overlay.network().enrollIdentity("extended");
        String extension =
                grant(overlay.identityId("extended"), ECHO).path("id").asText();
        OverlayCircuit extended = echoing(extending, RESUMING);
        overlay.management()
                .call(
                        "POST",
                        "/grants/" + extension + "/extend",
                        JSON.createObjectNode().put("durationSeconds", 3600));

        try (ServerSocket server = new ServerSocket(0, 50, LOOPBACK)) {
            server.setSoTimeout((int) PATIENCE.toMillis());
            overlay.management()
                    .create(
                            "terminators",
                            JSON.createObjectNode()
                                    .put("service", overlay.network().createService("plain", false))
                                    .put("router", routerId(HOST_ROUTER))
                                    .put("binding", "transport")
                                    .put("address", "tcp:127.0.0.1:" + server.getLocalPort()));
            overlay.management()
                    .patch(
                            "edge-routers",
                            routerId(CLIENT_ROUTER),
                            JSON.createObjectNode().put("isTunnelerEnabled", true));
            grant(routerId(CLIENT_ROUTER), "plain");
            try (Socket proxied = await().atMost(PATIENCE)
                            .ignoreExceptions()
                            .until(() -> new Socket(LOOPBACK, PROXY), Socket::isConnected);
                    Socket served = server.accept()) {
                proxied.getOutputStream().write('1');
                assertThat(served.getInputStream().read()).isEqualTo('1');
                overlay.network().stopController();
                resumable.assertEchoes("without a controller");
                legacy.assertEchoes("without a controller");

                overlay.clock().advance(GRANTED);

                resumable.assertEnds("its grant has ended");
                legacy.assertEnds("its grant has ended");
                assertEnds(proxied);
                assertEnds(served);
            }
        }
        await().atMost(PATIENCE)
                .until(() -> TunnelerView.of(host).waiting().counts().lost().equals(Map.of(Lost.ACCESS_LOST, 2L)));
        allowed.assertEchoes("a policy allows it");
        extended.assertEchoes("its grant was extended");
    }
}
