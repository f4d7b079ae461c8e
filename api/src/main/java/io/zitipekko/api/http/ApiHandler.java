package io.zitipekko.api.http;

import io.zitipekko.actors.model.ModelException;
import io.zitipekko.api.http.answer.ApiError;
import io.zitipekko.api.http.answer.ApiResponse;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * Answers the requests of a route. Runs on a thread of {@link ApiContext#handlers} and must not block. To refuse a request, it throws
 * {@link ApiError} or {@link ModelException}, or fails its stage with one of them. An unexpected exception is logged and gives 500 {@code UNHANDLED}.
 */
@FunctionalInterface
public interface ApiHandler {
    CompletionStage<ApiResponse> handle(RequestContext request);

    /** How much longer than the server's {@code writeTimeout} the answer may take. */
    default Duration extraTime() {
        return Duration.ZERO;
    }

    /** A handler whose work may outlast {@code writeTimeout}. It must bound the work itself. */
    static ApiHandler slow(Duration extraTime, ApiHandler handler) {
        return new ApiHandler() {
            @Override
            public CompletionStage<ApiResponse> handle(RequestContext request) {
                return handler.handle(request);
            }

            @Override
            public Duration extraTime() {
                return extraTime;
            }
        };
    }

    /** A handler that answers without waiting for anything. */
    static ApiHandler direct(Function<RequestContext, ApiResponse> answer) {
        return request -> CompletableFuture.completedFuture(answer.apply(request));
    }
}
