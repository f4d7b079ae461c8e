package io.zitipekko.actors.controller.fabric.circuit.dial;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.actors.controller.event.EventBus;
import io.zitipekko.actors.controller.event.fabric.CircuitEvent;
import io.zitipekko.actors.controller.event.fabric.ServiceEvent;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class DialCountsTest {
    private static final Instant START = Instant.ofEpochSecond(600);

    private final EventBus events = new EventBus();
    private final List<ServiceEvent> published = new ArrayList<>();
    private final DialCounts counts = new DialCounts(events, START);

    private void circuit(String what, String service, String terminator, String cause) {
        events.publish(new CircuitEvent(
                START,
                what,
                "c",
                "client",
                service,
                terminator,
                List.of(),
                List.of(),
                cause,
                null,
                Map.of(),
                null,
                false));
    }

    @Test
    void publishesEachOutcomeOfAnIntervalOnce() {
        events.subscribe(ServiceEvent.class, published::add);
        circuit("created", "s", "t", null);
        circuit("created", "instance@s", "t", null);
        circuit("deleted", "s", "t", null);
        circuit("failed", "s", "t", "ROUTER_ERR_CONN_REFUSED");
        circuit("failed", "s", null, "NO_TERMINATORS");

        Instant end = START.plus(DialCounts.INTERVAL);
        counts.publish(end);
        counts.publish(end.plus(DialCounts.INTERVAL));

        assertThat(published)
                .containsExactlyInAnyOrder(
                        new ServiceEvent(end, "service.dial.success", "s", "t", 2, START, DialCounts.INTERVAL),
                        new ServiceEvent(
                                end,
                                "service.dial.terminator.connection_refused",
                                "s",
                                "t",
                                1,
                                START,
                                DialCounts.INTERVAL),
                        new ServiceEvent(end, "service.dial.fail", "s", "t", 1, START, DialCounts.INTERVAL),
                        new ServiceEvent(end, "service.dial.error_other", "s", "", 1, START, DialCounts.INTERVAL));
    }
}
