package io.zitipekko.actors.controller.settings;

import java.time.Duration;

/**
 * Tuning of the fabric. The defaults are those of protocol/07 section 9.
 *
 * @param minRouterCost lowest cost that a router adds to a hop
 * @param routerConnectChurnLimit while a router's connection is younger than this, a second connection of that router
 *     is refused
 * @param routeTimeout time for one attempt to route a circuit
 * @param createCircuitRetries total number of attempts
 * @param initialLinkLatency assumed latency for each side of a link until it is measured
 * @param cycle time between two passes of smart rerouting
 * @param smartRerouteFraction highest share of circuits that one pass moves
 * @param smartRerouteCap highest number of circuits that one pass moves
 * @param smartMinCostDelta a circuit moves only if its new path is cheaper by this much
 */
public record NetworkTuning(
        int minRouterCost,
        Duration routerConnectChurnLimit,
        Duration routeTimeout,
        int createCircuitRetries,
        Duration initialLinkLatency,
        Duration cycle,
        double smartRerouteFraction,
        int smartRerouteCap,
        int smartMinCostDelta) {
    public static final NetworkTuning DEFAULT = new NetworkTuning(
            10,
            Duration.ofMinutes(1),
            Duration.ofSeconds(10),
            2,
            Duration.ofSeconds(65),
            Duration.ofSeconds(60),
            0.02,
            4,
            15);

    public NetworkTuning {
        if (minRouterCost < 0 || minRouterCost > 65535) {
            throw new IllegalArgumentException("minRouterCost: " + minRouterCost + " (expected: 0..65535)");
        }
        if (createCircuitRetries < 0) {
            throw new IllegalArgumentException("createCircuitRetries: " + createCircuitRetries + " (expected: >= 0)");
        }
    }
}
