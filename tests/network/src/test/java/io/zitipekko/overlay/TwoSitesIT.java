package io.zitipekko.overlay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.zitipekko.local.LocalNetwork;
import io.zitipekko.sdk.ZitiContext;
import io.zitipekko.sdk.ZitiIdentityFile;
import io.zitipekko.transport.verified.VerifiedPeer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The network file of the guide to two sites keeps the guide's promise. */
@Tag("slow")
final class TwoSitesIT {
    private static final Path GUIDE = Path.of("../../docs/guides/two-sites.md");

    /** Enough to outweigh a link on a busy machine, if the routers had their default cost. */
    private static final int POOL = 100;

    @Test
    void callsStayInTheirSiteWhileItHasAHost(@TempDir Path folder) throws IOException {
        try (MiniOverlay overlay = MiniOverlay.empty(2)) {
            LocalNetwork network = overlay.network();
            for (int router = 0; router < 2; router++) {
                network.enrollRouter(router);
                network.startRouter(router);
            }
            network.awaitMesh();
            ZitiIdentityFile billing = network.enrollIdentity("billing-a");
            ZitiIdentityFile near = network.enrollIdentity("shop-a");
            ZitiIdentityFile far = network.enrollIdentity("shop-b");
            String file = Files.readString(GUIDE).split("```(yaml)?")[1];
            overlay.commands()
                    .run(
                            "apply",
                            Files.writeString(folder.resolve("network.yml"), file)
                                    .toString());
            overlay.hostEcho(overlay.connect(far), "shop");
            ZitiContext host = overlay.connect(near);
            overlay.hostEcho(host, "shop");
            awaitHosts(overlay, 2);
            ZitiContext client = overlay.connect(billing);

            for (int i = 0; i < POOL; i++) {
                assertThat(answering(overlay, client)).as("connection %s", i).contains("shop-a");
            }

            host.close();
            awaitHosts(overlay, 1);

            assertThat(answering(overlay, client)).contains("shop-b");

            overlay.hostEcho(overlay.connect(near), "shop");
            awaitHosts(overlay, 2);

            assertThat(answering(overlay, client)).contains("shop-a");
        }
    }

    /** The connection stays open, as in a pool. */
    private static Optional<String> answering(MiniOverlay overlay, ZitiContext client) {
        OverlayCircuit circuit = overlay.open(client, "shop");
        circuit.assertEchoes("hello");
        return circuit.connection().verifiedHost().map(VerifiedPeer::identityName);
    }

    private static void awaitHosts(MiniOverlay overlay, int count) {
        await().atMost(MiniOverlay.PATIENCE)
                .until(() -> overlay.management()
                                .list("terminators", "")
                                .path("data")
                                .size()
                        == count);
    }
}
