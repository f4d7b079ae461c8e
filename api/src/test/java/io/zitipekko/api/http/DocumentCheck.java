package io.zitipekko.api.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.api.http.ApiRoutes.Operation;
import io.zitipekko.api.http.ApiRoutes.Route;
import io.zitipekko.api.http.answer.ApiResponse;
import io.zitipekko.api.specification.OpenApi;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Compares all that a test's routes do with their OpenAPI documents: each response, each query parameter that a route reads, and the fields of each
 * body that it accepts.
 */
public final class DocumentCheck {
    /** A document takes a while, and most tests have the same routes. */
    private static final Map<List<?>, JsonNode> DOCUMENTS = new ConcurrentHashMap<>();

    /** Tests send these to see that they are ignored. */
    private static final Set<String> IGNORED = Set.of(
            "POST /edge/management/v1/grants: body.grantedBy is not described",
            "POST /edge/management/v1/identities: body.unknown is not described",
            "POST /edge/management/v1/identities/{id}/enable: body is not described");

    /** The switches of 0.7.0. Routes read them only to refuse the unsafe value. */
    private static final String REFUSED =
            ".*: (parameter 'keepLogins'|body\\.(sharedTotp|freshLogin|keepLocalGroups)) is not described";

    /** Routes find a field in any letter case. */
    private static final String OTHER_CASE = ".*: body\\S*\\.[A-Z]\\w* is not described";

    private final Set<String> findings = new ConcurrentSkipListSet<>();

    /** The same routes, with a check of each request. */
    public List<ApiRoutes> watch(List<ApiRoutes> apis) {
        return apis.stream()
                .map(api -> api.basePath().matches("/(edge/\\w+|fabric)/v1") ? watch(api) : api)
                .toList();
    }

    public Set<String> findings() {
        return findings;
    }

    public void assertNoFindings() {
        assertThat(findings)
                .filteredOn(finding ->
                        !IGNORED.contains(finding) && !finding.matches(OTHER_CASE) && !finding.matches(REFUSED))
                .as("differences from the descriptions: see design/api-descriptions.md")
                .isEmpty();
    }

    private ApiRoutes watch(ApiRoutes api) {
        List<Operation> operations = api.operations();
        JsonNode document = DOCUMENTS.computeIfAbsent(
                api.routes().stream()
                        .map(route -> route.method() + route.path())
                        .toList(),
                _ -> OpenApi.of(api.basePath(), "v1", operations));
        return new ApiRoutes(
                api.basePath(),
                IntStream.range(0, operations.size())
                        .mapToObj(i -> watch(api.routes().get(i), operations.get(i), document))
                        .toList(),
                api.errorForm());
    }

    private Route watch(Route route, Operation operation, JsonNode document) {
        JsonNode described = document.path("paths")
                .path(operation.path())
                .path(route.method().toLowerCase(Locale.ROOT));
        Consumer<String> report = text -> findings.add(route.method() + " " + route.path() + ": " + text);
        if (!described.has("operationId")) {
            report.accept("the route is not described");
            return route;
        }
        SchemaCheck schemas = new SchemaCheck(document);
        ApiHandler handler = request -> {
            Set<String> read = ConcurrentHashMap.newKeySet();
            return route.handler().handle(noting(request, read)).thenApply(response -> {
                described
                        .path("parameters")
                        .forEach(parameter -> read.remove(parameter.path("name").asText()));
                // The document leaves out OpenZiti's format of the export.
                if (operation.path().equals("/network")
                        && read.remove("format")
                        && request.parameter("format").isPresent()) {
                    return response;
                }
                read.forEach(name -> report.accept("parameter '" + name + "' is not described"));
                checkResponse(response, described, schemas).forEach(report);
                checkBody(request, described, schemas).forEach(report);
                return response;
            });
        };
        return new Route(
                route.method(),
                route.path(),
                route.access(),
                route.media(),
                ApiHandler.slow(route.handler().extraTime(), handler));
    }

    private static List<String> checkResponse(ApiResponse response, JsonNode described, SchemaCheck schemas) {
        JsonNode expected = described.path("responses").path(Integer.toString(response.status()));
        JsonNode content = expected.path("content").path(response.contentType());
        if (expected.isMissingNode()
                || (content.isMissingNode() && !response.contentType().isEmpty())) {
            return List.of("response " + response.status() + " " + response.contentType() + " is not described");
        }
        return response.contentType().equals(ApiResponse.JSON)
                ? schemas.differences("response", json(response.body().toArray()), content.path("schema"))
                : List.of();
    }

    private static List<String> checkBody(RequestContext request, JsonNode described, SchemaCheck schemas) {
        if (request.body().length == 0 || "{[".indexOf(request.body()[0]) < 0) {
            return List.of();
        }
        return schemas.unknownFields(
                json(request.body()),
                described
                        .path("requestBody")
                        .path("content")
                        .path(ApiResponse.JSON)
                        .path("schema"));
    }

    private static JsonNode json(byte[] body) {
        try {
            return Json.mapper().readTree(body);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The same request, which notes the name of each parameter that it is asked for. */
    private static RequestContext noting(RequestContext request, Set<String> read) {
        Map<String, List<String>> query = new HashMap<>(request.query()) {
            private static final long serialVersionUID = 1L;

            @Override
            public @Nullable List<String> getOrDefault(Object name, @Nullable List<String> absent) {
                read.add(name.toString());
                return super.getOrDefault(name, absent);
            }
        };
        return new RequestContext(
                request.id(),
                request.method(),
                request.path(),
                request.pathVariables(),
                query,
                request.headers(),
                request.peer(),
                request.caller(),
                request.body(),
                request.now(),
                request.dryRun());
    }
}
