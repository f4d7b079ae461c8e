package io.zitipekko.api.http;

import io.zitipekko.actors.controller.enrollment.EnrollmentException;
import io.zitipekko.actors.controller.event.access.AccessRefused;
import io.zitipekko.actors.controller.event.access.ChangeRefused;
import io.zitipekko.actors.controller.session.TokenExposure;
import io.zitipekko.actors.controller.work.BoundedWork;
import io.zitipekko.actors.model.ModelException;
import io.zitipekko.actors.model.pattern.TooSlowException;
import io.zitipekko.actors.model.type.people.SsoProviders;
import io.zitipekko.api.http.answer.ApiError;
import io.zitipekko.api.http.answer.ApiErrors;
import io.zitipekko.api.http.answer.ApiResponse;
import io.zitipekko.api.http.answer.Cors;
import io.zitipekko.api.http.answer.Envelope;
import io.zitipekko.api.http.answer.LongAnswers;
import io.zitipekko.api.http.answer.ResponseRenderer;
import io.zitipekko.api.http.caller.Access;
import io.zitipekko.api.http.caller.Caller;
import io.zitipekko.api.http.caller.CallerResolver;
import io.zitipekko.api.http.caller.Challenge;
import io.zitipekko.transport.memory.SharedMemory;
import io.zitipekko.transport.staleness.StaleHeaders;
import io.zitipekko.transport.tcp.KeptConnections;
import io.zitipekko.transport.text.Cause;
import io.zitipekko.transport.tls.TlsPeer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;
import org.apache.pekko.stream.Materializer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Turns a request into an answer: reads the body, finds the route, checks the caller's access, runs the handler. Never fails, because every error
 * becomes an answer. One instance for each listener; thread-safe.
 */
public final class RequestPipeline {
    private static final Logger LOG = LoggerFactory.getLogger(RequestPipeline.class);
    private static final String ID_LETTERS = "0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz";

    /** The memory for bodies that are arriving, of all listeners. */
    private static final SharedMemory ARRIVING = SharedMemory.ofHeap();

    private final ApiContext context;
    private final RouteTable routes;
    private final RequestBodies bodies;
    private final ResponseRenderer renderer;
    private final Executor handlers;
    private final CurrentReads reads;

    public RequestPipeline(ApiContext context, RouteTable routes) {
        this.context = context;
        this.routes = routes;
        this.bodies =
                new RequestBodies(context.settings().limits(), Materializer.matFromSystem(context.system()), ARRIVING);
        this.renderer = new ResponseRenderer(context.settings(), LongAnswers.MEMORY);
        this.handlers = context.handlers();
        this.reads = new CurrentReads(context.model(), context.cluster(), context.timers());
    }

    public CompletionStage<HttpResponse> answer(HttpRequest request, TlsPeer peer, ClientConnection connection) {
        String id = newId();
        return bodies.read(request)
                .exceptionally(RequestPipeline::unreadable)
                .thenApply(body -> new Arrived(body, System.nanoTime()))
                .thenComposeAsync(arrived -> dispatch(id, request, peer, punctual(arrived), connection), handlers)
                .thenApply(renderer::withRoom)
                .handle((response, failure) -> {
                    if (failure == null) {
                        return renderer.render(response, request);
                    }
                    Throwable cause = Cause.of(failure);
                    List<String> path = ApiPaths.segments(request.getUri().path(), routes.claimed());
                    if (cause instanceof RequestBodies.TooLarge) {
                        long limit = context.settings().limits().bodyBytes();
                        return renderer.closing(routes.errorForm(path).tooLarge(limit), request);
                    }
                    if (cause instanceof RequestBodies.NoRoom) {
                        ApiError error = ApiErrors.tooManyRequests()
                                .because("UNHANDLED", "too many large requests at once: try again later");
                        return renderer.closing(ApiResponse.json(error.status(), Envelope.error(error, id)), request);
                    }
                    if (cause instanceof UnreadableBody) {
                        ApiError error =
                                ApiError.of("COULD_NOT_READ_BODY", 408, "The body of the request did not arrive");
                        return renderer.closing(ApiResponse.json(408, Envelope.error(error, id)), request);
                    }
                    ApiError error = toError(id, request, cause);
                    return renderer.render(routes.errorForm(path).write(error, path, id), request);
                })
                .thenApply(this::markedIfStale);
    }

