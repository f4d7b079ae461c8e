package io.zitipekko.sdk;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.typesafe.config.ConfigFactory;
import io.zitipekko.management.ManagementChannel;
import io.zitipekko.overlay.MiniOverlay;
import io.zitipekko.sdk.socket.ZitiSocketFactory;
import io.zitipekko.sdk.socket.ZitiSockets;
import io.zitipekko.transport.identity.pem.Pem;
import io.zitipekko.transport.management.ManagementContentType;
import io.zitipekko.transport.management.proto.RouterCircuitDetail;
import io.zitipekko.transport.management.proto.RouterCircuitDetails;
import io.zitipekko.transport.management.proto.ValidateRoutersRequest;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import javax.net.SocketFactory;
import okhttp3.OkHttpClient;
import okhttp3.Request;
import okhttp3.Response;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Plain Java sockets through a real network. One identity dials and hosts. */
@Timeout(180)
final class SocketsIT {
    private static final String LOOK_EVERY = "ziti.certificates.look-every";
    private static final String WEB = "web";

    static MiniOverlay overlay;
    private static Path identity;
    static ZitiSockets ziti;

    @BeforeAll
    static void start() throws IOException {
        System.setProperty(LOOK_EVERY, "100ms");
        ConfigFactory.invalidateCaches();
        overlay = MiniOverlay.start();
        overlay.policy("service-policies", "both-dial", "Dial", List.of("#both"), List.of("#dialable"));
        overlay.policy("service-policies", "both-bind", "Bind", List.of("#both"), List.of("#dialable"));
        overlay.policy("edge-router-policies", "both", "", List.of("#both"), List.of("#a"));
        List.of("bulk", "waits", "kept", "last", "bulk-channel", "waits-channel", "idle-channel", "api", "listed")
                .forEach(overlay::service);
        overlay.management().patch("services", overlay.service(WEB), intercepting("shop.example", "*.shop.example"));
        overlay.network().enrollIdentity("both", "both");
        identity = overlay.network().home().identityFile("both");
        ziti = ZitiSockets.connect(identity);
    }

    @AfterAll
    static void stop() {
        System.clearProperty(LOOK_EVERY);
        ConfigFactory.invalidateCaches();
        if (ziti != null) {
            ziti.close();
        }
        if (overlay != null) {
            overlay.close();
        }
    }

    @Nested
    final class Channels extends ChannelBehavior {}

    @Nested
    final class Http extends HttpBehavior {}

    /** OkHttp's own timeouts of 10 s would make a busy machine fail the test. */
    static OkHttpClient okHttp() {
        return new OkHttpClient.Builder()
                .socketFactory(ziti.socketFactory())
                .dns(ziti::lookup)
                .connectTimeout(MiniOverlay.PATIENCE)
                .readTimeout(MiniOverlay.PATIENCE)
                .build();
    }

    private static ObjectNode intercepting(String... hosts) {
        ObjectNode data = JsonNodeFactory.instance.objectNode();
        data.putArray("protocols").add("tcp");
        Arrays.asList(hosts).forEach(data.putArray("addresses")::add);
        data.putArray("portRanges").addObject().put("low", 80).put("high", 90);
        ObjectNode config = JsonNodeFactory.instance
                .objectNode()
                .put("name", "web-addresses")
                .put("configTypeId", overlay.management().resolve("config-types", "name:intercept.v1"));
        config.set("data", data);
        String id = overlay.management().create("configs", config).path("id").asText();
        ObjectNode service = JsonNodeFactory.instance.objectNode();
        service.putArray("configs").add(id);
        return service;
    }

