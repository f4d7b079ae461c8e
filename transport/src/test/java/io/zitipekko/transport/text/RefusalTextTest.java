package io.zitipekko.transport.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RefusalTextTest {
    @Test
    void theReasonLosesEveryId() {
        assertThat(
                        RefusalText.reason(
                                "exceeded maximum [2] retries creating circuit [c/x1] (error creating route for [s/s1] on"
                                        + " [r/r1] (failed to establish connection with terminator address t1. error: (refused (twice))))"))
                .isEqualTo("refused (twice)");
    }

    @Test
    void anotherTextStays() {
        assertThat(RefusalText.reason("service s1 has no terminators")).isEqualTo("service s1 has no terminators");
    }
}
