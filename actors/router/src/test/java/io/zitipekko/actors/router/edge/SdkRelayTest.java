package io.zitipekko.actors.router.edge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.transport.channel.Lane;
import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.channel.message.Headers;
import io.zitipekko.transport.control.ControlContentType;
import io.zitipekko.transport.control.ControlHeader;
import io.zitipekko.transport.control.proto.edge.CreateTerminatorResult;
import io.zitipekko.transport.control.proto.edge.CreateTerminatorV2Response;
import io.zitipekko.transport.edge.EdgeContentType;
import io.zitipekko.transport.edge.EdgeErrorCode;
import io.zitipekko.transport.edge.EdgeHeader;
import io.zitipekko.transport.xgress.Acknowledgement;
import io.zitipekko.transport.xgress.CircuitId;
import io.zitipekko.transport.xgress.PathNotice;
import io.zitipekko.transport.xgress.Payload;
import io.zitipekko.transport.xgress.PayloadFlags;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Circuits that end in the SDKs themselves: the routers pass their messages on and know when they are over. */
final class SdkRelayTest extends EdgeTestBase {
    private static final Headers RELAYED =
            Headers.builder().bool(EdgeHeader.USE_XGRESS_TO_SDK, true).build();

    /** Both ends in SDKs; what the client sees on id 1, the host on {@code child}. */
    private Open relayed() {
        TestSdk host = world.host();
        host.bind(1, world.bindToken(), RELAYED);
        host.next(1);
        CompletableFuture<Message> dialed = new CompletableFuture<>();
        host.onDial(dial -> {
            dialed.complete(dial);
            host.channel.reply(
                    Lane.HIGH,
                    dial,
                    TestSdk.dialSuccess(
                            dial,
                            dial.headers()
                                    .int32(EdgeHeader.ROUTER_PROVIDED_CONN_ID)
                                    .orElseThrow()));
        });
        TestSdk client = world.client();
        Message answer = client.request(TestSdk.connectMessage(1, world.dialToken(), RELAYED));
        assertThat(answer.contentType()).as(answer.bodyText()).isEqualTo(EdgeContentType.STATE_CONNECTED);
        Headers dial = dialed.join().headers();
        assertThat(dial.bool(EdgeHeader.USE_XGRESS_TO_SDK)).isTrue();
        assertThat(dial.string(EdgeHeader.XGRESS_CTRL_ID)).contains("ctrl1");
        assertThat(dial.string(EdgeHeader.XGRESS_ADDRESS)).contains("circuit-1-egress");
        return new Open(
                client, host, dial.int32(EdgeHeader.ROUTER_PROVIDED_CONN_ID).orElseThrow(), answer);
    }

    private static Message payload(int sequence, ByteString body) {
        return new Payload(new CircuitId("circuit-1"), sequence, 0, 5, Headers.EMPTY, body).toMessage();
    }

    private static Message payload(int flags, String body) {
        return new Payload(new CircuitId("circuit-1"), 0, flags, 5, Headers.EMPTY, ByteString.fromString(body))
                .toMessage();
    }

    @Test
    void theAnswerNamesCircuitControllerAndAddress() {
        Headers answer = relayed().answer().headers();

        assertThat(answer.bool(EdgeHeader.USE_XGRESS_TO_SDK)).isTrue();
        assertThat(answer.string(EdgeHeader.XGRESS_CTRL_ID)).contains("ctrl1");
        assertThat(answer.string(EdgeHeader.XGRESS_ADDRESS)).contains("circuit-1-ingress");
        assertThat(answer.string(EdgeHeader.CIRCUIT_ID)).contains("circuit-1");
    }

    @Test
    void payloadsArePassedOnWithTheOtherSidesConnectionId() {
        Open open = relayed();

        open.client().send(payload(PayloadFlags.CIRCUIT_START, "hello"));
        Message atHost = open.host().next(open.child());
        open.host().send(payload(PayloadFlags.ORIGINATOR, "welcome"));
        Message atClient = open.client().next(1);

        assertThat(atHost.bodyText()).isEqualTo("hello");
        assertThat(Payload.from(atHost).flags()).isEqualTo(PayloadFlags.CIRCUIT_START);
        assertThat(atClient.bodyText()).isEqualTo("welcome");
    }

