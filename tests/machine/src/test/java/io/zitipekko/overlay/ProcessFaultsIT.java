package io.zitipekko.overlay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.command.Main;
import io.zitipekko.management.ManagementException;
import io.zitipekko.sdk.ZitiContext;
import io.zitipekko.transport.address.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Freezes and kills processes, and stops them from writing. Signals and limits work only on whole processes. */
@EnabledOnOs(OS.LINUX)
@Timeout(value = 6, unit = TimeUnit.MINUTES)
@Tag("long")
final class ProcessFaultsIT {
    private static final long SOME = 256 << 10;
    private static final int SMALL_FILES_KIB = 2048;
    private static final int MANY_WRITES = 2_000;
    private static final int CROWD = 300;

    private static MiniOverlay overlay;
    private static ZitiContext client;
    private static ZitiContext host;

    @BeforeAll
    static void start() {
        overlay = MiniOverlay.start();
        host = overlay.connect(overlay.network().enrollIdentity(MiniOverlay.HOST, "hosts"));
        client = overlay.connect(overlay.client("client"));
        overlay.hostEcho(host, MiniOverlay.ECHO);
    }

    @AfterAll
    static void stop() {
        if (overlay != null) {
            overlay.close();
        }
    }

    private static void awaitEcho() {
        await("the echo is reached again")
                .atMost(MiniOverlay.PATIENCE)
                .ignoreExceptions()
                .untilAsserted(() -> {
                    try (OverlayCircuit circuit = overlay.open(client, MiniOverlay.ECHO)) {
                        circuit.assertEchoes("again");
                    }
                });
    }

    @Test
    void aFrozenRouterDeliversLateAndUnchangedAndAKilledOneIsReplaced() {
        String file =
                overlay.network().home().routerFile(MiniOverlay.HOST_ROUTER).toString();
        overlay.network().stopRouter(MiniOverlay.HOST_ROUTER);
        try (Running router = Running.start(Jvm.of(Main.class, "router", "run", file))) {
            awaitEcho();
            EchoTraffic traffic = EchoTraffic.start(overlay.applications(), client, MiniOverlay.ECHO);
            traffic.awaitProgress(SOME);

            router.freeze();
            long before = traffic.received();
            await("nothing comes any more").atMost(MiniOverlay.PATIENCE).until(new Standstill(traffic)::reached);
            router.thaw();

            traffic.awaitProgress(SOME);
            assertThat(traffic.received()).isGreaterThan(before);
            traffic.stopAndVerify();

            router.kill();
        }
        overlay.network().startRouter(MiniOverlay.HOST_ROUTER);
        overlay.network().awaitMesh();
        awaitEcho();
    }

    @Test
    void anSdkThatIsKilledLeavesNothingBehind() throws Exception {
        int port = FreePorts.neighbors(1);
        overlay.client("killed");
        String file = overlay.network().home().identityFile("killed").toString();
        Baseline before = Baseline.atRest(overlay);

        try (Running proxy = Running.start(Jvm.of(Main.class, "proxy", MiniOverlay.ECHO + ":" + port, "-i", file))) {
            proxy.awaitListening(port);
            try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
                byte[] text = "still here".getBytes(StandardCharsets.UTF_8);
                socket.getOutputStream().write(text);
                assertThat(socket.getInputStream().readNBytes(text.length)).isEqualTo(text);

                proxy.kill();
            }
        }

        before.assertReturns(overlay);
    }

    @Test
    void aProxyLetsManyClientsConnectAtOnceAndNoticesThoseWhoseMachineVanishes() throws Exception {
        int port = FreePorts.neighbors(1);
        overlay.client("crowd");
        String file = overlay.network().home().identityFile("crowd").toString();
        List<Socket> crowd = new ArrayList<>();
        try (Running proxy = Running.start(Jvm.of(Main.class, "proxy", MiniOverlay.ECHO + ":" + port, "-i", file))) {
            proxy.awaitListening(port);
            try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
                socket.getOutputStream().write('a');
                assertThat(socket.getInputStream().read()).isEqualTo('a');
                await("the system asks a silent client soon")
                        .atMost(MiniOverlay.PATIENCE)
                        .untilAsserted(() -> assertThat(hundredthsUntilKeepAlive(port, socket.getLocalPort()))
                                .isBetween(0, 1_500));
            }

            // A frozen process accepts nobody, so all wait in the system's queue.
            proxy.freeze();
            for (int i = 0; i < CROWD; i++) {
                Socket one = new Socket();
                crowd.add(one);
                one.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 10_000);
            }
        } finally {
            for (Socket one : crowd) {
                one.close();
            }
        }
    }

    /** The keep-alive timer of the server's socket; -1 when it has none. */
    private static int hundredthsUntilKeepAlive(int port, int client) throws IOException {
        Path ipv6 = Path.of("/proc/net/tcp6");
        String sockets =
                Files.readString(Path.of("/proc/net/tcp")) + (Files.exists(ipv6) ? Files.readString(ipv6) : "");
        Matcher timer = Pattern.compile(
                        String.format(Locale.ROOT, ":%04X [0-9A-F]+:%04X 01 \\S+ 02:0*([0-9A-F]+) ", port, client))
                .matcher(sockets);
        return timer.find() ? Integer.parseInt(timer.group(1), 16) : -1;
    }

    @Test
    void aControllerThatCannotWriteRefusesWritesAndStillAnswersAndLosesNothing() {
        String file = overlay.network().home().controllerFile().toString();
        EchoTraffic traffic = EchoTraffic.start(overlay.applications(), client, MiniOverlay.ECHO);
        overlay.network().stopController();
        List<String> acknowledged = new ArrayList<>();
        try (Running controller =
                Running.start(Jvm.withSmallFiles(SMALL_FILES_KIB, Jvm.of(Main.class, "controller", "run", file)))) {
            awaitEcho();

            assertThatThrownBy(() -> {
                        for (int i = 0; i < MANY_WRITES; i++) {
                            acknowledged.add(createLarge("large-" + i));
                        }
                    })
                    .isInstanceOf(ManagementException.class)
                    .hasMessageContaining("free up disk space");

            assertThat(acknowledged).isNotEmpty();
            assertThat(overlay.management().list("services", "limit 1").path("data"))
                    .isNotEmpty();
            traffic.awaitProgress(SOME);
            controller.kill();
        }
        overlay.network().startController();
        overlay.network().awaitMesh();

        for (String id : acknowledged) {
            assertThat(overlay.management().get("services/" + id).path("id").asText())
                    .isEqualTo(id);
        }
        traffic.stopAndVerify();
        awaitEcho();
    }

    private static String createLarge(String name) {
        ObjectNode body =
                new ObjectMapper().createObjectNode().put("name", name).put("encryptionRequired", true);
        body.putObject("tags").put("note", "x".repeat(20_000));
        return overlay.management().create("services", body).path("id").asText();
    }
}
