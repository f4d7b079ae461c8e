package io.zitipekko.api.oidc.login;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.actors.controller.session.LoginRequest;
import io.zitipekko.api.http.Json;
import io.zitipekko.api.http.RequestContext;
import io.zitipekko.api.http.answer.ApiError;
import io.zitipekko.api.http.answer.ApiErrors;
import io.zitipekko.api.http.answer.ApiResponse;
import io.zitipekko.api.oidc.Parameters;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * The body of a log-in step, as a form or as JSON. In a form, each field of {@code envInfo} and {@code sdkInfo} is a field of its own, such as
 * {@code envOs} (protocol/05 section 6.3).
 */
final class LoginBody {
    private static final List<String> ENV_FIELDS =
            List.of("arch", "os", "osRelease", "osVersion", "domain", "hostname");
    private static final List<String> SDK_FIELDS =
            List.of("type", "version", "branch", "revision", "appId", "appVersion");
    private static final int MAX_TEXT_LENGTH = 255;
    private static final int MAX_CONFIG_TYPES = 100;

    private final RequestContext request;
    private final ObjectNode json;
    private final Map<String, List<String>> form;

    private LoginBody(RequestContext request, ObjectNode json, Map<String, List<String>> form) {
        this.request = request;
        this.json = json;
        this.form = form;
    }

    /** @throws ApiError 415 for another content type. A request without a body needs no content type */
    static LoginBody of(RequestContext request) {
        String type = request.contentType();
        if (type.equals(ApiResponse.JSON)) {
            return new LoginBody(request, request.body().length == 0 ? Json.object() : request.jsonObject(), Map.of());
        }
        if (type.equals(Parameters.FORM) || request.body().length == 0 && type.isEmpty()) {
            Map<String, List<String>> form = new LinkedHashMap<>();
            request.form().forEach((name, values) -> form.putIfAbsent(name.toLowerCase(Locale.ROOT), values));
            return new LoginBody(request, Json.object(), form);
        }
        throw ApiError.of(
                "UNSUPPORTED_MEDIA_TYPE",
                415,
                "the content type is not supported (supported: " + Parameters.FORM + ", " + ApiResponse.JSON + ")");
    }

    /** The id of the authorization request, from the body or the query. */
    String id() {
        return text("id")
                .or(() -> request.parameter("authRequestID"))
                .or(() -> request.parameter("id"))
                .orElse("");
    }

    /** Empty if the field is missing or empty. */
    Optional<String> text(String field) {
        return Optional.ofNullable(json.get(field))
                .filter(JsonNode::isTextual)
                .map(JsonNode::textValue)
                .or(() -> form.getOrDefault(field.toLowerCase(Locale.ROOT), List.of()).stream()
                        .findFirst())
                .filter(text -> !text.isEmpty());
    }

    /** The SDK's description of itself and its device. @throws ApiError 400 if it is too long */
    LoginRequest details() {
        return new LoginRequest(
                configTypes(),
                info("env", ENV_FIELDS),
                info("sdk", SDK_FIELDS),
                request.peer().remote().getAddress().getHostAddress(),
                request.peer().certificates(),
                false);
    }

    private List<String> configTypes() {
        List<String> wanted = new ArrayList<>(form.getOrDefault("configtypes", List.of()));
        json.path("configTypes").forEach(type -> wanted.add(type.asText()));
        if (wanted.size() > MAX_CONFIG_TYPES) {
            throw ApiErrors.couldNotValidate("configTypes", "at most " + MAX_CONFIG_TYPES + " entries", wanted.size());
        }
        return wanted;
    }

    private Map<String, Object> info(String kind, List<String> fields) {
        Map<String, Object> out = new LinkedHashMap<>();
        JsonNode object = json.path(kind + "Info");
        for (String field : fields) {
            JsonNode value = object instanceof ObjectNode
                    ? object.path(field)
                    : Json.object().path(field);
            Optional<String> text = value.isTextual() ? Optional.of(value.textValue()) : text(kind + field);
            text.filter(said -> !said.isEmpty()).ifPresent(said -> {
                if (said.length() > MAX_TEXT_LENGTH) {
                    throw ApiErrors.couldNotValidate(
                            kind + "Info." + field,
                            "should be at most " + MAX_TEXT_LENGTH + " characters, has " + said.length(),
                            null);
                }
                out.put(field, said);
            });
        }
        return out;
    }

    @Override
    public String toString() {
        return "LoginBody[***]";
    }
}
