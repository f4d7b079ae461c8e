package io.zitipekko.actors.tunneler.host;

import io.zitipekko.actors.tunneler.config.HostConfigs;
import io.zitipekko.actors.tunneler.config.HostTerminator;
import io.zitipekko.actors.tunneler.overlay.Service;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.util.ByteString;

/**
 * How an engine hosts.
 *
 * @param terminators those of a service that an identity may bind; throws {@link IllegalArgumentException} for an
 *     unusable config
 * @param resolver answers a client that looks up names over a service, with one JSON message in each element. It gets
 *     the test for the names that the service allows. Empty refuses such clients
 */
public record HostSettings(
        Function<Service, List<HostTerminator>> terminators,
        ServerSockets sockets,
        Optional<Function<Predicate<String>, Flow<ByteString, ByteString, ?>>> resolver) {
    /** Each service as its {@code host.v1} or a related config says. */
    public static final HostSettings BY_CONFIGS =
            new HostSettings(service -> HostConfigs.read(service.configs()), ServerSockets.PLAIN, Optional.empty());

    /** Each service at this one server. */
    public static HostSettings at(HostTerminator server) {
        return new HostSettings(service -> List.of(server), ServerSockets.PLAIN, Optional.empty());
    }

    public HostSettings withSockets(ServerSockets other) {
        return new HostSettings(terminators, other, resolver);
    }

    public HostSettings withResolver(Function<Predicate<String>, Flow<ByteString, ByteString, ?>> answers) {
        return new HostSettings(terminators, sockets, Optional.of(answers));
    }
}
