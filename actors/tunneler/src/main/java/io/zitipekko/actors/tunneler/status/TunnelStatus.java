package io.zitipekko.actors.tunneler.status;

import io.zitipekko.transport.resume.WaitingConnections;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The engine at one moment. A text is empty where there is nothing to say. Texts come from configs and peers, so
 * escape them for a terminal.
 *
 * @param problems those of this machine that concern no single service
 * @param refusals the last ones, the newest last. Absent for a reader who may not know them
 */
public record TunnelStatus(
        List<Identity> identities,
        List<String> problems,
        Counters counters,
        Optional<List<Refusal>> refusals,
        Resuming resuming) {
    public TunnelStatus withoutRefusals() {
        return new TunnelStatus(identities, problems, counters, Optional.empty(), resuming);
    }
    /**
     * @param resumed connections that got a new circuit, by reason
     * @param lost those that could have resumed and have failed, by reason
     */
    public record Resuming(
            List<WaitingConnections.Reconnecting> reconnecting, Map<String, Long> resumed, Map<String, Long> lost) {
        public static final Resuming NONE = new Resuming(List.of(), Map.of(), Map.of());
    }

    /**
     * @param key tells it from the others: its file, for example
     * @param displayName the owner and host of a person's device, and otherwise the name
     * @param problem why it can use no service
     * @param verified the names of its services that require verified connections
     * @param network empty unless the machine is in several
     * @param shared for each name of its services that belongs to another network, a sentence with the way to the service
     */
    public record Identity(
            String key,
            String name,
            String displayName,
            String problem,
            List<Dialed> dialed,
            List<Hosted> hosted,
            List<String> verified,
            String network,
            List<String> shared) {
        /** Of a machine in one network. */
        public Identity(
                String key,
                String name,
                String displayName,
                String problem,
                List<Dialed> dialed,
                List<Hosted> hosted,
                List<String> verified) {
            this(key, name, displayName, problem, dialed, hosted, verified, "", List.of());
        }

        /** Such as " in network acme", if a message must name it. */
        public String inNetwork() {
            return network.isEmpty() ? "" : " in network " + network;
        }
    }

    /**
     * A service that an identity may dial.
     *
     * @param addresses the intercepted names, wildcards and networks
     * @param ports the intercepted port ranges
     * @param listening the local ports that lead to it
     * @param problem why programs cannot reach it, or why its last dial failed
     * @param confirmed whether a recent dial succeeded, and nothing speaks against the next one
     */
    public record Dialed(
            String service,
            List<String> protocols,
            List<String> addresses,
            List<String> ports,
            List<String> listening,
            String problem,
            boolean confirmed) {}

    /**
     * A terminator, or a service that an identity may bind and that has none.
     *
     * @param problem why no client can reach it, or why the last connection to its server failed
     * @param failedCheck the reason of a health check that fails
     * @param confirmed as for a dialed service, or by health checks that pass
     */
    public record Hosted(
            String service,
            String server,
            String instance,
            int cost,
            String precedence,
            String problem,
            String failedCheck,
            boolean confirmed) {}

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
     * @param count how often it happened, perhaps to other clients
     */
    public record Refusal(Instant time, String service, String client, String reason, long count) {}
}
