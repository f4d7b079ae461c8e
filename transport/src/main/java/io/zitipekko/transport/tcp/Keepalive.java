package io.zitipekko.transport.tcp;

import io.zitipekko.transport.linux.TcpInfo;
import java.util.Optional;

/** The TCP keepalive of a connection. Any peer's kernel answers it, and it wakes neither program. Thread-safe. */
public interface Keepalive {
    /** For a connection whose socket is out of reach. */
    Keepalive NONE = Optional::empty;

    /** Probes a quiet peer every few seconds from now on. The connection ends no sooner for that. */
    default void quicken() {}

    /** Empty if the system does not tell. Only Linux does. */
    Optional<TcpInfo.Contact> contact();
}
