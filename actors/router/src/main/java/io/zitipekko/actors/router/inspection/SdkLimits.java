package io.zitipekko.actors.router.inspection;

import static io.zitipekko.bodies.json.SharedMapper.JSON;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.zitipekko.actors.router.edge.EdgeConnection;
import io.zitipekko.transport.channel.Lane;
import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.channel.message.Headers;
import io.zitipekko.transport.control.LimitQuestion;
import io.zitipekko.transport.edge.EdgeContentType;
import io.zitipekko.transport.edge.EdgeHeader;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Passes a {@link LimitQuestion} on to the SDKs of its identity. */
final class SdkLimits {
    /** Shorter than the controller waits. */
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    private static final int MAX_RESPONSE_LENGTH = 8 << 10;

    private SdkLimits() {}

    /** The first reason that one of them gives, or an empty string. Never fails. */
    static CompletionStage<String> ask(List<EdgeConnection> channels, LimitQuestion question) {
        Headers headers = Headers.builder()
                .strings(EdgeHeader.INSPECT_REQUESTED_VALUES, List.of(question.name()))
                .build();
        CompletionStage<String> first = CompletableFuture.completedStage("");
        for (EdgeConnection sdk : channels) {
            first = first.thenCombine(
                    sdk.channel()
                            .request(Lane.HIGH, Message.of(EdgeContentType.INSPECT_REQUEST, headers, ""), TIMEOUT)
                            .handle((response, failure) -> failure == null ? reason(response, question) : ""),
                    (earlier, next) -> earlier.isEmpty() ? next : earlier);
        }
        return first;
    }

    private static String reason(Message response, LimitQuestion question) {
        try {
            return response.body().size() > MAX_RESPONSE_LENGTH
                    ? ""
                    : JSON.readTree(response.bodyText())
                            .path("values")
                            .path(question.name())
                            .asText();
        } catch (JsonProcessingException ofAnotherSdk) {
            return "";
        }
    }
}
