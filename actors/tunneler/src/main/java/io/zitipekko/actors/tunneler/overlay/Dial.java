package io.zitipekko.actors.tunneler.overlay;

import java.time.Duration;
import java.util.Optional;
import org.apache.pekko.util.ByteString;

/**
 * A request for a circuit.
 *
 * @param appData for the host
 * @param instance the instance id to dial; empty for any host
 * @param timeout empty for the overlay's own
 */
public record Dial(Service service, Client client, ByteString appData, String instance, Optional<Duration> timeout) {}
