package io.zitipekko.sdk.edge;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.sdk.Internal;
import io.zitipekko.sdk.ZitiException;
import io.zitipekko.sdk.json.JsonText;
import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.edge.EdgeErrorCode;
import io.zitipekko.transport.edge.EdgeHeader;
import io.zitipekko.transport.edge.RetryHint;
import io.zitipekko.transport.text.RefusalText;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads the refusals of routers: StateClosed with text, error code and structured error (protocol/02 sections 3.3 and
 * 8.3).
 */
@Internal
public final class Refusals {
    private static final int MAX_TEXT = 1000;

    private Refusals() {}

    /** @param what the refused request, e.g. {@code dial of service 'echo' by router 'er1'} */
    public static ZitiException of(String what, Message closed) {
        Optional<JsonNode> structured = structured(closed);
        String text = structured
                .map(s -> s.path("message").asText(""))
                .filter(s -> !s.isEmpty())
                .orElse(text(closed));
        EdgeErrorCode code = code(closed, structured.orElse(null));
        RetryHint hint =
                RetryHint.of(structured.map(s -> s.path("retryHint").asInt(0)).orElse(0));
        String reason = text.isEmpty() ? "no reason given" : RefusalText.reason(text);
        return ZitiException.refused(
                what, reason + structured.map(Refusals::checks).orElse(""), code, hint);
    }

    /** The ids of the posture checks that the device fails, as far as the router names them. */
    private static String checks(JsonNode structured) {
        List<String> ids = new ArrayList<>();
        structured.path("failingPostureCheckIds").forEach(id -> ids.add(id.asText()));
        String all = String.join(", ", ids);
        return ids.isEmpty() ? "" : ": " + all.substring(0, Math.min(all.length(), MAX_TEXT));
    }

    /** The text of a StateClosed, shortened. */
    public static String text(Message closed) {
        return closed.body().take(MAX_TEXT).utf8String();
    }

    private static Optional<JsonNode> structured(Message closed) {
        // If the header is not JSON, the body still has the text.
        return closed.headers()
                .string(EdgeHeader.STRUCTURED_ERROR)
                .map(JsonText::orMissing)
                .filter(json -> !json.isMissingNode());
    }

    private static @Nullable EdgeErrorCode code(Message closed, @Nullable JsonNode structured) {
        if (structured != null && structured.has("code")) {
            return EdgeErrorCode.of(structured.path("code").asInt());
        }
        return closed.headers().int32(EdgeHeader.ERROR_CODE).isPresent()
                ? EdgeErrorCode.of(closed.headers().int32(EdgeHeader.ERROR_CODE).getAsInt())
                : null;
    }
}
