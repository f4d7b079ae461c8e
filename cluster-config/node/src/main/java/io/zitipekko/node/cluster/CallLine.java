package io.zitipekko.node.cluster;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.node.NodeException;
import io.zitipekko.transport.text.Cause;
import io.zitipekko.transport.text.Explanation;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** A call or its answer as one line of JSON. An answer has either its content or the reason of a refusal. */
public final class CallLine {
    /** Longest line, in bytes. */
    public static final int MAX_LENGTH = 256 << 10;

    /** Later releases may add fields. */
    private static final ObjectMapper JSON =
            new ObjectMapper().configure(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES, false);

    private CallLine() {}

    static ObjectNode object() {
        return JSON.createObjectNode();
    }

    static JsonNode tree(Object value) {
        return JSON.valueToTree(value);
    }

    /** The line of a call, without its end. */
    public static String of(MemberCall call) {
        try {
            return JSON.writerFor(MemberCall.class).writeValueAsString(call);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("records of strings can always be serialized", e);
        }
    }

    /**
     * Reads a call and gives the line of its answer, without the end. Never fails.
     *
     * @param controller whether another controller sent the call
     */
    public static CompletionStage<String> answer(String line, boolean controller, MemberCalls calls) {
        CompletionStage<JsonNode> answer;
        try {
            MemberCall call = JSON.readValue(line, MemberCall.class);
            answer = controller && !call.allowedFromControllers()
                    ? CompletableFuture.failedFuture(
                            new NodeException("this call is only allowed from the controller's own machine"))
                    : calls.answer(call);
        } catch (JsonProcessingException _) {
            // The message of this exception could repeat a password.
            answer = CompletableFuture.failedFuture(new NodeException(
                    "this controller does not support the call: do both sides run the same version?"));
        } catch (RuntimeException e) {
            answer = CompletableFuture.failedFuture(e);
        }
        return answer.handle((content, failure) -> {
            ObjectNode out = object();
            if (failure == null) {
                out.set("answer", content.isMissingNode() ? object() : content);
            } else {
                out.put("refusal", Explanation.of(Cause.of(failure)));
            }
            return out.toString();
        });
    }

    /**
     * The content of an answer.
     *
     * @throws NodeException with the reason of a refusal
     */
    public static JsonNode content(String line) {
        JsonNode answer;
        try {
            answer = JSON.readTree(line);
        } catch (JsonProcessingException e) {
            throw new NodeException("the controller's response cannot be read: do both sides run the same version?", e);
        }
        if (answer.hasNonNull("refusal")) {
            throw new NodeException(answer.get("refusal").asText());
        }
        return answer.path("answer");
    }
}
