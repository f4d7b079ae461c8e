package io.zitipekko.sdk.http;

import io.zitipekko.sdk.Internal;
import io.zitipekko.sdk.ZitiException;
import io.zitipekko.transport.address.HostPort;
import io.zitipekko.transport.dial.HttpProxy;
import io.zitipekko.transport.library.Libraries;
import io.zitipekko.transport.overload.PeerKind;
import io.zitipekko.transport.text.Cause;
import io.zitipekko.transport.text.ConnectionFailure;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.text.RefusalCode;
import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.net.ProtocolException;
import java.net.Proxy;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.X509TrustManager;
import okhttp3.Call;
import okhttp3.Callback;
import okhttp3.ConnectionPool;
import okhttp3.ConnectionSpec;
import okhttp3.Dispatcher;
import okhttp3.HttpUrl;
import okhttp3.OkHttpClient;
import okhttp3.Protocol;
import okhttp3.Request;
import okhttp3.RequestBody;
import okhttp3.Response;
import okhttp3.ResponseBody;
import okhttp3.Route;
import okio.AsyncTimeout;
import org.jspecify.annotations.Nullable;

/**
 * Makes HTTPS calls. One time-out covers a whole call, from the name look-up to the last byte of the answer. Tries all
 * addresses of a name (RFC 8305). Repeats a call when the server has closed the first TLS handshake, or has just closed a
 * kept connection. Unless it keeps connections, it also waits for a busy server that turns handshakes away.
 * Closes idle connections after a few seconds, unless it {@linkplain #keepConnections keeps} them.
 * Follows no redirects. Thread-safe.
 */
