package io.zitipekko.sdk.host;

import io.zitipekko.sdk.edge.EdgeConnectionFlow;
import io.zitipekko.sdk.edge.Framing;
import io.zitipekko.sdk.edge.OpenConnection;
import io.zitipekko.transport.verified.VerifiedPeer;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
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

    private final String service;
    private final String router;
    private final String circuitId;
    private final String callerId;
    private final Optional<String> dialerIdentityId;
    private final Optional<String> dialerIdentityName;
    private final Optional<VerifiedPeer> verifiedDialer;
    private final ByteString appData;
    private final boolean encrypted;
    private final boolean ownFlowControl;
    private final Supplier<OpenConnection> opener;
    private final Consumer<String> refusal;

    IncomingConnection(OpenDial open, Supplier<OpenConnection> opener, Consumer<String> refusal) {
        DialRequest dial = open.request();
        this.verifiedDialer = open.verifiedDialer();
        this.service = dial.service();
        this.router = dial.channel().router();
        this.circuitId = dial.circuitId();
        this.callerId = verifiedDialer.map(VerifiedPeer::identityName).orElseGet(dial::callerId);
        this.dialerIdentityId = verifiedDialer.map(VerifiedPeer::identityId).or(dial::dialerIdentityId);
        this.dialerIdentityName = verifiedDialer.map(VerifiedPeer::identityName).or(dial::dialerIdentityName);
        this.appData = dial.appData();
        this.encrypted = open.encrypted();
        this.ownFlowControl = dial.endsCircuit();
        this.opener = opener;
        this.refusal = refusal;
    }

    /**
     * The connection's flow. It takes bytes for the client and emits bytes from the client. Materialize it once. A
     * further or late materialization fails.
     */
    public Flow<ByteString, ByteString, NotUsed> flow() {
        return EdgeConnectionFlow.of(Framing.BYTES, opener);
    }

    /**
     * Like {@link #flow}, but each element is one datagram, as with {@link
     * io.zitipekko.sdk.ZitiContext#outgoingDatagrams(String, io.zitipekko.sdk.dial.DialOptions)}. Materialize only one of
     * the two.
     */
    public Flow<ByteString, ByteString, NotUsed> datagrams() {
        return EdgeConnectionFlow.of(Framing.DATAGRAMS, opener);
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
        refusal.accept(reason);
    }

    /** The service's name. */
    public String service() {
        return service;
    }

    /** The edge router through which the connection came. */
    public String router() {
        return router;
    }

    /** The id of the circuit; empty when the router did not send it. */
    public String circuitId() {
        return circuitId;
    }

    /** The identity that has proved to be the client; empty unless the connection is verified. */
    public Optional<VerifiedPeer> verifiedDialer() {
        return verifiedDialer;
    }

    /** The client's name: that of {@link #verifiedDialer}, or else its own claim. */
    public String callerId() {
        return callerId;
    }

    /** The id of the dialing identity: that of {@link #verifiedDialer}, or else the routers' word, if they give one. */
    public Optional<String> dialerIdentityId() {
        return dialerIdentityId;
    }

    /** The name of the dialing identity, from the same source as {@link #dialerIdentityId}. */
    public Optional<String> dialerIdentityName() {
        return dialerIdentityName;
    }

    /** Data that the client sent with its dial; empty when there is none. */
    public ByteString appData() {
        return appData;
    }

    /** Whether the traffic is encrypted from end to end. */
    public boolean encrypted() {
        return encrypted;
    }

    /** Whether the connection is itself the end of its circuit, see {@link BindOptions#ownFlowControl}. */
    public boolean ownFlowControl() {
        return ownFlowControl;
    }

    @Override
    public String toString() {
        return "IncomingConnection[service " + service + ", router " + router + ", circuit " + circuitId + "]";
    }
}
