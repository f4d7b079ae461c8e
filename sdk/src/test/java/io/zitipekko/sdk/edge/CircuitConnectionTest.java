package io.zitipekko.sdk.edge;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.transport.channel.Channel;
import io.zitipekko.transport.channel.message.Headers;
import io.zitipekko.transport.memory.Body;
import io.zitipekko.transport.memory.SharedMemory;
import io.zitipekko.transport.xgress.CircuitId;
import io.zitipekko.transport.xgress.Payload;
import io.zitipekko.transport.xgress.PayloadFlags;
import io.zitipekko.transport.xgress.end.CircuitEnd;
import io.zitipekko.transport.xgress.end.CircuitMemory;
import io.zitipekko.transport.xgress.end.CircuitTimer;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.concurrent.ScheduledExecutorService;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class CircuitConnectionTest {
    private static final ByteString CHUNK = ByteString.fromArray(new byte[32 << 10]);
    private static final int CHUNKS = (4 << 20) / CHUNK.size();
    private static final long LIMIT = 16 << 20;

    private final SharedMemory unread = SharedMemory.of(LIMIT);
    private final ScheduledExecutorService time = CircuitTimer.thread("circuit-time");
    private final EdgeChannel edge = new EdgeChannel("r", "token", channel(), CircuitTimer.on(time), (_, _) -> {});

    @AfterEach
    void stop() {
        time.shutdown();
    }

    @Test
    void manySlowReadersLeaveRoomForOthers() {
        for (int i = 0; i < 100; i++) {
            receiveAll(connect("slow" + i));
        }
        assertThat(unread.taken()).isBetween(LIMIT / 2, LIMIT + 100L * 2 * CHUNK.size());

        CircuitConnection quick = connect("quick");
        for (int sequence = 0; sequence < CHUNKS; sequence++) {
            quick.onMessage(payload(quick, sequence).toMessage());
            assertThat(quick.poll()).isEqualTo(new EdgeConnection.Arrival.Data(Body.of(CHUNK)));
            assertThat(quick.poll()).as("the stream asks for more at once").isNull();
        }
    }

    @Test
    void aStreamThatEndsReturnsTheMemoryOfItsUnreadData() {
        List<CircuitConnection> connections = List.of(connect("open"), connect("ended"));
        connections.forEach(this::receiveAll);
        connections.get(1).onChannelClosed("lost");
        assertThat(unread.taken()).isGreaterThan(2L * CHUNK.size());

        connections.forEach(connection -> connection.close("close called"));

        assertThat(unread.taken()).isZero();
    }

    @Test
    void aWriterLearnsThatAnEndedCircuitDropsItsData() {
        CircuitConnection connection = connect("ended");
        connection.onChannelClosed("lost");
        assertThat(connection.dropsWrites).isFalse();

        assertThat(connection.write(Body.of(CHUNK))).isTrue();

        assertThat(connection.dropsWrites).isTrue();
    }

    private CircuitConnection connect(String circuit) {
        CircuitConnection connection = edge.register(id -> new CircuitConnection(
                edge, id, "connection", new CircuitId(circuit), CircuitEnd.Side.INITIATOR, CircuitMemory.of(unread)));
        connection.start();
        return connection;
    }

    private void receiveAll(CircuitConnection connection) {
        for (int sequence = 0; sequence < CHUNKS; sequence++) {
            connection.onMessage(payload(connection, sequence).toMessage());
        }
    }

    private static Payload payload(CircuitConnection connection, int sequence) {
        return new Payload(connection.circuit(), sequence, PayloadFlags.ORIGINATOR, 0, Headers.EMPTY, CHUNK);
    }

    /** A channel that takes each message and sends none. */
    private static Channel channel() {
        return (Channel) Proxy.newProxyInstance(
                Channel.class.getClassLoader(), new Class<?>[] {Channel.class}, (_, method, _) -> {
                    if (method.getName().equals("offer")) {
                        return true;
                    }
                    throw new UnsupportedOperationException(method.getName());
                });
    }
}
