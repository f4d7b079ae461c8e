package io.zitipekko.actors.controller.fabric.control;

import io.zitipekko.actors.controller.fabric.control.request.ControlRequests;
import io.zitipekko.actors.controller.fabric.router.ConnectedRouter;
import io.zitipekko.transport.channel.ChannelHandler;
import io.zitipekko.transport.channel.Message;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.jspecify.annotations.Nullable;

/**
 * Passes the messages of a control channel to its {@link RouterActor}. Until this actor has started, reading stops, and
 * the few messages on their way wait here. A quick message skips the actor if no other one waits, so the order is kept.
 */
final class RouterChannelHandler implements ChannelHandler {
    private final ConnectedRouter router;
    /** The messages that the actor has not handled yet. */
    private final AtomicInteger waiting = new AtomicInteger();

    private final Consumer<String> onClosed;
    private final Object lock = new Object();
    private final Deque<RouterActor.Command> early = new ArrayDeque<>();
    private volatile @Nullable ActorRef<RouterActor.Command> actor;
    private volatile @Nullable ControlRequests requests;

    /** @param onClosed gets the reason when the channel has closed */
    RouterChannelHandler(ConnectedRouter router, Consumer<String> onClosed) {
        this.router = router;
        this.onClosed = onClosed;
    }

    void attach(ActorRef<RouterActor.Command> newActor, ControlRequests handlers) {
        synchronized (lock) {
            early.forEach(newActor::tell);
            early.clear();
            actor = newActor;
            requests = handlers;
        }
    }

    private void tell(RouterActor.Command command) {
        ActorRef<RouterActor.Command> now = actor;
        if (now == null) {
            synchronized (lock) {
                now = actor;
                if (now == null) {
                    early.add(command);
                    return;
                }
            }
        }
        now.tell(command);
    }

    @Override
    public void onMessage(Message message) {
        if (router.isDismissed()) {
            return;
        }
        ControlRequests handlers = requests;
        if (handlers != null && handlers.isQuick(message) && waiting.get() == 0) {
            handlers.handle(router, message);
        } else {
            waiting.incrementAndGet();
            router.throttle().arrived(message);
            tell(new RouterActor.Received(message, () -> {
                waiting.decrementAndGet();
                router.throttle().handled(message);
            }));
        }
    }

    @Override
    public void onClosed(String reason) {
        onClosed.accept(reason);
        tell(new RouterActor.ChannelClosed());
    }
}
