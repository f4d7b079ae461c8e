package io.zitipekko.tunneler.diagnosis;

import io.zitipekko.bodies.ConnectionBody;
import io.zitipekko.bodies.json.Bodies;
import io.zitipekko.sdk.ZitiContext;
import io.zitipekko.sdk.ZitiException;
import io.zitipekko.sdk.dial.OutgoingConnection;
import io.zitipekko.sdk.dial.RouteTrace;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.verified.VerifiedPeer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** Finds what protects each connection of a circuit, and whose word that is. */
final class ConnectionRows {
    private static final String SELF = "you";

    private ConnectionRows() {}

    /** The two connections that this process is an end of, then what the controller knows of the open circuit. */
    static CompletionStage<List<ConnectionBody>> of(ZitiContext ziti, RouteTrace trace) {
        OutgoingConnection dialed = trace.connection();
        List<ConnectionBody> rows = new ArrayList<>();
        String unverified = dialed.encrypted() ? "encrypted, not verified" : "not encrypted";
        rows.add(new ConnectionBody(
                "service",
                SELF,
                dialed.verifiedHost().map(VerifiedPeer::identityName).orElse("host"),
                dialed.verifiedHost().isPresent() ? "verified, post-quantum" : unverified,
                SELF));
        rows.add(new ConnectionBody("edge", SELF, "router 1", trace.tls(), SELF));
        return ziti.get("diagnosis/connections?circuit=" + DialSelection.encoded(dialed.circuitId()))
                .handle((known, failure) -> {
                    if (failure == null) {
                        rows.addAll(Bodies.readAll(known, ConnectionBody.class));
                    } else {
                        // OpenZiti's controllers lack the operation, and the server may have closed the circuit.
                        rows.add(new ConnectionBody(
                                "others", "", "", "unknown: " + Explanation.of(ZitiException.unwrapped(failure)), ""));
                    }
                    return rows;
                });
    }
}
