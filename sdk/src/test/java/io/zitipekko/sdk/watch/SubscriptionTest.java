package io.zitipekko.sdk.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.channel.message.Headers;
import io.zitipekko.transport.edge.EdgeContentType;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class SubscriptionTest {
    private static final Message NOTICE = Message.of(EdgeContentType.NOTICE, Headers.EMPTY, "");

    private final List<Subscription.Push> mailbox = new ArrayList<>();
    private final Subscription subscription = new Subscription(() -> {}, (_, push) -> mailbox.add(push));

    @Test
    void aRouterCannotFillTheMailbox() {
        for (int i = 0; i < 10 * Subscription.MAX_WAITING; i++) {
            subscription.receive(NOTICE);
        }

        assertThat(mailbox).hasSize(Subscription.MAX_WAITING + 1).endsWith(new Subscription.Overrun());
    }

    @Test
    void aReceiverThatKeepsUpGetsEachPush() {
        for (int i = 0; i < 10 * Subscription.MAX_WAITING; i++) {
            subscription.receive(NOTICE);
            subscription.handled();
        }

        assertThat(mailbox).hasSize(10 * Subscription.MAX_WAITING).hasOnlyElementsOfType(Subscription.Notice.class);
    }
}
