package io.zitipekko.actors.router.datamodel;

import io.zitipekko.actors.model.entity.Precedence;
import java.util.Map;

/**
 * The costs and precedences that an identity has for the services that it hosts (protocol/06 section 5).
 *
 * @param costs by service id; they come before all others
 * @param precedences by service id; they come before all others
 * @param appData JSON object with data of the identity; may be empty
 */
public record HostingAdvice(
        int defaultCost,
        Precedence defaultPrecedence,
        Map<String, Integer> costs,
        Map<String, Precedence> precedences,
        String appData) {
    public HostingAdvice {
        costs = Map.copyOf(costs);
        precedences = Map.copyOf(precedences);
    }
}
