package io.zitipekko.actors.router.dial;

import io.zitipekko.transport.address.AddressText;
import io.zitipekko.transport.address.TransportAddress;
import io.zitipekko.transport.control.ControlHeader;
import io.zitipekko.transport.control.PeerData;
import io.zitipekko.transport.control.RouteException;
import io.zitipekko.transport.dial.TcpConnection;
import io.zitipekko.transport.memory.Loans;
import java.net.InetSocketAddress;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.ClassicActorSystemProvider;
import org.apache.pekko.japi.Pair;
import org.apache.pekko.stream.ActorAttributes;
import org.apache.pekko.stream.KillSwitches;
import org.apache.pekko.stream.SystemMaterializer;
import org.apache.pekko.stream.UniqueKillSwitch;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Keep;
import org.apache.pekko.util.ByteString;

/** Joins the connection to a server with the end of a circuit. */
public final class ServerConnection {
    /** The dispatcher of data streams. The configuration of the transport module defines it. */
    public static final String EVENT_LOOP = "ziti.event-loop";

    private ServerConnection() {}

    /**
     * Opens the connection. Completes with the addresses of its ends for the initiator. Fails with
     * {@link RouteException}, and then the end is closed.
     *
     * @param server opens the connection
     * @param abandon closes the end of the circuit, which has started
     * @param circuit the flow of that end, with encryption if it has one
     */
    public static CompletionStage<PeerData> join(
            ClassicActorSystemProvider system,
            TransportAddress address,
            Flow<ByteString, ByteString, CompletionStage<TcpConnection>> server,
            Consumer<String> abandon,
            Flow<ByteString, ByteString, NotUsed> circuit) {
        Pair<CompletionStage<TcpConnection>, UniqueKillSwitch> started = server.joinMat(
                        circuit.viaMat(KillSwitches.<ByteString>single(), Keep.right()), Keep.both())
                .withAttributes(ActorAttributes.dispatcher(EVENT_LOOP).and(Loans.ALLOWED))
                .run(SystemMaterializer.get(system).materializer());
        return started.first().handle((connection, failure) -> {
            if (failure != null) {
                RouteException refusal = DialFailures.classify(address, failure);
                started.second().abort(refusal);
                abandon.accept(refusal.getMessage());
                throw new CompletionException(refusal);
            }
            return PeerData.EMPTY
                    .with(ControlHeader.TERMINATOR_LOCAL_ADDRESS, text(connection.local()))
                    .with(ControlHeader.TERMINATOR_REMOTE_ADDRESS, text(connection.remote()));
        });
    }

    /** The form of OpenZiti's routers: the IP address, also if the server was found by a name. */
    private static String text(InetSocketAddress address) {
        return AddressText.of(
                address.getAddress() == null
                        ? address
                        : new InetSocketAddress(address.getAddress().getHostAddress(), address.getPort()));
    }
}