    private HttpResponse markedIfStale(HttpResponse response) {
        return context.cluster().staleness().isPresent()
                ? response.addHeader(RawHeader.create(StaleHeaders.STALE, "true"))
                : response;
    }

    /** @param at {@link System#nanoTime} when the body was complete */
    private record Arrived(byte[] body, long at) {}

    /**
     * The body of a request that did not wait too long for a thread. Callers of older ones have left and asked again, so their answers would only
     * delay the others.
     */
    private byte[] punctual(Arrived arrived) {
        if (System.nanoTime() - arrived.at()
                > context.settings().limits().handlerTimeout().toNanos()) {
            throw ApiErrors.timeout();
        }
        return arrived.body();
    }

    private CompletionStage<ApiResponse> dispatch(
            String id, HttpRequest request, TlsPeer peer, byte[] body, ClientConnection connection) {
        String method = request.method().value();
        if (method.equals("OPTIONS")) {
            return CompletableFuture.completedFuture(Cors.preflight(request));
        }
        if (isBrowserAtRoot(request) && routes.claimed().contains("dashboard")) {
            boolean forPeople = routes.claimed().contains("portal")
                    && context.model().view().count(SsoProviders.TYPE) > 0;
            return CompletableFuture.completedFuture(
                    new ApiResponse(302, "", new byte[0], Map.of("Location", forPeople ? "/portal/" : "/dashboard/")));
        }
        List<String> segments = ApiPaths.segments(request.getUri().path(), routes.claimed());
        String path = "/" + String.join("/", segments);
        RouteTable.Match match = routes.find(method, segments)
                .orElseThrow(() -> ApiErrors.notFound()
                        .because("UNHANDLED", ApiPaths.notFound(request.getUri().path(), path, routes.claimed())));
        RestoreGate.check(match.route(), context.model().view());
        Map<String, List<String>> headers = headers(request);
        boolean mustBeCurrent = headers.containsKey(StaleHeaders.REQUIRE_CURRENT);
        if (mustBeCurrent) {
            reads.refuseIfCutOff();
        }
        CompletionStage<Optional<Caller>> known = admit(match.route().access(), headers, peer, method + " " + path);
        CompletableFuture<Optional<Caller>> admitted = (mustBeCurrent
                        ? known.thenCompose(caller -> reads.await(caller).thenApply(_ -> caller))
                        : known)
                .toCompletableFuture();
        // Usually the caller is known at once and this thread continues. Otherwise go back to a thread for handlers.
        Executor next = admitted.isDone() ? Runnable::run : handlers;
        Duration extraTime = match.route().handler().extraTime();
        connection.prolong(extraTime);
        return withDeadline(
                extraTime,
                admitted.thenComposeAsync(
                        caller -> {
                            if (caller.isPresent() && headers.containsKey(KeptConnections.HEADER)) {
                                connection.keep();
                            }
                            return handle(id, method, path, match, headers, peer, caller, body, request);
                        },
                        next));
    }

    /** {@code Accept} cannot tell, because some API clients, such as Java's own, ask for HTML first. */
    private static boolean isBrowserAtRoot(HttpRequest request) {
        return request.getUri().path().equals("/")
                && request.getHeader("sec-fetch-dest")
                        .filter(header -> header.value().equals("document"))
                        .isPresent();
    }

