package io.zitipekko.sdk.host;

import io.zitipekko.sdk.edge.Framing;
import io.zitipekko.transport.verified.VerifiedPeer;
import java.util.Optional;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.ClassicActorSystemProvider;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Keep;
import org.apache.pekko.util.ByteString;

/**
 * A connection that a client opened to a service hosted here. It is already established. Materialize it within
 * {@value #MATERIALIZE_SECONDS} seconds, or it is closed. With {@link BindOptions#decidesItself} the client still waits
 * for an answer, for about 4 seconds.
 */
public final class IncomingConnection {
    static final int MATERIALIZE_SECONDS = 30;

    private final AcceptedDial dial;
    private final AcceptedDial.Details details;

    IncomingConnection(AcceptedDial dial) {
        this.dial = dial;
        this.details = dial.details();
    }

    /**
     * The connection's flow. It takes bytes for the client and emits bytes from the client. Materialize it once. A
     * further or late materialization fails.
     */
    public Flow<ByteString, ByteString, NotUsed> flow() {
        return dial.flows().apply(Framing.BYTES);
    }

    /**
     * Like {@link #flow}, but each element is one datagram, as with {@link
     * io.zitipekko.sdk.ZitiContext#outgoingDatagrams(String, io.zitipekko.sdk.dial.DialOptions)}. Materialize only one of
     * the two.
     */
    public Flow<ByteString, ByteString, NotUsed> datagrams() {
        return dial.flows().apply(Framing.DATAGRAMS);
    }

    /**
     * Runs the connection through {@code handler}. Call it once, instead of {@link #flow}.
     *
     * @return the materialized value of {@code handler}
     */
    public <M> M handleWith(Flow<ByteString, ByteString, M> handler, ClassicActorSystemProvider system) {
        return flow().joinMat(handler, Keep.right()).run(system);
    }

    /**
     * Refuses the connection. With {@link BindOptions#decidesItself} the client's dial fails with this reason.
     * Otherwise the connection is closed. Has no effect after the flow is materialized.
     */
    public void refuse(String reason) {
        dial.refusal().accept(reason);
    }

    /** Who is calling. Ask for each request, because the roles may change while the connection is open. */
    public Caller caller() {
        return dial.caller().get();
    }

    /** The service's name. */
    public String service() {
        return details.service();
    }

    /** The edge router through which the connection came. */
    public String router() {
        return details.router();
    }

    /** The id of the circuit; empty when the router did not send it. */
    public String circuitId() {
        return details.circuitId();
    }

    /** The identity that has proved to be the client; empty unless the connection is verified. */
    public Optional<VerifiedPeer> verifiedDialer() {
        return Optional.of(caller())
                .filter(Caller::verified)
                .map(caller -> new VerifiedPeer(caller.identityId(), caller.identityName()));
    }

    /** The client's name: that of {@link #verifiedDialer}, or else its own claim. */
    public String callerId() {
        return details.callerId();
    }

    /** The id of the dialing identity: that of {@link #verifiedDialer}, or else the routers' word, if they give one. */
    public Optional<String> dialerIdentityId() {
        return Optional.of(caller().identityId()).filter(id -> !id.isEmpty());
    }

    /** The name of the dialing identity, from the same source as {@link #dialerIdentityId}. */
    public Optional<String> dialerIdentityName() {
        return Optional.of(caller().identityName()).filter(name -> !name.isEmpty());
    }

    /** Data that the client sent with its dial; empty when there is none. */
    public ByteString appData() {
        return details.appData();
    }

    /** Whether the traffic is encrypted from end to end. */
    public boolean encrypted() {
        return details.encrypted();
    }

    /** Whether the connection is itself the end of its circuit, see {@link BindOptions#ownFlowControl}. */
    public boolean ownFlowControl() {
        return details.ownFlowControl();
    }

    @Override
    public String toString() {
        return "IncomingConnection[service " + service() + ", router " + router() + ", circuit " + circuitId() + "]";
    }
}
