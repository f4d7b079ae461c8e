package io.zitipekko.sdk.http;

import io.zitipekko.sdk.Internal;
import io.zitipekko.sdk.ZitiException;
import java.io.IOException;
import java.net.Authenticator;
import java.net.ConnectException;
import java.net.CookieHandler;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.SocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.net.http.WebSocket;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.SocketFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSocket;
import okhttp3.Call;
import okhttp3.Callback;
import okhttp3.ConnectionPool;
import okhttp3.Dispatcher;
import okhttp3.Dns;
import okhttp3.Headers;
import okhttp3.Interceptor;
import okhttp3.OkHttpClient;
import okhttp3.Request;
import okhttp3.Response;
import org.jspecify.annotations.Nullable;

/**
 * The JDK's type of HTTP client with sockets of one's own, which the JDK's implementation does not accept. OkHttp makes
 * the calls. As by default in the JDK, the client follows no redirects, has no cookies, and uses the JVM's default
 * {@link SSLContext}. Thread-safe.
 */
@Internal
public final class ServiceHttpClient extends HttpClient {
    /** Longest time in which an application may read nothing of an answer that it has received. */
    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    private final OkHttpClient client;
    private final SSLContext tls;
    private final Duration patience;
    private final CountDownLatch terminated = new CountDownLatch(1);
    private volatile boolean shutDown;

    /** @param dns gives the address with which the sockets connect */
    public ServiceHttpClient(SocketFactory sockets, Dns dns) {
        this(sockets, dns, TIMEOUT);
    }

    ServiceHttpClient(SocketFactory sockets, Dns dns, Duration patience) {
        this.patience = patience;
        this.tls = defaultTls();
        Dispatcher dispatcher = new Dispatcher(HttpsCalls.threads());
        dispatcher.setMaxRequests(Integer.MAX_VALUE);
        dispatcher.setMaxRequestsPerHost(Integer.MAX_VALUE);
        this.client = new OkHttpClient.Builder()
                .dispatcher(dispatcher)
                // As in the JDK, all connections are kept. By default only five of them would outlive a wave of calls.
                .connectionPool(new ConnectionPool(Integer.MAX_VALUE, 30, TimeUnit.SECONDS))
                .socketFactory(sockets)
                .dns(dns)
                .sslSocketFactory(tls.getSocketFactory(), new HttpsCalls.TrustOfTheContext())
                .addInterceptor(SingleSend::call)
                .addNetworkInterceptor(SingleSend::send)
                .addNetworkInterceptor(ServiceHttpClient::notingTls)
                .proxy(Proxy.NO_PROXY)
                .followRedirects(false)
                .connectTimeout(Duration.ZERO)
                .readTimeout(Duration.ZERO)
                .writeTimeout(Duration.ZERO)
                .build();
        dispatcher.setIdleCallback(this::considerEnd);
    }

    private static SSLContext defaultTls() {
        try {
            return SSLContext.getDefault();
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("the JVM's default TLS context cannot be created", e);
        }
    }

    /** Only an interceptor sees the connection. The response carries its session to {@link ReceivedBody}. */
    private static Response notingTls(Interceptor.Chain chain) throws IOException {
        Request.Builder request = chain.request().newBuilder();
        if (Objects.requireNonNull(chain.connection()).socket() instanceof SSLSocket socket) {
            request.tag(SSLSession.class, socket.getSession());
        }
        return chain.proceed(request.build());
    }

    @Override
    public <T> HttpResponse<T> send(HttpRequest request, HttpResponse.BodyHandler<T> handler)
            throws IOException, InterruptedException {
        // No function of the application waits for this answer, so it needs no other thread.
        CompletableFuture<HttpResponse<T>> sent = sent(request, handler, Runnable::run);
        try {
            return sent.get();
        } catch (InterruptedException e) {
            sent.cancel(true);
            throw e;
        } catch (ExecutionException e) {
            Throwable cause = ZitiException.unwrapped(e);
            if (cause instanceof IOException failure) {
                throw failure;
            }
            throw new IOException(cause);
        }
    }

    @Override
    public <T> CompletableFuture<HttpResponse<T>> sendAsync(HttpRequest request, HttpResponse.BodyHandler<T> handler) {
        return sent(request, handler, HttpsCalls.threads());
    }

