package io.zitipekko.bench.history;

import io.zitipekko.actors.controller.event.EventBus;
import io.zitipekko.actors.controller.event.fabric.CircuitEvent;
import io.zitipekko.actors.controller.event.fabric.UsageEvent;
import io.zitipekko.actors.controller.history.HistoryPage;
import io.zitipekko.actors.controller.history.HistoryQueryBuilder;
import io.zitipekko.actors.controller.history.store.RecordedHistory;
import io.zitipekko.actors.controller.settings.HistorySettings;
import io.zitipekko.actors.model.id.RouterId;
import io.zitipekko.actors.model.writer.InMemoryModel;
import io.zitipekko.bench.BenchException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.UUID;

/**
 * The CPU time of the history's thread for a connection with a record of its own: start, end and one report of bytes. The
 * dialers are so many that nothing is folded. The model is empty, so names and policies cost less than in a network.
 */
final class RecordCost implements AutoCloseable {
    /** Half a second of a busy controller. */
    private static final int PER_COMMIT = 500;

    private final EventBus events = new EventBus();
    private final SplittableRandom random = new SplittableRandom(1);
    private final RecordedHistory history;

    RecordCost(Path folder, long maxSize) {
        history = RecordedHistory.start(
                new HistorySettings(true, folder, HistorySettings.DEFAULT_AGE, maxSize),
                events,
                InMemoryModel.create()::view,
                InstantSource.system());
    }

    double millisPerConnection(int commits) {
        long began = writerNanos();
        for (int i = 0; i < commits; i++) {
            List<UsageEvent.Circuit> usage = new ArrayList<>();
            for (int j = 0; j < PER_COMMIT; j++) {
                String id = UUID.randomUUID().toString();
                String dialer = "dEv1ce" + random.nextInt(2 * Company.PEOPLE);
                String service =
                        Company.service(random.nextInt(Company.SERVICES)).id();
                events.publish(circuit("created", id, dialer, service));
                events.publish(circuit("deleted", id, dialer, service));
                usage.add(new UsageEvent.Circuit(id, Map.of(), Map.of("ingress.rx", 1000L, "ingress.tx", 100_000L)));
            }
            events.publish(new UsageEvent(Instant.now(), "r0uter", 0, Duration.ofMinutes(1), usage));
            // A query waits for the commit.
            HistoryPage page = history.query(
                            HistoryQueryBuilder.builder().limit(1).build())
                    .toCompletableFuture()
                    .join();
            if (history.status().orElseThrow().lost() > 0 || page.records().isEmpty()) {
                throw new BenchException("the history has lost records: " + history.status());
            }
        }
        return (writerNanos() - began) / 1e6 / commits / PER_COMMIT;
    }

    private static CircuitEvent circuit(String what, String id, String dialer, String service) {
        List<RouterId> path = List.of(new RouterId("r0uter"));
        Map<String, String> tags = Map.of("clientId", dialer, "hostId", "h0st");
        return new CircuitEvent(
                Instant.now(), what, id, dialer, service, "t", path, List.of(), null, null, tags, null, false);
    }

    private static long writerNanos() {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().equals("ziti-history"))
                .mapToLong(thread -> ManagementFactory.getThreadMXBean().getThreadCpuTime(thread.getId()))
                .sum();
    }

    @Override
    public void close() {
        history.close().toCompletableFuture().join();
    }
}
