package io.zitipekko.bench.control;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.DoubleStream;
import org.junit.jupiter.api.Test;

class MemoryBenchTest {
    @Test
    void aHeapCountsOnlyWhenItHasStoppedShrinking() {
        assertThat(MemoryBench.settled(
                        DoubleStream.of(9000, 7000, 6000, 5995, 1).iterator()::nextDouble))
                .isEqualTo(5995);
    }
}
