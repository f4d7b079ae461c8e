package io.zitipekko.rule;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.overlay.DirectEcho;
import io.zitipekko.overlay.MiniOverlay;
import io.zitipekko.overlay.OverlayCircuit;
import io.zitipekko.sdk.ZitiContext;
import io.zitipekko.sdk.dial.DialOptions;
import io.zitipekko.sdk.host.BindOptions;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.Done;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.util.ByteString;

/** A second login of a scene's client and host, by our SDK, with a connection on a direct path. */
final class DirectScene implements AutoCloseable {
    /** Keeps the dial away from the scene's own host, which cannot verify. */
    private static final String INSTANCE = "direct";

    private final ZitiContext client;
    private final ZitiContext host;
    private final OverlayCircuit circuit;
    private final CompletableFuture<Done> hostsEnd = new CompletableFuture<>();

    DirectScene(RuleScene scene) {
        MiniOverlay overlay = scene.overlay;
        host = overlay.connect(scene.hostFile);
        client = overlay.connect(scene.clientFile);
        MiniOverlay.await(host.bind(scene.name, BindOptions.DEFAULTS.withInstance(INSTANCE))
                .to(Sink.foreach(connection -> connection.handleWith(
                        Flow.<ByteString>create()
                                .watchTermination((none, end) ->
                                        end.whenComplete((done, failure) -> hostsEnd.complete(Done.done()))),
                        overlay.applications())))
                .run(overlay.applications()));
        circuit = MiniOverlay.await(OverlayCircuit.open(
                overlay.applications(),
                client,
                scene.name,
                DialOptions.DEFAULTS.withVerified(true).withInstance(INSTANCE)));
        DirectEcho.awaitDirect(client, scene.name, circuit);
    }

    /** The API session of its circuit's client or host. */
    String apiSessionId(boolean ofClient) {
        return MiniOverlay.await((ofClient ? client : host).get("current-api-session"))
                .path("id")
                .asText();
    }

    /** An end that only noticed the end of its lease would stay open, and one that waited to resume would, too. */
    void assertBothEndsClose() {
        assertThat(CompletableFuture.allOf(circuit.ended().toCompletableFuture(), hostsEnd))
                .succeedsWithin(Duration.ofSeconds(1));
    }

    @Override
    public void close() {
        client.close();
        host.close();
    }
}
