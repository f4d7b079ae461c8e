package io.zitipekko.sdk.edge;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.sdk.ZitiOptions;
import io.zitipekko.sdk.auth.ApiSession;
import io.zitipekko.transport.address.TransportAddress;
import io.zitipekko.transport.identity.Identity;
import io.zitipekko.transport.identity.TrustAnchors;
import io.zitipekko.transport.pki.CertificateAuthority;
import io.zitipekko.transport.pki.CertificateSubject;
import io.zitipekko.transport.pki.KeyPairs;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.security.KeyPair;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class RouterPathTest {
    private final ActorTestKit kit = ActorTestKit.create();

    @AfterEach
    void stop() {
        kit.shutdownTestKit();
    }

    private static long inMinutes(int minutes) {
        return System.nanoTime() + TimeUnit.MINUTES.toNanos(minutes);
    }

    @Test
    void aLostRouterIsTriedUntilTenMinutesAfterAHostHasLastNeededIt() throws Exception {
        RouterPath path = lostPath();

        path.keepRecovering(inMinutes(9));

        assertThat(path.look(inMinutes(18), false)).isEqualTo(PathWatch.Pace.ALERT);
        assertThat(path.look(inMinutes(20), false)).isEqualTo(PathWatch.Pace.NEVER);
        path.keepRecovering(inMinutes(20));
        assertThat(path.look(inMinutes(21), false)).isEqualTo(PathWatch.Pace.NEVER);
    }

    /** A path that tries its router without a caller. */
    private RouterPath lostPath() throws Exception {
        KeyPair keys = KeyPairs.p256();
        CertificateAuthority ca = CertificateAuthority.selfSignedRoot(
                CertificateSubject.commonName("root"), keys, "test", Duration.ofDays(1));
        Identity identity = Identity.of(ca.chain(), keys.getPrivate(), List.of(), TrustAnchors.of(ca.chain()));
        ApiSession session = new ApiSession("session", "token", "1", "db1", Duration.ofHours(1), identity);
        try (ServerSocket router = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
            TransportAddress address = TransportAddress.tls("127.0.0.1", router.getLocalPort());
            ZitiOptions options = new ZitiOptions(
                    Duration.ofHours(1),
                    Duration.ofMillis(200),
                    Duration.ofHours(1),
                    Duration.ofHours(1),
                    Duration.ofHours(1),
                    Duration.ofHours(1));
            RouterPath.Shared shared =
                    new RouterPath.Shared(kit.system().classicSystem(), options, new Peers(), event -> {}, () -> {});
            RouterPath path = new RouterPath(shared, session, "router1", address, true, channel -> null);
            CompletionStage<EdgeChannel> first;
            synchronized (path) {
                first = path.channel(address);
                // A new token during an attempt starts the recovery.
                path.use(session);
            }
            assertThat(first).failsWithin(Duration.ofSeconds(25));
            return path;
        }
    }
}
