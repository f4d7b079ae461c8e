package io.zitipekko.transport.dial;

import io.zitipekko.transport.eventloop.EventLoopConfigurator;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.CancelledKeyException;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.actor.AbstractExtensionId;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.Extension;
import org.apache.pekko.util.ByteString;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Receives for all {@link UdpSocket}s of an actor system, on one thread with one buffer. The thread starts with the
 * first socket and stops with the system. If it fails, all sockets fail. Thread-safe.
 *
 * <p>Like a TCP selector, it runs the stages of the event loop itself, once for each batch. So a batch becomes one write
 * to the router, and a backlog stays in the kernel's buffer instead of overflowing the smaller queues behind it.
 */
final class UdpSelector implements Extension {
    private static final Logger LOG = LoggerFactory.getLogger(UdpSelector.class);

    /** Datagrams of one socket in a row, so that a flood at one does not starve the others. */
    private static final int BATCH = 64;

    private static final int BATCH_BYTES = 96 << 10;

    private static final AbstractExtensionId<UdpSelector> ID = new AbstractExtensionId<>() {
        @Override
        public UdpSelector createExtension(ExtendedActorSystem system) {
            UdpSelector created = new UdpSelector();
            Thread thread = system.threadFactory().newThread(created::run);
            thread.setName(system.name() + "-ziti.udp-selector-" + EventLoopConfigurator.SELECTOR_DISPATCHER);
            thread.setDaemon(true);
            thread.start();
            system.getWhenTerminated().whenComplete((done, failure) -> created.stop());
            return created;
        }
    };

    /** Called on the selector's thread, so it must not block. */
    interface Listener {
        void received(List<Datagram> batch);

        /** Answers {@link #awaitRoom}. */
        void hasRoom();

        /** Receiving has failed. The listener must close the channel. */
        void failed(IOException reason);
    }

    private final Selector selector;
    private final ByteBuffer buffer = ByteBuffer.allocateDirect(Datagram.MAX_BYTES);
    /** Closed channels that hold their address until the next selection. Guarded by this. */
    private final List<CompletableFuture<Done>> closing = new ArrayList<>();

    private volatile boolean stopped;

    private UdpSelector() {
        try {
            selector = Selector.open();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static UdpSelector get(ActorSystem system) {
        return ID.get(system);
    }

    void register(DatagramChannel channel, Listener listener) throws IOException {
        try {
            channel.setOption(StandardSocketOptions.SO_RCVBUF, Datagram.RECEIVE_BUFFER);
        } catch (SocketException e) {
            // Linux lowers the size to its limit. Other systems refuse it.
            LOG.debug("a UDP socket keeps the default receive buffer: {}", e.toString());
        }
        channel.configureBlocking(false).register(selector, SelectionKey.OP_READ, listener);
        selector.wakeup();
    }

    /** Tells the listener once when the channel can send again. */
    void awaitRoom(DatagramChannel channel) {
        channel.keyFor(selector).interestOpsOr(SelectionKey.OP_WRITE);
        selector.wakeup();
    }

    /** Completes when the channel's address is free. */
    CompletionStage<Done> close(DatagramChannel channel) {
        CompletableFuture<Done> free = new CompletableFuture<>();
        try {
            channel.close();
        } catch (IOException e) {
            LOG.debug("a UDP socket did not close cleanly", e);
        }
        synchronized (this) {
            closing.add(free);
        }
        selector.wakeup();
        if (!selector.isOpen()) {
            release(takeClosing());
        }
        return free;
    }

    private void stop() {
        stopped = true;
        selector.wakeup();
    }

    private void run() {
        try (selector) {
            try {
                select();
            } finally {
                IOException reason = new IOException("the UDP selector has stopped");
                selector.keys().forEach(key -> ((Listener) key.attachment()).failed(reason));
            }
        } catch (IOException e) {
            LOG.error("the UDP selector failed: restart this process to use UDP again", e);
        } finally {
            release(takeClosing());
        }
    }

    private void select() throws IOException {
        while (!stopped) {
            List<CompletableFuture<Done>> closed = takeClosing();
            if (closed.isEmpty()) {
                selector.select(this::serve);
            } else {
                selector.selectNow(this::serve);
                release(closed);
            }
        }
    }

    private synchronized List<CompletableFuture<Done>> takeClosing() {
        List<CompletableFuture<Done>> taken = List.copyOf(closing);
        closing.clear();
        return taken;
    }

    private static void release(List<CompletableFuture<Done>> closed) {
        closed.forEach(free -> free.complete(Done.done()));
    }

    private void serve(SelectionKey key) {
        Listener listener = (Listener) key.attachment();
        try {
            if (key.isWritable()) {
                key.interestOpsAnd(~SelectionKey.OP_WRITE);
                listener.hasRoom();
            }
            receive((DatagramChannel) key.channel(), listener);
        } catch (CancelledKeyException closed) {
            // Its stage has closed the channel meanwhile.
        } catch (IOException e) {
            listener.failed(e);
        }
    }

    private void receive(DatagramChannel channel, Listener listener) throws IOException {
        List<Datagram> batch = new ArrayList<>();
        int bytes = 0;
        try {
            while (batch.size() < BATCH
                    && bytes < BATCH_BYTES
                    && channel.receive(buffer.clear()) instanceof InetSocketAddress peer) {
                bytes += buffer.position();
                batch.add(new Datagram(peer, ByteString.fromByteBuffer(buffer.flip())));
            }
        } finally {
            listener.received(batch);
        }
    }
}