    private CompletionStage<ApiResponse> handle(
            String id,
            String method,
            String path,
            RouteTable.Match match,
            Map<String, List<String>> headers,
            TlsPeer peer,
            Optional<Caller> caller,
            byte[] body,
            HttpRequest request) {
        match.route().media().check(headers, body.length > 0);
        RequestContext read = new RequestContext(
                id,
                method,
                path,
                match.variables(),
                ApiPaths.query(request.getUri().rawQueryString().orElse("")),
                headers,
                peer,
                caller,
                body,
                context.clock().instant(),
                false);
        CompletionStage<ApiResponse> handled;
        try {
            handled = headers.containsKey(StaleHeaders.INDEX) && caller.isPresent()
                    ? withIndex(match.route().handler(), read)
                    : match.route().handler().handle(read);
        } catch (RuntimeException e) {
            handled = CompletableFuture.failedFuture(e);
        }
        return handled.whenComplete((_, failure) -> {
            if (failure != null) {
                refused(read, Cause.of(failure));
            }
        });
    }

    private CompletionStage<ApiResponse> withIndex(ApiHandler handler, RequestContext request) {
        // First, so that the response is at least as new as the index.
        String index = Long.toString(context.model().view().index());
        return handler.handle(request).thenApply(response -> response.withHeader(StaleHeaders.INDEX, index));
    }

    /** Publishes an event for a request that a handler refused. Leaves out refused log-ins, because they have events of their own. */
    private void refused(RequestContext request, Throwable cause) {
        if (cause instanceof EnrollmentException refusal) {
            refused(
                    AccessRefused.RequestKind.ENROLLMENT,
                    request.caller(),
                    request.peer(),
                    request.method() + " " + request.path(),
                    refusal.code().name());
        } else if (cause instanceof ApiError error
                && (error.status() == 401 || error.status() == 403)
                && !error.code().equals("INVALID_AUTH")) {
            refused(
                    AccessRefused.RequestKind.API,
                    request.caller(),
                    request.peer(),
                    request.method() + " " + request.path(),
                    error.code());
        }
    }

    private void refused(
            AccessRefused.RequestKind door, Optional<Caller> caller, TlsPeer peer, String call, String reason) {
        context.events()
                .publish(new AccessRefused(
                        context.clock().instant(),
                        door,
                        caller.map(known -> "identity " + known.identityId()).orElse("unauthenticated client"),
                        peer.remoteAddress(),
                        call,
                        reason));
    }

    private CompletionStage<Optional<Caller>> admit(
            Access access, Map<String, List<String>> headers, TlsPeer peer, String call) {
        if (access == Access.UNASKED) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        CallerResolver.Credentials credentials = credentials(headers, peer);
        return context.callers()
                .resolve(credentials)
                .thenCompose(resolution ->
                        resolution instanceof CallerResolver.Known known && mayBeExposedElsewhere(access, known)
                                ? reads.awaitNewsOf(known.caller(), call.startsWith("GET "))
                                        .thenComposeAsync(_ -> context.callers().resolve(credentials), handlers)
                                : CompletableFuture.completedStage(resolution))
                .thenApply(resolution -> admit(access, resolution, peer, call));
    }

    /** Another controller may have given the session a certificate a moment ago, and a router may be quicker than the log. */
    private boolean mayBeExposedElsewhere(Access access, CallerResolver.Known known) {
        return known.exposure() == TokenExposure.PRIVATE
                && !access.takesExposedTokens()
                && !access.isAnonymous()
                && context.cluster().members().size() > 1;
    }

    private Optional<Caller> admit(Access access, CallerResolver.Resolution resolution, TlsPeer peer, String call) {
        Optional<Caller> caller =
                resolution instanceof CallerResolver.Known known ? Optional.of(known.caller()) : Optional.empty();
        boolean exposed = resolution instanceof CallerResolver.Known known
                && known.exposure() == TokenExposure.EXPOSED
                && !access.takesExposedTokens();
        Optional<Caller> counted = exposed ? Optional.empty() : caller;
        if (access.admits(counted)) {
            return counted;
        }
        if (!call.startsWith("GET ")) {
            caller.ifPresent(known -> context.events()
                    .publish(new ChangeRefused(
                            context.clock().instant(), known.identityId().value(), call)));
        }
        String reason = switch (resolution) {
            case CallerResolver.Known _ when exposed -> "routers may have the caller's token";
            case CallerResolver.Known _ -> "the caller lacks a permission or is only partially authenticated";
            case CallerResolver.Nobody _ -> "no session token was provided";
            case CallerResolver.Refused _ -> "no such session";
        };
        refused(AccessRefused.RequestKind.API, caller, peer, call, reason);
        throw switch (resolution) {
            case CallerResolver.Known _ when exposed -> ApiErrors.exposedToken();
            case CallerResolver.Known known -> ApiErrors.unauthorized(known.challenges());
            case CallerResolver.Nobody _ ->
                ApiErrors.unauthorized(Challenge.NOTHING)
                        .because("UNHANDLED", "unauthenticated for invalid credentials");
            case CallerResolver.Refused refused -> ApiErrors.unauthorized(refused.challenges());
        };
    }

