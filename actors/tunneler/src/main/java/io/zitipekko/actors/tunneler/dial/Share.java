package io.zitipekko.actors.tunneler.dial;

import io.zitipekko.actors.tunneler.network.Name;
import java.util.List;
import java.util.Map;

/**
 * What the other networks of this machine leave to a service.
 *
 * @param name its own, or {@code NAME@NETWORK} if that belongs to another network
 * @param aliases the host name that each of its aliases stands for
 * @param lost its name and those of its addresses that do not lead to it
 */
public record Share(String name, Map<String, String> aliases, List<Name> lost) {
    static Share whole(String name) {
        return new Share(name, Map.of(), List.of());
    }

    /** The name by which the service's network knows this host. */
    public String original(String host) {
        return aliases.getOrDefault(host, host);
    }

    public List<Name> lostAddresses() {
        return lost.stream().filter(each -> each.kind() != Name.Kind.SERVICE).toList();
    }
}
