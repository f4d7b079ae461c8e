package io.zitipekko.actors.tunneler.tproxy;

import static io.zitipekko.actors.tunneler.tproxy.TableScript.SYN;

import java.util.List;

/**
 * The rules by which a table remembers one family's intercepted flows. Conntrack cannot: anybody may flush it.
 *
 * <pre>
 *   SYN --&gt; open (2 min) -- any packet --&gt; open (30 days) -- client's FIN, any RST --&gt; ended (3 min)
 * </pre>
 *
 * A client whose flow is in {@code open} can still send data, even long after our side has closed. One in {@code ended} can
 * only acknowledge, and the keepalive of our socket renews its entry.
 */
record FlowSets(TableScript script, IpFamily family) {
    static final String OPEN = "open";

    private static final String ENDED = "ended";
    /** Longer than TCP's longest pause between two retransmissions. */
    private static final String BRIEFLY = "3m";

    /** Defines a set of flows, and returns its reference. */
    String define(String name) {
        String address = family == IpFamily.V4 ? "ipv4_addr" : "ipv6_addr";
        script.dynamicSet(nameOf(name, family), address + " . inet_service . " + address + " . inet_service");
        return "@" + nameOf(name, family);
    }

    static String nameOf(String set, IpFamily family) {
        return set + "_" + family.nft;
    }

    /** The packet's flow. */
    String flow(String protocol) {
        return "%1$s saddr . %2$s sport . %1$s daddr . %2$s dport".formatted(family.nft, protocol);
    }

    /** The flow that the packet answers. */
    String answered(String protocol) {
        return "%1$s daddr . %2$s dport . %1$s saddr . %2$s sport".formatted(family.nft, protocol);
    }

    static String update(String set, String key, String timeout) {
        return "update " + set + " { " + key + " timeout " + timeout + " }";
    }

    /** Fills a chain that gets the clients' TCP packets. Each packet returns from it, unless a set is full. */
    void remember(String chain) {
        String open = define(OPEN);
        String ended = define(ENDED);
        String flow = flow("tcp");
        script.rule(chain, SYN + " " + update(open, flow, "2m") + " return");
        script.rule(chain, flow + " " + ended + " " + update(ended, flow, BRIEFLY) + " return");
        script.rule(chain, "tcp flags & (fin | rst) != 0 " + end(flow) + " return");
        script.rule(chain, update(open, flow, "30d") + " return");
    }

    /** Expects the answers to a connection that this process opens. */
    String expectAnswers() {
        return SYN + " " + delete(ENDED, answered("tcp")) + " " + update(set(OPEN), answered("tcp"), "2m");
    }

    /** A new connection takes the place of an old one with the same ports. */
    void forgetAtSyn(String chain) {
        script.rule(chain, SYN + " " + delete(OPEN, flow("tcp")) + " " + delete(ENDED, flow("tcp")));
    }

    /** @param toClient matches the packets that we send to clients */
    void endAtReset(String chain, String toClient) {
        script.rule(
                chain,
                toClient + " tcp flags & rst != 0 " + answered("tcp") + " " + set(OPEN) + " " + end(answered("tcp")));
    }

    void endAtClientsReset(String chain) {
        script.rule(chain, "tcp flags & rst != 0 " + end(flow("tcp")));
    }

    /** The matches for a TCP packet of a remembered flow. */
    List<String> known() {
        return List.of(flow("tcp") + " " + set(OPEN), flow("tcp") + " " + set(ENDED));
    }

    private String end(String flow) {
        return update(set(ENDED), flow, BRIEFLY) + " " + delete(OPEN, flow);
    }

    private String delete(String name, String flow) {
        return "delete " + set(name) + " { " + flow + " }";
    }

    private String set(String name) {
        return "@" + nameOf(name, family);
    }
}
