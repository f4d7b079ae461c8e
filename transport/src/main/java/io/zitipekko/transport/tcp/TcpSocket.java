package io.zitipekko.transport.tcp;

import com.typesafe.config.Config;
import io.zitipekko.transport.eventloop.DirectBuffers;
import io.zitipekko.transport.eventloop.Selectors;
import io.zitipekko.transport.eventloop.Watch;
import io.zitipekko.transport.memory.Body;
import io.zitipekko.transport.memory.BodyQueue;
import io.zitipekko.transport.memory.BufferPool;
import io.zitipekko.transport.text.Cause;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.net.StandardSocketOptions;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A connected socket that never blocks. A {@link SocketStage} takes it over. */
public final class TcpSocket {
    private static final Logger LOG = LoggerFactory.getLogger(TcpSocket.class);
    /** The most bytes of one element, and those that are gathered for one write. */
    static final int BATCH = 128 << 10;

    /** Stands for both ends of a Unix socket, which has none of TCP's options. */
    private static final InetSocketAddress THIS_MACHINE = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);

    final Watch watch;
    final SocketKeepalive keepalive;
    private final SocketChannel channel;
    private final InetSocketAddress remote;
    private final InetSocketAddress local;
    private @Nullable SendTuning tuning;
    private @Nullable BulkIo bulk;

    /** Foretells the next one. */
    private int lastRead;

    /** @param watch of this channel, from {@link Selectors} */
    public TcpSocket(SocketChannel channel, Watch watch) throws IOException {
        this.channel = channel;
        this.watch = watch;
        this.keepalive = new SocketKeepalive(channel);
        if (channel.getRemoteAddress() instanceof UnixDomainSocketAddress) {
            this.remote = THIS_MACHINE;
            this.local = THIS_MACHINE;
            return;
        }
        this.remote = (InetSocketAddress) channel.getRemoteAddress();
        this.local = (InetSocketAddress) channel.getLocalAddress();
        try {
            tune();
        } catch (SocketException e) {
            // macOS refuses options once the peer has reset the connection. The first read reports that.
            LOG.debug("the connection to {} has no options: {}", remote, Cause.text(e));
        }
    }

    private void tune() throws IOException {
        channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
        channel.setOption(StandardSocketOptions.SO_KEEPALIVE, true);
        // The probes also keep a connection alive in firewalls and load balancers, which forget silent ones.
        keepalive.probe(15, 15);
    }

    /** Within one machine there is neither loss nor a slow line, and pacing would only cost time. */
    void tuneSending(Config config) {
        if (!remote.getAddress().equals(local.getAddress())) {
            tuning = new SendTuning(channel, config);
        }
    }

    /** The bytes that are worth gathering for one write. */
    int writeSize() {
        return tuning == null ? BATCH : Math.min(BATCH, tuning.unsentLimit() / 4);
    }

    public InetSocketAddress remote() {
        return remote;
    }

    public InetSocketAddress local() {
        return local;
    }

    public Keepalive keepalive() {
        return keepalive;
    }

    /**
     * What has arrived, which may be nothing. Null at the end of the stream.
     *
     * @param pooled whether the result may be
     */
    @Nullable
    Body read(int maxLength, boolean pooled) throws IOException {
        BulkIo direct = pooled && lastRead >= BulkIo.MIN_PIECE ? bulk() : null;
        Body bytes = direct == null ? readCopy(maxLength, pooled) : direct.read(maxLength);
        lastRead = bytes == null ? 0 : bytes.size();
        return bytes;
    }

    private @Nullable BulkIo bulk() throws IOException {
        if (bulk == null && BulkIo.isReady()) {
            bulk = new BulkIo(channel, watch);
        }
        return bulk;
    }

    private @Nullable Body readCopy(int maxLength, boolean pooled) throws IOException {
        ByteBuffer buffer = DirectBuffers.take();
        try {
            int length = channel.read(buffer.limit(maxLength));
            if (length < 0) {
                return null;
            }
            buffer.flip();
            return pooled && length >= BufferPool.MIN_LENGTH
                    ? Body.copyOf(buffer)
                    : Body.of(ByteString.fromByteBuffer(buffer));
        } finally {
            DirectBuffers.giveBack(buffer);
        }
    }

    /** Leaves in the queue what the kernel has no room for. */
    void write(BodyQueue unsent) throws IOException {
        int before = unsent.size();
        ByteBuffer[] pieces = before < BulkIo.MIN_PIECE ? null : unsent.peek(before);
        BulkIo direct = pieces != null && before / pieces.length >= BulkIo.MIN_PIECE ? bulk() : null;
        if (pieces != null && direct != null) {
            direct.write(unsent, pieces);
        } else {
            writeCopy(unsent);
        }
        if (tuning != null) {
            tuning.wrote(before - unsent.size());
        }
    }

    private void writeCopy(BodyQueue unsent) throws IOException {
        ByteBuffer buffer = DirectBuffers.take();
        try {
            do {
                unsent.copyTo(buffer.clear());
                unsent.drop(channel.write(buffer.flip()));
            } while (!unsent.isEmpty() && !buffer.hasRemaining());
        } finally {
            DirectBuffers.giveBack(buffer);
        }
    }

    void endOutput() throws IOException {
        channel.shutdownOutput();
    }

    /** The kernel still delivers what was written. */
    public void close() {
        // A listener may have made a reset the default.
        close(-1);
    }

    /** Drops what is not sent yet, and shows the peer that the connection has failed. Does nothing after {@link #close}. */
    void reset() {
        close(0);
    }

    private void close(int linger) {
        try {
            if (channel.isOpen()) {
                channel.setOption(StandardSocketOptions.SO_LINGER, linger);
            }
        } catch (IOException e) {
            LOG.debug("the connection to {} has no options: {}", remote, Cause.text(e));
        }
        watch.close();
    }
}
