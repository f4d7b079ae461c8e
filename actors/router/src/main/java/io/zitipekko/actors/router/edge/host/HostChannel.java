package io.zitipekko.actors.router.edge.host;

import io.zitipekko.actors.router.RouterSettings;
import io.zitipekko.actors.router.circuit.SdkEnd;
import io.zitipekko.actors.router.edge.session.EdgeSession;
import io.zitipekko.actors.router.edge.session.Grant;
import io.zitipekko.actors.router.forwarder.Transit;
import io.zitipekko.transport.channel.Channel;
import java.util.Optional;
import java.util.function.Predicate;

/** An SDK's channel, as the classes for hosting use it. It carries the SDK's listeners and the connections of their dials. */
public interface HostChannel {
    /** The router uses the connection ids from here on, and SDKs those below. */
    int FIRST_CHILD = 0x8000_0000;

    Channel channel();

    RouterSettings.EdgeListener settings();

    /** The SDK's session with its newest access token; empty before the SDK is authenticated. */
    Optional<EdgeSession> session();

    /** Forwards the messages of circuits that end in the SDK. */
    Transit transit();

    /** Reserves an id for a new connection. Returns false if the id is in use. */
    boolean reserve(int connId, SdkEnd placeholder, Grant grant);

    /** Reserves a new id that the router chooses. */
    int reserveChild(SdkEnd placeholder, Grant grant);

    /** Replaces the placeholder with the connection. Returns false if the placeholder has gone; the caller must then end the connection. */
    boolean occupy(int connId, SdkEnd placeholder, SdkEnd end, Grant grant);

    /** Frees the id if it still belongs to this connection. Returns whether it did. */
    boolean release(int connId, SdkEnd end);

    /** Closes the connections whose grant matches {@code lost}, and sends the SDK this text. */
    void revoke(Predicate<Grant> lost, String text);

    /** Like {@link #revoke}, but these connections may resume at another router. */
    void dismiss(Predicate<Grant> lost, String text);
}