    @Test
    void aCircuitOfAnotherChannelCannotBeReached() {
        Open open = relayed();
        world.dialRouter.announce("as-other", "other-token", "client", world.clientLeaf);
        TestSdk other = world.dialRouter.open("other-token", world.clientLeaf);

        other.send(payload(PayloadFlags.CIRCUIT_START, "intruder"));
        other.send(Message.of(EdgeContentType.XG_CLOSE, Headers.EMPTY, "circuit-1"));
        other.connect(9, "");
        open.client().send(payload(PayloadFlags.CIRCUIT_START, "mine"));

        assertThat(open.host().next(open.child()).bodyText()).isEqualTo("mine");
    }

    /** So many payloads of 32 KiB are on their way to it. */
    private Open relayedToAHostThatReadsNothing(int payloads) {
        Open open = relayed();
        ByteString body = ByteString.fromArray(new byte[32 << 10]);
        open.host().channel.pauseReading();
        for (int i = 0; i < payloads; i++) {
            open.client().send(payload(i, body));
        }
        await().atMost(TestSdk.SOON)
                .until(() -> world.hostRouter.forwarder.counters().messages() >= payloads);
        return open;
    }

    @Test
    void whatAnSdkHasNoRoomForWaitsAndComesInOrder() {
        Open open = relayedToAHostThatReadsNothing(128);

        open.host().channel.resumeReading();

        for (int i = 0; i < 128; i++) {
            assertThat(Payload.from(open.host().next(open.child())).sequence()).isEqualTo(i);
        }
        assertThat(world.hostRouter.forwarder.counters().dropped()).isZero();
    }

    @Test
    void anSdkThatReadsNothingHoldsNoMoreThanAWindowAndNoNeighborOfItsLink() {
        Open open = relayedToAHostThatReadsNothing(512);

        open.host().channel.resumeReading();

        assertThat(world.hostRouter.forwarder.counters().dropped()).isBetween(512 - 224L, 512 - 160L);
        assertThat(Payload.from(open.host().next(open.child())).sequence()).isZero();
    }

    @Test
    void whatWaitsForAnSdkThatLosesItsRightIsNotPassedOn() {
        Open open = relayedToAHostThatReadsNothing(512);

        world.hostRouter.edge.sessionEvents().onServiceSessionsRemoved(List.of(), List.of("bind-session"));
        await().atMost(TestSdk.SOON).until(() -> !world.hostRouter.endedCircuits.isEmpty());
        open.host().channel.resumeReading();

        int passedOn = 0;
        while (open.host().next(open.child()).contentType() != EdgeContentType.STATE_CLOSED) {
            passedOn++;
        }
        // What its lane and the sockets held; a window more would be 160 of them.
        assertThat(passedOn).isLessThan(128);
    }

    @Test
    void closeFromTheSdkEndsTheCircuit() {
        Open open = relayed();

        open.client().send(Message.of(EdgeContentType.XG_CLOSE, Headers.EMPTY, "circuit-1"));

        awaitUnroute(world.hostRouter);
        world.hostRouter.forwarder.removeDrained(Duration.ZERO);
        Message closed = open.host().next(open.child());
        assertThat(closed.contentType()).isEqualTo(EdgeContentType.STATE_CLOSED);
        assertThat(closed.bodyText()).isEqualTo("xgress unrouted");
    }

    /** The host has sent its last payload with these flags and closed. The client has stored the data. */
    private Open closedByTheHost(int lastFlags, int unread) {
        Open open = relayed();
        open.host().send(payload(PayloadFlags.ORIGINATOR | lastFlags, ""));
        open.client().next(1);
        open.client().send(acknowledgement(unread));
        open.host().next(open.child());
        open.host().send(Message.of(EdgeContentType.XG_CLOSE, Headers.EMPTY, "circuit-1"));
        awaitUnroute(world.dialRouter);
        return open;
    }

    private static void awaitUnroute(TestRouter router) {
        await().atMost(TestSdk.SOON)
                .until(() -> router.forwarder.describe().toString().contains("closing"));
    }

    private static Message acknowledgement(int unread) {
        return Acknowledgement.of(new CircuitId("circuit-1"), 0, unread, 0, 0).toMessage();
    }

