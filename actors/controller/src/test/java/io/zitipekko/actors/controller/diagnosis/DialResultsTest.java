package io.zitipekko.actors.controller.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.actors.controller.event.access.SdkEvent;
import io.zitipekko.actors.controller.event.fabric.CircuitEvent;
import io.zitipekko.actors.controller.event.fabric.TerminatorEvent;
import io.zitipekko.actors.model.Samples;
import io.zitipekko.actors.model.entity.Precedence;
import io.zitipekko.actors.model.entity.Terminator;
import io.zitipekko.actors.model.id.IdentityId;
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
    void failedDialsSayNothingOnceAHealthCheckPassesAgain() {
        Terminator healthy = host.get(0);
        refuse("connection refused");
        results.on(new TerminatorEvent(Instant.EPOCH, "updated", healthy));
        assertThat(results.last(host)).isPresent();

        results.on(
                new TerminatorEvent(Instant.EPOCH, "updated", healthy.withRank(0, Precedence.FAILED, Instant.EPOCH)));
        assertThat(results.last(host)).isPresent();

        results.on(new TerminatorEvent(Instant.EPOCH, "updated", healthy));
        assertThat(results.last(host)).isEmpty();
    }

    @Test
    void aHostThatRefusesAClientWithoutProofOrAddressIsNotUnhealthy() {
        refuse("a verified connection is required between ends that 'up' has enrolled, but the client gives no proof");
        refuse("the client did not send dst_ip, which this service's config requires");
        assertThat(results.last(host)).isEmpty();

        refuse("the owner of this machine allows no such target");
        assertThat(results.last(host)).map(DialResults.Last::failures).hasValue(1L);
    }

    @Test
    void aDialThatFailedInAnOutageSaysNothingOnceTheHostIsBack() {
        IdentityId db1 = new IdentityId("db1");
        Terminator t = host.get(0);
        List<Terminator> ofDb1 = List.of(new Terminator(
                t.id(),
                t.meta(),
                t.serviceId(),
                t.routerId(),
                "edge",
                "hosted:t1",
                "",
                new byte[0],
                0,
                t.precedence(),
                Map.of(),
                db1));
        refuse("timed out waiting for the host");
        results.on(new SdkEvent(Instant.EPOCH, "sdk-offline", db1));
        assertThat(results.last(ofDb1)).isPresent();

        results.on(new SdkEvent(Instant.EPOCH, "sdk-offline", db1, Instant.EPOCH.minusSeconds(9)));
        results.on(new SdkEvent(Instant.EPOCH.plusSeconds(1), "sdk-online", db1));
        assertThat(results.last(ofDb1)).isEmpty();
    }
}
