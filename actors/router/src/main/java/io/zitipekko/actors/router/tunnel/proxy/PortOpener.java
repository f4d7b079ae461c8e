package io.zitipekko.actors.router.tunnel.proxy;

import io.zitipekko.actors.router.RouterSettings.ServicePort;
import io.zitipekko.actors.router.dial.ServerConnection;
import io.zitipekko.actors.router.tunnel.proxy.ServiceDials.Opened;
import io.zitipekko.transport.address.AddressPattern;
import io.zitipekko.transport.address.AddressText;
import io.zitipekko.transport.dial.LocalInterface;
import io.zitipekko.transport.eventloop.KeepAlive;
import io.zitipekko.transport.logging.LogLine;
import io.zitipekko.transport.refusal.RefusalLimiter;
import io.zitipekko.transport.text.Cause;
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
import org.apache.pekko.Done;
import org.apache.pekko.actor.ClassicActorSystemProvider;
import org.apache.pekko.stream.ActorAttributes;
import org.apache.pekko.stream.Materializer;
import org.apache.pekko.stream.SystemMaterializer;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Tcp;
import org.apache.pekko.util.ByteString;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Opens the TCP or UDP port of a service, and gives each client a circuit. */
final class PortOpener {
    private static final Logger LOG = LoggerFactory.getLogger(PortOpener.class);
    /** The system lowers it to its own limit. Clients beyond it wait a second or longer. */
    private static final int BACKLOG = 4_096;

    /** A program may try again at once, for as long as its service has no host. */
    private static final RefusalLimiter TOLD = RefusalLimiter.everyMinute();

    private PortOpener() {}

    /** Opens the port. Fails if another program uses it. */
    static CompletionStage<OpenPort> open(
            ClassicActorSystemProvider system, ServicePort port, ServiceDials dials, Duration udpIdle) {
        try {
            InetSocketAddress at =
                    new InetSocketAddress(local(port.bind().host()), port.bind().port());
            return port.bind().type().equals("udp")
                    ? new DatagramPort(
                                    system,
                                    port.service(),
                                    client -> circuit(port.service(), dials, client),
                                    udpIdle,
                                    DatagramPort.MOST_SENDERS)
                            .open(at)
                    : connections(system, port.service(), dials, at);
        } catch (IOException | RuntimeException e) {
            // A port that cannot be opened must not end the others.
            return CompletableFuture.failedFuture(e);
        }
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
            ClassicActorSystemProvider system, String service, ServiceDials dials, InetSocketAddress at) {
        Materializer streams = SystemMaterializer.get(system).materializer();
        return Tcp.get(system.classicSystem())
                .bind(
                        at.getAddress().getHostAddress(),
                        at.getPort(),
                        BACKLOG,
                        List.of(KeepAlive.OPTION),
                        true,
                        Optional.empty())
                .to(Sink.foreach(connection -> {
                    Client client = new Client("tcp", connection.remoteAddress(), connection.localAddress());
                    connection
                            .flow()
                            .join(circuit(service, dials, client))
                            .withAttributes(ActorAttributes.dispatcher(ServerConnection.EVENT_LOOP))
                            .run(streams);
                }))
                .run(streams)
                .thenApply(binding -> new OpenPort(
                        binding.localAddress(),
                        () -> binding.unbind().thenApply(unbound -> Done.getInstance()),
                        binding.whenUnbound()));
    }

    private static void tellFailure(String service, Client client, String reason) {
        // Each service counts on its own, because all local programs have the same address.
        TOLD.tell(List.of(service, client.address().getAddress()), reason, more -> LogLine.warn(LOG)
                .serviceName(service)
                .log(
                        "service {}: a connection from {} failed: {}{}",
                        service,
                        AddressText.of(client.address()),
                        reason,
                        more));
    }

    /** Fails if the circuit cannot be opened. */
    static Flow<ByteString, ByteString, CompletionStage<Done>> circuit(
            String service, ServiceDials dials, Client client) {
        CompletionStage<Opened> dialed = dials.dial(service, client);
        dialed.whenComplete((opened, failure) -> {
            if (failure != null) {
                tellFailure(service, client, String.valueOf(Cause.of(failure).getMessage()));
            }
        });
        return Flow.completionStageFlow(dialed.thenApply(Opened::flow)).watchTermination((started, ended) -> {
            // The client may have gone before the circuit was open.
            ended.whenComplete((done, failure) ->
                    dialed.thenAccept(opened -> opened.end().abandonUnused("the client disconnected")));
            return ended;
        });
    }
}
