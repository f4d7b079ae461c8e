package io.zitipekko.actors.controller.status;

import io.soabase.recordbuilder.core.RecordBuilder;
import io.zitipekko.actors.model.id.RouterId;
import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.actors.model.id.TerminatorId;
import io.zitipekko.transport.xgress.CircuitId;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * An open circuit.
 *
 * @param clientId session id, identity id or router id of the dialer (protocol/03 section 8.2, last paragraph)
 * @param nodes routers from ingress to egress
 * @param links links between the nodes, in order
 * @param tags tags that the routers received, and {@link #VERIFIED}
 * @param sockets unknown for a circuit of another controller
 */
@RecordBuilder
public record CircuitStatus(
        CircuitId id,
        String clientId,
        ServiceId serviceId,
        TerminatorId terminatorId,
        List<RouterId> nodes,
        List<LinkId> links,
        Instant createdAt,
        Instant updatedAt,
        Map<String, String> tags,
        CircuitSockets sockets)
        implements CircuitStatusBuilder.With {
    /** The tag of a circuit whose ends verify each other. */
    public static final String VERIFIED = "verified";

    /** The tag of a circuit whose connection can go on over another one. */
    public static final String RESUMABLE = "resumable";

    /** The tag of a circuit that continues a connection. It has the first circuit's id, as the dialer gave it. */
    public static final String RESUMES = "resumes";
    /** The tag of a circuit whose ends were allowed a direct path when it was opened. They need not have found one. */
    public static final String MAY_GO_DIRECT = "mayGoDirect";

    public CircuitStatus {
        nodes = List.copyOf(nodes);
        links = List.copyOf(links);
        tags = Map.copyOf(tags);
    }

    /** Whether the host has taken up the dialer's offer to verify. This is the routers' word: only the ends have the proof. */
    public boolean verified() {
        return tags.containsKey(VERIFIED);
    }
}
