package io.zitipekko.transport.eventloop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.typesafe.config.ConfigFactory;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.stream.ActorAttributes;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Tcp;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

final class PekkoHooksTest {
    private static final Duration PATIENCE = Duration.ofSeconds(25);

    private ActorSystem system;

    private void start(String settings) {
        system = ActorSystem.create(
                "hooks",
                ConfigFactory.load(ConfigFactory.parseString(settings)
                        .withFallback(ConfigFactory.parseResources("ziti-transport.conf"))));
    }

    @AfterEach
    void stop() {
        if (system != null) {
            system.terminate();
        }
    }

    private List<String> missingHooks() {
        List<String> missing = new CopyOnWriteArrayList<>();
        assertThat(PekkoHooks.check(system, missing::add)).succeedsWithin(PATIENCE);
        return missing;
    }

    @Test
    void allHooksAreFoundAndStreamsRunOnTheThreadOfTheirSocket() throws Exception {
        start("");
        assertThat(missingHooks()).isEmpty();

        Flow<ByteString, ByteString, ?> reportsThread = Flow.of(ByteString.class)
                .map(data -> ByteString.fromInts(EventLoopExecutor.isSelector(Thread.currentThread()) ? 1 : 0));
        InetSocketAddress server = Tcp.get(system)
                .bind("127.0.0.1", 0)
                .to(Sink.foreach(connection -> connection
                        .flow()
                        .join(reportsThread)
                        .withAttributes(ActorAttributes.dispatcher(EventLoopConfigurator.DISPATCHER))
                        .run(system)))
                .run(system)
                .toCompletableFuture()
                .get()
                .localAddress();
        try (Socket client = new Socket(server.getAddress(), server.getPort())) {
            // A busy loop hands work to other threads, so not every answer comes from the selector.
            await().atMost(PATIENCE).until(() -> {
                client.getOutputStream().write(0);
                return client.getInputStream().read() == 1;
            });
        }
    }

    @Test
    void reportsHooksThatFindNothing() {
        start(
                """
                pekko.scheduler.implementation = org.apache.pekko.actor.LightArrayRevolverScheduler
                pekko.io.tcp.selector-dispatcher = pekko.io.pinned-dispatcher
                """);

        assertThat(missingHooks())
                .satisfiesExactly(first -> assertThat(first).contains("long delays"), second -> assertThat(second)
                        .contains("selector threads"));
    }

    @Test
    void warnsOnceAboutAMissingHook() {
        Logger logger = (Logger) LoggerFactory.getLogger(PekkoHooks.class);
        ListAppender<ILoggingEvent> lines = new ListAppender<>();
        lines.list = new CopyOnWriteArrayList<>();
        lines.start();
        logger.addAppender(lines);
        try {
            PekkoHooks.missing("only a test");
            PekkoHooks.missing("only a test");
        } finally {
            logger.detachAppender(lines);
        }

        assertThat(lines.list)
                .extracting(ILoggingEvent::toString)
                .filteredOn(line -> line.startsWith("[WARN] Pekko hook is missing: only a test"))
                .hasSize(1);
    }
}
