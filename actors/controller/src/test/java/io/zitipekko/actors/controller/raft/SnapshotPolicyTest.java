package io.zitipekko.actors.controller.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.actors.controller.raft.RaftSettings.SnapshotPolicy;
import org.junit.jupiter.api.Test;

class SnapshotPolicyTest {
    private final SnapshotPolicy policy = new SnapshotPolicy(20_000, 1000);

    @Test
    void aSmallModelIsWrittenSoon() {
        assertThat(policy.due(1_999, 0, 10)).isFalse();
        assertThat(policy.due(2_000, 0, 10)).isTrue();
    }

    @Test
    void aLargerModelIsWrittenAfterHalfAsManyChangesAsItHasEntities() {
        assertThat(policy.due(3_999, 0, 8_000)).isFalse();
        assertThat(policy.due(4_000, 0, 8_000)).isTrue();
    }

    @Test
    void theSettingsAreUpperLimits() {
        assertThat(policy.due(20_000, 0, 1_000_000)).isTrue();
        assertThat(policy.due(1, 1000, 1_000_000)).isTrue();
        assertThat(new SnapshotPolicy(100, 1000).due(100, 0, 5_000)).isTrue();
    }
}