    private <T> CompletableFuture<HttpResponse<T>> sent(
            HttpRequest request, HttpResponse.BodyHandler<T> handler, Executor receivers) {
        if (shutDown) {
            return CompletableFuture.failedFuture(new IOException("closed"));
        }
        Call call = client.newCall(translated(request));
        CompletableFuture<Response> answered = new CompletableFuture<>();
        CompletableFuture<HttpResponse<T>> read = new CompletableFuture<>();
        call.enqueue(new Callback() {
            @Override
            public void onResponse(Call done, Response response) {
                try (response) {
                    if (answered.complete(response)) {
                        ReceivedBody.read(request, response, handler, read, receivers, call::cancel, patience);
                    }
                }
            }

            @Override
            public void onFailure(Call failed, IOException failure) {
                // OkHttp hides the reason of a refused dial behind an address that means nothing to the application.
                answered.completeExceptionally(
                        failure instanceof ConnectException && failure.getCause() instanceof ConnectException refusal
                                ? refusal
                                : failure);
            }
        });
        // As in the JDK, the time-out ends with the headers.
        request.timeout().ifPresent(limit -> answered.orTimeout(limit.toMillis(), TimeUnit.MILLISECONDS));
        // The application's functions must not run on the JVM's only thread for time-outs.
        var _ = answered.exceptionallyAsync(
                failure -> {
                    call.cancel();
                    read.completeExceptionally(
                            failure instanceof TimeoutException
                                    ? new HttpTimeoutException("request timed out")
                                    : failure);
                    return null;
                },
                HttpsCalls.threads());
        read.exceptionally(_ -> {
            call.cancel();
            if (call.request().body() instanceof SentBody body) {
                body.stop();
            }
            return null;
        });
        return read;
    }

    /** Like {@link #sendAsync(HttpRequest, HttpResponse.BodyHandler)}, because the client accepts no pushed answers. */
    @Override
    public <T> CompletableFuture<HttpResponse<T>> sendAsync(
            HttpRequest request,
            HttpResponse.BodyHandler<T> handler,
            HttpResponse.@Nullable PushPromiseHandler<T> pushed) {
        return sendAsync(request, handler);
    }

    /** Not supported, because OkHttp gives no control over pings and parts of messages, which the JDK's type promises. */
    @Override
    public WebSocket.Builder newWebSocketBuilder() {
        throw new UnsupportedOperationException(
                "this client does not support websockets: use OkHttp's, with socketFactory() and lookup"
                        + " of ZitiSockets");
    }

    private static Request translated(HttpRequest request) {
        Request.Builder translated = new Request.Builder()
                .url(request.uri().toString())
                .method(
                        request.method(),
                        request.bodyPublisher()
                                .filter(body -> body.contentLength() != 0)
                                .map(SentBody::new)
                                .orElseGet(() -> SentBody.emptyFor(request.method())))
                .headers(headers(request));
        if (request.expectContinue()) {
            translated.header("Expect", "100-continue");
        }
        if (request.headers().firstValue("Accept-Encoding").isEmpty()) {
            // The JDK's client unpacks nothing, so applications do not expect it.
            translated.header("Accept-Encoding", "identity");
        }
        return translated.build();
    }

    /** The JDK allows letters beyond ASCII. OkHttp takes them only without any check. */
    private static Headers headers(HttpRequest request) {
        Headers.Builder headers = new Headers.Builder();
        request.headers().map().forEach((name, values) -> {
            for (String value : values) {
                if (value.chars().anyMatch(c -> (c < ' ' && c != '\t') || c == 0x7f)) {
                    throw new IllegalArgumentException("header '" + name + "' has a control character in its value");
                }
                headers.addUnsafeNonAscii(name, value);
            }
        });
        return headers.build();
    }

    @Override
    public void shutdown() {
        shutDown = true;
        considerEnd();
    }

    @Override
    public void shutdownNow() {
        shutdown();
        client.dispatcher().cancelAll();
    }

    @Override
    public boolean awaitTermination(Duration duration) throws InterruptedException {
        return terminated.await(TimeUnit.NANOSECONDS.convert(duration), TimeUnit.NANOSECONDS);
    }

    @Override
    public boolean isTerminated() {
        return terminated.getCount() == 0;
    }

    private void considerEnd() {
        if (shutDown && client.dispatcher().runningCallsCount() == 0) {
            client.connectionPool().evictAll();
            terminated.countDown();
        }
    }

    // ---- settings

    @Override
    public Optional<CookieHandler> cookieHandler() {
        return Optional.empty();
    }

    @Override
    public Optional<Duration> connectTimeout() {
        return Optional.empty();
    }

    @Override
    public Redirect followRedirects() {
        return Redirect.NEVER;
    }

    /**
     * Some libraries copy a client with its settings. The copy would use the network of this machine, so this selector
     * fails its requests. This client itself asks no selector.
     */
    @Override
    public Optional<ProxySelector> proxy() {
        return Optional.of(new ProxySelector() {
            @Override
            public List<Proxy> select(URI uri) {
                throw new IllegalStateException("this is a copy of a client for services and cannot reach them: use"
                        + " OkHttp with socketFactory() and lookup of ZitiSockets");
            }

            @Override
            public void connectFailed(URI uri, SocketAddress address, IOException failure) {}
        });
    }

    @Override
    public SSLContext sslContext() {
        return tls;
    }

    @Override
    public SSLParameters sslParameters() {
        return sslContext().getDefaultSSLParameters();
    }

    @Override
    public Optional<Authenticator> authenticator() {
        return Optional.empty();
    }

    @Override
    public Version version() {
        return client.protocols().equals(List.of(okhttp3.Protocol.HTTP_1_1)) ? Version.HTTP_1_1 : Version.HTTP_2;
    }

    @Override
    public Optional<Executor> executor() {
        return Optional.empty();
    }
}
