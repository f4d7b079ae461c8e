package io.zitipekko.gateway.publicname;

import io.zitipekko.sdk.http.HttpAnswer;
import io.zitipekko.sdk.http.HttpsCalls;
import java.io.IOException;
import java.net.Authenticator;
import java.net.CookieHandler;
import java.net.ProxySelector;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Flow;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSession;

/**
 * {@link HttpsCalls} in the form that acme4j wants. The JDK's own client would try one address of a name, and limit neither
 * the size of an answer nor the time for its body.
 */
final class AcmeHttp extends HttpClient {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final int MAX_ANSWER_SIZE = 1 << 20;

    private final SSLContext tls;
    private final HttpsCalls calls;

    AcmeHttp(SSLContext tls) {
        this.tls = tls;
        this.calls = new HttpsCalls(tls, TIMEOUT, MAX_ANSWER_SIZE);
    }

    @Override
    public <T> HttpResponse<T> send(HttpRequest request, HttpResponse.BodyHandler<T> handler)
            throws IOException, InterruptedException {
        if (!"https".equals(request.uri().getScheme())) {
            throw new IOException("it refers to " + request.uri() + " (expected: https://)");
        }
        List<Map.Entry<String, String>> headers = request.headers().map().entrySet().stream()
                .flatMap(header -> header.getValue().stream().map(value -> Map.entry(header.getKey(), value)))
                .toList();
        // The library asks for a nonce by HEAD. The protocol allows GET as well (RFC 8555 section 7.2).
        boolean head = request.method().equals("HEAD");
        HttpAnswer answer = calls.sendAndWait(
                head ? "GET" : request.method(),
                request.uri(),
                headers,
                request.method().equals("POST") ? text(request.bodyPublisher().orElseThrow()) : null);
        Head received = new Head(answer.status(), HttpHeaders.of(answer.headers(), (_, _) -> true));
        HttpResponse.BodySubscriber<T> body = handler.apply(received);
        copy(HttpRequest.BodyPublishers.ofString(answer.body()), body);
        return new Answer<>(request, received.statusCode(), received.headers(), join(body));
    }

    private static String text(HttpRequest.BodyPublisher body) {
        HttpResponse.BodySubscriber<String> text = HttpResponse.BodySubscribers.ofString(StandardCharsets.UTF_8);
        copy(body, text);
        return join(text);
    }

    private static <T> T join(HttpResponse.BodySubscriber<T> body) {
        return body.getBody().toCompletableFuture().join();
    }

    private static void copy(HttpRequest.BodyPublisher from, HttpResponse.BodySubscriber<?> to) {
        from.subscribe(new Flow.Subscriber<ByteBuffer>() {
            @Override
            public void onSubscribe(Flow.Subscription subscription) {
                to.onSubscribe(subscription);
            }

            @Override
            public void onNext(ByteBuffer bytes) {
                to.onNext(List.of(bytes));
            }

            @Override
            public void onError(Throwable failure) {
                to.onError(failure);
            }

            @Override
            public void onComplete() {
                to.onComplete();
            }
        });
    }

    private record Head(int statusCode, HttpHeaders headers) implements HttpResponse.ResponseInfo {
        @Override
        public Version version() {
            return Version.HTTP_1_1;
        }
    }

    private record Answer<T>(HttpRequest request, int statusCode, HttpHeaders headers, T body)
            implements HttpResponse<T> {
        @Override
        public Optional<HttpResponse<T>> previousResponse() {
            return Optional.empty();
        }

        @Override
        public Optional<SSLSession> sslSession() {
            return Optional.empty();
        }

        @Override
        public URI uri() {
            return request.uri();
        }

        @Override
        public Version version() {
            return Version.HTTP_1_1;
        }
    }

    @Override
    public <T> CompletableFuture<HttpResponse<T>> sendAsync(HttpRequest request, HttpResponse.BodyHandler<T> handler) {
        throw new UnsupportedOperationException("acme4j makes only blocking calls");
    }

    @Override
    public <T> CompletableFuture<HttpResponse<T>> sendAsync(
            HttpRequest request, HttpResponse.BodyHandler<T> handler, HttpResponse.PushPromiseHandler<T> pushes) {
        return sendAsync(request, handler);
    }

    @Override
    public Optional<CookieHandler> cookieHandler() {
        return Optional.empty();
    }

    @Override
    public Optional<Duration> connectTimeout() {
        return Optional.of(TIMEOUT);
    }

    @Override
    public Redirect followRedirects() {
        return Redirect.NEVER;
    }

    @Override
    public Optional<ProxySelector> proxy() {
        return Optional.empty();
    }

    @Override
    public SSLContext sslContext() {
        return tls;
    }

    @Override
    public SSLParameters sslParameters() {
        return tls.getDefaultSSLParameters();
    }

    @Override
    public Optional<Authenticator> authenticator() {
        return Optional.empty();
    }

    @Override
    public Version version() {
        return Version.HTTP_1_1;
    }

    @Override
    public Optional<Executor> executor() {
        return Optional.empty();
    }
}
