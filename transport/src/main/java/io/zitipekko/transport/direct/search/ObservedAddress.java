package io.zitipekko.transport.direct.search;

import io.zitipekko.transport.address.HostPort;
import io.zitipekko.transport.address.IpLiteral;
import io.zitipekko.transport.dial.TcpConnection;
import io.zitipekko.transport.eventloop.EventLoopConfigurator;
import io.zitipekko.transport.eventloop.Watch;
import io.zitipekko.transport.tcp.SocketStage;
import io.zitipekko.transport.tcp.TcpSocket;
import io.zitipekko.transport.tls.TlsDialer;
import io.zitipekko.transport.tls.TlsPeer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.stream.ActorAttributes;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Framing;
import org.apache.pekko.stream.javadsl.Keep;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/** A router's edge listener tells a client from which address and port it connects. So an end learns its NAT's mapping. */
public final class ObservedAddress {
    public static final String ALPN = "ziti-address";

    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    private ObservedAddress() {}

    /** The router's side: one line, and the end of the connection. */
    public static Flow<ByteString, ByteString, NotUsed> answer(TlsPeer client) {
        return Flow.fromSinkAndSource(
                Sink.cancelled(), Source.single(ByteString.fromString(client.remoteAddress() + "\n")));
    }

    /** @param at the address at which the router's channel has reached it */
    static CompletionStage<InetSocketAddress> ask(
            ActorSystem system, AttemptPort port, SocketSearch.Router router, InetSocketAddress at) {
        CompletableFuture<TcpSocket> connected = new CompletableFuture<>();
        try {
            if (!port.isShared()) {
                throw new IOException("this system cannot connect twice from one port");
            }
            SocketChannel socket = SocketChannel.open();
            Watch watch = port.watch(socket);
            port.bind(socket, null);
            socket.connect(at);
            finish(port, socket, watch, connected);
        } catch (IOException e) {
            return CompletableFuture.failedStage(e);
        }
        Flow<ByteString, ByteString, CompletionStage<TcpConnection>> tcp = Flow.fromGraph(
                        new SocketStage(() -> connected, Optional.empty()))
                .mapMaterializedValue(
                        life -> life.connected().thenApply(open -> new TcpConnection(open.remote(), open.local())));
        return Source.<ByteString>empty()
                .via(TlsDialer.dial(system, router.address(), router::identity, List.of(ALPN), TIMEOUT, tcp))
                .via(Framing.delimiter(ByteString.fromString("\n"), 100))
                .completionTimeout(TIMEOUT)
                .toMat(Sink.head(), Keep.right())
                .withAttributes(ActorAttributes.dispatcher(EventLoopConfigurator.DISPATCHER))
                .run(system)
                .thenApply(line -> {
                    HostPort seen = HostPort.parse(line.utf8String());
                    return new InetSocketAddress(IpLiteral.parse(seen.host()).orElseThrow(), seen.port());
                });
    }

    private static void finish(
            AttemptPort port, SocketChannel socket, Watch watch, CompletableFuture<TcpSocket> connected) {
        try {
            if (!socket.finishConnect()) {
                port.when(watch, SelectionKey.OP_CONNECT, () -> finish(port, socket, watch, connected));
            } else if (connected.complete(new TcpSocket(socket, watch))) {
                port.release(watch);
            }
        } catch (IOException e) {
            connected.completeExceptionally(e);
        }
    }
}
