package io.zitipekko.transport.tls.listener;

import io.zitipekko.transport.address.AddressText;
import io.zitipekko.transport.refusal.RefusalLog;
import io.zitipekko.transport.retry.LogOnce;
import io.zitipekko.transport.text.Cause;
import io.zitipekko.transport.tls.stage.ClientHello;
import io.zitipekko.transport.tls.stage.RefusedClientHelloException;
import java.io.IOException;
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
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.apache.pekko.util.ByteString;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Accepts connections, and holds each until its ClientHello has arrived. It has a thread instead of a stream, because it
 * outlives the actor systems that it serves. {@link ClientHello#parse} bounds what a connection can make it hold.
 * It also takes the {@link ProxyHeader} off the connection of a load balancer.
 */
final class HelloAcceptor {
    private static final Logger LOG = LoggerFactory.getLogger(SharedPort.class);
    private static final RefusalLog REFUSALS = RefusalLog.to(LOG);
    /** After a failure, such as a lack of file descriptors. The connection still waits, so the selector would spin. */
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    @FunctionalInterface
    interface Next {
        /**
         * @param remote the client, also behind a load balancer
         * @param hello empty if the bytes are no acceptable ClientHello
         * @return whether it has taken the channel
         */
        boolean take(SocketChannel channel, InetSocketAddress remote, ByteString received, Optional<ClientHello> hello)
                throws IOException;
    }

    private final ServerSocketChannel socket;
    private final Selector selector;
    private final Thread thread;
    private final ListenerLimits limits;
    private final ConnectionQuota quota;
    private final Next next;
    private final ByteBuffer scratch = ByteBuffer.allocate(4096);
    private final LogOnce failures = new LogOnce();
    /** The oldest first. */
    private final Set<Waiting> waiting = new LinkedHashSet<>();

    private volatile boolean closed;

    HelloAcceptor(InetSocketAddress at, ListenerLimits limits, Next next) throws IOException {
        if (at.isUnresolved()) {
            throw new UnknownHostException(at.getHostString());
        }
        this.limits = limits;
        this.quota = new ConnectionQuota(limits);
        this.next = next;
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
            List.copyOf(waiting).forEach(connection -> connection.leave(false));
        } catch (IOException e) {
            LOG.debug("the shared port did not close cleanly: {}", Cause.text(e));
        }
    }

    private void select() {
        try {
            selector.select(
                    key -> {
                        if (key.attachment() instanceof Waiting connection) {
                            connection.read();
                        } else {
                            accept();
                        }
                    },
                    dropOverdue());
        } catch (IOException | RuntimeException e) {
            // Nobody else would serve this port.
            pause(e);
        }
    }

    /** Returns the milliseconds until the next one is due; 0 if none waits. */
    private long dropOverdue() {
        while (!waiting.isEmpty()) {
            Waiting oldest = waiting.iterator().next();
            long left = oldest.deadline - System.nanoTime();
            if (left > 0) {
                return TimeUnit.NANOSECONDS.toMillis(left) + 1;
            }
            oldest.leave(false);
        }
        return 0;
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
                REFUSALS.refused(remote, "connection", SharedTlsListener.FULL);
                channel.close();
                return;
            }
            Waiting connection = new Waiting(channel, remote, !balanced);
            waiting.add(connection);
            channel.configureBlocking(false).register(selector, SelectionKey.OP_READ, connection);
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
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private final class Waiting {
        private final SocketChannel channel;
        private final long deadline =
                System.nanoTime() + limits.handshakeTimeout().toNanos();
        private ByteString received = ByteString.emptyByteString();
        private InetSocketAddress remote;
        /** False until a load balancer has told who the client is. */
        private boolean counted;

        Waiting(SocketChannel channel, InetSocketAddress remote, boolean counted) {
            this.counted = counted;
            this.channel = channel;
            this.remote = remote;
        }

        void read() {
            try {
                if (channel.read(scratch.clear()) < 0) {
                    leave(false);
                    return;
                }
                received = received.concat(ByteString.fromByteBuffer(scratch.flip()))
                        .compact();
                if (!counted && !readHeader()) {
                    return;
                }
                Optional<ClientHello> hello;
                try {
                    hello = ClientHello.parse(received.asByteBuffer());
                    if (hello.isEmpty()) {
                        return;
                    }
                } catch (RefusedClientHelloException reportedByTheListener) {
                    hello = Optional.empty();
                }
                leave(next.take(channel, remote, received, hello));
            } catch (ProtocolException e) {
                REFUSALS.refused(remote, "PROXY protocol header", Cause.text(e));
                leave(false);
            } catch (IOException | RuntimeException e) {
                // A reset by the peer, or a node that has just stopped.
                LOG.debug("dropped a connection from {}: {}", AddressText.of(remote), Cause.text(e));
                leave(false);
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
                REFUSALS.refused(remote, "connection", SharedTlsListener.FULL);
                leave(false);
            }
            return counted;
        }

        void leave(boolean taken) {
            waiting.remove(this);
            if (counted) {
                quota.handshakeEnded(remote.getAddress());
                quota.connectionEnded(remote.getAddress());
            }
            Optional.ofNullable(channel.keyFor(selector)).ifPresent(SelectionKey::cancel);
            if (!taken) {
                try {
                    channel.close();
                } catch (IOException e) {
                    LOG.debug("a connection from {} did not close cleanly: {}", AddressText.of(remote), Cause.text(e));
                }
            }
        }
    }
}
