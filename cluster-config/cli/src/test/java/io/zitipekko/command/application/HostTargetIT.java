package io.zitipekko.command.application;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.zitipekko.overlay.MiniOverlay;
import io.zitipekko.sdk.ZitiContext;
import io.zitipekko.sdk.dial.DialOptions;
import io.zitipekko.sdk.dial.OutgoingConnection;
import io.zitipekko.sdk.host.BindOptions;
import io.zitipekko.transport.address.TransportAddress;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.SocketTimeoutException;
import java.util.List;
import org.apache.pekko.stream.javadsl.Keep;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.Test;

/** The clients that {@code host} connects to its server. */
class HostTargetIT {
    @Test
    void onlyClientsThatSendDatagramsAreRefused() throws Exception {
        try (ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
                MiniOverlay overlay = MiniOverlay.start()) {
            HostTarget target = new HostTarget(
                    overlay.applications(), TransportAddress.parse("tcp:127.0.0.1:" + server.getLocalPort()));
            MiniOverlay.await(overlay.connect(overlay.network().enrollIdentity(MiniOverlay.HOST, "hosts"))
                    .bind(MiniOverlay.ECHO, BindOptions.DEFAULTS.withDecidesItself(true))
                    .to(Sink.foreach(target::serve))
                    .run(overlay.applications()));
            ZitiContext client = overlay.connect(overlay.client("client"));

            assertThatThrownBy(() -> dial(overlay, client, "{\"dst_protocol\":\"udp\"}"))
                    .hasMessageContaining("forwards TCP only");
            server.setSoTimeout(1);
            assertThatThrownBy(server::accept).isInstanceOf(SocketTimeoutException.class);

            server.setSoTimeout((int) MiniOverlay.PATIENCE.toMillis());
            for (String data : List.of("{\"dst_protocol\":\"tcp\"}", "hello", "")) {
                dial(overlay, client, data);
                server.accept().close();
            }
        }
    }

    private static OutgoingConnection dial(MiniOverlay overlay, ZitiContext client, String data) {
        DialOptions options = DialOptions.DEFAULTS.withAppData(ByteString.fromString(data));
        return MiniOverlay.await(Source.<ByteString>maybe()
                .viaMat(client.outgoingConnection(MiniOverlay.ECHO, options), Keep.right())
                .to(Sink.ignore())
                .run(overlay.applications()));
    }
}
