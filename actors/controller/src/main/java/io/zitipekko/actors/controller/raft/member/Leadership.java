package io.zitipekko.actors.controller.raft.member;

import io.zitipekko.actors.model.Model;
import java.util.List;
import java.util.function.Consumer;

/** Whether this controller leads, for its other parts. Thread-safe. */
public final class Leadership {
    private final Listeners<Boolean> listeners = new Listeners<>();
    private volatile boolean leads;
    private volatile Runnable onChange = () -> {};

    boolean leads() {
        return leads;
    }

    Model.Subscription subscribe(Consumer<Boolean> listener) {
        return listeners.add(listener, () -> List.of(leads));
    }

    public void set(boolean now) {
        if (leads != now) {
            listeners.tell(now, () -> leads = now);
            leaderChanged();
        }
    }

    /** @param task runs when any controller becomes the leader, and when this one stops leading. It must not block */
    void onChange(Runnable task) {
        onChange = task;
    }

    public void leaderChanged() {
        onChange.run();
    }
}
