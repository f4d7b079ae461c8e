package io.zitipekko.actors.router.link;

import java.util.Collection;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The links that are up, for reports and inspection. The {@link LinkRegistry} updates the table; any thread may read
 * it.
 */
public final class LinkTable {
    private final ConcurrentHashMap<String, RouterLink> links = new ConcurrentHashMap<>();

    void put(RouterLink link) {
        links.put(link.id, link);
    }

    void remove(RouterLink link) {
        links.remove(link.id, link);
    }

    public Collection<RouterLink> all() {
        return links.values();
    }

    public int size() {
        return links.size();
    }
}
