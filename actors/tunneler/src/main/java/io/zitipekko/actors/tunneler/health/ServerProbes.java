package io.zitipekko.actors.tunneler.health;

import io.zitipekko.actors.tunneler.allow.AllowedTargets;
import io.zitipekko.actors.tunneler.config.HealthCheck;
import io.zitipekko.actors.tunneler.config.HostTerminator;
import io.zitipekko.transport.address.TransportAddress;
import io.zitipekko.transport.dial.DialException;
import io.zitipekko.transport.dial.HalfOpen;
import io.zitipekko.transport.dial.TcpDialer;
import io.zitipekko.transport.text.Cause;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.tls.SystemRoots;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ProtocolException;
import java.net.Proxy;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import javax.net.ssl.SSLException;
import javax.net.ssl.X509TrustManager;
import okhttp3.Call;
import okhttp3.ConnectionPool;
import okhttp3.Credentials;
import okhttp3.HttpUrl;
import okhttp3.MediaType;
import okhttp3.OkHttpClient;
import okhttp3.Request;
import okhttp3.RequestBody;
import okhttp3.Response;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Looks at servers once. Thread-safe. */
public final class ServerProbes {
    private static final int MAX_ANSWER_SIZE = 256 << 10;
    private static final int MAX_REDIRECTS = 10;

    private static final Logger LOG = LoggerFactory.getLogger(ServerProbes.class);

    /** This system cannot run an automatic check. */
    static final class Unsupported extends Exception {
        private static final long serialVersionUID = 1;
    }

    /** See {@link HalfOpen#works}. */
    interface SelfTest {
        boolean works() throws IOException;
    }

    private final SelfTest halfOpen;
    private final AllowedTargets targets;
    private final Executor blocking;
    private final Supplier<X509TrustManager> trust;
    /** Null before the first check, because many tunnelers have none, and after a failure of TLS. */
    private volatile @Nullable OkHttpClient http;

    /** Null before the first automatic check. Guarded by this. */
    private @Nullable CompletionStage<Boolean> unnoticed;

    /**
     * @param blocking runs HTTP requests, which block
     * @param trust decides which HTTPS servers prove their names. It is asked again after a failure, because the missing
     *     authority may have been added
     */
    public ServerProbes(AllowedTargets targets, Executor blocking, Supplier<X509TrustManager> trust) {
        this(targets, blocking, trust, HalfOpen::works);
    }

    ServerProbes(AllowedTargets targets, Executor blocking, Supplier<X509TrustManager> trust, SelfTest halfOpen) {
        this.halfOpen = halfOpen;
        this.targets = targets;
        this.blocking = blocking;
        this.trust = trust;
    }

    /** The client for HTTP checks. */
    OkHttpClient http() {
        OkHttpClient known = http;
        if (known == null) {
            X509TrustManager trusted = trust.get();
            known = new OkHttpClient.Builder()
                    .proxy(Proxy.NO_PROXY)
                    // Each redirect must pass the machine's limits, so they are followed below.
                    .followRedirects(false)
                    // A check must reach the server itself, even if this process intercepts its name or address.
                    .socketFactory(new ExemptSockets())
                    .connectionPool(new ConnectionPool(0, 1, TimeUnit.SECONDS))
                    .sslSocketFactory(SystemRoots.tls(trusted).getSocketFactory(), trusted)
                    // The time-out of the check limits the whole call.
                    .connectTimeout(Duration.ZERO)
                    .readTimeout(Duration.ZERO)
                    .writeTimeout(Duration.ZERO)
                    .build();
            http = known;
        }
        return known;
    }

    private List<InetAddress> addresses(String host, int port) throws UnknownHostException {
        try {
            return targets.dialer(port).addresses(host).toCompletableFuture().join();
        } catch (CompletionException e) {
            throw new UnknownHostException(Explanation.of(e));
        }
    }

    /** The reason why the server has failed; empty if it is healthy. Fails only with {@link Unsupported}. */
    public CompletionStage<Optional<String>> look(HealthCheck check) {
        HealthCheck.Probe probe = check.probe();
        if (!(probe instanceof HealthCheck.Port port)) {
            return CompletableFuture.supplyAsync(() -> look((HealthCheck.Http) probe, check.timeout()), blocking);
        }
        return check.automatic()
                ? isUnnoticed()
                        .thenCompose(
                                quiet -> quiet ? look(port, check) : CompletableFuture.failedStage(new Unsupported()))
                : look(port, check);
    }

    /** Whole connections would fill a server's log, and make MySQL and sshd block this machine. */
    private synchronized CompletionStage<Boolean> isUnnoticed() {
        if (unnoticed == null) {
            unnoticed = CompletableFuture.supplyAsync(this::tryHalfOpen, blocking);
        }
        return unnoticed;
    }

