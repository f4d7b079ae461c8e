package io.zitipekko.rule;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.overlay.DirectEcho;
import io.zitipekko.overlay.MiniOverlay;
import io.zitipekko.overlay.OverlayCircuit;
import io.zitipekko.sdk.TunnelerView;
import io.zitipekko.sdk.ZitiContext;
import io.zitipekko.sdk.dial.DialOptions;
import io.zitipekko.sdk.host.BindOptions;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.util.ByteString;
import org.awaitility.Awaitility;

/** A second login of a scene's client and host, by our SDK, with two connections on a direct path. One has just opened, and its dial is its lease. */
final class DirectScene implements AutoCloseable {
    /** Keeps the dial away from the scene's own host, which cannot verify. */
    private static final String INSTANCE = "direct";

    private final ZitiContext client;
    private final ZitiContext host;
    private final OverlayCircuit renewed;
    private final List<CompletableFuture<?>> ends = new CopyOnWriteArrayList<>();

    DirectScene(RuleScene scene) {
        MiniOverlay overlay = scene.overlay;
        host = overlay.connect(scene.hostFile);
        client = overlay.connect(scene.clientFile);
        MiniOverlay.await(host.bind(scene.name, BindOptions.DEFAULTS.withInstance(INSTANCE))
                .to(Sink.foreach(connection -> connection.handleWith(
                        Flow.<ByteString>create()
                                .watchTermination((none, end) ->
                                        ends.add(end.handle((_, _) -> none).toCompletableFuture())),
                        overlay.applications())))
                .run(overlay.applications()));
        Supplier<OverlayCircuit> open = () -> MiniOverlay.await(OverlayCircuit.open(
                overlay.applications(),
                client,
                scene.name,
                DialOptions.DEFAULTS.withVerified(true).withInstance(INSTANCE)));
        renewed = open.get();
        DirectEcho.awaitDirect(client, scene.name, renewed);
        ends.add(renewed.ended().toCompletableFuture());
        ends.add(DirectEcho.startDirect(client, scene.name, open).ended().toCompletableFuture());
    }

    /** The API session of its circuits' client or host. */
    String apiSessionId(boolean ofClient) {
        return MiniOverlay.await((ofClient ? client : host).get("current-api-session"))
                .path("id")
                .asText();
    }

    /** An end that only noticed the end of its lease would stay open, and one that waited to resume would, too. */
    void assertBothEndsClose() {
        assertThat(CompletableFuture.allOf(ends.toArray(CompletableFuture[]::new)))
                .succeedsWithin(Duration.ofSeconds(1));
    }

    /** Both connections have left their circuits, and go on. */
    void assertResumes() {
        Awaitility.await()
                .atMost(MiniOverlay.PATIENCE)
                .until(
                        () -> TunnelerView.of(client).waiting().counts(),
                        counts -> counts.resumed().values().stream()
                                        .mapToLong(Long::longValue)
                                        .sum()
                                >= 2);
        renewed.assertEchoes("through the other router");
    }

    @Override
    public void close() {
        client.close();
        host.close();
    }
}
