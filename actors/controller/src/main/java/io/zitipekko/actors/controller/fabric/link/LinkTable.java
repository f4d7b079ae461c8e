package io.zitipekko.actors.controller.fabric.link;

import io.zitipekko.actors.controller.status.LinkId;
import io.zitipekko.actors.controller.status.LinkStatus;
import java.util.Collections;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** The state of all links for readers. Only {@link LinkActor}s write it. */
public final class LinkTable {
    private final Map<LinkId, LinkStatus> links = new ConcurrentHashMap<>();
    private final Runnable onChange;
    private final Runnable onLatency;

    /**
     * @param onChange runs after each change that matters to circuits
     * @param onLatency runs after a change of the measured latency alone
     */
    public LinkTable(Runnable onChange, Runnable onLatency) {
        this.onChange = onChange;
        this.onLatency = onLatency;
    }

    /** A live read-only view. */
    public Map<LinkId, LinkStatus> links() {
        return Collections.unmodifiableMap(links);
    }

    /** Whether circuits may use the link. */
    public boolean isUsable(LinkId id) {
        return isUsable(links.get(id));
    }

    void put(LinkStatus status) {
        LinkStatus before = links.put(status.id(), status);
        if (!isUsable(before) && !status.usable()) {
            return;
        }
        // Routers report all links each minute, mostly with nothing new.
        if (before == null || !isSameWay(before, status)) {
            onChange.run();
        } else if (before.cost() != status.cost()) {
            onLatency.run();
        }
    }

    private static boolean isUsable(@Nullable LinkStatus link) {
        return link != null && link.usable();
    }

    private static boolean isSameWay(LinkStatus one, LinkStatus other) {
        return one.usable() == other.usable()
                && one.staticCost() == other.staticCost()
                && one.source().equals(other.source())
                && one.dest().equals(other.dest());
    }

    void remove(LinkId id) {
        if (isUsable(links.remove(id))) {
            onChange.run();
        }
    }
}
