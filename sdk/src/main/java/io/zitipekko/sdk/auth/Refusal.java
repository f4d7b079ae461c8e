package io.zitipekko.sdk.auth;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.sdk.Internal;
import java.util.Set;

/**
 * A controller's error response, in words. OpenZiti's {@code message} is the same for all errors of a code, so the
 * {@code cause} says more if there is one (protocol/05 section 2).
 *
 * @param code empty if the response has none, such as the error page of a proxy
 * @param cause may be empty, like {@code field} and {@code causeCode}
 */
@Internal
public record Refusal(int status, String code, String message, String cause, String field, String causeCode) {
    /** Its messages are written for users, who have no use for the code. */
    private static final String OF_ACCESS_REQUEST = "ACCESS_REQUEST_REFUSED";

    /** Their messages add nothing to a cause. */
    private static final Set<String> GENERAL = Set.of("COULD_NOT_VALIDATE", "NOT_FOUND");

    private static final String NO_REASON = "the controller gave no reason";

    /** @param body an error of the REST APIs or of OAuth; may be missing */
    public static Refusal of(int status, JsonNode body) {
        if (body.path("error").isTextual()) {
            return new Refusal(
                    status,
                    body.path("error").asText(),
                    body.path("error_description").asText(NO_REASON),
                    "",
                    "",
                    "");
        }
        JsonNode error = body.has("error") ? body.path("error") : body;
        JsonNode cause = error.path("cause");
        return new Refusal(
                status,
                error.path("code").asText(""),
                error.path("message").asText(NO_REASON),
                cause.path("reason").asText(cause.path("message").asText("")),
                cause.path("field").asText(""),
                cause.path("code").asText(""));
    }

    /** With these words in place of a message that only repeats the code. A cause still comes first. */
    public Refusal withMessage(String words) {
        return new Refusal(status, code, words, cause, field, causeCode);
    }

    /**
     * The reason first, because people stop reading early. Scripts find the code after it.
     *
     * @param request such as {@code POST people/invite}
     */
    public String text(String request) {
        if (code.equals(OF_ACCESS_REQUEST)) {
            return message;
        }
        String details = request
                + (field.isEmpty() ? "" : ", field '" + field + "'")
                + (": HTTP " + status + " " + code).strip();
        return cause.isEmpty()
                ? message + " (" + details + ")"
                : cause + " (" + details + (GENERAL.contains(code) ? "" : ": " + message) + ")";
    }
}
