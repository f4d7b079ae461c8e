package io.zitipekko.api.specification;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.api.entity.Lists;
import io.zitipekko.api.entity.Shapes;
import io.zitipekko.api.http.ApiContext;
import io.zitipekko.api.http.ApiHandler;
import io.zitipekko.api.http.ApiRoutes;
import io.zitipekko.api.http.ApiRoutes.Operation;
import io.zitipekko.api.http.Json;
import io.zitipekko.api.http.RequestContext;
import io.zitipekko.api.http.answer.ApiErrors;
import io.zitipekko.api.http.answer.ApiResponse;
import io.zitipekko.api.http.caller.Access;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Offers a document for each edge API of a listener, for people who load it into a tool (protocol/06 section 6.16). The
 * documents are made from the routes, so they list exactly the operations of this release.
 */
public final class SpecificationRoutes {
    /** JSON is valid YAML, so both types have the same bytes. */
    private static final String YAML = "text/yaml";

    private static final String HTML = "text/html";

    /** The documents by id, in the order of the APIs. */
    private final Map<String, Supplier<ObjectNode>> documents = new LinkedHashMap<>();

    /** Few people ever ask, so a document is written at its first request. */
    private final Map<String, byte[]> written = new ConcurrentHashMap<>();

    private final Instant started;

    private SpecificationRoutes(Instant started) {
        this.started = started;
    }

    /** Routes that describe these APIs, below the path of each edge API among them. */
    public static List<ApiRoutes> describing(List<ApiRoutes> apis, ApiContext context) {
        SpecificationRoutes specifications =
                new SpecificationRoutes(context.clock().instant());
        List<ApiRoutes> out = new ArrayList<>();
        Map<String, String> edge = new LinkedHashMap<>();
        edge.put("edge-client", "/edge/client/v1");
        edge.put("edge-management", "/edge/management/v1");
        edge.forEach((id, path) -> {
            List<Operation> operations = new ArrayList<>();
            apis.stream()
                    .filter(api -> api.basePath().equals(path))
                    .forEach(api -> operations.addAll(api.operations()));
            if (!operations.isEmpty()) {
                ApiRoutes own = specifications.below(path, id);
                operations.addAll(own.operations());
                specifications.documents.put(
                        id, () -> Specification.of(id, context.settings().version(), path, operations));
                out.add(own);
            }
        });
        return out;
    }

    /** @param id the API at this path; {@code docs} and {@code swagger.json} are about it alone */
    private ApiRoutes below(String path, String id) {
        return ApiRoutes.under(path)
                .get("specs", Access.ANONYMOUS, ApiHandler.direct(request -> list()))
                .get(
                        "specs/{id}",
                        Access.ANONYMOUS,
                        ApiHandler.direct(request -> ApiResponse.ok(detail(known(request)))))
                .get("specs/{id}/spec", Access.ANONYMOUS, List.of(YAML), ApiHandler.direct(this::document))
                .get(
                        "swagger.json",
                        Access.ANONYMOUS,
                        ApiHandler.direct(request -> ApiResponse.bytes(200, ApiResponse.JSON, bytes(id))))
                .get(
                        "docs",
                        Access.ANONYMOUS,
                        List.of(HTML),
                        ApiHandler.direct(request -> ApiResponse.bytes(200, HTML, page(id))))
                .build();
    }

    /** People open this page in a browser. It leads them to the document, which tools can show. */
    private static byte[] page(String id) {
        return """
                <!doctype html><title>%1$s</title><h1>%1$s</h1>
                <p><a href="swagger.json">swagger.json</a> lists the operations of this API. Load it into a tool for OpenAPI 2.0.
                """
                .formatted(id)
                .getBytes(StandardCharsets.UTF_8);
    }

    /** Lists only the first document, as OpenZiti does. The others are found by their ids. */
    private ApiResponse list() {
        return Lists.whole(Json.array().add(detail(documents.keySet().iterator().next())));
    }

    private ObjectNode detail(String id) {
        return Shapes.base(id, started, started, Map.of(), "specs", List.of("spec"))
                .put("name", id);
    }

    private ApiResponse document(RequestContext request) {
        byte[] document = bytes(known(request));
        boolean yaml = request.accepts(YAML) && !request.accepts(ApiResponse.JSON);
        return ApiResponse.bytes(200, yaml ? YAML : ApiResponse.JSON, document);
    }

    private byte[] bytes(String id) {
        return written.computeIfAbsent(
                id,
                unwritten ->
                        Json.write(Objects.requireNonNull(documents.get(id)).get()));
    }

    private String known(RequestContext request) {
        String id = request.variable("id");
        if (!documents.containsKey(id)) {
            throw ApiErrors.notFound();
        }
        return id;
    }
}
