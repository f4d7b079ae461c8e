package io.zitipekko.actors.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class QuorumLeaseTest {
    private static final Duration LIMIT = Duration.ofSeconds(60);

    private long nanos = Long.MAX_VALUE - 1_000;
    private Instant time = Instant.EPOCH;
    private final QuorumLease lease = new QuorumLease("router r", Optional.of(LIMIT), () -> nanos, () -> time);

    private void pass(long seconds) {
        nanos += Duration.ofSeconds(seconds).toNanos();
        time = time.plusSeconds(seconds);
    }

    @Test
    void aNodeThatHasJustStartedAdmitsNothingButKeepsItsCircuitsForTheLimit() {
        assertThat(lease.refusal().orElseThrow()).contains("router r is stale", "since it started");
        assertThat(lease.isDue()).isTrue();
        assertThat(lease.enforce()).isEmpty();
        pass(60);
        assertThat(lease.enforce()).isPresent();
    }

    @Test
    void countsFromTheQuestionAndRecovers() {
        QuorumLease.Moment asked = lease.now();
        pass(59);
        lease.renew(asked);
        assertThat(lease.refusal()).isEmpty();

        pass(1);
        assertThat(lease.enforce().orElseThrow()).contains("for 60 s (maxStaleness)");

        lease.renew(lease.now());
        lease.renew(asked);
        assertThat(lease.refusal()).isEmpty();
        assertThat(lease.enforce()).isEmpty();
        assertThat(lease.isDue()).isFalse();
    }

    @Test
    void settingTheClockBackExtendsNothing() {
        lease.renew(lease.now());
        pass(60);
        time = Instant.EPOCH;
        assertThat(lease.enforce()).isPresent();
    }

    @Test
    void aSuspendedMachineRefusesAtOnceAndClosesUnlessItCanRenew() {
        lease.renew(lease.now());
        time = time.plus(Duration.ofHours(1));
        assertThat(lease.refusal()).isPresent();
        assertThat(lease.enforce()).as("it may be a step of the clock").isEmpty();
        pass(3);
        assertThat(lease.enforce()).isPresent();
    }

    @Test
    void withoutALimitNothingIsAskedOrRefused() {
        QuorumLease unlimited = new QuorumLease("router r", Optional.empty(), () -> nanos, () -> time);
        pass(1_000_000);
        assertThat(unlimited.isDue()).isFalse();
        assertThat(unlimited.refusal()).isEmpty();
        assertThat(unlimited.enforce()).isEmpty();
    }
}
