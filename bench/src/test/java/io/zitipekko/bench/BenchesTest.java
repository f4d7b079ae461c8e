package io.zitipekko.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;

final class BenchesTest {
    @Test
    void aRunOfEverythingComparesOnlyWithAPeer() {
        assertThat(Benches.named(List.of(), false))
                .map(Bench::name)
                .contains("cli", "tunnel")
                .doesNotContain("versus");
        assertThat(Benches.named(List.of(), true)).isEqualTo(Benches.ALL);
    }

    @Test
    void refusesTheComparisonWithoutAPeerBeforeAnyBenchRuns() {
        assertThatThrownBy(() -> Benches.named(List.of("cli", "versus"), false))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("'versus' needs --peer");
    }
}
