package io.zitipekko.actors.router.dial;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.channel.message.Headers;
import io.zitipekko.transport.control.ControlContentType;
import io.zitipekko.transport.control.proto.Terminator;
import io.zitipekko.transport.control.proto.ValidateTerminatorsV2Request;
import io.zitipekko.transport.control.proto.ValidateTerminatorsV2Response;
import java.util.List;
import org.junit.jupiter.api.Test;

class TerminatorValidationTest {
    /** A controller deletes terminators that its router calls invalid. */
    @Test
    void saysNothingAboutABindingThatItDoesNotKnow() throws Exception {
        Message request = Message.of(
                ControlContentType.VALIDATE_TERMINATORS_V2,
                Headers.EMPTY,
                ValidateTerminatorsV2Request.newBuilder()
                        .addTerminators(Terminator.newBuilder()
                                .setId("t1")
                                .setBinding("transport_udp")
                                .setAddress("udp:localhost:53"))
                        .build()
                        .toByteArray());

        Message answer = new TerminatorValidation(List.of())
                .answer(request)
                .toCompletableFuture()
                .join()
                .orElseThrow();

        assertThat(ValidateTerminatorsV2Response.parseFrom(answer.bodyBytes()).getStatesMap())
                .isEmpty();
    }
}
