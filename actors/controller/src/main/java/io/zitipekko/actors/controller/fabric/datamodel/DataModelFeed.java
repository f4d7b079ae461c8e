package io.zitipekko.actors.controller.fabric.datamodel;

import io.zitipekko.actors.controller.fabric.router.ConnectedRouter;
import io.zitipekko.transport.channel.Lane;
import io.zitipekko.transport.channel.LaneShare;
import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.channel.message.Headers;
import io.zitipekko.transport.control.ControlContentType;
import io.zitipekko.transport.control.ControlHeader;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * Sends the data model to one router as fast as it reads. The rest waits in the publisher, where all routers share it.
 * Not thread-safe; belongs to the {@link DataModelPublisher}.
 */
final class DataModelFeed {
    private final ConnectedRouter router;
    private final LaneShare lane;
    private String subscriptionId = "";
    /** Monotonic, because a clock that is set forward must not end the subscription. */
    private long endsAtNanos;

    private DataModelSnapshot.Form form = DataModelSnapshot.Form.WHOLE;
    /** The index that the router has, or will have after {@link #snapshot} was sent. */
    private long position;
    /** The router's own index before its subscription. An older snapshot would take the newest identities from it. */
    private long atLeast;
    /** The newest index that was announced to the router. */
    private long toldIndex;

    private Deque<Message> snapshot = new ArrayDeque<>();
    private boolean lost;
    /** The time since which the router has had no model; null if it has one. */
    private @Nullable Instant emptySince;

    /**
     * @param onRoom called on any thread when waiting messages may be sent
     * @param nanos the current monotonic time. The subscription is over until it is extended
     */
    DataModelFeed(ConnectedRouter router, Runnable onRoom, long nanos) {
        this.router = router;
        this.endsAtNanos = nanos;
        this.lane = router.share(Lane.DEFAULT, onRoom);
    }

    ConnectedRouter router() {
        return router;
    }

    DataModelSnapshot.Form form() {
        return form;
    }

    /** @param nanos the current monotonic time */
    boolean isOver(long nanos) {
        return nanos - endsAtNanos >= 0;
    }

    boolean isNamed(String subscription) {
        return subscriptionId.equals(subscription);
    }

    /** @param untilNanos monotonic time */
    void extend(long untilNanos) {
        endsAtNanos = untilNanos;
    }

    /**
     * Starts a new subscription.
     *
     * @param index the router's index; 0 if it needs a snapshot
     * @param oldest lowest index of a snapshot for it
     * @param empty the current time if the router has no model at all, otherwise null
     */
    void begin(String subscription, DataModelSnapshot.Form takes, long index, long oldest, @Nullable Instant empty) {
        atLeast = oldest;
        subscriptionId = subscription;
        form = takes;
        position = index;
        toldIndex = index;
        snapshot.clear();
        lost = index == 0;
        emptySince = empty == null || emptySince == null ? empty : emptySince;
    }

    /** Marks the router as lost, so that it needs a snapshot. */
    void lose() {
        atLeast = 0;
        snapshot.clear();
        lost = true;
    }

    boolean accepts(DataModelSnapshot whole) {
        return whole.index() >= atLeast;
    }

    boolean isLost() {
        return lost;
    }

    /** The index that the router has, or will have after all waiting messages were sent. */
    long position() {
        return position;
    }

    /** The time since which the router has had no model; null if it has one. */
    @Nullable
    Instant emptySince() {
        return emptySince;
    }

    /** Number of messages of a snapshot that still wait for the router. */
    int partsLeft() {
        return snapshot.size();
    }

    /** @param messages messages with {@link #headers} */
    void take(Deque<Message> messages, long index) {
        snapshot = messages;
        position = index;
        toldIndex = index;
        lost = false;
    }

    Headers headers() {
        return Headers.builder()
                .string(ControlHeader.DATA_MODEL_SUBSCRIPTION_ID, subscriptionId)
                .build();
    }

    /**
     * Sends as many changes as the router has room for.
     *
     * @param index the newest index
     */
    void send(DataModelLog log, long index) {
        while (!lost && !router.isDismissed()) {
            Message part = snapshot.peek();
            if (part != null) {
                if (!lane.offer(part)) {
                    return;
                }
                snapshot.remove();
                emptySince = snapshot.isEmpty() ? null : emptySince;
            } else if (position == index) {
                return;
            } else {
                DataModelChange change = log.leadingTo(position + 1);
                if (change == null) {
                    lose();
                } else if (lane.offer(
                        Message.of(ControlContentType.DATA_STATE_CHANGE_SET, headers(), change.bodyFor(router.id())))) {
                    position++;
                } else {
                    return;
                }
            }
        }
    }

    /** Announces the newest index if it has changed since the last time. */
    void tellIndex(long index) {
        if (toldIndex != index && !lost && snapshot.isEmpty()) {
            toldIndex = index;
            router.send(
                    Lane.DEFAULT,
                    Message.of(
                            ControlContentType.CURRENT_INDEX,
                            Headers.builder()
                                    .uint64(ControlHeader.DATA_MODEL_INDEX, index)
                                    .build(),
                            ByteString.emptyByteString()));
        }
    }
}
