package io.zitipekko.api.http;

import io.zitipekko.api.http.answer.ApiResponse;
import io.zitipekko.api.http.answer.ErrorForm;
import io.zitipekko.api.http.answer.MediaTypes;
import io.zitipekko.api.http.caller.Access;
import java.util.ArrayList;
import java.util.List;

/** The routes of one API below its base path, in the order of their addition. Immutable. */
public final class ApiRoutes {
    private final String basePath;
    private final List<Route> routes;
    private final ErrorForm errorForm;

    /**
     * One operation.
     *
     * @param method {@code GET}, {@code POST}, {@code PUT}, {@code PATCH} or {@code DELETE}
     * @param path absolute, with variables in braces: {@code /edge/client/v1/services/{id}}
     */
    record Route(String method, String path, Access access, MediaTypes media, ApiHandler handler) {}

    ApiRoutes(String basePath, List<Route> routes, ErrorForm errorForm) {
        this.basePath = basePath;
        this.errorForm = errorForm;
        this.routes = List.copyOf(routes);
    }

    /** @param basePath e.g. {@code /edge/client/v1}, without a trailing slash */
    public static Builder under(String basePath) {
        return new Builder(basePath);
    }

    /** The first part of all paths of this API. */
    public String basePath() {
        return basePath;
    }

    /**
     * An operation as documents describe it.
     *
     * @param path below the base path, with variables in braces: {@code /services/{id}}
     */
    public record Operation(String method, String path, Access access) {}

    /** All operations, in the order of their addition. */
    public List<Operation> operations() {
        return routes.stream()
                .map(route -> new Operation(
                        route.method(),
                        route.path().equals(basePath) ? "/" : route.path().substring(basePath.length()),
                        route.access()))
                .toList();
    }

    List<Route> routes() {
        return routes;
    }

    ErrorForm errorForm() {
        return errorForm;
    }

    /**
     * Collects routes. Paths are relative to the base path, without a leading slash. {@code {name}} is a variable, and {@code {name*}} at the end takes
     * all remaining segments. An empty path is the base path.
     */
    public static final class Builder {
        private final String basePath;
        private final List<Route> routes = new ArrayList<>();
        private ErrorForm errorForm = ErrorForm.ENVELOPE;

        private Builder(String basePath) {
            this.basePath = basePath;
        }

        public Builder get(String path, Access access, ApiHandler handler) {
            return add("GET", path, access, handler);
        }

        public Builder post(String path, Access access, ApiHandler handler) {
            return add("POST", path, access, handler);
        }

        public Builder put(String path, Access access, ApiHandler handler) {
            return add("PUT", path, access, handler);
        }

        public Builder patch(String path, Access access, ApiHandler handler) {
            return add("PATCH", path, access, handler);
        }

        public Builder delete(String path, Access access, ApiHandler handler) {
            return add("DELETE", path, access, handler);
        }

        /** Adds a GET operation that answers with one of the content types {@code written} instead of JSON. */
        public Builder get(String path, Access access, List<String> written, ApiHandler handler) {
            return add("GET", path, access, new MediaTypes(List.of(ApiResponse.JSON), written), handler);
        }

        /** Adds a POST operation that reads bodies of the content types {@code read}. */
        public Builder post(String path, Access access, List<String> read, ApiHandler handler) {
            return add("POST", path, access, new MediaTypes(read, List.of(ApiResponse.JSON)), handler);
        }

        /** Adds an operation that identifies its caller itself and reads bodies of any content type. */
        public Builder open(String method, String path, ApiHandler handler) {
            return add(method, path, Access.UNASKED, MediaTypes.ANY, handler);
        }

        /** Sets the form of error answers, for all paths with the same first segment as the base path. */
        public Builder errors(ErrorForm form) {
            this.errorForm = form;
            return this;
        }

        public ApiRoutes build() {
            return new ApiRoutes(basePath, routes, errorForm);
        }

        private Builder add(String method, String path, Access access, ApiHandler handler) {
            return add(method, path, access, MediaTypes.JSON, handler);
        }

        private Builder add(String method, String path, Access access, MediaTypes media, ApiHandler handler) {
            routes.add(new Route(method, path.isEmpty() ? basePath : basePath + "/" + path, access, media, handler));
            return this;
        }
    }
}
