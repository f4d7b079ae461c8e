package io.zitipekko.actors.controller.fabric.terminator;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.actors.model.id.TerminatorId;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class DialCostsTest {
    private static final TerminatorId ID = new TerminatorId("t1");
    private Instant now = Instant.EPOCH;
    private final DialCosts costs = new DialCosts(() -> now);

    @Test
    void forgetsAFailedDialOfADeletedTerminatorAfterAWhile() {
        costs.forget(ID);
        costs.dialFailed(ID);

        costs.forgetIdle();
        assertThat(costs.of(ID)).isEqualTo(20);
        now = now.plus(Duration.ofHours(1));
        costs.forgetIdle();

        assertThat(costs.size()).isZero();
    }

    @Test
    void remembersATerminatorWithACircuit() {
        costs.circuitOpened(ID);
        now = now.plus(Duration.ofHours(1));

        costs.forgetIdle();

        assertThat(costs.of(ID)).isEqualTo(2);
    }
}
