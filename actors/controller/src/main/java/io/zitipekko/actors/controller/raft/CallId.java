package io.zitipekko.actors.controller.raft;

/**
 * Identifies a proposal while it is under way, so that a repeated proposal takes effect only once.
 *
 * @param origin random number of one run of one node
 * @param number counts the proposals of that run
 */
public record CallId(long origin, long number) {
    @Override
    public String toString() {
        return Long.toHexString(origin) + ":" + number;
    }
}
