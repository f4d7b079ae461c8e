package io.zitipekko.actors.controller;

import static io.zitipekko.actors.model.Samples.put;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.zitipekko.actors.controller.cluster.ControllerCluster;
import io.zitipekko.actors.controller.event.EventBus;
import io.zitipekko.actors.controller.history.HistoryQueryBuilder;
import io.zitipekko.actors.controller.history.store.RecordedHistory;
import io.zitipekko.actors.controller.history.store.UntimedHistory;
import io.zitipekko.actors.controller.settings.HistorySettings;
import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Proposal;
import io.zitipekko.actors.model.Samples;
import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.entity.Semantic;
import io.zitipekko.actors.model.writer.InMemoryModel;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The measure of work is the memory that the writer allocates, because that does not depend on the machine's load. */
@Tag("slow")
class HistoryGrowthTest {
    /** A record names up to 200 identities, so both sizes have more. */
    private static final int IDENTITIES = 210;

    private static final int SERVICES = 30;
    private static final int FACTOR = 10;

    @Test
    void aNetworkFileOfTenTimesTheSizeIsTenTimesTheWork(@TempDir Path folder) {
        // The first records also load classes.
        work(1, folder.resolve("first"));
        long usual = work(1, folder.resolve("usual"));

        assertThat((double) work(FACTOR, folder.resolve("large")) / usual).isLessThan(1.25 * FACTOR);
    }

    private static long work(int size, Path folder) {
        InMemoryModel model = InMemoryModel.create();
        EventBus events = new EventBus();
        InstantSource clock = InstantSource.fixed(Samples.THEN);
        model.subscribe(new ModelAudit(events, clock, ControllerCluster.alone("ctrl1"), "v1"));
        AtomicReference<Thread> writer = new AtomicReference<>();
        RecordedHistory history = UntimedHistory.start(
                new HistorySettings(true, folder, HistorySettings.DEFAULT_AGE, HistorySettings.DEFAULT_SIZE),
                events,
                model::view,
                clock,
                () -> writer.set(Thread.currentThread()));
        try {
            Proposal.Author administrator = new Proposal.Author(
                    "identity",
                    "root",
                    "root",
                    new Proposal.Source(
                            "rest", "edge", "", "192.0.2.7:4711", "POST /edge/management/v1/network/apply"));
            model.propose(new Proposal(network(size), administrator))
                    .toCompletableFuture()
                    .join();
            // A query waits for the writer.
            assertThat(history.query(HistoryQueryBuilder.builder().build())
                            .toCompletableFuture()
                            .join()
                            .records())
                    .anyMatch(record -> record.detail().contains("may now dial"));
            assertThat(writer.get().getName()).isEqualTo("ziti-history");
            return ((ThreadMXBean) ManagementFactory.getThreadMXBean())
                    .getThreadAllocatedBytes(writer.get().getId());
        } finally {
            history.close().toCompletableFuture().join();
        }
    }

    private static List<Change> network(int size) {
        int services = SERVICES * size;
        List<Change> changes = new ArrayList<>();
        for (int i = 0; i < services; i++) {
            changes.add(put(Samples.service("s" + i)));
            changes.add(put(Samples.servicePolicy(
                    "p" + i, PolicyType.DIAL, Semantic.ANY_OF, List.of("#team" + i), List.of("@s" + i))));
            changes.add(put(Samples.edgeRouterPolicy("e" + i, Semantic.ANY_OF, List.of("#all"), List.of("#all"))));
        }
        for (int i = 0; i < IDENTITIES * size; i++) {
            changes.add(put(Samples.identity("i" + i, "team" + i % services)));
        }
        return changes;
    }
}
