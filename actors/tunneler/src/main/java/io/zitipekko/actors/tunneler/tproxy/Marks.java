package io.zitipekko.actors.tunneler.tproxy;

/** Firewall marks. They are compared whole, and avoid the bits that Kubernetes, Calico, Cilium and Tailscale test. */
final class Marks {
    /** A packet of this machine that is routed back to it. */
    static final int LOOPED = 0x7a;
    /** A packet from outside that is delivered here, whatever its destination. */
    static final int ARRIVED = 0x7b;
    /** A socket of this process. */
    static final int OWN = 0x7c;
    /** A socket that replies to intercepted datagrams. */
    static final int REPLY = 0x7d;

    /** In conntrack: an intercepted flow. */
    static final int INTERCEPTED = 0x7a;
    /** In conntrack: a flow of this process from one of {@link Wanted#hostSources}. */
    static final int BORROWED = 0x7c;

    private Marks() {}
}
