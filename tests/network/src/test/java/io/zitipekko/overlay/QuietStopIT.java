package io.zitipekko.overlay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.IThrowableProxy;
import ch.qos.logback.core.read.ListAppender;
import io.zitipekko.sdk.ZitiContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.RejectedExecutionException;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.pekko.util.ByteString;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** Nodes that stop during their work log no errors and leave no running threads. */
@Tag("slow")
final class QuietStopIT {
    private static final int CIRCUITS = 20;
    /** All nodes of a process share these. Ratis calls its own "timer". */
    private static final Pattern OF_THE_PROCESS = Pattern.compile(
            "ziti-(background|https)-.*|ziti-sdk-circuit-time|timer[0-9]+|awaitility.*"
                    + "|CompletableFutureDelayScheduler|ForkJoinPool.*|OkHttp.*|Okio.*|JNA Cleaner|process reaper.*|Native reference cleanup thread");

    private final Logger root = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);
    private final ListAppender<ILoggingEvent> lines = new ListAppender<>();

    @BeforeEach
    void listen() {
        try {
            // The nodes of earlier tests share this JVM, and may still be stopping. A node file that was read
            // without a start leaves a watcher that never ends.
            await().atMost(Duration.ofSeconds(10)).until(() -> watchers().isEmpty());
        } catch (ConditionTimeoutException left) {
            LoggerFactory.getLogger(QuietStopIT.class)
                    .info(
                            "earlier tests have left {} watchers of identity files",
                            watchers().size());
        }
        lines.start();
        root.addAppender(lines);
    }

    @AfterEach
    void stop() {
        root.detachAppender(lines);
    }

    @Test
    void nodesWithOpenCircuitsStopWithoutErrors() {
        Set<Thread> before = watchers();
        Set<Thread> earlier = ownThreads();
        try (MiniOverlay overlay = MiniOverlay.start()) {
            overlay.hostEcho();
            ZitiContext client = overlay.connect(overlay.client("client"));
            List<OverlayCircuit> circuits = new ArrayList<>();
            for (int i = 0; i < CIRCUITS; i++) {
                OverlayCircuit circuit = overlay.open(client, MiniOverlay.ECHO);
                circuit.assertEchoes("hello");
                circuits.add(circuit);
            }
            assertThat(watchers()).as("the check works").hasSizeGreaterThan(before.size());
            // Stop the nodes while much data is unacknowledged, because its timers are still active.
            circuits.forEach(circuit -> circuit.send(ByteString.fromArray(new byte[100_000])));

            overlay.network().stopRouter(MiniOverlay.HOST_ROUTER);
            overlay.network().stopRouter(MiniOverlay.CLIENT_ROUTER);
        }

        await().atMost(MiniOverlay.PATIENCE)
                .untilAsserted(() -> assertThat(ownThreads()).isSubsetOf(earlier));
        assertThat(List.copyOf(lines.list))
                .filteredOn(line -> line.getLevel().isGreaterOrEqual(Level.ERROR) || tellsOfARejectedTask(line))
                .extracting(ILoggingEvent::getFormattedMessage)
                .isEmpty();
    }

    private static boolean tellsOfARejectedTask(ILoggingEvent line) {
        for (IThrowableProxy why = line.getThrowableProxy(); why != null; why = why.getCause()) {
            if (why.getClassName().equals(RejectedExecutionException.class.getName())) {
                return true;
            }
        }
        return line.getFormattedMessage().contains(RejectedExecutionException.class.getSimpleName());
    }

    /** A thread of the process may start during this test, so those are left out. */
    private static Set<Thread> ownThreads() {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> !OF_THE_PROCESS.matcher(thread.getName()).matches())
                .collect(Collectors.toSet());
    }

    private static Set<Thread> watchers() {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().equals("ziti-identity-watcher"))
                .collect(Collectors.toSet());
    }
}
