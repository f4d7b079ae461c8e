package io.zitipekko.api.http;

import io.zitipekko.api.http.answer.ApiError;
import io.zitipekko.api.http.answer.ApiErrors;
import io.zitipekko.api.http.answer.ApiResponse;
import io.zitipekko.api.http.answer.ErrorForm;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * All routes of a listener as a tree of path segments. A literal segment wins over a variable. A last variable with a star, {@code {file*}}, takes all
 * remaining segments if nothing else fits. Immutable.
 */
public final class RouteTable {
    private final Node root = new Node();
    private final Set<String> claimed = new HashSet<>();
    private final Map<String, ErrorForm> errorForms = new HashMap<>();

    private static final class Node {
        private final Map<String, Node> literals = new HashMap<>();
        private @Nullable Node variable;
        private @Nullable Node rest;
        private final Map<String, ApiRoutes.Route> methods = new TreeMap<>();
    }

    /**
     * A route and the values of its variables.
     *
     * @param variables values by name
     */
    record Match(ApiRoutes.Route route, Map<String, String> variables) {}

    private RouteTable() {}

    /** @throws IllegalArgumentException if two routes have the same method and path */
    public static RouteTable of(Collection<ApiRoutes> apis) {
        RouteTable table = new RouteTable();
        for (ApiRoutes api : apis) {
            for (ApiRoutes.Route route : api.routes()) {
                table.add(route);
            }
            if (api.errorForm() != ErrorForm.ENVELOPE) {
                table.errorForms.put(parts(api.basePath()).getFirst(), api.errorForm());
            }
        }
        return table;
    }

    private void add(ApiRoutes.Route route) {
        Node node = root;
        List<String> parts = parts(route.path());
        claimed.add(parts.getFirst());
        for (String part : parts) {
            if (part.endsWith("*}")) {
                if (node.rest == null) {
                    node.rest = new Node();
                }
                node = node.rest;
            } else if (part.startsWith("{")) {
                if (node.variable == null) {
                    node.variable = new Node();
                }
                node = node.variable;
            } else {
                node = node.literals.computeIfAbsent(part, _ -> new Node());
            }
        }
        if (node.methods.putIfAbsent(route.method(), route) != null) {
            throw new IllegalArgumentException(
                    "route " + route.method() + " " + route.path() + " (already registered)");
        }
    }

    /** The first path segments of all APIs of this listener. */
    Set<String> claimed() {
        return claimed;
    }

    /** The form of error answers for a path. */
    ErrorForm errorForm(List<String> segments) {
        return errorForms.getOrDefault(segments.getFirst(), ErrorForm.ENVELOPE);
    }

    /**
     * @return empty if no route has this path
     * @throws ApiError {@code METHOD_NOT_ALLOWED} if the path exists, but not for this method
     */
    Optional<Match> find(String method, List<String> segments) {
        Node node = descend(root, segments, 0);
        if (node == null) {
            return Optional.empty();
        }
        ApiRoutes.Route route = node.methods.get(method);
        if (route == null) {
            throw ApiErrors.methodNotAllowed(String.join(", ", node.methods.keySet()));
        }
        Map<String, String> variables = new HashMap<>();
        List<String> parts = parts(route.path());
        for (int i = 0; i < parts.size(); i++) {
            String part = parts.get(i);
            if (part.endsWith("*}")) {
                variables.put(
                        part.substring(1, part.length() - 2), String.join("/", segments.subList(i, segments.size())));
            } else if (part.startsWith("{")) {
                variables.put(part.substring(1, part.length() - 1), segments.get(i));
            }
        }
        return Optional.of(new Match(route, variables));
    }

    /**
     * Calls a route as a dry run, for the caller of another request.
     *
     * @param target the path, perhaps with a query
     */
    public CompletionStage<ApiResponse> tried(RequestContext outer, String method, String target, byte[] body) {
        String[] parts = target.split("\\?", 2);
        List<String> segments = ApiPaths.segments(parts[0], claimed);
        Match match = find(method, segments).orElseThrow(ApiErrors::notFound);
        if (!match.route().access().admits(outer.caller())) {
            throw ApiErrors.unauthorized();
        }
        return match.route()
                .handler()
                .handle(new RequestContext(
                        outer.id(),
                        method,
                        "/" + String.join("/", segments),
                        match.variables(),
                        ApiPaths.query(parts.length > 1 ? parts[1] : ""),
                        outer.headers(),
                        outer.peer(),
                        outer.caller(),
                        body,
                        outer.now(),
                        true));
    }

    private static @Nullable Node descend(Node node, List<String> segments, int depth) {
        if (depth == segments.size()) {
            return node.methods.isEmpty() ? null : node;
        }
        Node literal = node.literals.get(segments.get(depth));
        if (literal != null) {
            Node found = descend(literal, segments, depth + 1);
            if (found != null) {
                return found;
            }
        }
        Node found = node.variable == null ? null : descend(node.variable, segments, depth + 1);
        return found == null ? node.rest : found;
    }

    private static List<String> parts(String path) {
        return List.of(path.substring(1).split("/"));
    }
}
