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
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;

/** A page's files, from the resources of one package. Everybody may read them, because they say nothing about the network. */
public final class PageFiles {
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

    private final Class<?> beside;

    private PageFiles(Class<?> beside) {
        this.beside = beside;
    }

    /** The routes of the files in the package of this class. */
    public static ApiRoutes.Builder under(String path, Class<?> beside) {
        PageFiles files = new PageFiles(beside);
        return ApiRoutes.under("/" + path)
                .open("GET", "", ApiHandler.direct(request -> files.answer(request, INDEX)))
                .open("GET", "{file}", ApiHandler.direct(request -> files.answer(request, request.variable("file"))));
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
        try (InputStream in = beside.getResourceAsStream(name)) {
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
