package io.zitipekko.actors.router.edge;

import io.zitipekko.actors.model.id.ApiSessionId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.actors.router.edge.session.EdgeSession;
import io.zitipekko.actors.router.edge.session.Grant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * The open, authenticated channels of SDKs. Finds them by session and by the grants of their connections, so that a
 * lost right does not need a search through all channels. Thread-safe.
 */
public final class EdgeRegistry {
    private static final int MAX_READ = 64;

    private final Set<EdgeConnection> open = ConcurrentHashMap.newKeySet();
    private final Map<IdentityId, Set<EdgeConnection>> byIdentity = new ConcurrentHashMap<>();
    private final Map<ApiSessionId, Set<EdgeConnection>> byApiSession = new ConcurrentHashMap<>();
    /**
     * The channels for each service and for each service session (by id and by token), with the number of connections.
     */
    private final Map<Object, Map<EdgeConnection, Integer>> byGrant = new ConcurrentHashMap<>();

    private final Consumer<EdgeConnection> changed;
    private final LongAdder admitted = new LongAdder();
    private final LongAdder refused = new LongAdder();
    private final LongAdder gone = new LongAdder();
    /** Whether the router is about to stop, and takes no new channels. */
    volatile boolean drains;

    /** @param changed called with each added or removed channel, on the thread that adds or removes it */
    EdgeRegistry(Consumer<EdgeConnection> changed) {
        this.changed = changed;
    }

    /** Adds a channel. It must know its session. */
    void add(EdgeConnection connection) {
        if (open.add(connection)) {
            admitted.increment();
            EdgeSession session = connection.session().orElseThrow();
            put(byIdentity, session.identityId(), connection);
            put(byApiSession, session.apiSessionId(), connection);
            changed.accept(connection);
        }
    }

    void remove(EdgeConnection connection) {
        if (open.remove(connection)) {
            gone.increment();
            EdgeSession session = connection.session().orElseThrow();
            take(byIdentity, session.identityId(), connection);
            take(byApiSession, session.apiSessionId(), connection);
            changed.accept(connection);
        }
    }

    /** Counts a channel without a valid session. */
    void countRefused() {
        refused.increment();
    }

    /** The totals since the start, under OpenZiti's names of the measurements. */
    Map<String, LongSupplier> totals() {
        return Map.of(
                "edge.connect.successes", admitted::sum,
                "edge.connect.failures", refused::sum,
                "edge.disconnects", gone::sum);
    }

    /** Reports that a channel's session has changed. */
    void renewed(EdgeConnection connection) {
        changed.accept(connection);
    }

    private static <K> void put(Map<K, Set<EdgeConnection>> index, K key, EdgeConnection connection) {
        index.compute(key, (_, all) -> {
            Set<EdgeConnection> connections = all == null ? ConcurrentHashMap.newKeySet(1) : all;
            connections.add(connection);
            return connections;
        });
    }

    private static <K> void take(Map<K, Set<EdgeConnection>> index, K key, EdgeConnection connection) {
        index.computeIfPresent(key, (_, all) -> {
            all.remove(connection);
            return all.isEmpty() ? null : all;
        });
    }

    /** Registers a connection with this grant. */
    void granted(EdgeConnection connection, Grant grant) {
        for (Object key : keys(grant)) {
            byGrant.compute(key, (_, all) -> {
                Map<EdgeConnection, Integer> connections = all == null ? new ConcurrentHashMap<>(1) : all;
                connections.merge(connection, 1, Integer::sum);
                return connections;
            });
        }
    }

    /** Removes a connection with this grant. */
    void released(EdgeConnection connection, Grant grant) {
        for (Object key : keys(grant)) {
            byGrant.computeIfPresent(key, (_, all) -> {
                all.computeIfPresent(connection, (_, n) -> n <= 1 ? null : n - 1);
                return all.isEmpty() ? null : all;
            });
        }
    }

    private static List<Object> keys(Grant grant) {
        return grant.isOfSession()
                ? List.of(grant.service(), grant.session().value(), grant.token())
                : List.of(grant.service());
    }

    /** Whether the identity has bound a service on one of its channels. Many machines may share it, so not all are read. */
    boolean hosts(IdentityId identity) {
        return byIdentity.getOrDefault(identity, Set.of()).stream()
                .limit(MAX_READ)
                .anyMatch(EdgeConnection::hasBound);
    }

    public Collection<EdgeConnection> of(IdentityId identity) {
        return List.copyOf(byIdentity.getOrDefault(identity, Set.of()));
    }

    public Collection<EdgeConnection> of(ApiSessionId apiSession) {
        return List.copyOf(byApiSession.getOrDefault(apiSession, Set.of()));
    }

    /** The channels with connections of this service. */
    public Collection<EdgeConnection> of(ServiceId service) {
        return List.copyOf(byGrant.getOrDefault(service, Map.of()).keySet());
    }

    /** The channels with connections of a service session, given by id or token. */
    public Collection<EdgeConnection> ofServiceSession(String idOrToken) {
        return List.copyOf(byGrant.getOrDefault(idOrToken, Map.of()).keySet());
    }

    public boolean contains(EdgeConnection connection) {
        return open.contains(connection);
    }

    public List<EdgeConnection> all() {
        return List.copyOf(open);
    }

    public int size() {
        return open.size();
    }
}
