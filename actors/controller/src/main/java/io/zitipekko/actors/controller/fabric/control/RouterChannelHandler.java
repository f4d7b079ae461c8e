package io.zitipekko.actors.controller.fabric.control;

import io.zitipekko.transport.channel.ChannelHandler;
import io.zitipekko.transport.channel.Message;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import org.apache.pekko.actor.typed.ActorRef;
import org.jspecify.annotations.Nullable;

/**
 * Passes the messages of a control channel to its {@link RouterActor}. Until this actor has started, reading stops, and
 * the few messages on their way wait here.
 */
final class RouterChannelHandler implements ChannelHandler {
    private final ConnectedRouters routers;
    private final ActorRef<Routers.Command> registry;
    private final Object lock = new Object();
    private final Deque<RouterActor.Command> early = new ArrayDeque<>();
    private volatile @Nullable ActorRef<RouterActor.Command> actor;
    private volatile @Nullable ConnectedRouter router;

    RouterChannelHandler(ConnectedRouters routers, ActorRef<Routers.Command> registry) {
        this.routers = routers;
        this.registry = registry;
    }

    /** Sets the router. The thread that opens the channel calls this before the channel can close. */
    void belongsTo(ConnectedRouter connected) {
        router = connected;
    }

    void attach(ActorRef<RouterActor.Command> newActor) {
        synchronized (lock) {
            early.forEach(newActor::tell);
            early.clear();
            actor = newActor;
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
        ConnectedRouter from = router;
        if (from != null && from.isDismissed()) {
            return;
        }
        if (from == null) {
            tell(new RouterActor.Received(message, () -> {}));
            return;
        }
        from.inflow().arrived(message);
        tell(new RouterActor.Received(message, () -> from.inflow().handled(message)));
    }

    @Override
    public void onClosed(String reason) {
        ConnectedRouter closed = Objects.requireNonNull(router);
        // Do this here and not in the actor, because the router may reconnect immediately.
        routers.unregister(closed);
        tell(RouterActor.ChannelClosed.INSTANCE);
        registry.tell(new Routers.Closed(closed, reason));
    }
}
