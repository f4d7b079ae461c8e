package io.zitipekko.actors.tunneler.dns;

import java.util.List;

/** The name servers that get forwarded queries. They are read for each query, so that they can change. */
@FunctionalInterface
public interface NameServers {
    List<Upstream> all();

    /** Those that are responsible for this name, such as a VPN's for its domain. */
    default List<Upstream> of(String name) {
        return all();
    }
}
