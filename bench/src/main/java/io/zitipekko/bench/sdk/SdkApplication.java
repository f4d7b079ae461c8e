package io.zitipekko.bench.sdk;

import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.nio.NioIoHandler;
import io.zitipekko.interop.driver.EchoRates;
import io.zitipekko.interop.driver.EchoRates.Echo;
import io.zitipekko.netty.ZitiNetty;
import io.zitipekko.pekkohttp.ZitiHttp;
import io.zitipekko.sdk.ZitiContext;
import io.zitipekko.sdk.ZitiOptions;
import io.zitipekko.sdk.socket.ZitiSockets;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.stream.BoundedSourceQueue;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.slf4j.LoggerFactory;

/**
 * Hosts and calls an echo through one of the SDK's APIs: {@code INTERFACE CLIENT.json HOST.json SERVICE WARMUP ROUND ROUNDS}. The
 * interface {@code tls} uses no network. WARMUP and ROUND are ISO durations.
 */
public final class SdkApplication {
    static final List<String> INTERFACES = List.of("sockets", "streams", "netty", "pekko-http", "http-client");

    private final ActorSystem system = ActorSystem.create();
    private final ZitiSockets client;
    private final ZitiSockets host;
    private final String service;

    private SdkApplication(Path clientFile, Path hostFile, String service) throws IOException {
        this.client = connect(clientFile);
        this.host = connect(hostFile);
        this.service = service;
    }

    public static void main(String[] arguments) {
        int code = 0;
        try {
            Path client = Path.of(arguments[1]);
            Path host = Path.of(arguments[2]);
            Echo echo = arguments[0].equals("tls")
                    ? tls(client.resolveSibling("tls.p12"))
                    : new SdkApplication(client, host, arguments[3]).start(arguments[0]);
            EchoRates.print(
                    echo, Duration.parse(arguments[4]), Duration.parse(arguments[5]), Integer.parseInt(arguments[6]));
        } catch (Exception e) {
            LoggerFactory.getLogger(SdkApplication.class).error("the echo has failed", e);
            code = 1;
        }
        Runtime.getRuntime().halt(code);
    }

    private ZitiSockets connect(Path identity) throws IOException {
        return ZitiSockets.of(
                system,
                ZitiContext.connect(system, identity, ZitiOptions.DEFAULTS)
                        .toCompletableFuture()
                        .join());
    }

    private Echo start(String name) throws Exception {
        return switch (name) {
            case "sockets" -> blocking(host.listen(service), () -> client.dial(service));
            case "streams" -> streams();
            case "netty" -> netty();
            case "pekko-http" -> pekkoHttp();
            case "http-client" -> httpClient();
            default ->
                throw new IllegalArgumentException("interface '" + name + "' (expected: one of " + INTERFACES + ")");
        };
    }

