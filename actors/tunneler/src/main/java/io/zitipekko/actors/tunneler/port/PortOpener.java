package io.zitipekko.actors.tunneler.port;

import io.zitipekko.actors.tunneler.allow.PortUsers;
import io.zitipekko.actors.tunneler.dial.Dials;
import io.zitipekko.actors.tunneler.overlay.Circuit;
import io.zitipekko.actors.tunneler.overlay.Client;
import io.zitipekko.actors.tunneler.overlay.Protocol;
import io.zitipekko.transport.address.AddressPattern;
import io.zitipekko.transport.dial.LocalInterface;
import io.zitipekko.transport.tcp.TcpListener;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.actor.ClassicActorSystemProvider;
import org.apache.pekko.stream.Materializer;
import org.apache.pekko.stream.SystemMaterializer;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.util.ByteString;

/** Opens the TCP or UDP port of a service, and gives each client a circuit. */
public final class PortOpener {
    /** The system lowers it to its own limit. Clients beyond it wait a second or longer. */
    private static final int BACKLOG = 4_096;

    private PortOpener() {}

    /** Opens the port. Fails if another program uses it. */
    static CompletionStage<OpenPort> open(
            ClassicActorSystemProvider system, ServicePort port, Dials dials, PortSettings settings) {
        try {
            InetSocketAddress at =
                    new InetSocketAddress(local(port.bind().host()), port.bind().port());
            return open(system, port, at, dials, settings.udpIdle(), settings.users());
        } catch (IOException | RuntimeException e) {
            // A port that cannot be opened must not end the others.
            return CompletableFuture.failedFuture(e);
        }
    }

    /** Opens a port that stays open, whether or not an identity may dial the service. */
    public static CompletionStage<OpenPort> open(
            ClassicActorSystemProvider system,
            ServicePort port,
            InetSocketAddress at,
            Dials dials,
            Duration udpIdle,
            PortUsers users) {
        PortGuard guard = PortGuard.of(system, users, port.service(), dials);
        Function<Client, Flow<ByteString, ByteString, ?>> circuits =
                client -> dials.named(port.service(), port.dialing(client));
        Protocol protocol = Protocol.of(port.bind().type());
        CompletionStage<OpenPort> opened = protocol == Protocol.UDP
                ? new DatagramPort(system, dials, port.service(), circuits, udpIdle, DatagramPort.MAX_SENDERS)
                        .open(at, guard)
                : connections(system, circuits, at, guard);
        return opened.thenApply(open -> {
            var _ = open.ended().thenRun(dials.ownPorts().add(protocol, open.address()));
            return open;
        });
    }

    /** The addresses that the clients of a port with this binding dial. */
    static List<InetAddress> reachedAt(String binding) throws IOException {
        InetAddress own = local(binding);
        return own.isAnyLocalAddress()
                ? NetworkInterface.networkInterfaces()
                        .flatMap(NetworkInterface::inetAddresses)
                        .toList()
                : List.of(own);
    }

    /** @param binding an IP address, {@code localhost}, or the name of a network interface */
    private static InetAddress local(String binding) throws IOException {
        if (AddressPattern.isLiteral(binding) || binding.equals("localhost")) {
            return InetAddress.getByName(binding);
        }
        NetworkInterface found = NetworkInterface.getByName(binding);
        return Optional.ofNullable(found).stream()
                .flatMap(network -> LocalInterface.addresses(network).stream())
                .min(Comparator.comparing(address -> address.getAddress().length))
                .orElseThrow(() -> new IOException("this machine has no network interface '" + binding
                        + "' with an address (expected: its name or an IP address)"));
    }

    private static CompletionStage<OpenPort> connections(
            ClassicActorSystemProvider system,
            Function<Client, Flow<ByteString, ByteString, ?>> circuits,
            InetSocketAddress at,
            PortGuard guard) {
        Materializer streams = SystemMaterializer.get(system).materializer();
        TcpListener socket;
        try {
            socket = TcpListener.open(system, at, BACKLOG);
        } catch (IOException e) {
            return CompletableFuture.failedFuture(e);
        }
        socket.connections()
                .via(guard.connections(at.getAddress()))
                .to(Sink.foreach(connection -> {
                    Client client = new Client(Protocol.TCP, connection.remoteAddress(), connection.localAddress());
                    connection
                            .flow()
                            .join(circuits.apply(client))
                            .withAttributes(Circuit.RELAY)
                            .run(streams);
                }))
                .withAttributes(Circuit.EVENT_LOOP)
                .run(streams);
        return CompletableFuture.completedFuture(new OpenPort(socket.address(), socket::close, socket.closed()));
    }
}
