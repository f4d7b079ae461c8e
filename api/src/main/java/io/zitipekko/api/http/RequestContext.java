package io.zitipekko.api.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.actors.model.DryRun;
import io.zitipekko.actors.model.Proposal;
import io.zitipekko.api.http.answer.ApiError;
import io.zitipekko.api.http.answer.ApiErrors;
import io.zitipekko.api.http.answer.MediaTypes;
import io.zitipekko.api.http.caller.Caller;
import io.zitipekko.api.http.caller.Challenge;
import io.zitipekko.transport.tls.TlsPeer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * A request with its complete body and its caller. Immutable.
 *
 * @param id identifies the request in error answers and logs
 * @param method upper case
 * @param path cleaned, with aliases resolved
 * @param pathVariables decoded
 * @param query decoded, with all values of a name in order
 * @param headers by lower-case name, with all values in order
 * @param peer the TLS connection. Only its certificates count, never certificates in headers
 * @param caller the caller that passed the route's access check; empty on anonymous routes without a valid token
 * @param body at most 1 MiB; empty if the request has none
 * @param now time of the request
 * @param dryRun whether it is only tried, and ends with {@link DryRun}
 */
public record RequestContext(
        String id,
        String method,
        String path,
        Map<String, String> pathVariables,
        Map<String, List<String>> query,
        Map<String, List<String>> headers,
        TlsPeer peer,
        Optional<Caller> caller,
        byte[] body,
        Instant now,
        boolean dryRun) {
    private static final String BEARER = "Bearer ";
    private static final int MAX_BEARERS = 3;

    /** A variable of the route's path. @throws IllegalArgumentException if the route has no such variable */
    public String variable(String name) {
        String value = pathVariables.get(name);
        if (value == null) {
            throw new IllegalArgumentException(
                    "path variable '" + name + "' (the route has " + pathVariables.keySet() + ")");
        }
        return value;
    }

    /**
     * A variable of the route's path as an id.
     *
     * @param make creates the id; throws {@link IllegalArgumentException} for a text that cannot be an id
     * @throws ApiError 404 for such a text, because nothing can have this id
     */
    public <I> I id(String name, Function<String, I> make) {
        String text = variable(name);
        try {
            return make.apply(text);
        } catch (IllegalArgumentException _) {
            throw ApiErrors.notFound("no entity has the id '" + text + "'");
        }
    }

    /** First value of a query parameter. */
    public Optional<String> parameter(String name) {
        return parameters(name).stream().findFirst();
    }

    public List<String> parameters(String name) {
        return query.getOrDefault(name, List.of());
    }

    /** A copy of the request without one of its query parameters. */
    public RequestContext withoutParameter(String name) {
        Map<String, List<String>> fewer = new LinkedHashMap<>(query);
        fewer.remove(name);
        return new RequestContext(id, method, path, pathVariables, fewer, headers, peer, caller, body, now, dryRun);
    }

    /** First value of a header. */
    public Optional<String> header(String name) {
        return headers(name).stream().findFirst();
    }

    public List<String> headers(String name) {
        return headers.getOrDefault(name.toLowerCase(Locale.ROOT), List.of());
    }

    /** The first bearer tokens, three at most. */
    public List<String> bearers() {
        return bearers(headers);
    }

    static List<String> bearers(Map<String, List<String>> headers) {
        return headers.getOrDefault("authorization", List.of()).stream()
                .filter(value -> value.regionMatches(true, 0, BEARER, 0, BEARER.length()))
                .map(value -> value.substring(BEARER.length()).trim())
                .limit(MAX_BEARERS)
                .toList();
    }

    /** The body's type in lower case, without parameters. Empty if the request does not name one. */
    public String contentType() {
        return MediaTypes.of(header("content-type").orElse(""));
    }

    /** Whether the request accepts answers of this type. A request without an {@code Accept} header accepts all types. */
    public boolean accepts(String type) {
        List<String> accepted = headers("accept");
        return accepted.isEmpty() || MediaTypes.accepts(accepted, type);
    }

    /** The caller, for routes that require a session. @throws ApiError 401 if there is none */
    public Caller requireCaller() {
        return caller.orElseThrow(() -> ApiErrors.unauthorized(Challenge.NOTHING));
    }

    /** The author of this request's changes, as the audit records it: the caller, its address and the operation. */
    public Proposal.Author author() {
        return requireCaller().author().by(source());
    }

    /** This request, as the audit records it. Leaves out the query, because it may contain tokens. */
    public Proposal.Source source() {
        return new Proposal.Source(
                dryRun ? DryRun.SOURCE : "rest",
                "edge",
                peer.localAddress(),
                peer.remoteAddress(),
                method + " " + path);
    }

    /** The parameters of a body of the type {@code application/x-www-form-urlencoded}, with all values of a name in order. */
    public Map<String, List<String>> form() {
        return ApiPaths.query(new String(body, StandardCharsets.UTF_8));
    }

    /** The body as JSON; a missing node if the body is empty. @throws ApiError {@code COULD_NOT_PARSE_BODY} */
    public JsonNode json() {
        return Json.read(body);
    }

    /** The body as a JSON object. {@code null} counts as {@code {}}. @throws ApiError 400 for all other bodies, even an empty one */
    public ObjectNode jsonObject() {
        if (body.length == 0) {
            throw ApiErrors.required("body");
        }
        JsonNode node = json();
        if (node.isNull()) {
            return Json.object();
        }
        if (node instanceof ObjectNode object) {
            return object;
        }
        throw ApiErrors.couldNotParseBody("expected a JSON object");
    }

    /** The body of one of our own routes. @throws ApiError 400 if a field is missing or has another type */
    public <T extends Record> T body(Class<T> type) {
        return RequestReader.STRICT.read(body.length == 0 ? Json.object() : jsonObject(), type);
    }

    /** The body, converted to {@code type}. An empty body and {@code null} count as {@code {}}. @throws ApiError {@code COULD_NOT_PARSE_BODY} */
    public <T> T jsonAs(Class<T> type) {
        JsonNode node = json();
        return Json.convert(node.isMissingNode() || node.isNull() ? Json.object() : node, type);
    }

    /** Leaves out headers and body, because both may contain secrets. */
    @Override
    public String toString() {
        return "RequestContext[" + id + " " + method + " " + path + " from " + peer.remote() + "]";
    }
}
