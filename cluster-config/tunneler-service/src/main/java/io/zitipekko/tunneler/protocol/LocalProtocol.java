package io.zitipekko.tunneler.protocol;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.bodies.json.Bodies;
import io.zitipekko.bodies.json.BodyField;
import io.zitipekko.sdk.json.JsonText;
import io.zitipekko.terminal.CommandFailure;
import java.util.List;
import java.util.stream.Stream;

/**
 * Writes and reads each {@link Request} and {@link Response} as JSON. After an upgrade, the new commands ask a tunneler of the release
 * before until it restarts, so no name may change.
 *
 * <pre>
 * request    {"request": "PING", "service": "db", "address": ""}
 * response   {"data": {"path": ...}}, or {"error": "a sentence for the user"}
 * </pre>
 *
 * The data of a response with a single field is that field's value.
 */
public final class LocalProtocol {
    /** The names of the constants are on the wire. */
    private enum Kind {
        ABOUT(Request.About.class, Response.About.class),
        STATUS(Request.Status.class, Response.Status.class),
        SERVICES(Request.Services.class, Response.Services.class),
        MACHINE(Request.Machine.class, Response.Explanation.class),
        EXPLAIN(Request.Explain.class, Response.Explanation.class),
        PING(Request.Ping.class, Response.Ping.class),
        CONNECT(Request.Connect.class, Response.Proxy.class),
        REFUSAL(Request.Refusal.class, Response.Text.class),
        WAY(Request.Way.class, Response.Way.class),
        FORWARDS(Request.Forwards.class, Response.Ports.class),
        ADD_FORWARD(Request.AddForward.class, Response.AddedPort.class),
        REMOVE_FORWARD(Request.RemoveForward.class, Response.Ports.class),
        NETWORKS(Request.Networks.class, Response.Networks.class),
        MOVE_NAMES(Request.MoveNames.class, Response.MovedNames.class),
        LOGINS(Request.Logins.class, Response.Logins.class),
        LOGIN_TICKET(Request.LoginTicket.class, Response.LoginTicket.class),
        RENEW(Request.Renew.class, Response.Text.class),
        ACCESS_REQUESTS(Request.AccessRequests.class, Response.ApiData.class);

        private final Class<? extends Record> request;
        private final Class<? extends Record> response;

        <R extends Record & Response, Q extends Record & Request<R>> Kind(Class<Q> request, Class<R> response) {
            this.request = request;
            this.response = response;
        }

        static Kind of(Request<?> request) {
            return Stream.of(values())
                    .filter(kind -> kind.request.isInstance(request))
                    .findAny()
                    .orElseThrow();
        }
    }

    private LocalProtocol() {}

    public static String write(Request<?> request) {
        ObjectNode json =
                Bodies.json((Record) request).put("request", Kind.of(request).name());
        // No component of a record can be called 'wait'.
        return JsonText.of(renamed(json, "waits", "wait"));
    }

    /** @throws CommandFailure if this release does not know the request */
    public static Request<?> readRequest(String text) {
        if (JsonText.orMissing(text) instanceof ObjectNode json) {
            for (Kind kind : Kind.values()) {
                if (kind.name().equals(json.path("request").asText())) {
                    return (Request<?>) Bodies.read(renamed(json, "wait", "waits"), kind.request);
                }
            }
        }
        throw new CommandFailure("the tunneler is of an older release: restart it");
    }

    private static ObjectNode renamed(ObjectNode json, String from, String to) {
        return json.has(from) ? json.set(to, json.remove(from)) : json;
    }

    public static String write(Response response) {
        ObjectNode fields = Bodies.json((Record) response);
        boolean single = BodyField.of(response.getClass()).size() == 1;
        return JsonText.of(object().set("data", single ? fields.elements().next() : fields));
    }

    public static String writeError(String reason) {
        return JsonText.of(object().put("error", reason));
    }

    /** @throws CommandFailure with the tunneler's reason, if it has refused the request */
    @SuppressWarnings("unchecked") // The constructor of Kind pairs each request with its response.
    public static <R extends Response> R readResponse(Request<R> request, String text) {
        Class<? extends Record> type = Kind.of(request).response;
        List<BodyField> fields = BodyField.of(type);
        JsonNode data = data(text);
        return (R)
                Bodies.read(fields.size() == 1 ? object().set(fields.getFirst().name(), data) : data, type);
    }

    /**
     * The data of a response as it was sent, with the fields that only a newer tunneler has.
     *
     * @throws CommandFailure with the tunneler's reason, if it has refused the request
     */
    public static JsonNode data(String response) {
        JsonNode json = JsonText.orMissing(response);
        if (!json.has("data")) {
            throw new CommandFailure(json.path("error").asText("the tunneler is busy: try again"));
        }
        return json.path("data");
    }

    public static boolean isError(String response) {
        return !JsonText.orMissing(response).has("data");
    }

    private static ObjectNode object() {
        return JsonNodeFactory.instance.objectNode();
    }
}
