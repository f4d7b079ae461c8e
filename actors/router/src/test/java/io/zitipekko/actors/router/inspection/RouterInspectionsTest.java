package io.zitipekko.actors.router.inspection;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.actors.router.ControllerId;
import io.zitipekko.actors.router.control.ControllerConnections;
import io.zitipekko.transport.address.TransportAddress;
import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.channel.message.Headers;
import io.zitipekko.transport.xgress.XgressAddress;
import io.zitipekko.transport.xgress.end.CircuitEnd;
import io.zitipekko.transport.xgress.end.EndStatus;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class RouterInspectionsTest {
    @Test
    void theEndOfACircuitTellsItsBuffers() {
        EndStatus status = new EndStatus(
                CircuitEnd.Side.TERMINATOR,
                Duration.ofSeconds(2),
                100,
                3,
                90,
                4000,
                1,
                false,
                true,
                false,
                50,
                2,
                8,
                9);

        ObjectNode json = CircuitInspection.end(new XgressAddress("a"), status);

        assertThat(json.path("originator").asText()).isEqualTo("Terminator");
        assertThat(json.path("timeSinceLastLinkRx").asText()).isEqualTo("2000ms");
        assertThat(json.path("sendBufferDetail"))
                .hasToString("{\"windowSize\":100,\"queuedPayloadCount\":3,\"linkSendBufferSize\":90,"
                        + "\"linkRecvBufferSize\":4000,\"retransmits\":1,\"closed\":false,\"blockedByLocalWindow\":false,"
                        + "\"blockedByRemoteWindow\":true,\"acquiredSafely\":true}");
        assertThat(json.path("recvBufferDetail"))
                .hasToString(
                        "{\"size\":50,\"payloadCount\":2,\"sequence\":7,\"maxSequence\":9,\"acquiredSafely\":true}");
    }

    @Test
    void anAnswerThatIsTooLongForTheCircuitsOfItsSdkIsNotRead() {
        String answer = "{\"values\":{\"circuits\":{\"circuits\":{}}}}";

        assertThat(SdkCircuits.Answer.of(Message.of(1, Headers.EMPTY, answer), null, 1)
                        .circuits())
                .isEmpty();
        assertThat(SdkCircuits.Answer.of(Message.of(1, Headers.EMPTY, answer + " ".repeat(1_000_000)), null, 1)
                        .fault())
                .contains("bytes for 1 circuits");
    }

    @Test
    void controllersHaveOpenZitisForm() {
        var status = new ControllerConnections.Status(
                new ControllerId("ctrl1"),
                TransportAddress.parse("tls:localhost:1280"),
                "v2.1.0",
                true,
                true,
                Duration.ofNanos(1_234_567),
                Duration.ofSeconds(20));

        assertThat(RouterInspections.controllers(List.of(status)))
                .hasToString(
                        "{\"leaderId\":\"ctrl1\",\"controllers\":{\"ctrl1\":{\"controllerId\":\"ctrl1\",\"connected\":true,"
                                + "\"responsive\":true,\"address\":\"tls:localhost:1280\",\"latency\":\"1.234ms\",\"version\":\"v2.1.0\","
                                + "\"timeSinceLastContact\":\"20000ms\",\"isLeader\":true}}}");
    }
}
