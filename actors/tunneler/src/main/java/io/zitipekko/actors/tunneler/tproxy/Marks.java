package io.zitipekko.actors.tunneler.tproxy;

/**
 * Firewall marks. They are values of the low seven bits, and the other bits stay as Kubernetes, Calico, Tailscale or mwan3
 * have set them. A single bit would not do: WireGuard and others write whole numbers, in which any bit may be set.
 */
final class Marks {
    static final int MASK = 0x7f;
    /** A packet for a port of the pool that no service has. It never leaves the chain that sets it. */
    static final int REFUSED = 0x79;
    /** A packet of this machine that is routed back to it. */
    static final int LOOPED = 0x7a;
    /** A packet from outside that is delivered here, whatever its destination. */
    static final int ARRIVED = 0x7b;
    /** A socket of this process. */
    static final int OWN = 0x7c;
    /** A socket that replies from an intercepted address. */
    static final int REPLY = 0x7d;

    private Marks() {}

    /** The nftables match. */
    static String is(int mark) {
        return "meta mark & " + MASK + " == " + mark;
    }

    /** The nftables statement. */
    static String set(int mark) {
        return "meta mark set meta mark & " + Integer.toUnsignedString(~MASK) + " | " + mark;
    }

    /**
     * The nftables match for the sender's socket, whose mark no other ruleset can overwrite. Before Linux 5.18 the expression
     * is safe only for a packet that has a socket, which {@code skuid} ensures.
     */
    static String ofSocket(int mark) {
        return "meta skuid >= 0 socket mark & " + MASK + " == " + mark;
    }
}
