package io.zitipekko.actors.controller.fabric.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.actors.controller.status.LinkId;
import io.zitipekko.actors.controller.status.LinkStatus;
import io.zitipekko.actors.model.id.RouterId;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class LinkTableTest {
    private final AtomicInteger changes = new AtomicInteger();
    private final AtomicInteger latencies = new AtomicInteger();
    private final LinkTable table = new LinkTable(changes::incrementAndGet, latencies::incrementAndGet);

    private static LinkStatus link(int staticCost, long cost, boolean down) {
        return new LinkStatus(
                new LinkId("l1"),
                1,
                new RouterId("r1"),
                new RouterId("r2"),
                "tls",
                "tls:localhost:1",
                LinkStatus.State.CONNECTED,
                down,
                staticCost,
                Duration.ZERO,
                Duration.ZERO,
                cost,
                List.of());
    }

    @Test
    void tellsANewLatencyFromOtherChangesThatMatterToPaths() {
        table.put(link(1, 1, false));
        table.put(link(1, 1, false));
        assertThat(changes).hasValue(1);

        table.put(link(1, 2, false));
        assertThat(changes).hasValue(1);
        assertThat(latencies).hasValue(1);

        table.put(link(2, 3, false));
        table.put(link(2, 3, true));
        assertThat(changes).hasValue(3);
        assertThat(latencies).hasValue(1);
    }

    @Test
    void aLinkThatNobodyMayUseDoesNotMatterToPaths() {
        table.put(link(1, 1, true));
        table.put(link(2, 5, true));
        table.remove(new LinkId("l1"));
        assertThat(changes).hasValue(0);

        table.put(link(1, 1, false));
        table.remove(new LinkId("l1"));
        assertThat(changes).hasValue(2);
        assertThat(latencies).hasValue(0);
    }
}
