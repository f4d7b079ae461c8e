package io.zitipekko.actors.controller.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.actors.model.id.IdentityId;
import java.time.Instant;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class TrialQuotaTest {

    private Instant now = Instant.EPOCH;
    private final TrialQuota quota = new TrialQuota(() -> now);

    private long granted(String caller, int tries) {
        return IntStream.range(0, tries)
                .filter(_ -> quota.take(new IdentityId(caller)))
                .count();
    }

    @Test
    void eachCallerGetsABurstAndThenOneTrialASecond() {
        assertThat(granted("alice", 100)).isEqualTo(TrialQuota.BURST);
        assertThat(granted("bob", 1)).isOne();

        now = now.plusSeconds(2);

        assertThat(granted("alice", 100)).isEqualTo(2);
    }

    @Test
    void unfinishedTrialsOfAllCallersAreBounded() {
        assertThat(IntStream.range(0, 1000)
                        .mapToLong(i -> granted("user" + i, 1))
                        .sum())
                .isEqualTo(TrialQuota.MAX_AT_ONCE);

        quota.finished();

        assertThat(granted("late", 2)).isOne();
    }
}
