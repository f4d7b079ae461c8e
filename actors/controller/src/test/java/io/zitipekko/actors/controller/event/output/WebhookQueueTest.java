package io.zitipekko.actors.controller.event.output;

import static java.time.Duration.ZERO;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.transport.retry.Backoff;
import org.junit.jupiter.api.Test;

final class WebhookQueueTest {
    private static final Backoff.Policy DOUBLING = Backoff.Policy.doubling(ofSeconds(1), ofSeconds(60));

    private final WebhookQueue queue =
            new WebhookQueue(new WebhookQueue.Limits(3, 100, ofHours(24), DOUBLING, DOUBLING), ZERO, _ -> {});

    @Test
    void bytesAreBoundedAndFreedByADelivery() {
        assertThat(queue.offer("id", new byte[60], ZERO)).isTrue();
        assertThat(queue.offer("id", new byte[60], ZERO)).isFalse();

        queue.remove(queue.first());

        assertThat(queue.offer("id", new byte[60], ZERO)).isTrue();
    }

    @Test
    void aRefusedMessageHoldsUpNoOther() {
        queue.offer("id", new byte[1], ZERO);
        queue.offer("id", new byte[2], ZERO);

        queue.refused(queue.first(), ZERO);

        assertThat(queue.untilDue(ZERO)).contains(ZERO);
        assertThat(queue.first().body).hasSize(2);
        queue.remove(queue.first());
        queue.refused(queue.first(), ofSeconds(1));
        assertThat(queue.untilDue(ofSeconds(1))).contains(ofSeconds(2));
    }

    @Test
    void whileTheReceiverIsUnavailableAllWaitLongerEachTimeAndKeepTheirOrder() {
        queue.offer("id", new byte[1], ZERO);
        queue.offer("id", new byte[2], ZERO);

        queue.unavailable(ZERO, ZERO);
        queue.unavailable(ZERO, ofSeconds(1));

        assertThat(queue.untilDue(ofSeconds(1))).contains(ofSeconds(2));
        assertThat(queue.first().body).hasSize(1);
    }

    @Test
    void aReceiverCanAskForAPauseOfAnHourAtMost() {
        queue.offer("id", new byte[1], ZERO);

        queue.unavailable(ofSeconds(Long.MAX_VALUE), ZERO);

        assertThat(queue.untilDue(ZERO)).contains(ofHours(1));
    }

    @Test
    void messagesPastTheirLifetimeAreDroppedAndFreeTheirBytes() {
        queue.offer("id", new byte[90], ZERO);
        queue.offer("id", new byte[1], ofHours(1));

        assertThat(queue.dropExpired(ofHours(24))).isEqualTo(1);

        assertThat(queue.first().body).hasSize(1);
        assertThat(queue.offer("id", new byte[90], ofHours(24))).isTrue();
    }
}
