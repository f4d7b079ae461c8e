package io.zitipekko.sdk.dial;

import io.zitipekko.sdk.edge.EdgeChannel;
import io.zitipekko.sdk.edge.EdgeConnectionFlow;
import io.zitipekko.sdk.edge.Framing;
import io.zitipekko.sdk.edge.OpenConnection;
import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.channel.message.Headers;
import io.zitipekko.transport.edge.EdgeContentType;
import io.zitipekko.transport.edge.EdgeHeader;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.util.ByteString;

/** A connection that asks the hops of its circuit to answer (protocol/02 section 13). Close it after use. */
public final class RouteTrace implements AutoCloseable {

    /**
     * The answer of one hop.
     *
     * @param type {@code forwarder} for a router, {@code xgress/...} for an end of the circuit, {@code sdk/...} for the host
     * @param id the id of a forwarder's router; otherwise empty
     * @param time the round trip from here
     * @param beyondEnd whether the circuit has fewer hops than were asked for, so that its last one has answered
     * @param error why the request could not go on; otherwise empty
     */
    public record Hop(String type, String id, Duration time, boolean beyondEnd, String error) {}

    private final EdgeChannel channel;
    private final OpenConnection open;
    private final AtomicBoolean closed = new AtomicBoolean();
    private final OutgoingConnection connection;

    RouteTrace(EdgeChannel channel, OpenConnection open, OutgoingConnection connection) {
        this.connection = connection;
        this.channel = channel;
        this.open = open;
    }

    public OutgoingConnection connection() {
        return connection;
    }

    /** The version and group of the connection to the edge router, as in {@code TLS 1.3 X25519MLKEM768}. */
    public String tls() {
        return channel.channel().peer().tls().toString();
    }

    /**
     * Asks one hop.
     *
     * @param number from 1
     * @return fails after the timeout. Some SDKs never answer as hosts
     */
    public CompletionStage<Hop> hop(int number, Duration timeout) {
        Headers asked = Headers.builder()
                .int32(EdgeHeader.CONN_ID, open.connection().id().value())
                .int32(EdgeHeader.TRACE_HOP_COUNT, number)
                .uint64(EdgeHeader.TIMESTAMP, System.currentTimeMillis())
                .build();
        long start = System.nanoTime();
        return channel.request(Message.of(EdgeContentType.TRACE_ROUTE, asked, new byte[0]), timeout)
                .thenApply(answer -> new Hop(
                        answer.headers().string(EdgeHeader.TRACE_HOP_TYPE).orElse(""),
                        answer.headers().string(EdgeHeader.TRACE_HOP_ID).orElse(""),
                        Duration.ofNanos(System.nanoTime() - start),
                        answer.headers().int32(EdgeHeader.TRACE_HOP_COUNT).orElse(0) != 0,
                        answer.contentType() == EdgeContentType.TRACE_ROUTE_RESPONSE
                                ? answer.headers()
                                        .string(EdgeHeader.TRACE_ERROR)
                                        .orElse("")
                                : "the connection is closed"));
    }

    /** The connection's data. Materialize it at most once. The connection then ends with the stream, and not by {@link #close}. */
    public Flow<ByteString, ByteString, NotUsed> flow() {
        return EdgeConnectionFlow.of(Framing.BYTES, () -> {
            if (!closed.compareAndSet(false, true)) {
                throw new IllegalStateException("the connection is closed, or has a stream already");
            }
            return open;
        });
    }

    @Override
    public void close() {
        if (closed.compareAndSet(false, true)) {
            open.close("");
        }
    }
}