@Internal
public final class HttpsCalls {
    private static final int MAX_AT_ONCE = 64;
    private static final String PROXY_AUTHORIZATION = "Proxy-Authorization";
    /** A machine that is switched off refuses no connection. Its callers have other servers to try. */
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);

    /** Each client's dispatcher bounds its calls. */
    private static final ExecutorService CALLS = Executors.newThreadPerTaskExecutor(Thread.ofVirtual()
            .name("ziti-https-", 1)
            .inheritInheritableThreadLocals(false)
            .factory());

    private final OkHttpClient client;
    private final Set<RepeatableCall> unanswered = ConcurrentHashMap.newKeySet();
    private final Duration timeout;
    private final int largestAnswer;
    private volatile boolean everAnswered;

    // Guarded by this.
    private final Map<String, ServerCalls> kept = new HashMap<>();
    private KeptConnection.@Nullable Machine keepsOn;

    /** Okio's watchdog sleeps until the deadline of the last call, and only then begins the idle minute after which it ends. */
    public static void wakeWatchdog() {
        AsyncTimeout moment = new AsyncTimeout();
        moment.timeout(1, TimeUnit.MILLISECONDS);
        moment.enter();
    }

    static ExecutorService threads() {
        return CALLS;
    }

    /**
     * @param tls trusted authorities, and the client certificate if there is one
     * @param timeout time-out of a whole call
     * @param largestAnswer limit in bytes; a longer answer fails the call
     */
    public HttpsCalls(SSLContext tls, Duration timeout, int largestAnswer) {
        this(tls, timeout, largestAnswer, Optional.empty());
    }

    /**
     * As {@link #HttpsCalls(SSLContext, Duration, int)}.
     *
     * @param proxy the way to all servers; without it, the JVM's {@link java.net.ProxySelector} decides
     */
    public HttpsCalls(SSLContext tls, Duration timeout, int largestAnswer, Optional<HttpProxy> proxy) {
        this(new NamedHostSockets(tls, List.of()), timeout, largestAnswer, proxy);
    }

    /** As {@link #HttpsCalls(SSLContext, Duration, int)}. At a busy controller, these calls do not wait behind the SDKs. */
    public static HttpsCalls ofAdministrator(SSLContext tls, Duration timeout, int largestAnswer) {
        List<String> alpn = List.of(PeerKind.ADMINISTRATOR_ALPN, Protocol.HTTP_1_1.toString());
        return new HttpsCalls(new NamedHostSockets(tls, alpn), timeout, largestAnswer, Optional.empty());
    }

    private HttpsCalls(NamedHostSockets tls, Duration timeout, int largestAnswer, Optional<HttpProxy> proxy) {
        this.timeout = timeout;
        this.largestAnswer = largestAnswer;
        try {
            this.client = client(tls, timeout, proxy);
            // OkHttp first needs Okio when it parses a URL, and an Okio that is too old must fail here.
            HttpUrl.parse("https://localhost/");
        } catch (LinkageError e) {
            throw new ZitiException(Libraries.explain(e).orElseThrow(), e);
        }
    }

    @SuppressWarnings("deprecation") // OkHttp has no other way to leave a socket's ALPN names alone.
    private static OkHttpClient client(NamedHostSockets tls, Duration timeout, Optional<HttpProxy> proxy) {
        Dispatcher dispatcher = new Dispatcher(CALLS);
        dispatcher.setMaxRequests(MAX_AT_ONCE);
        dispatcher.setMaxRequestsPerHost(MAX_AT_ONCE);
        OkHttpClient.Builder builder = new OkHttpClient.Builder()
                .dispatcher(dispatcher)
                .connectionPool(
                        new ConnectionPool(MAX_AT_ONCE, KeptConnection.MAX_TRUSTED_IDLE.toSeconds(), TimeUnit.SECONDS))
                .socketFactory(new PromptSockets())
                .sslSocketFactory(tls, new TrustOfTheContext())
                // The trust manager checks the name during the handshake, see NamedHostSockets.
                .hostnameVerifier((_, _) -> true)
                .connectionSpecs(List.of(new ConnectionSpec.Builder(ConnectionSpec.MODERN_TLS)
                        .allEnabledTlsVersions()
                        .allEnabledCipherSuites()
                        .supportsTlsExtensions(!tls.setsAlpn())
                        .build()))
                .protocols(List.of(Protocol.HTTP_1_1))
                .followRedirects(false)
                .addNetworkInterceptor(RepeatableCall::sending)
                .retryOnConnectionFailure(true)
                .connectTimeout(timeout.compareTo(CONNECT_TIMEOUT) < 0 ? timeout : CONNECT_TIMEOUT)
                .readTimeout(timeout)
                .writeTimeout(timeout)
                .callTimeout(timeout)
                .proxyAuthenticator(
                        (route, refusal) -> authorized(refusal.request(), proxy.or(() -> proxyOf(route, refusal))));
        proxy.ifPresent(way ->
                builder.proxy(new Proxy(Proxy.Type.HTTP, InetSocketAddress.createUnresolved(way.host(), way.port()))));
        return builder.build();
    }

    /** OkHttp also calls this before the proxy has said anything, with a refusal and a scheme of its own making. */
    private static Optional<HttpProxy> proxyOf(@Nullable Route route, Response refusal) {
        boolean asked =
                refusal.challenges().stream().anyMatch(wanted -> wanted.scheme().equalsIgnoreCase("Basic"));
        return route != null && route.proxy().address() instanceof InetSocketAddress address
                ? Optional.of(asked ? HttpProxy.of(address) : HttpProxy.beforeChallenge(address))
                : Optional.empty();
    }

    /** The request with the proxy's credentials; null if it had them, or if there are none. */
    private static @Nullable Request authorized(Request request, Optional<HttpProxy> proxy) {
        Optional<String> credentials = proxy.flatMap(HttpProxy::authorization);
        return request.header(PROXY_AUTHORIZATION) != null || credentials.isEmpty()
                ? null
                : request.newBuilder()
                        .header(PROXY_AUTHORIZATION, credentials.get())
                        .build();
    }

    /** Keeps one connection to each server open, and leaves a {@link BusyServer} alone, until {@link #releaseConnections}. */
    public void keepConnections() {
        keepConnections(KeptConnection.Machine.THIS);
    }

    synchronized void keepConnections(KeptConnection.Machine machine) {
        keepsOn = machine;
    }

    /** Closes the kept connections once their calls have ended. Further calls still work. */
    public synchronized void releaseConnections() {
        keepsOn = null;
        kept.values().forEach(server -> server.connection().close());
        kept.clear();
    }

    private synchronized Optional<ServerCalls> keptTo(URI uri) {
        KeptConnection.Machine machine = keepsOn;
        if (machine == null) {
            return Optional.empty();
        }
        if (kept.size() >= MAX_AT_ONCE) {
            // Servers have come and gone.
            releaseConnections();
            keepsOn = machine;
        }
        return Optional.of(kept.computeIfAbsent(uri.getRawAuthority(), _ -> new ServerCalls(client, machine)));
    }

    /**
     * Makes a call. Only a GET counts as safe to repeat.
     *
     * @param body null for none
     * @return fails with an {@link IOException} that names the problem
     */
    public CompletionStage<HttpAnswer> send(
            String method, URI uri, Map<String, String> headers, @Nullable String body) {
        return send(method, uri, List.copyOf(headers.entrySet()), body);
    }

    /** Like {@link #send(String, URI, Map, String)}, but a header may occur several times. */
    public CompletionStage<HttpAnswer> send(
            String method, URI uri, List<Map.Entry<String, String>> headers, @Nullable String body) {
        return send(method, uri, headers, body, kindOf(method));
    }

    /** Like {@link #send(String, URI, List, String)}, for a call of this kind whatever its method. */
    public CompletionStage<HttpAnswer> send(
            String method, URI uri, List<Map.Entry<String, String>> headers, @Nullable String body, CallKind kind) {
        return send(method, uri, headers, body, kind, true);
    }

    /** Like {@link #sendAndWait(String, URI, List, String)}, but fails if a busy server turns the first handshake away. */
    public HttpAnswer sendUnlessBusy(
            String method, URI uri, List<Map.Entry<String, String>> headers, @Nullable String body)
            throws IOException, InterruptedException {
        return await(send(method, uri, headers, body, kindOf(method), false));
    }

    private static CallKind kindOf(String method) {
        return method.equals("GET") ? CallKind.PROBE : CallKind.CHANGE;
    }

    private CompletionStage<HttpAnswer> send(
            String method,
            URI uri,
            List<Map.Entry<String, String>> headers,
            @Nullable String body,
            CallKind kind,
            boolean waitsIfBusy) {
        Request.Builder request = new Request.Builder().url(uri.toString()).method(method, content(method, body));
        headers.forEach(header -> request.addHeader(header.getKey(), header.getValue()));
        Optional<ServerCalls> keptCalls = keptTo(uri);
        // A long-running client has its own retries, and other controllers to try.
        Duration patience = waitsIfBusy && keptCalls.isEmpty() ? timeout : Duration.ZERO;
        Function<OkHttpClient, CompletionStage<HttpAnswer>> call = chosen -> answer(
                uri, new RepeatableCall(chosen, request, kind != CallKind.CHANGE, !everAnswered, patience, unanswered));
        return keptCalls
                .map(server -> server.make(method + " " + uri.getRawPath(), kind, call))
                .orElseGet(() -> call.apply(client));
    }

    private CompletionStage<HttpAnswer> answer(URI uri, RepeatableCall call) {
        CompletableFuture<HttpAnswer> answer = new CompletableFuture<>();
        call.enqueue(new Callback() {
            @Override
            public void onResponse(Call answered, Response response) {
                HttpAnswer whole;
                try (response) {
                    whole = new HttpAnswer(
                            response.code(),
                            text(response.body()),
                            response.headers().toMultimap());
                } catch (IOException e) {
                    answer.completeExceptionally(explained(e));
                    return;
                }
                // The connection is free now, so a call that follows from this answer can use it.
                everAnswered = true;
                answer.complete(whole);
            }

            @Override
            public void onFailure(Call failed, IOException failure) {
                answer.completeExceptionally(ofProxy(uri, failure).orElseGet(() -> explained(failure)));
            }
        });
        return inTime(answer, call);
    }

    /** A name look-up cannot be interrupted, and each new attempt has the library's whole time-out. */
    private <T> CompletionStage<T> inTime(CompletableFuture<T> result, RepeatableCall call) {
        return result.orTimeout(timeout.toMillis() + 500, TimeUnit.MILLISECONDS)
                .exceptionallyComposeAsync(
                        failure -> {
                            call.cancel();
                            return CompletableFuture.failedStage(
                                    failure instanceof TimeoutException
                                            ? call.turnedAway()
                                                    .map(this::explained)
                                                    .orElseGet(this::late)
                                            : failure);
                        },
                        CALLS);
    }

    /**
     * Starts those calls again over new connections that have no answer yet and are safe to repeat. Call it when the
     * network is back: TCP would take seconds to notice, and never does after a change of address.
     */
    public void repeatUnanswered() {
        synchronized (this) {
            kept.values().forEach(server -> server.connection().forget());
        }
        client.connectionPool().evictAll();
        List.copyOf(unanswered).forEach(RepeatableCall::repeat);
    }

    /**
     * Like {@link #send}, but waits for the answer.
     *
     * @throws IOException naming the problem
     */
    public HttpAnswer sendAndWait(String method, URI uri, Map<String, String> headers, @Nullable String body)
            throws IOException, InterruptedException {
        return await(send(method, uri, headers, body));
    }

    /** Like {@link #sendAndWait(String, URI, Map, String)}, but a header may occur several times. */
    public HttpAnswer sendAndWait(
            String method, URI uri, List<Map.Entry<String, String>> headers, @Nullable String body)
            throws IOException, InterruptedException {
        return await(send(method, uri, headers, body));
    }

    /** Like {@link #handshake}, but waits for its end. */
    public void handshakeAndWait(URI uri) throws IOException, InterruptedException {
        await(handshake(uri));
    }

    private static <T> T await(CompletionStage<T> call) throws IOException, InterruptedException {
        try {
            return call.toCompletableFuture().get();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof IOException failure) {
                throw failure;
            }
            throw e.getCause() instanceof ZitiException conflict ? conflict : new IllegalStateException(e.getCause());
        }
    }

    /**
     * Connects and verifies the server without sending a request. Fails with an {@link IOException} that names the
     * problem.
     */
    public CompletionStage<Void> handshake(URI uri) {
        OkHttpClient connecting = client.newBuilder()
                .addNetworkInterceptor(_ -> {
                    throw new Connected();
                })
                .build();
        RepeatableCall call = new RepeatableCall(
                connecting, new Request.Builder().url(uri.toString()), true, !everAnswered, timeout, unanswered);
        CompletableFuture<Void> done = new CompletableFuture<>();
        call.enqueue(new Callback() {
            @Override
            public void onResponse(Call answered, Response response) {
                response.close();
                done.completeExceptionally(new IOException("the server answered a request that was never sent"));
            }

            @Override
            public void onFailure(Call failed, IOException failure) {
                if (failure instanceof Connected) {
                    done.complete(null);
                } else {
                    done.completeExceptionally(ofProxy(uri, failure).orElseGet(() -> explained(failure)));
                }
            }
        });
        return inTime(done, call);
    }

    /**
     * Opens a websocket and waits until it is open. The time-out counts for the opening only.
     *
     * @throws HttpsSocket.Refused if the server gives another answer
     */
    public HttpsSocket socket(URI uri, List<Map.Entry<String, String>> headers, HttpsSocket.Receiver receiver)
            throws IOException, InterruptedException {
        Request.Builder request = new Request.Builder().url(uri.toString());
        headers.forEach(header -> request.addHeader(header.getKey(), header.getValue()));
        CompletableFuture<HttpsSocket> opened = new CompletableFuture<>();
        HttpsSocket.Events events = new HttpsSocket.Events(
                receiver,
                failure -> opened.completeExceptionally(
                        failure instanceof HttpsSocket.Refused ? failure : explained(failure)));
        var _ = events.opened.thenAccept(opened::complete);
        client.newWebSocket(request.build(), events);
        return await(opened);
    }

    /**
     * Ends a call after the handshake. It is a {@link ProtocolException}, because the HTTP client repeats a call after
     * other failures.
     */
    private static final class Connected extends ProtocolException {
        private static final long serialVersionUID = 1;
    }

    private static @Nullable RequestBody content(String method, @Nullable String body) {
        if (body != null) {
            return RequestBody.create(body.getBytes(StandardCharsets.UTF_8));
        }
        return method.equals("GET") || method.equals("DELETE") ? null : RequestBody.create(new byte[0]);
    }

    private String text(ResponseBody body) throws IOException {
        if (body.source().request(largestAnswer + 1L)) {
            throw new IOException("response larger than " + largestAnswer + " bytes");
        }
        return body.source().readString(StandardCharsets.UTF_8);
    }

    /** Behind a proxy, only the proxy's address is resolved and dialed here. The usual words would blame the server. */
    private Optional<Exception> ofProxy(URI uri, IOException failure) {
        if (!(failure instanceof ConnectException
                || failure instanceof NoRouteToHostException
                || failure instanceof UnknownHostException)) {
            return Optional.empty();
        }
        Proxy fixed = client.proxy();
        return (fixed == null ? client.proxySelector().select(uri) : List.of(fixed))
                .stream()
                        .findFirst()
                        .map(Proxy::address)
                        .map(InetSocketAddress.class::cast)
                        .map(proxy -> new UnreachableProxy(
                                "cannot connect to the proxy " + new HostPort(proxy.getHostString(), proxy.getPort())
                                        + ": " + Explanation.of(failure),
                                failure));
    }

    private static final class UnreachableProxy extends IOException {
        private static final long serialVersionUID = 1;

        UnreachableProxy(String message, IOException cause) {
            super(message, cause);
        }
    }

    private IOException late() {
        return new SocketTimeoutException(
                RefusalCode.NO_COMPLETE_RESPONSE.phrase() + timeout.toMillis() / 1000.0 + " s");
    }

    /**
     * Joins a chain of exceptions into one readable line. The library spreads addresses and reasons over several
     * exceptions.
     */
    private Exception explained(IOException failure) {
        Optional<String> conflict = Libraries.explain(failure);
        if (conflict.isPresent()) {
            return new ZitiException(conflict.get(), failure);
        }
        // OkHttp's watchdog and the socket have the same time-out, and either can be first.
        if ("timeout".equals(Cause.text(failure)) || "read timed out".equalsIgnoreCase(Cause.text(failure))) {
            return late();
        }
        List<String> tried = Stream.concat(Stream.of(failure), Stream.of(failure.getSuppressed()))
                .map(HttpsCalls::reason)
                .distinct()
                .collect(Collectors.toCollection(ArrayList::new));
        return new IOException(String.join(", ", tried), failure);
    }

    private static String reason(Throwable failure) {
        if (failure instanceof SSLHandshakeException && ConnectionFailure.of(failure) == ConnectionFailure.CLOSED) {
            return "the server closed the connection during the TLS handshake";
        }
        if (failure instanceof SSLHandshakeException && ConnectionFailure.of(failure) == ConnectionFailure.BUSY) {
            return Explanation.of(failure);
        }
        if (failure.getCause() instanceof EOFException || Cause.text(failure).startsWith("unexpected end of stream")) {
            return "the server closed the connection before the response was complete";
        }
        String text = Cause.text(failure);
        String why = failure.getCause() == null ? null : Cause.text(failure.getCause());
        String all = why == null || text.contains(why) ? text : text + ": " + why;
        return all.substring(0, 1).toLowerCase(Locale.ROOT) + all.substring(1);
    }

    /**
     * The library requires a trust manager in addition to the context. It is needed only for pinned certificates, which
     * are not used here.
     */
    static final class TrustOfTheContext implements X509TrustManager {
        @Override
        public void checkClientTrusted(X509Certificate[] chain, String authType) {
            throw new IllegalStateException("the SSL context decides about trust");
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String authType) {
            throw new IllegalStateException("the SSL context decides about trust");
        }

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }
}
