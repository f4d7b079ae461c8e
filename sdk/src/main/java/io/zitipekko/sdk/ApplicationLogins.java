package io.zitipekko.sdk;

import io.zitipekko.sdk.socket.ZitiSockets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.apache.pekko.actor.ActorSystem;

/** The open logins of this application, for socket factories that a driver creates by their class name. Thread-safe. */
@Internal
public final class ApplicationLogins {
    private static final Map<ZitiContext, Login> OPEN = new ConcurrentHashMap<>();

    /** @param sockets created at the first use, unless the application has its own */
    private record Login(ActorSystem system, Optional<Path> identityFile, Optional<ZitiSockets> sockets) {
        Login with(ZitiSockets used) {
            return new Login(system, identityFile, Optional.of(used));
        }
    }

    private ApplicationLogins() {}

    static void add(ActorSystem system, ZitiContext context, Optional<Path> identityFile) {
        dropEnded();
        OPEN.put(
                context,
                new Login(system, identityFile.map(file -> file.toAbsolutePath().normalize()), Optional.empty()));
    }

    static void remove(ZitiContext context) {
        OPEN.remove(context);
    }

    /** Factories use these sockets, so that closing them also waits for the data of a driver's connections. */
    public static void use(ZitiSockets sockets) {
        OPEN.computeIfPresent(sockets.context(), (_, login) -> login.with(sockets));
    }

    /** @param identityFile absolute and normalized */
    public static Optional<ZitiSockets> of(Path identityFile) {
        return matching(login -> login.identityFile().equals(Optional.of(identityFile))).stream()
                .findFirst();
    }

    /** @throws IllegalStateException unless there is exactly one login */
    public static ZitiSockets only() {
        List<ZitiSockets> all = matching(_ -> true);
        if (all.size() != 1) {
            throw new IllegalStateException("no identity, and the application has " + all.size()
                    + " logins (expected: one login, or the path of an identity file in the system property ziti.id or as"
                    + " the factory's argument)");
        }
        return all.getFirst();
    }

    private static List<ZitiSockets> matching(Predicate<Login> wanted) {
        dropEnded();
        return OPEN.entrySet().stream()
                .filter(open -> wanted.test(open.getValue()))
                .flatMap(open -> sockets(open.getKey()).stream())
                .toList();
    }

    private static Optional<ZitiSockets> sockets(ZitiContext context) {
        return Optional.ofNullable(OPEN.computeIfPresent(
                        context,
                        (_, login) -> login.sockets().isPresent()
                                ? login
                                : login.with(ZitiSockets.of(login.system(), context))))
                .flatMap(Login::sockets);
    }

    /** An application may end its actor system without closing the context. */
    private static void dropEnded() {
        OPEN.values().removeIf(login -> login.system().whenTerminated().isCompleted());
    }
}
