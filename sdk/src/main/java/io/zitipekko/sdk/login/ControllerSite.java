package io.zitipekko.sdk.login;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.sdk.Internal;
import io.zitipekko.sdk.auth.ApiAnswers;
import io.zitipekko.sdk.http.HttpAnswer;
import io.zitipekko.sdk.http.HttpsCalls;
import io.zitipekko.sdk.json.JsonText;
import io.zitipekko.transport.system.MachineName;
import io.zitipekko.transport.tls.SslEngines;
import io.zitipekko.transport.verified.Verification;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * One controller for all steps of a log-in. The steps cannot use several controllers, because each controller keeps the
 * state of a log-in only in its memory.
 *
 * @param http calls the controller, with the client certificate if there is one
 * @param api base URL of the client API or of the management API
 */
@Internal
public record ControllerSite(HttpsCalls http, URI api) {
    static final Map.Entry<String, String> ACCEPT_JSON = Map.entry("Accept", "application/json");

    private static final String JSON = "application/json";
    private static final String FORM = "application/x-www-form-urlencoded";
    /** The build writes it into the jar. */
    private static final String VERSION =
            Objects.requireNonNullElse(ControllerSite.class.getPackage().getImplementationVersion(), "development");

    /**
     * Calls the API. Completes with the {@code data} of the answer. Fails with {@code ApiException} when the answer is
     * an error.
     */
    CompletionStage<JsonNode> api(
            String method, String path, @Nullable JsonNode body, List<Map.Entry<String, String>> headers) {
        URI uri = URI.create(api + path);
        return send(method, uri, body, headers)
                .thenApply(answer -> ApiAnswers.accepted(method, uri, answer).path("data"));
    }

    /** Sends a request. Completes with any answer, also with an error. */
    CompletionStage<HttpAnswer> send(
            String method, URI uri, @Nullable JsonNode body, List<Map.Entry<String, String>> headers) {
        List<Map.Entry<String, String>> all = new ArrayList<>(headers);
        all.add(ACCEPT_JSON);
        if (body != null) {
            all.add(Map.entry("Content-Type", JSON));
        }
        return http.send(method, uri, all, body == null ? null : JsonText.of(body));
    }

    CompletionStage<HttpAnswer> sendForm(URI uri, Map<String, String> fields, List<Map.Entry<String, String>> headers) {
        List<Map.Entry<String, String>> all = new ArrayList<>(headers);
        all.add(ACCEPT_JSON);
        all.add(Map.entry("Content-Type", FORM));
        return http.send("POST", uri, all, encoded(fields));
    }

    static String encoded(Map<String, String> fields) {
        return fields.entrySet().stream()
                .map(field -> field.getKey() + "=" + URLEncoder.encode(field.getValue(), StandardCharsets.UTF_8))
                .collect(Collectors.joining("&"));
    }

    /** Describes this program and its machine for the controller. */
    static ObjectNode introduction() {
        ObjectNode body = JsonNodeFactory.instance.objectNode();
        ObjectNode sdk = body.putObject("sdkInfo").put("type", "ziti-pekko-sdk").put("version", VERSION);
        if (!SslEngines.hasHybridGroup()) {
            // The controller then tells it only trusted routers.
            sdk.put("branch", Verification.UNABLE_BUILD);
        }
        body.putObject("envInfo")
                .put("hostname", MachineName.read())
                .put("os", System.getProperty("os.name", ""))
                .put("osRelease", System.getProperty("os.version", ""))
                .put("arch", System.getProperty("os.arch", ""));
        return body;
    }
}
