package io.zitipekko.bench.footprint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.zitipekko.bench.BenchException;
import org.junit.jupiter.api.Test;

final class CommandsTest {
    @Test
    void addsUserAndSystemTimeAndReadsThePeakInMib() {
        assertThat(Commands.Usage.parse("1.25 0.50 92160\n")).isEqualTo(new Commands.Usage(1.75, 90));
    }

    @Test
    void refusesTheOutputOfAnotherTime() {
        assertThatThrownBy(() -> Commands.Usage.parse("real 0.10\n"))
                .isInstanceOf(BenchException.class)
                .hasMessageContaining("'real 0.10' (expected: GNU time");
    }
}
