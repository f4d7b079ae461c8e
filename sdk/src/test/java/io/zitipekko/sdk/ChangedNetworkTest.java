package io.zitipekko.sdk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.zitipekko.sdk.dial.OutgoingConnection;
import io.zitipekko.sdk.host.BindOptions;
import io.zitipekko.sdk.host.ServiceBinding;
import io.zitipekko.transport.channel.Channel;
import io.zitipekko.transport.channel.Lane;
import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.channel.message.Headers;
import io.zitipekko.transport.edge.EdgeContentType;
import io.zitipekko.transport.edge.EdgeErrorCode;
import io.zitipekko.transport.edge.EdgeHeader;
import io.zitipekko.transport.edge.RetryHint;
import io.zitipekko.transport.edge.StructuredError;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.Done;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Keep;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** A notebook that wakes in another network: its old connections neither answer nor fail. */
@Timeout(120)
@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
class ChangedNetworkTest {
    /** Nothing times out and no pause ends during a test. Used channels are probed after 200 ms. */
    private static final ZitiOptions OPTIONS = new ZitiOptions(
            Duration.ofHours(1),
            Duration.ofHours(1),
            Duration.ofSeconds(2),
            Duration.ofHours(1),
            Duration.ofHours(1),
            Duration.ofHours(1));

    /** Passes bytes on, and stops doing so for all open connections when the network changes. */
    private static final class Way implements AutoCloseable {
        private final ServerSocket here = new ServerSocket(0, 50, InetAddress.getByName("127.0.0.1"));
        private final AtomicInteger network = new AtomicInteger();
        private final AtomicInteger accepted = new AtomicInteger();
        private volatile boolean frozen;

        Way(URI server) throws IOException {
            thread(() -> {
                while (true) {
                    Socket client = here.accept();
                    accepted.incrementAndGet();
                    Socket there = new Socket(InetAddress.getByName("127.0.0.1"), server.getPort());
                    int now = network.get();
                    thread(() -> pass(client, there, now));
                    thread(() -> pass(there, client, now));
                }
            });
        }

        int port() {
            return here.getLocalPort();
        }

        void change() {
            network.incrementAndGet();
        }

        private void pass(Socket from, Socket to, int since) throws IOException {
            InputStream in = from.getInputStream();
            OutputStream out = to.getOutputStream();
            byte[] bytes = new byte[16 << 10];
            int count;
            while ((count = in.read(bytes)) >= 0) {
                if (network.get() == since && !frozen) {
                    out.write(bytes, 0, count);
                }
            }
            if (network.get() == since) {
                to.close();
            }
        }

        private interface Task {
            void run() throws IOException;
        }

        private static void thread(Task task) {
            Thread thread = new Thread(() -> {
                try {
                    task.run();
                } catch (IOException _) {
                    // The test has ended.
                }
            });
            thread.setDaemon(true);
            thread.start();
        }

        @Override
        public void close() throws IOException {
            here.close();
        }
    }

    private final ActorTestKit kit = ActorTestKit.create();
    private final TestKeys keys = new TestKeys();
    private FakeController controller;
    private FakeRouter router;
    private final List<ZitiContext> contexts = new ArrayList<>();

    @BeforeEach
    void start() throws Exception {
        controller = new FakeController(keys);
        router = new FakeRouter(kit.system(), keys);
        controller.routers.put("router-1", router.url());
        controller.services.put("echo", true);
    }

    @AfterEach
    void stop() throws Exception {
        for (ZitiContext context : contexts) {
            get(context.close());
        }
        router.close();
        controller.close();
        kit.shutdownTestKit();
    }

    private ZitiContext connect(int port) throws Exception {
        ZitiContext context = get(
                ZitiContext.connect(kit.system(), keys.clientFile(URI.create("https://localhost:" + port)), OPTIONS));
        contexts.add(context);
        return context;
    }

    private ServiceBinding hostAtOneRouter() throws Exception {
        return get(connect(controller.uri().getPort())
                .bind("echo", BindOptions.DEFAULTS.withMaxRouters(1))
                .to(Sink.foreach(connection -> connection.handleWith(Flow.create(), kit.system())))
                .run(kit.system()));
    }

    private OutgoingConnection dial(ZitiContext dialer) throws Exception {
        return get(Source.<ByteString>never()
                .viaMat(dialer.outgoingConnection("echo"), Keep.right())
                .to(Sink.ignore())
                .run(kit.system()));
    }

    private static <T> T get(CompletionStage<T> stage) throws Exception {
        return stage.toCompletableFuture().get(60, TimeUnit.SECONDS);
    }

    private static void eventually(Callable<Boolean> condition) {
        await().atMost(Duration.ofSeconds(60)).until(condition);
    }

    @Test
    void aDialMovesToAFreshChannelAndTheOldOneKeepsItsConnections() throws Exception {
        hostAtOneRouter();
        try (Way toController = new Way(controller.uri());
                Way toRouter = new Way(URI.create(router.url()))) {
            controller.routers.put("router-1", "tls://localhost:" + toRouter.port());
            ZitiContext dialer = connect(toController.port());
            CompletionStage<Done> open = Source.<ByteString>never()
                    .via(dialer.outgoingConnection("echo"))
                    .runWith(Sink.ignore(), kit.system());
            dial(dialer);

            toController.change();
            toRouter.change();

            assertThat(dial(dialer).router()).isEqualTo("router-1");
            assertThat(open.toCompletableFuture()).isNotDone();
        }
    }

