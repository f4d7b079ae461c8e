package io.zitipekko.api.dashboard;

import io.zitipekko.api.http.ApiHandler;
import io.zitipekko.api.http.ApiRoutes;
import io.zitipekko.api.http.RequestContext;
import io.zitipekko.api.http.answer.ApiErrors;
import io.zitipekko.api.http.answer.ApiResponse;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * A page's files, from the project's folder {@code web}. Everybody may read them, because they say nothing about the network.
 *
 * <p>A page serves its own folder as {@code files/}, and {@code web/shared} beside it. So an import of {@code ../shared/}
 * works both in the sources and in the browser, and no further top-level path is taken from an operator's own pages.
 */
public final class PageFiles {
    /** The build copies the folder {@code web} here. */
    private static final String RESOURCES = "/io/zitipekko/api/";

    private static final String INDEX = "index.html";

    /** With Trusted Types and no policy, the browser refuses to parse any string as HTML. */
    private static final String POLICY = "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self';"
            + " connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none';"
            + " require-trusted-types-for 'script'; trusted-types 'none'";

    private static final Map<String, String> TYPES = Map.of(
            "html", "text/html; charset=UTF-8",
            "css", "text/css; charset=UTF-8",
            "js", "text/javascript; charset=UTF-8",
            "mjs", "text/javascript; charset=UTF-8",
            "svg", "image/svg+xml");

    private final Map<String, ApiResponse> read = new ConcurrentHashMap<>();

    private final String folder;

    private PageFiles(String folder) {
        this.folder = folder;
    }

    /** @param page the first segment of the page's paths, and its folder in {@code web} */
    public static ApiRoutes.Builder under(String page) {
        return under(page, _ -> Optional.empty());
    }

    /** @param instead may answer a request for the page itself */
    static ApiRoutes.Builder under(String page, Function<RequestContext, Optional<ApiResponse>> instead) {
        PageFiles own = new PageFiles(page);
        PageFiles shared = new PageFiles("shared");
        ApiHandler index =
                ApiHandler.direct(request -> instead.apply(request).orElseGet(() -> own.answer(request, INDEX)));
        return ApiRoutes.under("/" + page)
                .open("GET", "", index)
                .open("GET", INDEX, index)
                .open("GET", "files/{file}", own.byName())
                .open("GET", "shared/{file}", shared.byName());
    }

    private ApiHandler byName() {
        return ApiHandler.direct(request -> answer(request, request.variable("file")));
    }

    private ApiResponse answer(RequestContext request, String name) {
        ApiResponse file = read.computeIfAbsent(name, this::read);
        return request.headers("if-none-match").contains(file.headers().get("ETag"))
                ? new ApiResponse(304, "", new byte[0], file.headers())
                : file;
    }

    private ApiResponse read(String name) {
        String type = TYPES.get(name.substring(name.lastIndexOf('.') + 1));
        if (type == null || !name.matches("[a-z][a-z.]{0,60}")) {
            throw ApiErrors.notFound();
        }
        try (InputStream in = PageFiles.class.getResourceAsStream(RESOURCES + folder + "/" + name)) {
            if (in == null) {
                throw ApiErrors.notFound();
            }
            byte[] content = in.readAllBytes();
            return new ApiResponse(
                    200,
                    type,
                    content,
                    Map.of(
                            "ETag", "W/\"" + UUID.nameUUIDFromBytes(content) + "\"",
                            "Cache-Control", "no-cache",
                            "Vary", "Accept-Encoding",
                            "Content-Security-Policy", POLICY,
                            "Cross-Origin-Opener-Policy", "same-origin",
                            "Referrer-Policy", "no-referrer",
                            "X-Content-Type-Options", "nosniff"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
