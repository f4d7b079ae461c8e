package io.zitipekko.transport.dial;

import io.zitipekko.transport.eventloop.ReadAhead;
import io.zitipekko.transport.eventloop.Selectors;
import io.zitipekko.transport.eventloop.Watch;
import io.zitipekko.transport.tcp.SocketStage;
import io.zitipekko.transport.tcp.TcpSocket;
import io.zitipekko.transport.text.Explanation;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.Done;
import org.apache.pekko.actor.AbstractExtensionId;
import org.apache.pekko.actor.ClassicActorSystemProvider;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.Extension;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.util.ByteString;

/**
 * Opens all outgoing TCP connections: links, control and edge channels, terminators, applications and commands. Tries
 * all addresses of a name as described by RFC 8305 ("happy eyeballs"), see {@link ConnectRace}. Each actor system has
 * one dialer.
 */
public final class TcpDialer implements Extension {
    private static final Id ID = new Id();

    private final ExtendedActorSystem system;
    private final NameLookUps names;
    private final Function<String, CompletionStage<List<InetAddress>>> lookup;

    /** A lookup fails with it if the name may not be dialed. Its message is the reason of the failed dial. */
    public static final class Forbidden extends IOException {
        private static final long serialVersionUID = 1;

        public Forbidden(String reason) {
            super(reason);
        }
    }

    private TcpDialer(ExtendedActorSystem system) {
        this.system = system;
        NameResolver resolver = system.settings()
                .setup()
                .get(NameResolver.Choice.class)
                .map(NameResolver.Choice::resolver)
                .orElse(NameResolver.SYSTEM);
        this.names = new NameLookUps(resolver, system.dispatchers().lookup("ziti.name-look-up"));
        this.lookup = names::addresses;
    }

    private TcpDialer(TcpDialer base, Function<String, CompletionStage<List<InetAddress>>> lookup) {
        this.system = base.system;
        this.names = base.names;
        this.lookup = lookup;
    }

    /** A dialer that gets the addresses of each host from this function, also of a literal one. */
    public TcpDialer withLookup(Function<String, CompletionStage<List<InetAddress>>> other) {
        return new TcpDialer(this, other);
    }

    /** The dialer of an actor system. */
    public static TcpDialer get(ClassicActorSystemProvider system) {
        return ID.get(system);
    }

    /**
     * A flow that opens one connection per materialization. Completing its input closes our direction only.
     *
     * @param host name or literal address, IPv6 without brackets
     * @param timeout for the name look-up and all addresses together
     * @return a flow; on failure, its materialized value and its stream have a {@link DialException} among their causes
     */
    public Flow<ByteString, ByteString, CompletionStage<TcpConnection>> dial(String host, int port, Duration timeout) {
        return dial(host, port, timeout, Optional.empty());
    }

    /**
     * Like {@link #dial(String, int, Duration)}.
     *
     * @param from the interface to use; empty if the operating system chooses
     */
    public Flow<ByteString, ByteString, CompletionStage<TcpConnection>> dial(
            String host, int port, Duration timeout, Optional<LocalInterface> from) {
        // Each attempt looks up the address that fits its destination.
        return dialFrom(
                LocalEnd.at(from.map(own -> InetSocketAddress.createUnresolved(own.name(), 0))), host, port, timeout);
    }

    /**
     * Like {@link #dial(String, int, Duration)}, from a certain address of ours.
     *
     * @param own an address, also of another machine if this one has a route for it; port 0 lets the system choose the port
     */
    public Flow<ByteString, ByteString, CompletionStage<TcpConnection>> dialFrom(
            InetSocketAddress own, String host, int port, Duration timeout) {
        return dialFrom(LocalEnd.at(Optional.of(own)), host, port, timeout);
    }

    /** Like {@link #dial(String, int, Duration)}, to a Unix socket. It fails at once if the listener's queue is full. */
    public Flow<ByteString, ByteString, CompletionStage<TcpConnection>> dial(Path socket) {
        return flow(() -> {
            try {
                SocketChannel channel = SocketChannel.open(StandardProtocolFamily.UNIX);
                Watch watch = Selectors.get(system).watch(channel);
                try {
                    channel.connect(UnixDomainSocketAddress.of(socket));
                    return CompletableFuture.completedFuture(new TcpSocket(channel, watch));
                } catch (IOException e) {
                    watch.close();
                    throw e;
                }
            } catch (IOException e) {
                return CompletableFuture.failedFuture(
                        new IOException("cannot connect to " + socket + ": " + Explanation.of(e), e));
            }
        });
    }

    /**
     * Finds out whether a server listens. Where {@link HalfOpen} works, the server's program does not notice it.
     *
     * @return fails with a {@link DialException}
     */
    public CompletionStage<Done> knock(String host, int port, Duration timeout) {
        return new ConnectRace(system, host, port, timeout, LocalEnd.ANY).knock(addresses(host), timeout);
    }

    /** Like {@link #knock}, but sends each address a single SYN, because firewalls count the retransmitted ones too. */
    public CompletionStage<Done> knockOnce(String host, int port, Duration timeout) {
        return new ConnectRace(system, host, port, timeout, LocalEnd.ANY)
                .knock(addresses(host), HalfOpen.BEFORE_RETRANSMISSION);
    }

    /** @param local a resolved address is used as it is; an unresolved one names an interface */
    public Flow<ByteString, ByteString, CompletionStage<TcpConnection>> dialFrom(
            LocalEnd local, String host, int port, Duration timeout) {
        return flow(() -> new ConnectRace(system, host, port, timeout, local).run(addresses(host)));
    }

    private static Flow<ByteString, ByteString, CompletionStage<TcpConnection>> flow(
            Supplier<CompletableFuture<TcpSocket>> opening) {
        return Flow.fromGraph(new SocketStage(opening, Optional.empty()))
                .via(new ReadAhead())
                .mapMaterializedValue(life -> life.connected()
                        .thenApply(socket -> new TcpConnection(socket.remote(), socket.local(), socket.keepalive())));
    }

    /** All addresses of a name, the preferred one first. The look-up runs on a thread of its own. */
    public CompletionStage<List<InetAddress>> addresses(String host) {
        return lookup.apply(host);
    }

    /** Passes the result of each look-up through a function. A tunneler needs the real addresses of names that it intercepts. */
    public void correctLookUps(Function<List<InetAddress>, CompletionStage<List<InetAddress>>> correction) {
        names.correction = correction;
    }

    private static final class Id extends AbstractExtensionId<TcpDialer> {
        @Override
        public TcpDialer createExtension(ExtendedActorSystem system) {
            return new TcpDialer(system);
        }
    }
}
