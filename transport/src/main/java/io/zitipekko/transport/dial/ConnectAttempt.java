package io.zitipekko.transport.dial;

import io.zitipekko.transport.eventloop.EventLoopConfigurator;
import io.zitipekko.transport.linux.OwnSockets;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.channels.SocketChannel;
import java.nio.channels.UnsupportedAddressTypeException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.apache.pekko.actor.AbstractActor;
import org.apache.pekko.actor.Props;
import org.apache.pekko.io.Inet;
import org.apache.pekko.io.Tcp;
import org.jspecify.annotations.Nullable;
import scala.Option;
import scala.jdk.javaapi.CollectionConverters;

/**
 * Dials one address for a {@link ConnectRace}. Until a stream takes over the connection, Pekko ties it to the actor
 * that asked for it. Stopping this actor therefore closes the socket, connected or not.
 */
final class ConnectAttempt extends AbstractActor {
    private final Tcp.Connect wanted;
    private final InetAddress address;

    private ConnectAttempt(Tcp.Connect wanted, InetAddress address) {
        this.wanted = wanted;
        this.address = address;
    }

    static Props props(Tcp.Connect wanted, InetAddress address) {
        return Props.create(ConnectAttempt.class, () -> new ConnectAttempt(wanted, address))
                .withDispatcher(EventLoopConfigurator.DISPATCHER);
    }

    @Override
    public void preStart() {
        InetSocketAddress remote =
                new InetSocketAddress(address, wanted.remoteAddress().getPort());
        Option<InetSocketAddress> local = wanted.localAddress();
        if (local.isDefined()) {
            try (SocketChannel trial = SocketChannel.open()) {
                local = Option.apply(resolved(local.get()));
                // Pekko neither answers nor closes its socket when it cannot use our address.
                OwnSockets.prepare(trial, local.get());
                trial.bind(local.get());
            } catch (IOException | UnsupportedAddressTypeException e) {
                getContext().getParent().tell(new ConnectRace.Failed(address, e), getSelf());
                getContext().stop(getSelf());
                return;
            }
        }
        List<Inet.SocketOption> options = new ArrayList<>(CollectionConverters.asJavaCollection(wanted.options()));
        options.add(new Exempt(local.isDefined() ? local.get() : null));
        // No time-out here: the race has one for all attempts.
        Tcp.get(getContext().getSystem())
                .manager()
                .tell(
                        new Tcp.Connect(
                                remote,
                                local,
                                CollectionConverters.asScala(options).toList(),
                                Option.empty(),
                                wanted.pullMode()),
                        getSelf());
    }

    /** An unresolved address names an interface. */
    private InetSocketAddress resolved(InetSocketAddress own) throws ConnectException {
        return own.isUnresolved()
                ? new InetSocketAddress(new LocalInterface(own.getHostString()).towards(address), 0)
                : own;
    }

    @Override
    public Receive createReceive() {
        return receiveBuilder()
                .match(Tcp.Connected.class, connected -> getContext()
                        .getParent()
                        .tell(new ConnectRace.Answered(getSender(), connected), getSelf()))
                .match(Tcp.CommandFailed.class, failed -> {
                    Throwable reason =
                            failed.cause().isDefined() ? failed.cause().get() : new ConnectException("no reason given");
                    getContext().getParent().tell(new ConnectRace.Failed(address, reason), getSelf());
                    getContext().stop(getSelf());
                })
                .build();
    }

    /** The operating system's reason in the middle of a sentence, e.g. "connection refused". */
    static String text(Throwable reason) {
        String message = reason.getMessage();
        if (message == null || message.isEmpty()) {
            return reason.getClass().getSimpleName();
        }
        return message.substring(0, 1).toLowerCase(Locale.ROOT) + message.substring(1);
    }

    /** Keeps the connection out of this process's own interception. */
    private static final class Exempt extends Inet.AbstractSocketOption {
        private final @Nullable InetSocketAddress local;

        Exempt(@Nullable InetSocketAddress local) {
            this.local = local;
        }

        @Override
        public void beforeConnect(Socket socket) {
            try {
                OwnSockets.prepare(socket.getChannel(), local);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
