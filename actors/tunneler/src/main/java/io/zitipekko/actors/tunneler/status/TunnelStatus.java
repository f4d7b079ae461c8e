package io.zitipekko.actors.tunneler.status;

import java.time.Instant;
import java.util.List;

/**
 * The engine at one moment. A text is empty where there is nothing to say. Texts come from configs and peers, so
 * escape them for a terminal.
 *
 * @param refusals the last ones, the newest last
 */
public record TunnelStatus(List<Identity> identities, Counters counters, List<Refusal> refusals) {
    /**
     * @param key tells it from the others: its file, for example
     * @param problem why it can use no service
     * @param verified the names of its services that require verified connections
     */
    public record Identity(
            String key, String name, String problem, List<Dialed> dialed, List<Hosted> hosted, List<String> verified) {}

    /**
     * A service that an identity may dial.
     *
     * @param addresses the intercepted names, wildcards and networks
     * @param ports the intercepted port ranges
     * @param listening the local ports that lead to it
     * @param problem why it is not intercepted, or lacks a port
     */
    public record Dialed(
            String service,
            List<String> protocols,
            List<String> addresses,
            List<String> ports,
            List<String> listening,
            String problem) {}

    /**
     * A terminator, or a service that an identity may bind and that has none.
     *
     * @param problem why no client can reach it
     * @param failedCheck the reason of a health check that fails
     */
    public record Hosted(
            String service,
            String server,
            String instance,
            int cost,
            String precedence,
            String problem,
            String failedCheck) {}

    /**
     * @param open TCP connections and UDP flows, dialed or hosted, including those that are being opened
     * @param refused those that could not be opened, for any reason
     * @param overLimit those of the refused that a limit has refused
     */
    public record Counters(long open, long dialed, long hosted, long refused, long overLimit, long droppedDatagrams) {}

    /**
     * A connection or flow that could not be opened.
     *
     * @param service empty if none has the address
     * @param client the program and what it has dialed; empty on the hosting side
     * @param count how often it happened in a row, perhaps to other clients
     */
    public record Refusal(Instant time, String service, String client, String reason, long count) {}
}
