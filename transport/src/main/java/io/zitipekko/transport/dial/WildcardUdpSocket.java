package io.zitipekko.transport.dial;

import io.zitipekko.transport.dial.UdpSocket.Bound;
import io.zitipekko.transport.retry.LogOnce;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.locks.LockSupport;
import org.apache.pekko.Done;
import org.apache.pekko.stream.BoundedSourceQueue;
import org.apache.pekko.stream.QueueOfferResult;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Keep;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;

/**
 * A {@link UdpSocket} on all addresses of this machine. Clients drop an answer that comes from another address than the
 * one they asked, so its datagrams have a {@link Datagram#local local address}. Each socket has a thread that receives.
 * It never back-pressures: a datagram for which the system has no room is dropped.
 */
final class WildcardUdpSocket {

    /** More wait in the system's buffer, until that is full. */
    private static final int MAX_WAITING = 64;

    private static final long PAUSE_NANOS = 200_000;

    private final LinuxUdp socket;
    private final InetSocketAddress address;
    private final LogOnce drops = new LogOnce();

    private WildcardUdpSocket(InetSocketAddress wanted) throws IOException {
        this.socket = LinuxUdp.open(wanted.getPort());
        this.address = new InetSocketAddress(wanted.getAddress(), socket.port());
    }

    static Flow<Datagram, Datagram, CompletionStage<Bound>> bind(InetSocketAddress wanted) {
        return Flow.fromMaterializer((_, _) -> open(wanted))
                .mapMaterializedValue(opened -> opened.thenCompose(bound -> bound));
    }

    private static Flow<Datagram, Datagram, CompletionStage<Bound>> open(InetSocketAddress wanted) {
        try {
            WildcardUdpSocket opened = new WildcardUdpSocket(wanted);
            return Flow.fromSinkAndSourceCoupledMat(
                    Sink.<Datagram>foreach(opened::send),
                    Source.<Datagram>queue(MAX_WAITING).watchTermination(Keep.both()),
                    (_, arrived) -> CompletableFuture.completedFuture(opened.start(arrived.first(), arrived.second())));
        } catch (IOException e) {
            return UdpSocket.failed(UdpSocket.cannotOpen(wanted, e));
        }
    }

    private Bound start(BoundedSourceQueue<Datagram> arrived, CompletionStage<Done> end) {
        CompletableFuture<Done> ended = end.exceptionally(_ -> Done.done()).toCompletableFuture();
        CompletableFuture<Done> closed = new CompletableFuture<>();
        var _ = ended.thenRun(socket::wake);
        Thread reader = new Thread(
                () -> {
                    try {
                        receive(arrived, ended);
                    } catch (IOException | RuntimeException e) {
                        if (!arrived.isCompleted()) {
                            arrived.fail(e);
                        }
                    } finally {
                        socket.close();
                        closed.complete(Done.done());
                    }
                },
                "ziti-udp-" + address.getPort());
        reader.setDaemon(true);
        reader.start();
        return new Bound(address, closed);
    }

    private void receive(BoundedSourceQueue<Datagram> arrived, CompletableFuture<Done> ended) throws IOException {
        while (!ended.isDone()) {
            Datagram datagram = socket.receive();
            while (datagram != null && QueueOfferResult.dropped().equals(arrived.offer(datagram))) {
                LockSupport.parkNanos(PAUSE_NANOS);
            }
        }
    }

    private void send(Datagram datagram) {
        try {
            socket.send(datagram);
        } catch (IOException e) {
            if (drops.isDue()) {
                UdpSocket.warnOfDrop(address, datagram, e);
            }
        }
    }
}
