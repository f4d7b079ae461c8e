package io.zitipekko.api.scim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.zitipekko.api.scim.ProviderLoad.Lane;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ProviderLoadTest {
    private Instant now = Instant.EPOCH;
    private final ProviderLoad load = new ProviderLoad(Runnable::run, () -> now);

    @Test
    void afterItsBurstAProviderGetsTheStatedRate() {
        IntStream.range(0, 5000).forEach(_ -> load.count());
        assertThatThrownBy(load::count).hasMessageContaining("more than 500 requests a second");

        now = now.plusSeconds(1);
        IntStream.range(0, 500).forEach(_ -> load.count());
        assertThatThrownBy(load::count).hasMessageContaining("more than 500");
    }

    @Test
    void aLaneRunsOneRequestAtATimeAlsoAfterAFailure() {
        CompletableFuture<Integer> first = new CompletableFuture<>();
        AtomicInteger ran = new AtomicInteger();
        load.inTurn(Lane.SCANS, () -> first);
        for (int i = 1; i < ProviderLoad.MAX_WAITING; i++) {
            load.inTurn(Lane.SCANS, () -> CompletableFuture.completedFuture(ran.incrementAndGet()));
        }
        assertThatThrownBy(() -> load.inTurn(Lane.SCANS, () -> first)).hasMessageContaining("already waiting");
        assertThat(ran).hasValue(0);

        first.completeExceptionally(new IllegalStateException("refused"));

        assertThat(ran).hasValue(ProviderLoad.MAX_WAITING - 1);
        assertThat(load.inTurn(Lane.SCANS, () -> CompletableFuture.completedFuture(1)))
                .isCompleted();
    }
}
