package io.zitipekko.api.http.answer;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpRequest;

/** The rights of browser pages from other origins: any origin, and the methods and headers that the APIs use (protocol/05 section 1.3). */
public final class Cors {
    private static final Set<String> METHODS = Set.of("GET", "HEAD", "POST", "PUT", "PATCH", "DELETE");
    /** Methods that browsers use without asking first. */
    private static final Set<String> SIMPLE_METHODS = Set.of("GET", "HEAD", "POST");

    private static final Set<String> SIMPLE_HEADERS = Set.of("accept", "accept-language", "content-language", "origin");
    private static final Set<String> HEADERS = Set.of("content-type", "accept", "authorization", "zt-session");

    /** Headers of every answer to a page from another origin. */
    public static final Map<String, String> GRANT =
            Map.of("Access-Control-Allow-Origin", "*", "Access-Control-Allow-Credentials", "true");

    private Cors() {}

    public static boolean isCrossOrigin(HttpRequest request) {
        return request.getHeader("Origin").isPresent();
    }

    /** The answer to {@code OPTIONS}, without a body. For a page from another origin, its headers list the allowed method and headers. */
    public static ApiResponse preflight(HttpRequest request) {
        if (!isCrossOrigin(request)) {
            return answer(200, Map.of());
        }
        String method = value(request, "Access-Control-Request-Method").orElse("");
        if (method.isEmpty()) {
            return answer(400, Map.of());
        }
        if (!METHODS.contains(method)) {
            return answer(405, Map.of());
        }
        List<String> granted = new ArrayList<>();
        for (String asked :
                value(request, "Access-Control-Request-Headers").orElse("").split(",", -1)) {
            String name = asked.strip().toLowerCase(Locale.ROOT);
            if (name.isEmpty() || SIMPLE_HEADERS.contains(name)) {
                continue;
            }
            if (!HEADERS.contains(name)) {
                return answer(403, Map.of());
            }
            granted.add(name);
        }
        Map<String, String> headers = new LinkedHashMap<>(GRANT);
        if (!granted.isEmpty()) {
            headers.put("Access-Control-Allow-Headers", String.join(",", granted));
        }
        if (!SIMPLE_METHODS.contains(method)) {
            headers.put("Access-Control-Allow-Methods", method);
        }
        return answer(200, headers);
    }

    private static ApiResponse answer(int status, Map<String, String> headers) {
        return new ApiResponse(status, "", new byte[0], headers);
    }

    private static Optional<String> value(HttpRequest request, String name) {
        return request.getHeader(name).map(HttpHeader::value);
    }
}