    @Test
    void aFrozenServerGetsNoFurtherConnectionsToItsController() throws Exception {
        hostAtOneRouter();
        try (Way toController = new Way(controller.uri());
                Way toRouter = new Way(URI.create(router.url()))) {
            controller.routers.put("router-1", "tls://localhost:" + toRouter.port());
            ZitiContext dialer = connect(toController.port());
            dial(dialer);
            int before = toController.accepted.get();

            toController.frozen = true;
            toRouter.frozen = true;
            eventually(() -> !TunnelerView.of(dialer).hasRouter());
            await().during(Duration.ofMillis(300)).until(() -> toController.accepted.get() == before);
            dialer.edgeRouters();
            dialer.edgeRouters();

            await().during(Duration.ofSeconds(2)).until(() -> toController.accepted.get() == before);
            toController.frozen = false;
            dialer.close();
            contexts.remove(dialer);
        }
    }

    @Test
    void anIdleHostBindsOverAFreshChannelWithoutAControllerAndClosesItsOldListener() throws Exception {
        try (Way toRouter = new Way(URI.create(router.url()))) {
            controller.routers.put("router-1", "tls://localhost:" + toRouter.port());
            hostAtOneRouter();
            Channel old = router.channels.get(0);
            controller.hangs = true;

            toRouter.change();

            eventually(() -> router.repeatedCloses.stream()
                    .anyMatch(close -> close.contentType() == EdgeContentType.CHANNEL_CLOSED));
            assertThat(router.hosts.get("echo").channel()).isNotSameAs(old);
            assertThat(router.repeatedCloses.get(0).contentType()).isEqualTo(EdgeContentType.STATE_CLOSED);
            assertThat(router.repeatedCloses.get(0).headers().string(EdgeHeader.FORMER_CHANNEL))
                    .contains(old.connectionId());
        }
    }

    @Test
    void aHostBindsAgainWhenItsRouterIsBackAlthoughItsPauseIsNotOver() throws Exception {
        ServiceBinding binding = hostAtOneRouter();
        router.isDown = true;
        router.channels.forEach(channel -> channel.close("the router restarts"));
        eventually(() -> router.hellos.size() > 1 && binding.routers().isEmpty());

        router.isDown = false;

        eventually(() -> !binding.routers().isEmpty());
    }

    @Test
    void thePausesThatGrewInAnOutageDoNotDelayABindThatTheRouterRefusesAtFirst() throws Exception {
        ServiceBinding binding =
                get(withDoublingPauses().bind("echo").to(Sink.ignore()).run(kit.system()));
        router.isDown = true;
        router.channels.forEach(channel -> channel.close("the router restarts"));

        startTheRouterAfterLongPauses();

        eventually(() -> router.bindRefusals.isEmpty() && !binding.routers().isEmpty());
    }

    /** No channel was lost here, so only the host's own retry can find the router. */
    @Test
    void thePausesThatGrewBeforeARoutersStartDoNotDelayABindThatItRefusesAtFirst() throws Exception {
        router.isDown = true;
        withDoublingPauses()
                .bind("echo", BindOptions.DEFAULTS.withKeepsTrying(true))
                .to(Sink.ignore())
                .run(kit.system());

        startTheRouterAfterLongPauses();

        eventually(() -> router.bindRefusals.isEmpty() && router.hosts.containsKey("echo"));
    }

    private ZitiContext withDoublingPauses() throws Exception {
        Duration hour = Duration.ofHours(1);
        ZitiOptions doubling = new ZitiOptions(hour, hour, hour, hour, Duration.ofMillis(1), hour);
        ZitiContext context = get(ZitiContext.connect(kit.system(), keys.clientFile(controller.uri()), doubling));
        contexts.add(context);
        return context;
    }

    private void startTheRouterAfterLongPauses() {
        eventually(() -> router.hellos.size() > 13);
        StructuredError starting =
                StructuredError.of(EdgeErrorCode.INTERNAL, RetryHint.DEFAULT, "no controller available");
        router.bindRefusals.addAll(Collections.nCopies(9, starting));
        router.isDown = false;
    }

    @Test
    void aHostAndADialerLeaveARouterThatDrainsButUseItWhileThereIsNoOther() throws Exception {
        try (FakeRouter second = new FakeRouter(kit.system(), keys)) {
            second.isDown = true;
            controller.routers.put("router-2", second.url());
            ServiceBinding binding = hostAtOneRouter();
            ZitiContext dialer = connect(controller.uri().getPort());
            dial(dialer);
            Message notice = Message.of(EdgeContentType.DRAINING, Headers.EMPTY, "");

            router.channels.get(1).send(Lane.HIGH, notice);
            assertThat(dial(dialer).router()).isEqualTo("router-1");

            second.isDown = false;
            router.channels.get(0).send(Lane.HIGH, notice);
            eventually(() -> router.hosts.isEmpty());
            assertThat(binding.routers()).containsExactly("router-2");
            eventually(() -> second.channels.size() == 2);
            assertThat(dial(dialer).router()).isEqualTo("router-2");
        }
    }
}
