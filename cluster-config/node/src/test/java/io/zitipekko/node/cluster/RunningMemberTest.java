package io.zitipekko.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RunningMemberTest {
    @Test
    void advisesAgainstAnEvenNumberOfVotes() {
        assertThat(RunningMember.advice(1)).isEmpty();
        assertThat(RunningMember.advice(2))
                .hasValueSatisfying(text -> assertThat(text).contains("quorum needs both"));
        assertThat(RunningMember.advice(3)).isEmpty();
        assertThat(RunningMember.advice(4))
                .hasValueSatisfying(text -> assertThat(text).contains("no more failures than 3"));
    }
}
