package io.zitipekko.command.run;

import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

final class NodeHeapTest {
    @Test
    void aHeapThatClientsCouldExhaustIsRefused() {
        assertThatThrownBy(() -> NodeHeap.require(192L << 20))
                .hasMessageContainingAll("192 MiB", "ZITI_PEKKO_HEAP=256m");
        assertThatNoException().isThrownBy(() -> NodeHeap.require(247L << 20));
    }
}