    private boolean isOpenAtTheClient() {
        return isOpenAt(world.dialRouter);
    }

    private static boolean isOpenAt(TestRouter router) {
        router.forwarder.removeDrained(Duration.ZERO);
        return router.forwarder.circuitCount() > 0;
    }

    @ParameterizedTest
    @ValueSource(ints = {PayloadFlags.EOF, PayloadFlags.CIRCUIT_END})
    void anSdkThatHasUnreadDataIsClosedOnlyAfterItsReaderHasTakenIt(int lastFlags) {
        Open open = closedByTheHost(lastFlags, 100_000);
        assertThat(isOpenAtTheClient()).isTrue();

        open.client().send(acknowledgement(0));

        await().atMost(TestSdk.SOON).until(() -> !isOpenAtTheClient());
        assertThat(open.client().next(1).contentType()).isEqualTo(EdgeContentType.STATE_CLOSED);
    }

    @Test
    void anSdkThatWritesLearnsOfTheCloseUnlessItSurelyHasUnreadData() {
        Open open = closedByTheHost(PayloadFlags.EOF, 100_000);
        long before = world.dialRouter.forwarder.counters().messages();
        open.client().send(payload(0, "more"));
        await().atMost(TestSdk.SOON)
                .until(() -> world.dialRouter.forwarder.counters().messages() > before);
        assertThat(isOpenAtTheClient()).isTrue();

        open.client().send(acknowledgement(10_000));
        open.client().send(payload(0, "more"));

        await().atMost(TestSdk.SOON).until(() -> !isOpenAtTheClient());
    }

    @Test
    void anSdkWithoutTheOtherEndsLastPayloadIsClosedSoon() {
        closedByTheHost(0, 100_000);

        assertThat(isOpenAtTheClient()).isFalse();
    }

    @Test
    void theHostsEndOfAnEarlierAttemptEndsAndLeavesTheNewOneOpen() {
        Open open = relayed();
        CompletableFuture<Integer> again = new CompletableFuture<>();
        open.host().acceptDials(again::complete);
        world.controllers.openAgain("circuit-1");

        assertThat(open.host().next(open.child()).contentType()).isEqualTo(EdgeContentType.STATE_CLOSED);
        // The last messages of Go's SDK for this connection.
        Message last = payload(PayloadFlags.ORIGINATOR | PayloadFlags.CIRCUIT_END, "");
        open.host().send(last.withHeaders(last.headers().withInt32(EdgeHeader.CONN_ID, open.child())));
        open.host().send(Message.of(EdgeContentType.XG_CLOSE, Headers.EMPTY, "circuit-1"));
        open.host().send(payload(PayloadFlags.ORIGINATOR, "welcome"));
        assertThat(open.client().next(1).bodyText()).isEqualTo("welcome");
        open.client().send(payload(PayloadFlags.CIRCUIT_START, "hello"));
        assertThat(open.host().next(again.join()).bodyText()).isEqualTo("hello");
        assertThat(world.hostRouter.endedCircuits).isEmpty();

        open.host().send(Message.of(EdgeContentType.XG_CLOSE, Headers.EMPTY, "circuit-1"));
        await().atMost(TestSdk.SOON).until(() -> !world.hostRouter.endedCircuits.isEmpty());
    }

    @Test
    void aCloseWithoutALastPayloadOfTheEarlierEndIsThatOfTheNewOne() {
        Open open = relayed();
        open.host().acceptDials(_ -> {});
        world.controllers.openAgain("circuit-1");
        open.host().next(open.child());

        open.host().send(Message.of(EdgeContentType.XG_CLOSE, Headers.EMPTY, "circuit-1"));

        await().atMost(TestSdk.SOON).until(() -> !world.hostRouter.endedCircuits.isEmpty());
    }

