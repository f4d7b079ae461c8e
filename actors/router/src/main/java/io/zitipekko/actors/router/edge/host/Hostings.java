package io.zitipekko.actors.router.edge.host;

import io.zitipekko.actors.model.id.ApiSessionId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.actors.router.datamodel.RouterDataModel;
import io.zitipekko.transport.retry.Backoff;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * The listeners of a router's SDKs with the state of their terminators. An index finds those that an event affects. Not
 * thread-safe; belongs to {@link HostedServices}.
 */
final class Hostings {
    private static final Backoff.Policy WHILE_BUSY = Backoff.Policy.doubling(
                    Duration.ofSeconds(1), Duration.ofSeconds(15))
            .with(Backoff.Jitter.SHORTEN);

    /** A listener with the state of its terminator. */
    static final class Hosting {
        HostedTerminator terminator;
        /** When the bind was answered, by {@link System#nanoTime}. */
        final long answeredAt = System.nanoTime();
        /** The pauses after a controller has said that it is busy. */
        final Backoff whileBusy = new Backoff(WHILE_BUSY);
        /** Whether the terminator is being created or waits for another attempt. */
        boolean asked;
        /** Whether a controller has the terminator, as far as the router knows. */
        boolean established;
        /** Whether the service requires encryption. */
        boolean mustEncrypt;

        int refusals;
        int inspections;
        long inspectingSince;

        Hosting(HostedTerminator terminator, boolean mustEncrypt) {
            this.terminator = terminator;
            this.mustEncrypt = mustEncrypt;
        }
    }

    private record Listener(ByteString id, IdentityId identity, ServiceId service) {}

    private record ConnId(HostChannel connection, int id) {}

    private final Map<String, Hosting> byId = new LinkedHashMap<>();
    /**
     * The terminators' ids for each channel, connection id, identity, API session, service, service session (by id and
     * token) and listener.
     */
    private final Map<Object, Set<String>> byConcern = new HashMap<>();

    @Nullable
    Hosting get(String id) {
        return byId.get(id);
    }

    /**
     * Adds a terminator and replaces an older one with its id.
     *
     * @param mustEncrypt whether its service requires encryption
     */
    void put(HostedTerminator terminator, boolean mustEncrypt) {
        remove(terminator.id());
        byId.put(terminator.id(), new Hosting(terminator, mustEncrypt));
        concerns(terminator)
                .forEach(concern -> byConcern
                        .computeIfAbsent(concern, _ -> new LinkedHashSet<>())
                        .add(terminator.id()));
    }

    void remove(String id) {
        Hosting removed = byId.remove(id);
        if (removed != null) {
            concerns(removed.terminator)
                    .forEach(concern -> byConcern.computeIfPresent(concern, (_, ids) -> {
                        ids.remove(id);
                        return ids.isEmpty() ? null : ids;
                    }));
        }
    }

    private static List<Object> concerns(HostedTerminator t) {
        List<Object> concerns = new ArrayList<>(List.of(
                t.connection(),
                new ConnId(t.connection(), t.connId()),
                t.owner().identityId(),
                t.owner().apiSessionId(),
                t.grant().service()));
        if (t.grant().isOfSession()) {
            concerns.add(t.grant().session().value());
            concerns.add(t.grant().token());
        }
        if (t.listenerId() != null) {
            concerns.add(listener(t, t.listenerId()));
        }
        return concerns;
    }

    private static Listener listener(HostedTerminator t, ByteString listenerId) {
        return new Listener(listenerId, t.owner().identityId(), t.grant().service());
    }

    /**
     * Whether the service's encryption was switched since the bind, so that the listener's key is missing or too much.
     * Some SDKs always send a key, and some never do, so neither is a reason alone.
     *
     * @param mustEncrypt whether the service requires encryption now
     */
    boolean outdates(HostedTerminator terminator, boolean mustEncrypt) {
        Hosting hosting = byId.get(terminator.id());
        if (hosting == null || hosting.mustEncrypt == mustEncrypt) {
            return false;
        }
        hosting.mustEncrypt = mustEncrypt;
        return !mustEncrypt || terminator.publicKey() == null;
    }

    Collection<Hosting> all() {
        return List.copyOf(byId.values());
    }

    /** The terminators of a channel. */
    List<HostedTerminator> of(HostChannel connection) {
        return concerning(Set.of(connection));
    }

    /** The terminators of a channel with this connection id. */
    List<HostedTerminator> of(HostChannel connection, int connId) {
        return concerning(Set.of(new ConnId(connection, connId)));
    }

    /** The terminators of an API session. */
    List<HostedTerminator> of(ApiSessionId session) {
        return concerning(Set.of(session));
    }

    int count(HostChannel connection) {
        return byConcern.getOrDefault(connection, Set.of()).size();
    }

    /** The terminators of these service sessions, given by id or token. */
    List<HostedTerminator> ofSessions(Set<String> idsOrTokens) {
        return concerning(idsOrTokens);
    }

    /** The terminators that a change of the model may affect. */
    List<HostedTerminator> concerning(RouterDataModel.Change change) {
        if (change.everything()) {
            return byId.values().stream().map(hosting -> hosting.terminator).toList();
        }
        if (change.identities().size() + change.services().size() > byId.size()) {
            // A policy may select many more identities than host services here.
            return byId.values().stream()
                    .map(hosting -> hosting.terminator)
                    .filter(t ->
                            change.touches(t.owner().identityId(), t.grant().service()))
                    .toList();
        }
        Set<Object> concerns = new LinkedHashSet<>(change.identities());
        concerns.addAll(change.services());
        return concerning(concerns);
    }

    /** The existing listener that this bind repeats; null for a new one. */
    @Nullable
    Hosting sameListener(HostedTerminator wanted) {
        ByteString id = wanted.listenerId();
        if (id == null) {
            return null;
        }
        for (String known : byConcern.getOrDefault(listener(wanted, id), Set.of())) {
            return byId.get(known);
        }
        return null;
    }

    private List<HostedTerminator> concerning(Set<?> concerns) {
        Map<String, HostedTerminator> found = new LinkedHashMap<>();
        for (Object concern : concerns) {
            for (String id : byConcern.getOrDefault(concern, Set.of())) {
                Hosting hosting = byId.get(id);
                if (hosting != null) {
                    found.put(id, hosting.terminator);
                }
            }
        }
        return List.copyOf(found.values());
    }
}
