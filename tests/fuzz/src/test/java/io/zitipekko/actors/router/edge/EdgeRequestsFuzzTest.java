package io.zitipekko.actors.router.edge;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.zitipekko.fuzz.Messages;
import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.channel.message.Headers;
import io.zitipekko.transport.edge.EdgeContentType;
import io.zitipekko.transport.edge.EdgeHeader;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.params.provider.MethodSource;

/** What a logged-in SDK may send to a router, in any order: nothing throws, and its connections end with its channel. */
class EdgeRequestsFuzzTest {
    private static final Messages MESSAGES = new Messages(EdgeContentType.class, EdgeHeader.class);
    private static final EdgeWorld WORLD = new EdgeWorld();
    /** Each run signs other tokens, so an input names them. */
    private static final Map<String, String> TOKENS = Map.of("D", WORLD.dialToken(), "B", WORLD.bindToken());

    @AfterAll
    static void stop() {
        WORLD.close();
    }

    static Stream<byte[]> series() {
        Headers first = Headers.builder().int32(EdgeHeader.CONN_ID, 1).build();
        Message connect = TestSdk.connectMessage(1, "D", Headers.EMPTY);
        Message bind = TestSdk.bindMessage(1, "B", Headers.EMPTY);
        return Stream.of(
                        EdgeContentType.DATA,
                        EdgeContentType.STATE_CLOSED,
                        EdgeContentType.TRACE_ROUTE,
                        EdgeContentType.XG_PAYLOAD,
                        EdgeContentType.CONNECT_V2,
                        EdgeContentType.UNBIND,
                        EdgeContentType.UPDATE_BIND,
                        EdgeContentType.HEALTH_EVENT,
                        EdgeContentType.DIAL_SUCCESS,
                        EdgeContentType.UPDATE_TOKEN,
                        EdgeContentType.POSTURE_RESPONSE,
                        EdgeContentType.SUBSCRIBE_TO_SERVICE_UPDATES)
                .map(type -> MESSAGES.seed(connect, bind, Message.of(type, first, "B")));
    }

    @MethodSource("series")
    @FuzzTest
    void whateverAnSdkSendsNothingOutlivesItsChannel(byte[] bytes) {
        send(WORLD.client(), WORLD.dialRouter, bytes);
        send(WORLD.host(), WORLD.hostRouter, bytes);
        WORLD.controllers.asked.clear();
        WORLD.controllers.askedByToken.clear();
        WORLD.controllers.sent.clear();
    }

    private static void send(TestSdk sdk, TestRouter router, byte[] bytes) {
        until(() -> router.edge.channelCount() == 1);
        EdgeConnection connection = router.edge.channels().iterator().next();
        try {
            for (Message message : MESSAGES.of(bytes)) {
                String token = TOKENS.get(message.bodyText());
                connection.onMessage(
                        token == null ? message : Message.of(message.contentType(), message.headers(), token));
            }
        } finally {
            sdk.channel.close("the input has ended");
            until(() -> router.edge.channelCount() == 0);
        }
        until(() -> connection.connectionCount() == 0 && router.edge.terminatorCount() == 0);
    }

    private static void until(Callable<Boolean> reached) {
        Awaitility.await()
                .atMost(TestSdk.SOON)
                .pollInSameThread()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(1))
                .until(reached);
    }
}