    private boolean tryHalfOpen() {
        String reason = "this system cannot try a port without the server noticing";
        try {
            if (halfOpen.works()) {
                return true;
            }
        } catch (IOException e) {
            reason = "a test on loopback has failed: " + Cause.text(e);
        }
        LOG.info("targets are checked only if their host config has a health check, because {}", reason);
        return false;
    }

    private CompletionStage<Optional<String>> look(HealthCheck.Port port, HealthCheck check) {
        TransportAddress server = port.address();
        TcpDialer dialer = targets.dialer(server.port());
        // Whoever has raised the timeout of dials has a target that is slow to respond.
        boolean once = check.automatic() && check.timeout().compareTo(HostTerminator.CONNECT_TIMEOUT) <= 0;
        return (once
                        ? dialer.knockOnce(server.host(), server.port(), check.timeout())
                        : dialer.knock(server.host(), server.port(), check.timeout()))
                .handle((_, failure) -> {
                    if (failure == null) {
                        return Optional.empty();
                    }
                    DialException reason = DialException.in(failure);
                    return Optional.of(server + ": " + (reason == null ? Explanation.of(failure) : reason.reason()));
                });
    }

    /** A check has no field for headers, so its URL is where people put a secret. The reason leaves out the user and the query. */
    private Optional<String> look(HealthCheck.Http wanted, Duration timeout) {
        HttpUrl url = HttpUrl.parse(wanted.url());
        if (url == null) {
            return Optional.of("its URL is malformed (expected: http://HOST/PATH or https://HOST/PATH)");
        }
        HttpUrl shown = url.newBuilder()
                .username("")
                .password("")
                .query(null)
                .fragment(null)
                .build();
        return failure(wanted, url, timeout).map(reason -> shown + ": " + reason);
    }

    private Optional<String> failure(HealthCheck.Http wanted, HttpUrl url, Duration timeout) {
        try (Response response = follow(wanted, url, System.nanoTime() + timeout.toNanos())) {
            if (response.code() != wanted.expectedStatus()) {
                return Optional.of("status " + response.code() + " (expected: " + wanted.expectedStatus() + ")");
            }
            return wanted.expectedText().isEmpty()
                            || response.peekBody(MAX_ANSWER_SIZE).string().contains(wanted.expectedText())
                    ? Optional.empty()
                    : Optional.of("the response lacks the expected text");
        } catch (SSLException e) {
            http = null;
            return Optional.of(SystemRoots.explained(e));
        } catch (ProtocolException e) {
            // Its message quotes the server, which may have echoed the query.
            return Optional.of("the response is not valid HTTP");
        } catch (IOException | IllegalArgumentException e) {
            return Optional.of(Cause.text(e));
        }
    }

    /** Follows redirects as a browser does, unless the check expects one. The URL's password goes only to its own origin. */
    private Response follow(HealthCheck.Http wanted, HttpUrl first, long deadline) throws IOException {
        HttpUrl url = first;
        String method = wanted.method();
        for (int redirects = 0; redirects <= MAX_REDIRECTS; redirects++) {
            Request.Builder request = new Request.Builder()
                    .url(url)
                    .method(method, method.equals("GET") ? null : RequestBody.create(wanted.body(), (MediaType) null));
            if (!(first.username() + first.password()).isEmpty() && isSameOrigin(first, url)) {
                request.header(
                        "Authorization", Credentials.basic(first.username(), first.password(), StandardCharsets.UTF_8));
            }
            Response response = send(request.build(), deadline);
            String location = response.isRedirect() ? response.header("Location") : null;
            HttpUrl next = location == null ? null : url.resolve(location);
            if (next == null || response.code() == wanted.expectedStatus()) {
                return response;
            }
            response.close();
            method = response.code() == 307 || response.code() == 308 ? method : "GET";
            url = next;
        }
        throw new IOException("it redirects more than " + MAX_REDIRECTS + " times");
    }

    private static boolean isSameOrigin(HttpUrl one, HttpUrl other) {
        return one.scheme().equals(other.scheme()) && one.host().equals(other.host()) && one.port() == other.port();
    }

    private Response send(Request request, long deadline) throws IOException {
        // OkHttp does not look up an IP address, so that would pass unchecked.
        List<InetAddress> allowed =
                addresses(request.url().host(), request.url().port());
        Call call = http().newBuilder().dns(_ -> allowed).build().newCall(request);
        call.timeout().timeout(Math.max(1, deadline - System.nanoTime()), TimeUnit.NANOSECONDS);
        return call.execute();
    }
}
