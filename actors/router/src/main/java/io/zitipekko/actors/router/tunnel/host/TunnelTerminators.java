package io.zitipekko.actors.router.tunnel.host;

import io.zitipekko.actors.router.tunnel.OpenCircuits;
import io.zitipekko.actors.router.tunnel.health.Rank;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The terminators of this router's tunneler, with their open circuits. Only {@link TunnelHosting} adds and removes
 * terminators. Dials read without waiting.
 */
public final class TunnelTerminators {
    /**
     * A terminator as it is now.
     *
     * @param rank its cost and precedence after the health checks
     * @param established whether a controller has it, as far as this router knows
     */
    public record Status(TunnelTerminator terminator, Rank rank, boolean established) {}

    private final ConcurrentHashMap<String, Status> all = new ConcurrentHashMap<>();
    private final OpenCircuits circuits = new OpenCircuits();

    void put(Status status) {
        all.put(status.terminator().id(), status);
    }

    void remove(String id) {
        all.remove(id);
    }

    public Optional<TunnelTerminator> find(String id) {
        return Optional.ofNullable(all.get(id)).map(Status::terminator);
    }

    public Collection<Status> all() {
        return List.copyOf(all.values());
    }

    /** The open circuits of the hosted services. */
    OpenCircuits circuits() {
        return circuits;
    }
}
