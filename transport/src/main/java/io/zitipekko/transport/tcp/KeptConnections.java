package io.zitipekko.transport.tcp;

import java.time.Duration;

/** How our clients keep an idle connection to a controller's API. OpenZiti ignores the header. */
public final class KeptConnections {
    /** In a request whose connection should stay open beyond the controller's idle timeout. */
    public static final String HEADER = "ziti-keep-connection";

    /** Both ends close such a connection after this time without a request. */
    public static final Duration MAX_IDLE_TIME = Duration.ofHours(2);

    private KeptConnections() {}
}
