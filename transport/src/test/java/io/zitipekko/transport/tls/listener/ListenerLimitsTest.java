package io.zitipekko.transport.tls.listener;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ListenerLimitsTest {
    @ParameterizedTest(name = "{0} MiB of heap in {1} MiB: {2}")
    @CsvSource({
        "96, 256, 780",
        "1024, 1024, 3120",
        "1024, 2048, 12483",
        "1024, 2560, 24966",
        "1024, 16384, 26214",
        "8192, 16384, 65536"
    })
    void connectionsFitIntoTheHeapAndIntoTheMemoryBesideIt(long heap, long memory, int connections) {
        assertThat(ListenerLimits.connectionsFor(heap << 20, memory << 20)).isEqualTo(connections);
    }
}
