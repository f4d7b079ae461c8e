package io.zitipekko.transport.websocket;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.stream.javadsl.BidiFlow;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Keep;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.Test;

class WebSocketStageTest {
    private static final String UPGRADE = "GET /ws HTTP/1.1\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n"
            + "Sec-WebSocket-Version: 13\r\nSec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\n\r\n";
    private static final byte[] DATA = {(byte) 0x82, (byte) 0x82, 0, 0, 0, 0, 'h', 'i'};
    private static final byte[] CLOSE = {(byte) 0x88, (byte) 0x80, 0, 0, 0, 0};

    @Test
    void emitsDataThatArrivesTogetherWithTheClose() throws Exception {
        ActorSystem system = ActorSystem.create("websocket");
        try {
            ByteString chunk = ByteString.fromString(UPGRADE)
                    .concat(ByteString.fromArray(DATA))
                    .concat(ByteString.fromArray(CLOSE));
            ByteString data = Source.single(chunk)
                    .concat(Source.maybe())
                    .viaMat(
                            BidiFlow.fromGraph(new WebSocketStage(WebSocketOptions.DEFAULT))
                                    .join(
                                            Flow.fromSinkAndSourceMat(
                                                    Sink.<ByteString, ByteString>fold(
                                                            ByteString.emptyByteString(), ByteString::concat),
                                                    Source.<ByteString>maybe(),
                                                    Keep.left()),
                                            Keep.right()),
                            Keep.right())
                    .to(Sink.ignore())
                    .run(system)
                    .toCompletableFuture()
                    .get(30, TimeUnit.SECONDS);

            assertThat(data.utf8String()).isEqualTo("hi");
        } finally {
            system.terminate();
        }
    }

    @Test
    void answersAnInvalidFrameWithAProtocolError() throws Exception {
        ActorSystem system = ActorSystem.create("websocket");
        try {
            byte[] unmasked = {(byte) 0x82, 0};

            ByteString sent = Source.single(ByteString.fromString(UPGRADE).concat(ByteString.fromArray(unmasked)))
                    .concat(Source.maybe())
                    .via(BidiFlow.fromGraph(new WebSocketStage(WebSocketOptions.DEFAULT))
                            .join(Flow.of(ByteString.class)))
                    .runFold(ByteString.emptyByteString(), ByteString::concat, system)
                    .toCompletableFuture()
                    .get(30, TimeUnit.SECONDS);

            assertThat(sent.takeRight(4).toArray()).containsExactly(0x88, 2, 1002 >> 8, 1002 & 0xff);
        } finally {
            system.terminate();
        }
    }
}