    private static CallerResolver.Credentials credentials(Map<String, List<String>> headers, TlsPeer peer) {
        Optional<String> session = headers.getOrDefault("zt-session", List.of()).stream()
                .filter(token -> !token.isEmpty())
                .findFirst();
        return new CallerResolver.Credentials(
                session, RequestContext.bearers(headers), peer.certificates(), peer.remote());
    }

    private CompletionStage<ApiResponse> withDeadline(Duration extraTime, CompletionStage<ApiResponse> answer) {
        CompletableFuture<ApiResponse> future = answer.toCompletableFuture();
        if (future.isDone()) {
            return future;
        }
        return future.copy()
                .orTimeout(
                        context.settings()
                                .limits()
                                .handlerTimeout()
                                .plus(extraTime)
                                .toMillis(),
                        TimeUnit.MILLISECONDS);
    }

    private ApiError toError(String id, HttpRequest request, Throwable cause) {
        if (cause instanceof ApiError error) {
            return error;
        }
        if (cause instanceof ModelException refusal) {
            return ApiErrors.of(refusal, request.method().value().equals("DELETE"));
        }
        if (cause instanceof EnrollmentException refusal) {
            return ApiErrors.of(refusal);
        }
        if (cause instanceof BoundedWork.Overloaded) {
            return ApiErrors.tooManyRequests();
        }
        if (cause instanceof TooSlowException) {
            return ApiErrors.timeout().because("UNHANDLED", Cause.text(cause));
        }
        if (cause instanceof TimeoutException) {
            LOG.warn(
                    "request {} {} {} timed out",
                    id,
                    request.method().value(),
                    request.getUri().path());
            return ApiErrors.timeout();
        }
        LOG.error(
                "request {} {} {} failed",
                id,
                request.method().value(),
                request.getUri().path(),
                cause);
        return ApiErrors.unhandled("An unhandled error occurred; request " + id);
    }

    /** The body did not arrive in time, or the connection broke while the body arrived. */
    private static final class UnreadableBody extends RuntimeException {
        private static final long serialVersionUID = 1L;

        UnreadableBody(Throwable cause) {
            super(null, cause, false, false);
        }
    }

    private static byte[] unreadable(Throwable failure) {
        Throwable cause = Cause.of(failure);
        throw cause instanceof RequestBodies.TooLarge || cause instanceof RequestBodies.NoRoom
                ? (RuntimeException) cause
                : new UnreadableBody(cause);
    }

    private static Map<String, List<String>> headers(HttpRequest request) {
        Map<String, List<String>> out = new HashMap<>();
        for (HttpHeader header : request.getHeaders()) {
            out.computeIfAbsent(header.lowercaseName().toLowerCase(Locale.ROOT), _ -> new ArrayList<>(1))
                    .add(header.value());
        }
        String type = request.entity().getContentType().toString();
        if (!type.equals("none/none")) {
            out.put("content-type", List.of(type));
        }
        return out;
    }

    private static String newId() {
        StringBuilder out = new StringBuilder(12);
        for (int i = 0; i < 12; i++) {
            out.append(ID_LETTERS.charAt(ThreadLocalRandom.current().nextInt(ID_LETTERS.length())));
        }
        return out.toString();
    }
}
