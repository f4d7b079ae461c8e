package io.zitipekko.sdk.edge;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.zitipekko.fuzz.Bounds;
import io.zitipekko.fuzz.IdleChannel;
import io.zitipekko.fuzz.Messages;
import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.channel.message.Headers;
import io.zitipekko.transport.edge.EdgeContentType;
import io.zitipekko.transport.edge.EdgeFlags;
import io.zitipekko.transport.edge.EdgeHeader;
import io.zitipekko.transport.memory.Body;
import io.zitipekko.transport.xgress.CircuitId;
import io.zitipekko.transport.xgress.Payload;
import io.zitipekko.transport.xgress.PayloadFlags;
import io.zitipekko.transport.xgress.XgressHeader;
import io.zitipekko.transport.xgress.end.CircuitEnd;
import io.zitipekko.transport.xgress.end.CircuitTimer;
import java.util.List;
import java.util.concurrent.ScheduledExecutorService;
import java.util.stream.Stream;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * What a router may send to an SDK with a connection of each kind, in any order: nothing throws, no data is invented,
 * and each reader learns of the channel's end.
 */
class EdgeChannelFuzzTest {
    private static final Messages MESSAGES = new Messages(EdgeContentType.class, EdgeHeader.class, XgressHeader.class);
    private static final CircuitId CIRCUIT = new CircuitId("c1");
    private static final ScheduledExecutorService TIME = CircuitTimer.thread("circuit-time");
    private static final ByteString DATA = ByteString.fromString("data");

    @AfterAll
    static void stop() {
        TIME.shutdownNow();
    }

    static Stream<byte[]> series() {
        Headers first = Headers.builder().int32(EdgeHeader.CONN_ID, 1).build();
        Headers second = Headers.builder().int32(EdgeHeader.CONN_ID, 2).build();
        Message data = Message.of(EdgeContentType.DATA, first, DATA);
        Message payload = payload(0, 0);
        return Stream.of(
                        data.withHeaders(first.withInt32(EdgeHeader.FLAGS, EdgeFlags.FIN)),
                        data.withHeaders(first.withInt32(EdgeHeader.FLAGS, EdgeFlags.MULTIPART_MSG)),
                        payload(2, 0),
                        payload(1, PayloadFlags.CIRCUIT_END),
                        payload,
                        Message.of(EdgeContentType.XG_ACKNOWLEDGEMENT, payload.headers(), new byte[4]),
                        Message.of(EdgeContentType.XG_CONTROL, payload.headers(), new byte[] {1}),
                        Message.of(EdgeContentType.STATE_CLOSED, first, "close called"),
                        Message.of(EdgeContentType.STATE_CLOSED, second, "no route"),
                        Message.of(EdgeContentType.TRACE_ROUTE, first.withInt32(EdgeHeader.TRACE_HOP_COUNT, 3), ""),
                        Message.of(EdgeContentType.CONN_INSPECT_REQUEST, second, ""),
                        Message.of(
                                EdgeContentType.INSPECT_REQUEST,
                                Headers.builder()
                                        .strings(EdgeHeader.INSPECT_REQUESTED_VALUES, List.of("circuits", "circuit:c1"))
                                        .build(),
                                ""),
                        Message.of(
                                EdgeContentType.INSPECT_REQUEST,
                                Headers.builder()
                                        .string(EdgeHeader.INSPECT_REQUESTED_VALUES, "no list")
                                        .build(),
                                ""),
                        Message.of(EdgeContentType.DIAL, Headers.EMPTY, "token"))
                .map(last -> MESSAGES.seed(data, payload, last));
    }

    private static Message payload(int sequence, int flags) {
        Message message =
                new Payload(CIRCUIT, sequence, PayloadFlags.ORIGINATOR | flags, 0, Headers.EMPTY, DATA).toMessage();
        return message.withHeaders(message.headers().withInt32(EdgeHeader.CONN_ID, 2));
    }

    @MethodSource("series")
    @FuzzTest
    void whateverARouterSendsEachConnectionEndsWithItsChannel(byte[] bytes) {
        Bounds.hold(bytes.length, () -> {
            EdgeChannel edge =
                    new EdgeChannel("r1", "session", IdleChannel.create(), CircuitTimer.on(TIME), (_, _) -> {});
            DataConnection plain = edge.register(id -> new DataConnection(edge, id, "connection"));
            CircuitConnection circuit =
                    edge.register(id -> new CircuitConnection(edge, id, "circuit", CIRCUIT, CircuitEnd.Side.INITIATOR));
            circuit.start();
            // Acknowledgements then have something to refer to.
            circuit.write(Body.of(DATA));

            MESSAGES.of(bytes).forEach(edge::onMessage);
            edge.onClosed("the input has ended");

            assertThat(readToEnd(plain) + readToEnd(circuit)).isLessThanOrEqualTo(bytes.length);
            assertThat(edge.isIdle()).isTrue();
        });
    }

    private static int readToEnd(EdgeConnection connection) {
        int read = 0;
        EdgeConnection.Arrival next = connection.poll();
        for (; !(next instanceof EdgeConnection.Arrival.Closed); next = connection.poll()) {
            assertThat(next).as("the end of the %s", connection.name()).isNotNull();
            read += next instanceof EdgeConnection.Arrival.Data data
                    ? data.body().size()
                    : 0;
        }
        connection.close("close called");
        return read;
    }
}
