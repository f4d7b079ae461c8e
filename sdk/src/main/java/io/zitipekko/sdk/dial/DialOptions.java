package io.zitipekko.sdk.dial;

import java.time.Duration;
import java.util.Optional;
import org.apache.pekko.util.ByteString;

/**
 * Options for dialing a service.
 *
 * @param timeout time-out for the answers of the router and the host. It begins when the router is connected
 * @param instance name of the host to dial, for services whose hosts have names; empty for any host
 * @param appData data for the host, which receives it unchanged; empty for none
 * @param ownFlowControl whether the connection is itself the end of its circuit, if the router supports this. A slow
 *     reader then slows no other connection. Otherwise there is no flow control for single connections, and a
 *     connection that nobody reads stops the others to the same router
 * @param verified whether the dial fails unless the host proves its identity, whatever the service requires
 * @param host name of the identity that must prove to be the host; empty for any that may bind the service
 */
public record DialOptions(
        Duration timeout,
        Optional<String> instance,
        ByteString appData,
        boolean ownFlowControl,
        boolean verified,
        Optional<String> host) {
    /** A time-out of 30 s, any host, no data for the host, and own flow control. */
    public static final DialOptions DEFAULTS =
            new DialOptions(Duration.ofSeconds(30), Optional.empty(), ByteString.emptyByteString(), true);

    /** Options that leave it to the service whether the host must prove its identity. */
    public DialOptions(Duration timeout, Optional<String> instance, ByteString appData, boolean ownFlowControl) {
        this(timeout, instance, appData, ownFlowControl, false, Optional.empty());
    }

    /** A copy that does or does not require a verified connection. */
    public DialOptions withVerified(boolean newVerified) {
        return new DialOptions(timeout, instance, appData, ownFlowControl, newVerified, host);
    }

    /** A copy that requires a verified connection to the identity of this name. It does not steer the dial: {@link #withInstance} does. */
    public DialOptions withHost(String identityName) {
        return new DialOptions(timeout, instance, appData, ownFlowControl, true, Optional.of(identityName));
    }

    /** A copy with another time-out. */
    public DialOptions withTimeout(Duration newTimeout) {
        return new DialOptions(newTimeout, instance, appData, ownFlowControl, verified, host);
    }

    /** A copy that dials only the host with this name. */
    public DialOptions withInstance(String newInstance) {
        return new DialOptions(timeout, Optional.of(newInstance), appData, ownFlowControl, verified, host);
    }

    /** A copy with other data for the host. */
    public DialOptions withAppData(ByteString newAppData) {
        return new DialOptions(timeout, instance, newAppData, ownFlowControl, verified, host);
    }

    /** A copy with another choice of flow control. */
    public DialOptions withOwnFlowControl(boolean newOwnFlowControl) {
        return new DialOptions(timeout, instance, appData, newOwnFlowControl, verified, host);
    }
}
