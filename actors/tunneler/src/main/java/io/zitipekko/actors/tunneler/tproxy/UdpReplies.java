package io.zitipekko.actors.tunneler.tproxy;

import com.sun.jna.LastErrorException;
import io.zitipekko.transport.address.AddressText;
import io.zitipekko.transport.linux.LibC;
import io.zitipekko.transport.linux.SocketMessage;
import io.zitipekko.transport.retry.LogOnce;
import io.zitipekko.transport.text.Cause;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import org.apache.pekko.util.ByteString;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends datagrams from intercepted addresses. With CAP_NET_RAW, one raw socket serves all. Without it, each address and
 * port needs a socket that is bound to it. Those are shared by all flows, limited, and closed when idle.
 */
final class UdpReplies implements InterceptedDatagram.Replies {
    private static final Logger LOG = LoggerFactory.getLogger(UdpReplies.class);

    private static final int MAX_SOCKETS = 512;
    private static final Duration IDLE = Duration.ofSeconds(5);
    private static final int HEADER = 8;
    private static final int IPPROTO_UDP = 17;

    private static final class Bound {
        final int socket;
        long used;

        Bound(int socket) {
            this.socket = socket;
        }
    }

    private final IpFamily family;
    private final boolean v6;
    private final int raw;
    private final SocketMessage message = new SocketMessage();
    private final LogOnce drops = LogOnce.every(Duration.ofMinutes(1), InstantSource.system());
    /** The least recently used first. */
    private final Map<InetSocketAddress, Bound> bound = new LinkedHashMap<>(16, 0.75f, true);

    private boolean closed;

    UdpReplies(IpFamily family, int raw) {
        this.family = family;
        this.v6 = family == IpFamily.V6;
        this.raw = raw;
    }

    @Override
    public synchronized void send(InetSocketAddress from, InetSocketAddress to, ByteString data) {
        if (closed) {
            return;
        }
        try {
            if (data.size() > SocketMessage.MAX_BYTES - HEADER) {
                throw new IOException("it has " + data.size() + " bytes, which UDP cannot carry");
            } else if (raw == TransparentSockets.NONE) {
                int socket = socketAt(from);
                data.copyToBuffer(message.data(data.size()));
                message.send(socket, v6, to.getAddress(), to.getPort(), null, data.size());
            } else {
                sendRaw(from, to, data);
            }
        } catch (IOException | LastErrorException e) {
            if (drops.isDue()) {
                LOG.warn(
                        "dropped a datagram from {} to {}: {}",
                        AddressText.of(from),
                        AddressText.of(to),
                        Cause.text(e));
            }
        }
    }

    private void sendRaw(InetSocketAddress from, InetSocketAddress to, ByteString data) throws IOException {
        int size = HEADER + data.size();
        ByteBuffer packet = message.data(size);
        packet.putShort((short) from.getPort()).putShort((short) to.getPort());
        packet.putShort((short) size).putShort((short) 0);
        data.copyToBuffer(packet);
        // RFC 768, and RFC 8200 section 8.1.
        long sum = sum(ByteBuffer.wrap(from.getAddress().getAddress()))
                + sum(ByteBuffer.wrap(to.getAddress().getAddress()))
                + IPPROTO_UDP
                + size
                + sum(packet.flip());
        // In one's complement, this folds the sum to 16 bits and negates it. It is never 0, which means 'no checksum'.
        packet.putShort(6, (short) (0xffff - sum % 0xffff));
        message.send(raw, v6, to.getAddress(), 0, from.getAddress(), size);
    }

    private static long sum(ByteBuffer bytes) {
        long sum = 0;
        while (bytes.remaining() >= Integer.BYTES) {
            sum += Integer.toUnsignedLong(bytes.getInt());
        }
        for (int shift = 24; bytes.hasRemaining(); shift -= 8) {
            sum += (bytes.get() & 0xffL) << shift;
        }
        return sum;
    }

    private int socketAt(InetSocketAddress address) throws IOException {
        Bound found = bound.get(address);
        if (found == null) {
            found = new Bound(bind(address));
            bound.put(address, found);
        }
        found.used = System.nanoTime();
        closeIdle();
        return found.socket;
    }

    private int bind(InetSocketAddress address) throws IOException {
        int socket = TransparentSockets.replySocket(family);
        try {
            LibC.option(socket, LibC.SOL_SOCKET, LibC.SO_REUSEADDR, 1);
            message.bind(socket, v6, address.getAddress(), address.getPort());
            return socket;
        } catch (LastErrorException e) {
            LibC.close(socket);
            throw new IOException(
                    "port " + address.getPort() + " cannot be bound (" + Cause.text(e)
                            + "): grant CAP_NET_RAW, with which replies need no port",
                    e);
        }
    }

    boolean bindsSockets() {
        return raw == TransparentSockets.NONE;
    }

    /** An open socket keeps this machine's servers from binding its port on all addresses. */
    synchronized void closeIdle() {
        for (Iterator<Bound> all = bound.values().iterator(); all.hasNext(); ) {
            Bound oldest = all.next();
            if (!closed && bound.size() <= MAX_SOCKETS && System.nanoTime() - oldest.used < IDLE.toNanos()) {
                return;
            }
            LibC.close(oldest.socket);
            all.remove();
        }
    }

    synchronized void close() {
        closed = true;
        closeIdle();
        if (raw != TransparentSockets.NONE) {
            LibC.close(raw);
        }
        message.close();
    }
}
