package io.zitipekko.sdk.edge;

import java.net.InetAddress;
import java.util.Optional;

/**
 * How the next attempt of a {@link RouterPath} finds its router. The resolver may need many seconds to recover from an
 * outage, so every other attempt does without it.
 */
sealed interface Lookup {
    /** No channel has shown the router's IP address, so each attempt asks the resolver. */
    record Unknown() implements Lookup {}

    record ByName(InetAddress last) implements Lookup {}

    record ByAddress(InetAddress last) implements Lookup {}

    /** Empty if the attempt must ask the resolver. */
    default Optional<InetAddress> address() {
        return this instanceof ByAddress known ? Optional.of(known.last()) : Optional.empty();
    }

    default Lookup afterAttempt() {
        return this instanceof ByName named ? new ByAddress(named.last()) : afterSuccess();
    }

    default Lookup afterSuccess() {
        return this instanceof ByAddress known ? new ByName(known.last()) : this;
    }
}
