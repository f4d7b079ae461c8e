package io.zitipekko.actors.controller.raft.member;

import io.zitipekko.actors.model.Model;
import java.util.List;
import java.util.function.Consumer;

/** Whether this controller leads, for its other parts. Thread-safe. */
public final class Leadership {
    private final Listeners<Boolean> listeners = new Listeners<>();
    private volatile boolean leads;

    boolean leads() {
        return leads;
    }

    Model.Subscription subscribe(Consumer<Boolean> listener) {
        return listeners.add(listener, () -> List.of(leads));
    }

    public void set(boolean now) {
        if (leads != now) {
            listeners.tell(now, () -> leads = now);
        }
    }
}
