package io.zitipekko.actors.controller.cluster;

import java.time.Duration;

/**
 * A controller as a member of the log.
 *
 * @param id node id
 * @param address {@code host:port} of its cluster port; empty for a controller without others
 * @param voter whether its vote counts for a majority
 * @param leader whether it leads the log
 * @param connected whether this controller reaches it
 * @param index newest change of the model that it has applied; -1 when unknown
 * @param checksum covers all changes up to {@code index}: equal at equal indexes, unless a model differs
 * @param behind how long it has lacked changes that the leader has applied; zero when it follows
 * @param differs whether its model differs from the leader's at the same index, which is a fault
 */
public record ClusterMember(
        String id,
        String address,
        boolean voter,
        boolean leader,
        boolean connected,
        long index,
        long checksum,
        Duration behind,
        boolean differs) {}
