package io.zitipekko.sdk.watch;

import io.zitipekko.sdk.edge.EdgeChannel;
import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.edge.EdgeContentType;
import io.zitipekko.transport.edge.EdgeHeader;
import io.zitipekko.transport.ssh.SshVersion;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;

/**
 * One subscription to a router's pushes. It decodes them on the channel's thread, and passes them to an actor. A mailbox cannot slow the
 * router down, so the subscription ends with an {@link Overrun} if too many pushes wait there.
 */
final class Subscription {
    static final int MAX_WAITING = 64;

    sealed interface Push {}

    /** @param modelIndex a controller knows these changes if it has this index */
    record Changes(ChangeSet changes, long modelIndex) implements Push {}

    /** The identity may have changed. */
    record Notice(long modelIndex, Optional<SshVersion> ssh) implements Push {}

    /** The state of the posture checks, from a router that sends no notices. */
    record Posture() implements Push {}

    record Malformed(String reason) implements Push {}

    /** This push and all later ones are dropped. */
    record Overrun() implements Push {}

    private final Runnable unsubscribe;
    private final BiConsumer<Subscription, Push> receiver;
    private final AtomicInteger waiting = new AtomicInteger();
    private volatile boolean overrun;

    Subscription(Runnable unsubscribe, BiConsumer<Subscription, Push> receiver) {
        this.unsubscribe = unsubscribe;
        this.receiver = receiver;
    }

    /** Replaces the channel's earlier subscription. */
    static Subscription start(EdgeChannel channel, BiConsumer<Subscription, Push> receiver) {
        Subscription subscription = new Subscription(channel::unsubscribe, receiver);
        channel.subscribe(subscription::receive);
        return subscription;
    }

    /** The receiver calls this for each push that it takes from its mailbox. */
    void handled() {
        waiting.decrementAndGet();
    }

    void end() {
        unsubscribe.run();
    }

    void receive(Message message) {
        if (!overrun) {
            overrun = waiting.incrementAndGet() > MAX_WAITING;
            receiver.accept(this, overrun ? new Overrun() : decode(message));
        }
    }

    private static Push decode(Message message) {
        long told = message.headers().uint64(EdgeHeader.MODEL_INDEX).orElse(Hint.UNKNOWN_INDEX);
        long index = told < 0 ? Hint.UNKNOWN_INDEX : told;
        return switch (message.contentType()) {
            case EdgeContentType.SERVICE_CHANGE_SET -> changes(message, index);
            case EdgeContentType.NOTICE -> {
                String digest =
                        message.body().take(SshVersion.MAX_DIGEST_LENGTH).utf8String();
                yield new Notice(
                        index, digest.isEmpty() ? Optional.empty() : Optional.of(new SshVersion(digest, index)));
            }
            default -> new Posture();
        };
    }

    private static Push changes(Message message, long index) {
        try {
            return new Changes(ChangeSet.of(message.body()), index);
        } catch (IllegalArgumentException malformed) {
            return new Malformed(String.valueOf(malformed.getMessage()));
        }
    }
}
