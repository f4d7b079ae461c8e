package io.zitipekko.transport.dial;

import io.zitipekko.transport.eventloop.DirectBuffers;
import io.zitipekko.transport.eventloop.Watch;
import io.zitipekko.transport.text.Cause;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.util.ByteString;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Receives for a {@link UdpSocket} on its selector's thread, which runs the stages of the event loop once for each batch.
 * So a batch becomes one write to the router, and a backlog stays in the kernel's buffer instead of overflowing the
 * smaller queues behind it.
 */
final class UdpReceiver {
    private static final Logger LOG = LoggerFactory.getLogger(UdpReceiver.class);

    /** Datagrams of one socket in a row, so that a flood at one does not starve the others. */
    private static final int BATCH = 64;

    private static final int BATCH_BYTES = 96 << 10;

    /** Called on the selector's thread, so it must not block. */
    interface Listener {
        void received(List<Datagram> batch);

        /** The channel can send again. */
        void hasRoom();

        /** Receiving has failed. The listener must close the channel. */
        void failed(IOException reason);
    }

    private UdpReceiver() {}

    static void start(DatagramChannel channel, Watch watch, Listener listener) throws IOException {
        try {
            channel.setOption(StandardSocketOptions.SO_RCVBUF, Datagram.RECEIVE_BUFFER);
        } catch (SocketException e) {
            // Linux lowers the size to its limit. Other systems refuse it.
            LOG.debug("a UDP socket keeps the default receive buffer: {}", Cause.text(e));
        }
        watch.tell(ready -> {
            if ((ready & SelectionKey.OP_WRITE) != 0) {
                listener.hasRoom();
            }
            try {
                receive(channel, listener);
                watch.await(SelectionKey.OP_READ);
            } catch (IOException e) {
                listener.failed(e);
            }
        });
        watch.await(SelectionKey.OP_READ);
    }

    private static void receive(DatagramChannel channel, Listener listener) throws IOException {
        List<Datagram> batch = new ArrayList<>();
        int bytes = 0;
        ByteBuffer buffer = DirectBuffers.take();
        try {
            while (batch.size() < BATCH
                    && bytes < BATCH_BYTES
                    && channel.receive(buffer.clear()) instanceof InetSocketAddress peer) {
                bytes += buffer.position();
                batch.add(new Datagram(peer, ByteString.fromByteBuffer(buffer.flip())));
            }
        } finally {
            DirectBuffers.giveBack(buffer);
            listener.received(batch);
        }
    }
}
