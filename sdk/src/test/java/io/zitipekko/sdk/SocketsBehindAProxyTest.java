package io.zitipekko.sdk;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.zitipekko.sdk.socket.ZitiSockets;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.apache.pekko.actor.ActorSystem;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** An application behind a proxy, which it finds in the JVM's system properties. */
@Isolated("the JVM has one proxy")
@Timeout(60)
class SocketsBehindAProxyTest {
    /** Nothing listens at this port. The proxy connects to the router instead. */
    private static final int ONLY_THROUGH_THE_PROXY = 1;

    @TempDir
    Path folder;

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final ActorSystem system = ActorSystem.create(
            "router",
            ConfigFactory.parseString("pekko { daemonic = on, loggers = [] }").withFallback(ConfigFactory.load()));

    @AfterEach
    void stop() {
        List.of("https.proxyHost", "https.proxyPort", "http.nonProxyHosts").forEach(System::clearProperty);
        threads.shutdownNow();
        system.terminate();
        system.getWhenTerminated().toCompletableFuture().join();
    }

    @Test
    void routersAreReachedThroughTheProxyOfTheJvm() throws Exception {
        TestKeys keys = new TestKeys();
        try (ServerSocket proxy = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
                FakeController controller = new FakeController(keys);
                FakeRouter router = new FakeRouter(system, keys)) {
            int routerPort = Integer.parseInt(router.url().replaceAll(".*:", ""));
            threads.execute(() -> serve(proxy, routerPort));
            controller.services.put("echo", true);
            controller.routers.put("router-1", "tls://localhost:" + ONLY_THROUGH_THE_PROXY);
            Path file = folder.resolve("client.json");
            keys.clientFile(controller.uri()).write(file);
            System.setProperty("https.proxyHost", proxy.getInetAddress().getHostAddress());
            System.setProperty("https.proxyPort", Integer.toString(proxy.getLocalPort()));
            // By default, the JVM uses no proxy for this machine.
            System.setProperty("http.nonProxyHosts", "");

            try (ZitiSockets ziti = ZitiSockets.connect(file);
                    ServerSocket server = ziti.listen("echo");
                    Socket socket = ziti.dial("echo");
                    Socket accepted = server.accept()) {
                socket.getOutputStream().write('x');
                assertThat(accepted.getInputStream().read()).isEqualTo('x');
            }
        }
    }

    private void serve(ServerSocket proxy, int routerPort) {
        while (!proxy.isClosed()) {
            try {
                Socket client = proxy.accept();
                threads.execute(() -> connect(client, routerPort));
            } catch (IOException closed) {
                return;
            }
        }
    }

    private void connect(Socket client, int routerPort) {
        try (client) {
            InputStream in = client.getInputStream();
            StringBuilder request = new StringBuilder();
            while (request.indexOf("\r\n\r\n") < 0) {
                request.append((char) in.read());
            }
            int wanted = Integer.parseInt(request.toString().replaceAll("(?s)CONNECT localhost:(\\d+) .*", "$1"));
            try (Socket server = new Socket(
                    InetAddress.getLoopbackAddress(), wanted == ONLY_THROUGH_THE_PROXY ? routerPort : wanted)) {
                client.getOutputStream().write("HTTP/1.1 200 OK\r\n\r\n".getBytes(UTF_8));
                CompletableFuture<Void> back = CompletableFuture.runAsync(() -> pass(server, client), threads);
                pass(client, server);
                back.join();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void pass(Socket from, Socket to) {
        try {
            from.getInputStream().transferTo(to.getOutputStream());
            to.shutdownOutput();
        } catch (IOException ended) {
            // The other direction ends, too.
        }
    }
}
