package io.zitipekko.tunneler.protocol;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Optional;

/**
 * A service that an identity may use or ask for, as {@code list services -j} prints it.
 *
 * @param permissions Dial and Bind. A service that the identity may use has these and its configs
 * @param mayAskFor the longest grant. A service that the identity may ask for has this and its addresses
 * @param network absent unless the machine is in several
 * @param reachedAt the addresses that lead to the service on this machine, if another network has taken some
 */
public record ServiceRow(
        String id,
        String name,
        Optional<List<String>> permissions,
        Optional<JsonNode> config,
        Optional<List<String>> addresses,
        Optional<String> mayAskFor,
        Optional<String> network,
        Optional<List<String>> reachedAt) {

    /** The same service under the name and the addresses that it has among several networks. */
    public ServiceRow inNetwork(String network, String name, Optional<List<String>> reachedAt) {
        return new ServiceRow(id, name, permissions, config, addresses, mayAskFor, Optional.of(network), reachedAt);
    }
}
