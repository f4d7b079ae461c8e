package io.zitipekko.actors.tunneler.dial;

import io.zitipekko.actors.tunneler.overlay.Circuit;
import io.zitipekko.actors.tunneler.proxy.Handshake;
import io.zitipekko.actors.tunneler.proxy.ProxyStage;
import io.zitipekko.actors.tunneler.proxy.Refusal;
import io.zitipekko.actors.tunneler.proxy.Step;
import io.zitipekko.transport.http.BadMessageException;
import io.zitipekko.transport.http.HttpHead;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.Done;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.util.ByteString;

/** Answers an {@code http://} link to a web app, because an intercepted name no longer leads to its server's port 80. */
final class HttpsRedirect implements Handshake<Done> {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final HttpHead head = HttpHead.ofStrictRequest();
    private final String origin;

    private HttpsRedirect(String origin) {
        this.origin = origin;
    }

    static Flow<ByteString, ByteString, Circuit> to(String origin) {
        ProxyStage<Done> stage = new ProxyStage<>(
                _ -> {
                    throw new IllegalStateException("a redirect dials nothing");
                },
                _ -> new HttpsRedirect(origin),
                TIMEOUT,
                _ -> {});
        return Circuit.of(
                Flow.fromGraph(stage).mapMaterializedValue(_ -> CompletableFuture.completedStage(Done.done())));
    }

    @Override
    public Step<Done> read(ByteString bytes) {
        try {
            if (head.read(bytes).isEmpty()) {
                return new Step.More<>(ByteString.emptyByteString());
            }
            String target = head.requestLine().target();
            String location = origin + (target.startsWith("/") ? target : "/");
            return new Step.End<>(response("307 Temporary Redirect\r\nLocation: " + location), "");
        } catch (BadMessageException e) {
            return new Step.End<>(response(e.status), "");
        }
    }

    @Override
    public ByteString refused(Refusal refusal, String reason) {
        return response(refusal.http);
    }

    private static ByteString response(String start) {
        return ByteString.fromString(
                "HTTP/1.1 " + start + "\r\nContent-Length: 0\r\nConnection: close\r\n\r\n",
                StandardCharsets.ISO_8859_1);
    }
}
