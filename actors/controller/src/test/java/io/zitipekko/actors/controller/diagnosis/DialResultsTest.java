package io.zitipekko.actors.controller.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.actors.controller.event.fabric.CircuitEvent;
import io.zitipekko.actors.model.Samples;
import io.zitipekko.actors.model.entity.Terminator;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class DialResultsTest {
    private final DialResults results = new DialResults(() -> Instant.EPOCH);
    private final List<Terminator> host = List.of(Samples.terminator("t1", "db", "r1"));

    private void refuse(String reason) {
        results.on(new CircuitEvent(
                Instant.EPOCH,
                "failed",
                "c1",
                "client",
                "db",
                "t1",
                List.of(),
                List.of(),
                "ROUTER_ERR_GENERIC",
                null,
                Map.of(),
                null,
                false,
                reason));
    }

    @Test
    void aHostThatRefusesAClientWithoutProofOrAddressIsNotUnhealthy() {
        refuse("a verified connection is required between ends that 'up' has enrolled, but the client gives no proof");
        refuse("the client did not send dst_ip, which this service's config requires");
        assertThat(results.last(host)).isEmpty();

        refuse("the owner of this machine allows no such target");
        assertThat(results.last(host)).map(DialResults.Last::failures).hasValue(1L);
    }
}
