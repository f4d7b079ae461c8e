package io.zitipekko.transport.memory;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.Test;

class SpareArraysTest {
    private final byte[] array = SpareArrays.take();
    private final ByteString element = SpareArrays.lend(array, 2 * SpareArrays.LENT_FROM);

    @Test
    void anArrayIsUsedAgainOnlyAfterItWasGivenBack() {
        assertThat(SpareArrays.take()).isNotSameAs(array);
        assertThat(SpareArrays.claim(element)).isSameAs(array);
        assertThat(SpareArrays.take()).isNotSameAs(array);

        SpareArrays.giveBack(array);

        assertThat(SpareArrays.take()).isSameAs(array);
        assertThat(SpareArrays.take()).isNotSameAs(array);
    }

    @Test
    void anArrayIsClaimedOnce() {
        assertThat(SpareArrays.claim(element)).isNotNull();
        assertThat(SpareArrays.claim(element)).isNull();
    }

    @Test
    void neitherEqualBytesNorAPartClaimTheArray() {
        assertThat(SpareArrays.claim(ByteString.fromArray(element.toArray()))).isNull();
        assertThat(SpareArrays.claim(element.dropRight(1))).isNull();
    }

    @Test
    void anotherThreadClaimsNothing() {
        assertThat(CompletableFuture.supplyAsync(() -> SpareArrays.claim(element), task -> new Thread(task).start())
                        .join())
                .isNull();
    }
}
