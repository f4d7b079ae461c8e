package io.zitipekko.actors.controller.fabric.circuit.dial;

import io.zitipekko.actors.model.entity.Terminator;
import io.zitipekko.actors.model.id.EntityId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.bodies.destination.DialedAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;

/**
 * Remembers which host has a client's FTP control connection, because a server takes a data connection only from the same address.
 * Nobody can tell a data connection by its port, so all dials of that client to that service go there. Thread-safe.
 */
public final class FtpHosts {
    private static final Set<String> CONTROL_PORTS = Set.of("21", "990", "2121");
    private static final int MAX_CLIENTS = 10_000;

    /** Longer than a control connection lasts. */
    private static final Duration TIMEOUT = Duration.ofDays(1);

    private record Client(IdentityId identity, ServiceId service) {}

    /** @param at when the last control connection began */
    private record Use(EntityId host, Instant at) {}

    /** The least recently used one is first. */
    private final SequencedMap<Client, Use> uses = new LinkedHashMap<>();

    /** Whether this terminator's host has taken the client's last dial since a control connection. */
    synchronized boolean isAt(CircuitDial dial, Terminator terminator, Instant now) {
        return client(dial)
                .map(uses::get)
                .filter(use -> use.host().equals(host(terminator)) && isRecent(use, now))
                .isPresent();
    }

    /** Follows each choice, so that a client whose host has failed stays with the next one. */
    void chosen(CircuitDial dial, Terminator terminator, Instant now) {
        boolean isControl = CONTROL_PORTS.contains(DialedAddress.port(dial.appData()));
        client(dial).ifPresent(client -> remember(client, host(terminator), isControl, now));
    }

    private synchronized void remember(Client client, EntityId host, boolean isControl, Instant now) {
        Use last = uses.remove(client);
        if (isControl) {
            uses.put(client, new Use(host, now));
        } else if (last != null && isRecent(last, now)) {
            uses.put(client, new Use(host, last.at()));
        }
        if (uses.size() > MAX_CLIENTS) {
            uses.pollFirstEntry();
        }
    }

    private static boolean isRecent(Use use, Instant now) {
        return now.isBefore(use.at().plus(TIMEOUT));
    }

    private static Optional<Client> client(CircuitDial dial) {
        return dial.identity()
                .map(identity -> new Client(identity, dial.service().id()));
    }

    /** A host has a terminator at each of its routers. */
    private static EntityId host(Terminator terminator) {
        return Objects.requireNonNullElse(terminator.hostId(), terminator.routerId());
    }
}