    /** As other SDKs have it, which dial what they host over their only channel. */
    private Open relayedWithinOneChannel() {
        world.controllers.withinOneRouter = true;
        world.model.allow("host", "svc", PolicyType.DIAL);
        TestSdk both = world.host();
        both.bind(1, world.bindToken(), RELAYED);
        both.next(1);
        CompletableFuture<Integer> child = new CompletableFuture<>();
        both.onDial(dial -> {
            child.complete(
                    dial.headers().int32(EdgeHeader.ROUTER_PROVIDED_CONN_ID).orElseThrow());
            both.channel.reply(Lane.HIGH, dial, TestSdk.dialSuccess(dial, child.join()));
        });
        Message answer =
                both.request(TestSdk.connectMessage(2, world.token("dial", "as-host", "host", "Dial"), RELAYED));
        assertThat(answer.contentType()).as(answer.bodyText()).isEqualTo(EdgeContentType.STATE_CONNECTED);
        return new Open(both, both, child.join(), answer);
    }

    @Test
    void bothEndsOfACircuitMayBeInOneChannel() {
        Open open = relayedWithinOneChannel();

        open.client().send(payload(PayloadFlags.CIRCUIT_START, "hello"));
        open.host().send(payload(PayloadFlags.ORIGINATOR, "welcome"));

        assertThat(open.host().next(open.child()).bodyText()).isEqualTo("hello");
        assertThat(open.client().next(2).bodyText()).isEqualTo("welcome");
    }

    @Test
    void aCloseThatNamesNoEndLeavesTheOtherOneWhatWaitsForIt() {
        Open open = relayedWithinOneChannel();

        open.client().send(payload(PayloadFlags.CIRCUIT_START, "last words"));
        open.client().send(Message.of(EdgeContentType.XG_CLOSE, Headers.EMPTY, "circuit-1"));

        assertThat(open.host().next(open.child()).bodyText()).isEqualTo("last words");
        assertThat(open.host().next(open.child()).contentType()).isEqualTo(EdgeContentType.STATE_CLOSED);
        await().atMost(TestSdk.SOON).until(() -> !world.hostRouter.endedCircuits.isEmpty());
    }

    @Test
    void aCloseAfterAnEndsLastPayloadLeavesTheOtherOneUntilItHasReadAll() {
        Open open = relayedWithinOneChannel();
        open.host().send(payload(PayloadFlags.ORIGINATOR | PayloadFlags.CIRCUIT_END, ""));
        open.client().next(2);
        open.client().send(acknowledgement(100_000));

        open.host().send(Message.of(EdgeContentType.XG_CLOSE, Headers.EMPTY, "circuit-1"));
        awaitUnroute(world.hostRouter);
        assertThat(isOpenAt(world.hostRouter)).isTrue();

        open.client().send(acknowledgement(0));
        await().atMost(TestSdk.SOON).until(() -> !isOpenAt(world.hostRouter));
        assertThat(open.client().next(2).contentType()).isEqualTo(EdgeContentType.STATE_CLOSED);
    }

    @ParameterizedTest
    @CsvSource({"true, LEFT", "false, ACCESS_LOST"})
    void aHostThatLosesThisRouterMayResumeOnlyIfItHasAnother(boolean hasAnother, PathNotice told) {
        world.controllers.toHosts = Map.of(EdgeHeader.RESUME_TARGET, "host");
        Open open = relayed();
        CreateTerminatorV2Response lost = CreateTerminatorV2Response.newBuilder()
                .setTerminatorId(world.controllers.terminators().iterator().next())
                .setResult(CreateTerminatorResult.FAILED_OTHER)
                .setErrorCode(EdgeErrorCode.ACCESS_DENIED.code())
                .build();
        Headers headers = Headers.builder()
                .bool(ControlHeader.HOST_HAS_ANOTHER_ROUTER, hasAnother)
                .build();

        world.hostRouter
                .edge
                .sessionEvents()
                .onTerminatorCreated(
                        Message.of(ControlContentType.CREATE_TERMINATOR_V2_RESPONSE, headers, lost.toByteArray()));

        assertThat(PathNotice.in(Acknowledgement.from(open.client().next(1)).flags()))
                .isEqualTo(told);
        await().atMost(TestSdk.SOON).until(() -> world.hostRouter.edge.terminatorCount() == 0);
    }

    @Test
    void aLostServiceSessionEndsIt() {
        Open open = relayed();

        world.dialRouter.edge.sessionEvents().onServiceSessionsRemoved(List.of(), List.of("dial-session"));

        assertThat(open.client().next(1).bodyText()).isEqualTo("xgress unrouted");
        assertThat(world.dialRouter.edge.connectionCount()).isZero();
    }
}
