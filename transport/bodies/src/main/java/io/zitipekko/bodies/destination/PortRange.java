package io.zitipekko.bodies.destination;

/** Both ports belong to the range. */
public record PortRange(int low, int high) {
    public boolean contains(int port) {
        return low <= port && port <= high;
    }

    @Override
    public String toString() {
        return low == high ? Integer.toString(low) : low + "-" + high;
    }
}
