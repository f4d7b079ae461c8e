package io.zitipekko.actors.controller.outbound;

import io.zitipekko.transport.dial.HttpProxy;
import io.zitipekko.transport.dial.NameResolver;
import io.zitipekko.transport.tls.SystemRoots;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import javax.net.SocketFactory;
import javax.net.ssl.X509TrustManager;
import okhttp3.Call;
import okhttp3.ConnectionPool;
import okhttp3.HttpUrl;
import okhttp3.OkHttpClient;
import okhttp3.Request;
import org.jspecify.annotations.Nullable;

/**
 * Makes HTTP calls that follow no redirect and pass an {@link AddressGuard}. The guard checks the IP address right before
 * each connection, and no name look-up happens in between. Thread-safe. Its calls block.
 */
public final class GuardedHttp {
    private static final Duration MAX_IDLE_TIME = Duration.ofSeconds(10);

    private final AddressGuard guard;
    private final Supplier<OkHttpClient> clients;
    private volatile @Nullable OkHttpClient client;

    /** Called with each allowed address right before the connection. */
    @FunctionalInterface
    public interface Connecting {
        /** @throws IOException to prevent the connection */
        void to(InetSocketAddress address) throws IOException;
    }

    /**
     * @param trust verifies the servers' certificates; asked at the first call
     * @param idleConnections how many connections stay open for the next call
     */
    public GuardedHttp(
            AddressGuard guard,
            NameResolver names,
            Supplier<X509TrustManager> trust,
            Connecting connecting,
            int idleConnections) {
        this.guard = guard;
        this.clients = () -> client(names, trust.get(), new GuardedSockets(guard, connecting), idleConnections);
    }

    private static OkHttpClient client(
            NameResolver names, X509TrustManager trust, SocketFactory sockets, int idleConnections) {
        return new OkHttpClient.Builder()
                .dns(names::resolve)
                .proxy(Proxy.NO_PROXY)
                .socketFactory(sockets)
                .sslSocketFactory(SystemRoots.tls(trust).getSocketFactory(), trust)
                .connectionPool(new ConnectionPool(idleConnections, MAX_IDLE_TIME.toSeconds(), TimeUnit.SECONDS))
                .followRedirects(false)
                .retryOnConnectionFailure(true)
                // Each call has one timeout for all of these.
                .connectTimeout(Duration.ZERO)
                .readTimeout(Duration.ZERO)
                .writeTimeout(Duration.ZERO)
                .build();
    }

    /** @param timeout for the whole call, with the reading of the response */
    public Call call(Request request, Duration timeout) throws IOException {
        guard.check(request.url());
        Call call = throughProxy(client(), request.url()).newCall(request);
        call.timeout().timeout(timeout.toNanos(), TimeUnit.NANOSECONDS);
        return call;
    }

    /** Reads the trusted CAs again at the next call, because an administrator may have added one. */
    public void reloadTrust() {
        client = null;
    }

    private OkHttpClient client() {
        OkHttpClient http = client;
        if (http == null) {
            http = clients.get();
            client = http;
        }
        return http;
    }

    /**
     * Uses the JVM's HTTPS proxy, if it has one for this URL. The proxy then chooses the address, so the guard can check only
     * what the name resolves to here. Behind a proxy it often resolves to nothing.
     */
    private OkHttpClient throughProxy(OkHttpClient direct, HttpUrl url) throws IOException {
        HttpProxy proxy = url.isHttps()
                ? HttpProxy.Choice.ofTheJvm().to(url.host(), url.port()).orElse(null)
                : null;
        if (proxy == null) {
            return direct;
        }
        for (InetAddress address : knownAddresses(direct, url.host())) {
            guard.check(address);
        }
        return direct.newBuilder()
                .proxy(new Proxy(Proxy.Type.HTTP, InetSocketAddress.createUnresolved(proxy.host(), proxy.port())))
                .socketFactory(SocketFactory.getDefault())
                .proxyAuthenticator((_, refusal) -> proxy.authorization()
                        .filter(_ -> refusal.request().header("Proxy-Authorization") == null)
                        .map(login -> refusal.request()
                                .newBuilder()
                                .header("Proxy-Authorization", login)
                                .build())
                        .orElse(null))
                .build();
    }

    private static List<InetAddress> knownAddresses(OkHttpClient http, String host) {
        try {
            return http.dns().lookup(host);
        } catch (UnknownHostException onlyTheProxyKnows) {
            return List.of();
        }
    }

    /** Creates sockets that ask the guard before they connect. */
    private static final class GuardedSockets extends SocketFactory {
        private final AddressGuard guard;
        private final Connecting connecting;

        GuardedSockets(AddressGuard guard, Connecting connecting) {
            this.guard = guard;
            this.connecting = connecting;
        }

        @Override
        public Socket createSocket() {
            return new Socket() {
                @Override
                public void connect(SocketAddress endpoint, int timeout) throws IOException {
                    if (!(endpoint instanceof InetSocketAddress address) || address.isUnresolved()) {
                        throw new IOException("a connection to " + endpoint + " (expected: a resolved IP address)");
                    }
                    guard.check(address.getAddress());
                    connecting.to(address);
                    super.connect(endpoint, timeout);
                }
            };
        }

        @Override
        public Socket createSocket(String host, int port) {
            throw unguarded();
        }

        @Override
        public Socket createSocket(String host, int port, InetAddress localHost, int localPort) {
            throw unguarded();
        }

        @Override
        public Socket createSocket(InetAddress host, int port) {
            throw unguarded();
        }

        @Override
        public Socket createSocket(InetAddress address, int port, InetAddress localAddress, int localPort) {
            throw unguarded();
        }

        private static UnsupportedOperationException unguarded() {
            return new UnsupportedOperationException(
                    "this method would connect before the guard has checked the address");
        }
    }
}
