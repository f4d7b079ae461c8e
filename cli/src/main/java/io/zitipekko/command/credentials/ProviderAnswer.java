package io.zitipekko.command.credentials;

import static io.zitipekko.bodies.json.SharedMapper.JSON;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.zitipekko.sdk.http.HttpAnswer;
import io.zitipekko.transport.refusal.PlainText;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Optional;
import java.util.Set;

/**
 * A JSON answer of an identity provider. Only the members that a login needs are read, so an odd value in another one does
 * no harm.
 *
 * @param json has no members if the answer is not JSON
 */
record ProviderAnswer(int status, JsonNode json) {
    static ProviderAnswer of(HttpAnswer answer) {
        try {
            return new ProviderAnswer(answer.status(), JSON.readTree(answer.body()));
        } catch (JsonProcessingException errorPage) {
            return new ProviderAnswer(answer.status(), MissingNode.getInstance());
        }
    }

    /** Empty if the member is missing. */
    String text(String member) {
        return json.path(member).asText("");
    }

    /** Some providers refuse with status 200. */
    boolean isSuccess() {
        return status == 200 && text("error").isEmpty();
    }

    /** Empty if the member is missing or is no web address. */
    Optional<URI> address(String member) {
        try {
            return Optional.of(new URI(text(member)))
                    .filter(uri -> uri.getRawAuthority() != null
                            && Set.of("https", "http").contains(String.valueOf(uri.getScheme())));
        } catch (URISyntaxException _) {
            return Optional.empty();
        }
    }

    /** Why the provider refused. */
    String reason() {
        if (text("error").isEmpty()) {
            return "HTTP status " + status + ", no reason given";
        }
        String description = text("error_description");
        return PlainText.of(text("error")) + (description.isEmpty() ? "" : ": " + PlainText.of(description));
    }

    @Override
    public String toString() {
        return "ProviderAnswer[" + status + ", ***]";
    }
}
