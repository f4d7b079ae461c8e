package io.zitipekko.actors.tunneler.host;

import io.zitipekko.transport.address.TransportAddress;
import io.zitipekko.transport.dial.TcpConnection;
import io.zitipekko.transport.dial.TcpDialer;
import io.zitipekko.transport.dial.UdpSocket;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.ClassicActorSystemProvider;
import org.apache.pekko.stream.Attributes;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.util.ByteString;

/** Opens the connections to the servers of hosted services. A front end may replace it to mark them. */
@FunctionalInterface
public interface ServerSockets {
    /** Ordinary sockets. */
    ServerSockets PLAIN = (system, server, source, timeout) -> {
        TcpDialer dialer = TcpDialer.get(system);
        if (server.type().equals("udp")) {
            return Flow.completionStageFlow(dialer.addresses(server.host())
                            .thenApply(addresses ->
                                    UdpSocket.to(system.classicSystem(), addresses, server.port(), source)))
                    .addAttributes(Attributes.none()
                            .and(Attributes.nestedMaterializationCancellationPolicyPropagateToNested()))
                    .mapMaterializedValue(opened -> opened.thenCompose(connected -> connected));
        }
        return source.map(own -> dialer.dialFrom(own, server.host(), server.port(), timeout))
                .orElseGet(() -> dialer.dial(server.host(), server.port(), timeout));
    };

    /**
     * A flow that opens one connection per materialization.
     *
     * @param server of the type tcp or udp
     * @param source our own address; empty for any
     */
    Flow<ByteString, ByteString, CompletionStage<TcpConnection>> to(
            ClassicActorSystemProvider system,
            TransportAddress server,
            Optional<InetSocketAddress> source,
            Duration timeout);
}