    private static Echo blocking(ServerSocket server, Callable<Socket> dial) throws Exception {
        Thread.ofPlatform().start(() -> {
            try (Socket accepted = server.accept()) {
                accepted.setTcpNoDelay(true);
                byte[] buffer = new byte[EchoRates.READ_SIZE];
                for (int count; (count = accepted.getInputStream().read(buffer)) >= 0; ) {
                    accepted.getOutputStream().write(buffer, 0, count);
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
        Socket socket = dial.call();
        socket.setTcpNoDelay(true);
        return EchoRates.of(socket.getInputStream(), socket.getOutputStream());
    }

    /** The JDK's TLS on loopback, with no network. */
    private static Echo tls(Path file) throws Exception {
        String password = "for-one-run";
        Path keytool = Path.of(System.getProperty("java.home"), "bin", "keytool");
        int exitCode = new ProcessBuilder(
                        keytool.toString(),
                        "-genkeypair",
                        "-keyalg",
                        "EC",
                        "-dname",
                        "CN=bench",
                        "-keystore",
                        file.toString(),
                        "-storepass",
                        password)
                .start()
                .waitFor();
        if (exitCode != 0) {
            throw new IllegalStateException("keytool has exited with " + exitCode + " (expected: 0)");
        }
        KeyStore store = KeyStore.getInstance(file.toFile(), password.toCharArray());
        KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
        keys.init(store, password.toCharArray());
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(store);
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
        ServerSocket server = tls.getServerSocketFactory().createServerSocket(0, 1, InetAddress.getLoopbackAddress());
        return blocking(
                server, () -> tls.getSocketFactory().createSocket(server.getInetAddress(), server.getLocalPort()));
    }

    private Echo streams() {
        host.context()
                .bind(service)
                .to(Sink.foreach(connection -> connection.handleWith(Flow.create(), system)))
                .run(system)
                .toCompletableFuture()
                .join();
        Semaphore received = new Semaphore(0);
        BoundedSourceQueue<ByteString> input = Source.<ByteString>queue(1)
                .via(client.context().outgoingConnection(service))
                .to(Sink.foreach(bytes -> received.release(bytes.size())))
                .run(system);
        return bytes -> {
            input.offer(ByteString.fromArrayUnsafe(bytes));
            await(received, bytes.length);
        };
    }

    private static void await(Semaphore received, int bytes) throws InterruptedException, TimeoutException {
        if (!received.tryAcquire(bytes, 1, TimeUnit.MINUTES)) {
            throw new TimeoutException("the echo has not come back within a minute");
        }
    }

    private Echo netty() throws InterruptedException {
        EventLoopGroup loops = new MultiThreadIoEventLoopGroup(2, NioIoHandler.newFactory());
        new ServerBootstrap()
                .group(loops)
                .channelFactory(ZitiNetty.serverChannels(host))
                .childHandler(new ChannelInboundHandlerAdapter() {
                    @Override
                    public void channelRead(ChannelHandlerContext context, Object bytes) {
                        var _ = context.write(bytes, context.voidPromise());
                    }

                    @Override
                    public void channelReadComplete(ChannelHandlerContext context) {
                        context.flush();
                    }
                })
                .bind(ZitiNetty.address(service))
                .sync();
        Semaphore received = new Semaphore(0);
        Channel channel = new Bootstrap()
                .group(loops)
                .channelFactory(ZitiNetty.channels(client))
                .handler(new SimpleChannelInboundHandler<ByteBuf>() {
                    @Override
                    protected void channelRead0(ChannelHandlerContext context, ByteBuf bytes) {
                        received.release(bytes.readableBytes());
                    }
                })
                .connect(ZitiNetty.address(service))
                .sync()
                .channel();
        return bytes -> {
            var _ = channel.writeAndFlush(Unpooled.wrappedBuffer(bytes));
            await(received, bytes.length);
        };
    }

    /** It reads the whole request first, because a client of HTTP/1.1 need not read while it writes. */
    private void serveHttp() {
        ZitiHttp.of(system, host.context())
                .bind(
                        service,
                        (HttpRequest request) -> request.entity()
                                .toStrict(TimeUnit.MINUTES.toMillis(1), system)
                                .thenApply(entity -> HttpResponse.create().withEntity(entity)))
                .toCompletableFuture()
                .join();
    }

    private Echo pekkoHttp() {
        serveHttp();
        ZitiHttp http = ZitiHttp.of(system, client.context());
        return bytes -> requireLength(
                bytes,
                http.singleRequest(HttpRequest.POST("http://" + service + "/")
                                .withEntity(ByteString.fromArrayUnsafe(bytes)))
                        .thenCompose(response -> response.entity().toStrict(TimeUnit.MINUTES.toMillis(1), system))
                        .toCompletableFuture()
                        .join()
                        .getData()
                        .size());
    }

    private Echo httpClient() {
        serveHttp();
        HttpClient http = client.httpClient();
        var request = java.net.http.HttpRequest.newBuilder(URI.create("http://" + service + "/"));
        return bytes -> requireLength(
                bytes,
                http.send(request.POST(BodyPublishers.ofByteArray(bytes)).build(), BodyHandlers.ofByteArray())
                        .body()
                        .length);
    }

    private static void requireLength(byte[] sent, int received) {
        if (received != sent.length) {
            throw new IllegalStateException(received + " bytes have come back (expected: " + sent.length + ")");
        }
    }
}
