package io.zitipekko.transport.dial;

import io.zitipekko.transport.address.HostPort;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.pekko.actor.ClassicActorSystemProvider;
import org.apache.pekko.actor.setup.Setup;

/**
 * The edge listeners of this process. An actor system with this setup prefers them, and dials them at their sockets, because a machine behind
 * NAT may not reach its own public address. Thread-safe.
 */
public final class OwnRouters extends Setup {
    private static final Map<HostPort, HostPort> SOCKETS = new ConcurrentHashMap<>();
    private static final Set<String> ANY = Set.of("0.0.0.0", "::");

    /** @return takes the listener out again */
    public static Runnable add(HostPort advertised, HostPort bind) {
        HostPort socket = ANY.contains(bind.host()) ? new HostPort("127.0.0.1", bind.port()) : bind;
        SOCKETS.put(key(advertised), socket);
        return () -> SOCKETS.remove(key(advertised), socket);
    }

    /** Empty for another process's router, and in a system without this setup. */
    public static Optional<HostPort> socket(ClassicActorSystemProvider system, HostPort advertised) {
        return areWanted(system) ? Optional.ofNullable(SOCKETS.get(key(advertised))) : Optional.empty();
    }

    public static boolean areWanted(ClassicActorSystemProvider system) {
        return system.classicSystem().settings().setup().get(OwnRouters.class).isPresent();
    }

    private static HostPort key(HostPort address) {
        return new HostPort(address.host().toLowerCase(Locale.ROOT), address.port());
    }
}
