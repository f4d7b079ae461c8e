package io.zitipekko.gateway;

import io.zitipekko.actors.controller.settings.GatewaySettings;
import io.zitipekko.actors.model.id.ApiSessionId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.transport.http.BadMessageException;
import io.zitipekko.transport.memory.SharedMemory;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** The people at this gateway and their connections, within its limits. Thread-safe. */
final class Visitors {
    /** A browser opens six for each app, besides its WebSockets. */
    static final int MAX_CONNECTIONS_OF_PERSON = 256;

    /** What a connection holds without any waiting data. */
    private static final int COST = 16 << 10;

    private static final Duration KEPT_IDLE = Duration.ofMinutes(10);

    /** Routers report a device as online while its context is open here. */
    private static final Duration DEVICE_KEPT_IDLE = Duration.ofSeconds(15);

    /** @param session empty for a person's browsers */
    private record Key(IdentityId device, Optional<ApiSessionId> session) {
        static Key of(IdentityId device, Optional<DevicePass> pass) {
            return new Key(device, pass.map(DevicePass::session));
        }

        static Key of(Visitor visitor) {
            return of(visitor.device(), visitor.pass());
        }
    }

    private static final class Entry {
        final Visitor visitor;
        int connections;
        Instant leftAt = Instant.MIN;

        Entry(Visitor visitor) {
            this.visitor = visitor;
        }
    }

    private final GatewaySettings limits;
    private final Function<Visitor, CompletionStage<Visitor.Login>> logins;
    private final InstantSource clock;
    private final SharedMemory memory;

    // Guarded by this. The one that came or left longest ago is first.
    private final Map<Key, Entry> present = new LinkedHashMap<>(16, 0.75f, true);
    private final Map<IdentityId, Integer> ofDevice = new HashMap<>();
    private int connections;

    Visitors(
            GatewaySettings limits,
            Function<Visitor, CompletionStage<Visitor.Login>> logins,
            InstantSource clock,
            SharedMemory memory) {
        this.memory = memory;
        this.limits = limits;
        this.logins = logins;
        this.clock = clock;
    }

    /**
     * Counts a connection until {@link #leave}.
     *
     * @throws BadMessageException past a limit
     */
    synchronized Visitor enter(IdentityId device, Optional<DevicePass> pass) throws BadMessageException {
        Key key = Key.of(device, pass);
        Entry entry = present.get(key);
        if (ofDevice.getOrDefault(device, 0) >= MAX_CONNECTIONS_OF_PERSON) {
            throw new BadMessageException(
                    "429 Too Many Requests",
                    (pass.isPresent() ? "this device has " : "your browsers have ") + MAX_CONNECTIONS_OF_PERSON
                            + " connections, which is the limit: close some" + (pass.isPresent() ? "" : " tabs"));
        }
        if (connections >= limits.maxConnections()) {
            throw full(limits.maxConnections() + " connections", "maxConnections");
        }
        if (memory.isFull()) {
            throw new BadMessageException(
                    "503 Service Unavailable",
                    "the gateway's memory is full of data that waits for slow readers: try again later, or ask an administrator for a larger heap");
        }
        if (entry == null) {
            if (present.size() >= limits.maxPeople()) {
                Entry idle = present.values().stream()
                        .filter(other -> other.connections == 0)
                        .findFirst()
                        .orElseThrow(() -> full(limits.maxPeople() + " active people", "maxPeople"));
                present.remove(Key.of(idle.visitor));
                idle.visitor.close();
            }
            entry = new Entry(new Visitor(device, logins, clock));
            present.put(key, entry);
        }
        entry.visitor.use(pass);
        ofDevice.merge(device, 1, Integer::sum);
        entry.connections++;
        connections++;
        memory.add(COST);
        return entry.visitor;
    }

    private static BadMessageException full(String limit, String key) {
        return new BadMessageException(
                "503 Service Unavailable",
                "the gateway has " + limit
                        + ", which is its limit: try again later, or ask an administrator to raise gateway." + key);
    }

    synchronized void leave(Visitor visitor) {
        Entry entry = Objects.requireNonNull(present.get(Key.of(visitor)));
        ofDevice.computeIfPresent(visitor.device(), (_, open) -> open == 1 ? null : open - 1);
        entry.connections--;
        entry.leftAt = clock.instant();
        connections--;
        memory.add(-COST);
    }

    /** Closes the contexts of those who have long been away, and returns the others. */
    synchronized List<Visitor> withoutIdle() {
        Instant now = clock.instant();
        for (Iterator<Entry> all = present.values().iterator(); all.hasNext(); ) {
            Entry entry = all.next();
            Duration kept = entry.visitor.pass().isPresent() ? DEVICE_KEPT_IDLE : KEPT_IDLE;
            if (entry.connections == 0 && entry.leftAt.isBefore(now.minus(kept))) {
                all.remove();
                entry.visitor.close();
            }
        }
        return present.values().stream().map(entry -> entry.visitor).toList();
    }
}
