package io.zitipekko.sdk.edge;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.transport.channel.Channel;
import io.zitipekko.transport.channel.LaneShare;
import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.channel.message.Headers;
import io.zitipekko.transport.edge.EdgeContentType;
import io.zitipekko.transport.edge.EdgeHeader;
import io.zitipekko.transport.memory.Body;
import io.zitipekko.transport.xgress.end.CircuitTimer;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.util.ByteString;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

class DataConnectionTest {
    private static final ByteString CHUNK = ByteString.fromArray(new byte[32 << 10]);

    private static final CircuitTimer TIMER = CircuitTimer.on(CircuitTimer.thread("circuit-time"));

    private final ArrayDeque<Runnable> queued = new ArrayDeque<>();
    private final List<Message> answers = new ArrayList<>();
    private final List<String> reading = new ArrayList<>();
    private Runnable atPause = () -> {};
    private final AtomicInteger writable = new AtomicInteger();
    private final DataConnection connection = new DataConnection(
            new EdgeChannel("r", "token", channel(), TIMER, (_, _) -> {}), new ConnId(1), "connection");

    @Test
    void aWriterWaitsWhileMuchOfItsDataIsQueued() {
        connection.attach(listener());
        while (connection.write(Body.of(CHUNK))) {
            assertThat(queued).hasSizeLessThan(100);
        }
        assertThat(queued.size() * CHUNK.size()).isBetween(LaneShare.MAX_HELD / 2, LaneShare.MAX_HELD);

        for (int i = 0; i < 3; i++) {
            queued.remove().run();
        }
        assertThat(writable).hasValue(0);
        queued.remove().run();
        queued.remove().run();
        assertThat(writable).hasValue(1);
        assertThat(connection.write(Body.of(CHUNK))).isTrue();
    }

    @Test
    void aWriterLearnsThatAClosedConnectionDropsItsData() {
        connection.attach(listener());
        connection.write(Body.of(CHUNK));
        assertThat(connection.dropsWrites).isFalse();

        connection.onMessage(Message.of(EdgeContentType.STATE_CLOSED, Headers.EMPTY, ""));
        connection.write(Body.of(CHUNK));

        assertThat(connection.dropsWrites).isTrue();
        assertThat(queued).hasSize(1);
    }

    @Test
    void aReaderOnAnotherThreadResumesOnlyAfterThePause() throws Exception {
        connection.attach(listener());
        Thread reader = new Thread(() -> {
            while (connection.poll() != null) {
                // all of it
            }
        });
        atPause = () -> {
            reader.start();
            Awaitility.await()
                    .atMost(Duration.ofSeconds(25))
                    .until(() -> reader.getState() == Thread.State.BLOCKED || !reader.isAlive());
        };

        for (int i = 0; i <= DataConnection.HIGH / CHUNK.size(); i++) {
            connection.onMessage(Message.of(EdgeContentType.DATA, Headers.EMPTY, CHUNK));
        }
        reader.join();

        assertThat(reading).containsExactly("pause", "resume");
    }

    @Test
    void aTraceThatReachesTheHostIsAnswered() {
        connection.onMessage(Message.of(
                EdgeContentType.TRACE_ROUTE,
                Headers.builder()
                        .int32(EdgeHeader.CONN_ID, 1)
                        .int32(EdgeHeader.TRACE_HOP_COUNT, 3)
                        .uint64(EdgeHeader.TIMESTAMP, 99)
                        .int32(EdgeHeader.TRACE_SOURCE_REQUEST_ID, 7)
                        .build(),
                ""));

        assertThat(answers).singleElement().satisfies(answer -> {
            assertThat(answer.contentType()).isEqualTo(EdgeContentType.TRACE_ROUTE_RESPONSE);
            assertThat(answer.headers().int32(EdgeHeader.CONN_ID)).hasValue(1);
            assertThat(answer.headers().int32(EdgeHeader.TRACE_HOP_COUNT)).hasValue(2);
            assertThat(answer.headers().string(EdgeHeader.TRACE_HOP_TYPE)).contains("sdk/java");
            assertThat(answer.headers().uint64(EdgeHeader.TIMESTAMP)).hasValue(99);
            assertThat(answer.headers().int32(EdgeHeader.TRACE_SOURCE_REQUEST_ID))
                    .hasValue(7);
        });
    }

    private EdgeConnection.Listener listener() {
        return new EdgeConnection.Listener() {
            @Override
            public void onReadable() {}

            @Override
            public void onWritable() {
                writable.incrementAndGet();
            }
        };
    }

    /** A channel with unlimited room. The test takes messages from its queue. */
    private Channel channel() {
        return (Channel) Proxy.newProxyInstance(
                Channel.class.getClassLoader(), new Class<?>[] {Channel.class}, (_, method, arguments) -> {
                    switch (method.getName()) {
                        case "offer" -> {
                            if (arguments.length == 2) {
                                answers.add((Message) arguments[1]);
                                return true;
                            }
                            queued.add((Runnable) arguments[2]);
                            return true;
                        }
                        case "pauseReading" -> {
                            atPause.run();
                            reading.add("pause");
                        }
                        case "resumeReading" -> reading.add("resume");
                        case "isClosed" -> {
                            return false;
                        }
                        default -> throw new UnsupportedOperationException(method.getName());
                    }
                    return null;
                });
    }
}
