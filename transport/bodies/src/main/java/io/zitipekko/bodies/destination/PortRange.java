package io.zitipekko.bodies.destination;

/** Both ports belong to the range. */
public record PortRange(int low, int high) {
    /** The only port of a wildcard that is there for its DNS answers. A service needs a port, and no common server listens at this one. */
    public static final PortRange OF_LOOKUPS = new PortRange(1, 1);

    public boolean contains(int port) {
        return low <= port && port <= high;
    }

    @Override
    public String toString() {
        return low == high ? Integer.toString(low) : low + "-" + high;
    }
}
