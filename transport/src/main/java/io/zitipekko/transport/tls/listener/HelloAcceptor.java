package io.zitipekko.transport.tls.listener;

import io.zitipekko.transport.address.AddressText;
import io.zitipekko.transport.overload.HandshakeQueue;
import io.zitipekko.transport.overload.HandshakeRate;
import io.zitipekko.transport.overload.NodeLoad;
import io.zitipekko.transport.overload.PeerKind;
import io.zitipekko.transport.refusal.RefusalSink;
import io.zitipekko.transport.retry.LogOnce;
import io.zitipekko.transport.text.Cause;
import io.zitipekko.transport.tls.stage.ClientHello;
import io.zitipekko.transport.tls.stage.RefusedClientHelloException;
import io.zitipekko.transport.tls.stage.TlsAlert;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ProtocolException;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Accepts connections, and holds each until its ClientHello has arrived and the {@link HandshakeQueue} lets it begin. It has
 * a thread instead of a stream, because it outlives the actor systems that it serves, and because a peer that is turned
 * away must not cost a stream. {@link ClientHello#parse} bounds what a connection can make it hold.
 * It also takes the {@link ProxyHeader} off the connection of a load balancer.
 */
final class HelloAcceptor {
    private static final Logger LOG = LoggerFactory.getLogger(SharedPort.class);
    /** After a failure, such as a lack of file descriptors. The connection still waits, so the selector would spin. */
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /** A ClientHello in many records, and the early data that may follow it. */
    private static final int MAX_BYTES = 36 << 10;

    /**
     * A connection whose first message has arrived.
     *
     * @param remote the client, also behind a load balancer
     * @param hello empty if the bytes are no acceptable ClientHello
     */
    record Arrival(InetSocketAddress remote, Optional<ClientHello> hello) {
        PeerKind kind() {
            return hello.map(known -> PeerKind.of(known.alpn())).orElse(PeerKind.OTHER);
        }
    }

    /** The listeners behind the socket. Called on the acceptor's thread. */
    interface Next {
        /** False if the handshake should wait, whatever the load. */
        boolean isReadyFor(Arrival arrival);

        /** Returns whether it has taken the channel. */
        boolean take(SocketChannel channel, ByteString received, Arrival arrival) throws IOException;

        void turnedAway(Arrival arrival);

        Stream<NodeLoad> nodes();
    }

    private final ServerSocketChannel socket;
    private final Selector selector;
    private final Thread thread;
    private final ListenerLimits limits;
    private final ConnectionQuota quota;
    private final RefusalSink refusals;
    private final Next next;
    private final HandshakeQueue queue;
    private final ByteBuffer scratch = ByteBuffer.allocate(4096);
    private final LogOnce failures = new LogOnce();
    /** Those without a ClientHello, the oldest first. */
    private final Set<Waiting> waiting = new LinkedHashSet<>();

    private volatile boolean closed;

    HelloAcceptor(InetSocketAddress at, ListenerLimits limits, ConnectionQuota quota, RefusalSink refusals, Next next)
            throws IOException {
        if (at.isUnresolved()) {
            throw new UnknownHostException(at.getHostString());
        }
        this.limits = limits;
        this.quota = quota;
        this.refusals = refusals;
        this.next = next;
        HandshakeRate rate = new HandshakeRate(
                () -> NodeLoad.probe(next.nodes()), Runtime.getRuntime().availableProcessors(), System.nanoTime());
        // The other half stays free for those who get in.
        this.queue = new HandshakeQueue(
                Optional.of(rate).filter(_ -> limits.rateLimited()), Math.max(1, limits.maxConnections() / 2));
        this.socket = ServerSocketChannel.open();
        try {
            socket.bind(at, SharedTlsListener.BACKLOG).configureBlocking(false);
            this.selector = Selector.open();
            socket.register(selector, SelectionKey.OP_ACCEPT);
        } catch (IOException | RuntimeException e) {
            socket.close();
            throw e;
        }
        this.thread = new Thread(this::run, "ziti-port-" + at.getPort());
        thread.setDaemon(true);
    }

    InetSocketAddress address() throws IOException {
        return (InetSocketAddress) socket.getLocalAddress();
    }

    void start() {
        thread.start();
    }

    private void run() {
        try (socket;
                selector) {
            while (!closed) {
                select();
            }
            for (SelectionKey key : List.copyOf(selector.keys())) {
                if (key.isValid() && key.attachment() instanceof Waiting connection) {
                    connection.drop();
                }
            }
        } catch (IOException e) {
            LOG.debug("the shared port did not close cleanly: {}", Cause.text(e));
        }
    }

    private void select() {
        try {
            long nanos =
                    Math.min(dropOverdue(), queue.advance(System.nanoTime()).orElse(Long.MAX_VALUE));
            selector.select(
                    key -> {
                        if (key.attachment() instanceof Waiting connection) {
                            connection.read();
                        } else {
                            accept();
                        }
                    },
                    nanos == Long.MAX_VALUE ? 0 : TimeUnit.NANOSECONDS.toMillis(nanos) + 1);
        } catch (IOException | RuntimeException e) {
            // Nobody else would serve this port.
            pause(e);
        }
    }

    /** Returns the nanoseconds until the next one is due; the greatest number if none waits. */
    private long dropOverdue() {
        while (!waiting.isEmpty()) {
            Waiting oldest = waiting.iterator().next();
            long left = oldest.deadline - System.nanoTime();
            if (left > 0) {
                return left;
            }
            refusals.refused(
                    oldest.remote,
                    "TLS handshake",
                    "no ClientHello within " + limits.handshakeTimeout().toMillis() + " ms");
            oldest.drop();
        }
        return Long.MAX_VALUE;
    }

    private void accept() {
        try {
            SocketChannel channel = socket.accept();
            if (channel == null) {
                return;
            }
            InetSocketAddress remote = (InetSocketAddress) channel.getRemoteAddress();
            boolean balanced = limits.loadBalancers().stream().anyMatch(named -> named.contains(remote.getAddress()));
            // All clients share a load balancer's address, so its silent ones must not use up that address's quota.
            if (balanced ? waiting.size() >= limits.maxConnections() : !quota.tryEnter(remote.getAddress())) {
                refusals.refused(remote, "connection", SharedTlsListener.FULL);
                channel.close();
                return;
            }
            Waiting connection = new Waiting(channel, remote, !balanced);
            waiting.add(connection);
            channel.configureBlocking(false).register(selector, SelectionKey.OP_READ, connection);
            connection.read();
        } catch (IOException e) {
            pause(e);
        }
    }

    private void pause(Exception failure) {
        if (failures.isDue()) {
            LOG.warn("{} cannot accept a connection, and retries: {}", thread.getName(), Cause.text(failure));
        }
        LockSupport.parkNanos(PAUSE_NANOS);
    }

    /** Returns when the address is free. */
    void close() {
        closed = true;
        selector.wakeup();
        try {
            thread.join();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private final class Waiting implements HandshakeQueue.Peer {
        private final SocketChannel channel;
        private final long deadline =
                System.nanoTime() + limits.handshakeTimeout().toNanos();
        private ByteString received = ByteString.emptyByteString();
        private InetSocketAddress remote;
        /** False until a load balancer has told who the client is. */
        private boolean counted;
        /** Null until the first message is complete. */
        private @Nullable Arrival arrival;

        private boolean left;

        Waiting(SocketChannel channel, InetSocketAddress remote, boolean counted) {
            this.counted = counted;
            this.channel = channel;
            this.remote = remote;
        }

        void read() {
            try {
                if (left) {
                    return;
                }
                // To the end, which may follow the hello of a peer that has given up.
                int count;
                while ((count = channel.read(scratch.clear())) > 0 && received.size() + count <= MAX_BYTES) {
                    received = received.concat(ByteString.fromByteBuffer(scratch.flip()))
                            .compact();
                }
                if (arrival == null && (counted || readHeader())) {
                    readHello(count);
                } else if (count != 0) {
                    drop();
                }
            } catch (ProtocolException e) {
                refusals.refused(remote, "PROXY protocol header", Cause.text(e));
                drop();
            } catch (IOException | RuntimeException e) {
                dropAfter(e);
            }
        }

        /** Returns whether the client is known and admitted. */
        private boolean readHeader() throws ProtocolException {
            Optional<ProxyHeader> header = ProxyHeader.parse(received);
            if (header.isEmpty()) {
                return false;
            }
            received = received.drop(header.get().length());
            remote = header.get().client().orElse(remote);
            counted = quota.tryEnter(remote.getAddress());
            if (!counted) {
                refusals.refused(remote, "connection", SharedTlsListener.FULL);
                drop();
            }
            return counted;
        }

        /** @param lastRead not 0 if the peer has ended, or has sent too much */
        private void readHello(int lastRead) {
            Optional<ClientHello> hello;
            try {
                hello = ClientHello.parse(received.asByteBuffer());
                if (lastRead != 0) {
                    drop();
                    return;
                }
                if (hello.isEmpty()) {
                    return;
                }
            } catch (RefusedClientHelloException reportedByTheListener) {
                hello = Optional.empty();
            }
            arrival = new Arrival(remote, hello);
            waiting.remove(this);
            quota.handshakeEnded(remote.getAddress());
            queue.add(this, System.nanoTime());
        }

        private Arrival arrival() {
            return Objects.requireNonNull(arrival);
        }

        @Override
        public PeerKind kind() {
            return arrival().kind();
        }

        @Override
        public InetAddress address() {
            return remote.getAddress();
        }

        @Override
        public boolean isReady() {
            return next.isReadyFor(arrival());
        }

        @Override
        public void begin() {
            leave();
            try {
                if (!next.take(channel, received, arrival())) {
                    drop();
                }
            } catch (IOException | RuntimeException e) {
                dropAfter(e);
            }
        }

        /** The alert tells a peer to back off, which a mere close would not. */
        @Override
        public void turnAway() {
            try {
                next.turnedAway(arrival());
                channel.write(ByteBuffer.wrap(TlsAlert.INTERNAL_ERROR.record()));
                drop();
            } catch (IOException | RuntimeException e) {
                dropAfter(e);
            }
        }

        /** @param failure a reset by the peer, or that of a node that has just stopped */
        private void dropAfter(Exception failure) {
            LOG.debug("dropped a connection from {}: {}", AddressText.of(remote), Cause.text(failure));
            drop();
        }

        void drop() {
            leave();
            try {
                channel.close();
            } catch (IOException e) {
                LOG.debug("a connection from {} did not close cleanly: {}", AddressText.of(remote), Cause.text(e));
            }
        }

        private void leave() {
            if (left) {
                return;
            }
            left = true;
            waiting.remove(this);
            queue.remove(this);
            if (counted) {
                if (arrival == null) {
                    quota.handshakeEnded(remote.getAddress());
                }
                quota.connectionEnded(remote.getAddress());
            }
            Optional.ofNullable(channel.keyFor(selector)).ifPresent(SelectionKey::cancel);
        }
    }
}