    @Test
    void muchDataComesBackAndTheHostSeesTheHalfClose() throws Exception {
        byte[] content = new byte[8 << 20];
        new Random(1).nextBytes(content);
        try (ServerSocket server = ziti.listen("bulk");
                Socket socket = ziti.dial("bulk")) {
            Socket accepted = server.accept();
            CompletableFuture<Void> echo = CompletableFuture.runAsync(() -> echo(accepted));
            CompletableFuture<Void> sender = CompletableFuture.runAsync(() -> {
                try {
                    socket.getOutputStream().write(content);
                    socket.shutdownOutput();
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            });

            assertThat(Arrays.equals(socket.getInputStream().readAllBytes(), content))
                    .isTrue();
            sender.join();
            echo.join();
            assertThat(((InetSocketAddress) accepted.getRemoteSocketAddress()).getHostString())
                    .isEqualTo("both");
            assertThatThrownBy(() -> socket.getOutputStream().write(1)).isInstanceOf(SocketException.class);
        }
    }

    private static void echo(Socket accepted) {
        try (accepted) {
            accepted.getInputStream().transferTo(accepted.getOutputStream());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void nothingIsLostWhenAllIsClosedRightAfterTheLastWrite() throws Exception {
        byte[] content = new byte[250_000];
        try (ServerSocket server = ziti.listen("last")) {
            ZitiSockets brief = ZitiSockets.connect(identity);
            Socket socket = brief.dial("last");
            Socket accepted = server.accept();
            CompletableFuture<Integer> arrived = CompletableFuture.supplyAsync(() -> {
                try {
                    return accepted.getInputStream().readAllBytes().length;
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            });

            socket.getOutputStream().write(content);
            socket.close();
            brief.close();

            assertThat(arrived.join()).isEqualTo(content.length);
        }
    }

    @Test
    void aClientThatFailsInTheMiddleDoesNotLookComplete() throws Exception {
        overlay.service("half");
        overlay.network().enrollIdentity("half-server", "hosts");
        CompletableFuture<ByteString> rest = new CompletableFuture<>();
        try (ZitiSockets host = ZitiSockets.connect(overlay.network().home().identityFile("half-server"));
                ServerSocket server = host.listen("half")) {
            Source.single(ByteString.fromString("half"))
                    .concat(Source.completionStage(rest))
                    .via(ziti.context().outgoingConnection("half"))
                    .runWith(Sink.ignore(), overlay.applications());
            try (Socket accepted = server.accept()) {
                InputStream in = accepted.getInputStream();
                assertThat(in.readNBytes(4)).isEqualTo("half".getBytes(UTF_8));

                rest.completeExceptionally(new IOException("the disk is full"));

                assertThatThrownBy(in::read).isInstanceOf(SocketException.class).hasMessageContaining("reset");
            }
        }
    }

    @Test
    void afterTheLogOutNoSocketConnects() throws Exception {
        ZitiSockets brief = ZitiSockets.connect(identity);
        brief.close();

        assertThatThrownBy(() -> brief.dial("last")).isInstanceOf(SocketException.class);
        assertThatThrownBy(() -> brief.listen("last")).isInstanceOf(SocketException.class);
    }

    @Test
    void waitingCallsEndByTimeOutOrClose() throws Exception {
        try (ServerSocket server = ziti.listen("waits");
                Socket socket = ziti.dial("waits");
                Socket accepted = server.accept()) {
            socket.setSoTimeout(50);
            server.setSoTimeout(50);
            InputStream in = socket.getInputStream();

            assertThatThrownBy(in::read).isInstanceOf(SocketTimeoutException.class);
            assertThatThrownBy(server::accept).isInstanceOf(SocketTimeoutException.class);
            socket.setSoTimeout(0);
            accepted.getOutputStream().write('x');
            assertThat(in.read()).as("the socket still works").isEqualTo('x');

            CompletableFuture<Integer> reader = CompletableFuture.supplyAsync(() -> {
                try {
                    return in.read();
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            });
            socket.close();
            assertThatThrownBy(reader::join).hasRootCauseInstanceOf(SocketException.class);
            assertThat(accepted.getInputStream().read())
                    .as("the peer sees the end")
                    .isEqualTo(-1);
            assertThatThrownBy(socket::getInputStream).isInstanceOf(SocketException.class);
            server.close();
            assertThatThrownBy(server::accept).isInstanceOf(SocketException.class);
        }
    }

    @Test
    void aValidationAsksTheSdksForTheirCircuits() throws Exception {
        List<RouterCircuitDetail> inSdks = new ArrayList<>();
        try (ServerSocket server = ziti.listen("listed");
                Socket dialed = ziti.dial("listed");
                Socket accepted = server.accept();
                ManagementChannel channel = overlay.management().channel()) {
            long routers = channel.validate(
                    ManagementContentType.VALIDATE_CIRCUITS_REQUEST, ValidateRoutersRequest.getDefaultInstance());
            for (long i = 0; i < routers; i++) {
                ManagementChannel.read(RouterCircuitDetails.parser(), channel.next()).getDetailsMap().values().stream()
                        .filter(circuit -> circuit.getDestinationsMap().containsValue("xg-edge-fwd"))
                        .forEach(inSdks::add);
            }
            assertThat(dialed.isConnected() && accepted.isConnected()).isTrue();
        }

        assertThat(inSdks).isNotEmpty().noneMatch(circuit -> circuit.getMissingInEdge() || circuit.getMissingInSdk());
    }

    @Test
    void failuresAreThoseOfJavaNet() throws Exception {
        overlay.service("without-host");
        SocketFactory sockets = ziti.socketFactory();

        assertThatThrownBy(() -> ziti.dial("without-host"))
                .isInstanceOf(ConnectException.class)
                .cause()
                .extracting("kind")
                .isEqualTo(ZitiException.Kind.NO_HOST);
        assertThatThrownBy(() -> ziti.dial("no-such-service"))
                .isInstanceOf(ConnectException.class)
                .cause()
                .extracting("kind")
                .isEqualTo(ZitiException.Kind.NO_SERVICE);
        assertThatThrownBy(() -> sockets.createSocket("no-such.example", 80)).isInstanceOf(UnknownHostException.class);
        assertThatThrownBy(() -> sockets.createSocket("shop.example", 443))
                .isInstanceOf(ConnectException.class)
                .hasMessageContaining("port 443");
        assertThatThrownBy(() -> ziti.listen("no-such-service"))
                .isInstanceOf(java.net.BindException.class)
                .hasMessageContaining("no-such-service");
        try (Socket socket = sockets.createSocket()) {
            assertThatThrownBy(socket::getInputStream).isInstanceOf(SocketException.class);
        }
    }

    @Test
    void anHttpClientUsesInterceptedAddresses() throws Exception {
        try (ServerSocket server = ziti.serverSocketFactory(WEB).createServerSocket(0)) {
            CompletableFuture<Void> served = CompletableFuture.runAsync(() -> serve(server, 2));
            OkHttpClient http = okHttp();
            try (Response response = http.newCall(new Request.Builder()
                            .url("http://www.shop.example:81/")
                            .build())
                    .execute()) {
                assertThat(response.body().string()).isEqualTo("hello");
            }
            // A JDBC driver makes a factory by the name of its class, and connects with an address of its own.
            try (Socket socket = new ZitiSocketFactory(identity.toString()).createSocket()) {
                socket.connect(
                        new InetSocketAddress(InetAddress.getByAddress("shop.example", new byte[4]), 80), 60_000);
                socket.getOutputStream().write("GET / HTTP/1.0\r\n\r\n".getBytes(UTF_8));
                assertThat(new String(socket.getInputStream().readAllBytes(), UTF_8))
                        .endsWith("hello");
            }
            served.join();
        }
    }

    private static void serve(ServerSocket server, int requests) {
        for (int i = 0; i < requests; i++) {
            try (Socket socket = server.accept()) {
                InputStream in = socket.getInputStream();
                StringBuilder head = new StringBuilder();
                while (head.indexOf("\r\n\r\n") < 0) {
                    head.append((char) in.read());
                }
                OutputStream out = socket.getOutputStream();
                out.write("HTTP/1.1 200 OK\r\nContent-Length: 5\r\nConnection: close\r\n\r\nhello".getBytes(UTF_8));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    @Test
    void aRequestedRenewalWithANewKeyEndsNoConnection() throws Exception {
        overlay.network().enrollIdentity("renewed", "both");
        Path file = overlay.network().home().identityFile("renewed");
        ZitiIdentityFile before = ZitiIdentityFile.read(file);
        try (ZitiSockets renewed = ZitiSockets.connect(file);
                ServerSocket server = renewed.listen("kept");
                Socket socket = renewed.dial("kept");
                Socket accepted = server.accept()) {
            String authenticator = overlay.management()
                    .list("authenticators", "identity=\"" + overlay.identityId("renewed") + "\"")
                    .at("/data/0/id")
                    .asText();
            overlay.management()
                    .create(
                            "authenticators/" + authenticator + "/request-extend",
                            JsonNodeFactory.instance.objectNode().put("rollKeys", true));

            await().atMost(Duration.ofSeconds(90))
                    .until(() -> !key(ZitiIdentityFile.read(file)).equals(key(before)));

            assertThat(ZitiIdentityFile.read(file).cert()).isNotEqualTo(before.cert());
            socket.getOutputStream().write('x');
            assertThat(accepted.getInputStream().read()).isEqualTo('x');
            await().atMost(Duration.ofSeconds(90)).ignoreExceptions().untilAsserted(() -> {
                try (Socket next = renewed.dial("kept")) {
                    assertThat(next.isConnected()).isTrue();
                }
            });
        }
        ZitiSockets.connect(file).close();
    }

    private static Object key(ZitiIdentityFile file) {
        return Pem.privateKey(String.valueOf(file.key()).substring("pem:".length()));
    }
}
