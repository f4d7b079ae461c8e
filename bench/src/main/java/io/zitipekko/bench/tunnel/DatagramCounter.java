package io.zitipekko.bench.tunnel;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.DatagramChannel;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/** Sends datagrams at a steady rate, and is the server that counts them. Only whole ones in the right order count. */
final class DatagramCounter implements AutoCloseable {
    static final int BYTES = 1_200;

    /** Later datagrams count as lost. Otherwise queues would make a short trial look faster than the path is. */
    private static final Duration GRACE = Duration.ofMillis(50);

    private static final long TICK_NANOS = 1_000_000;
    private static final int BUFFER_BYTES = 4 << 20;

    /** @param sent per second; below the wanted rate if the sender did not keep up */
    record Trial(double sent, long offered, long arrived) {
        boolean passed() {
            return 100 * (offered - arrived) < offered;
        }
    }

    private final DatagramChannel server = DatagramChannel.open()
            .setOption(StandardSocketOptions.SO_RCVBUF, BUFFER_BYTES)
            .bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
    private final AtomicLong arrived = new AtomicLong();
    private long sequence;

    DatagramCounter() throws IOException {
        Thread thread = new Thread(this::count, "datagram-counter");
        thread.setDaemon(true);
        thread.start();
    }

    int port() {
        return server.socket().getLocalPort();
    }

    private void count() {
        ByteBuffer buffer = ByteBuffer.allocateDirect(BYTES + 1);
        long last = 0;
        try {
            while (true) {
                server.receive(buffer.clear());
                long number = buffer.getLong(0);
                if (buffer.position() == BYTES && number > last && buffer.getLong(BYTES - Long.BYTES) == number) {
                    last = number;
                    arrived.incrementAndGet();
                }
            }
        } catch (ClosedChannelException closed) {
            // The bench has ended.
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Sends the due datagrams every millisecond, as iperf3 does. Returns when the path is empty again. */
    Trial send(DatagramChannel client, double perSecond, Duration time) {
        ByteBuffer datagram = ByteBuffer.allocateDirect(BYTES);
        long before = arrived.get();
        long total = Math.max(1, Math.round(perSecond * time.toNanos() / 1e9));
        long began = System.nanoTime();
        try {
            for (long sent = 0; sent < total; ) {
                LockSupport.parkNanos(TICK_NANOS);
                long due = Math.min(total, Math.round(perSecond * (System.nanoTime() - began) / 1e9));
                for (; sent < due; sent++) {
                    sequence++;
                    client.write(datagram.clear().putLong(0, sequence).putLong(BYTES - Long.BYTES, sequence));
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        double seconds = (System.nanoTime() - began) / 1e9;
        LockSupport.parkNanos(GRACE.toNanos());
        Trial trial = new Trial(total / seconds, total, arrived.get() - before);
        for (long seen = -1; seen != arrived.get() && arrived.get() - before < total; ) {
            seen = arrived.get();
            LockSupport.parkNanos(2 * GRACE.toNanos());
        }
        return trial;
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
