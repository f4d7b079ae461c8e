package io.zitipekko.transport.tcp;

import com.sun.jna.LastErrorException;
import com.typesafe.config.Config;
import io.zitipekko.transport.linux.Descriptors;
import io.zitipekko.transport.linux.LibC;
import io.zitipekko.transport.linux.TcpInfo;
import java.io.IOException;
import java.nio.channels.SocketChannel;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import org.apache.pekko.stream.Attributes;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tunes a socket that many connections share, once it lasts or is busy. Nothing can overtake what the kernel has taken,
 * so the kernel gets only as many unsent bytes as leave in a few milliseconds. The socket also switches to BBR, which
 * does not take each lost packet for congestion. Both need Linux and native access. Not thread-safe.
 */
public final class SendTuning {
    private enum Wanted implements Attributes.Attribute {
        YES
    }

    /** Turns it on for a {@link SocketStage}. */
    public static final Attributes ON = Attributes.none().and(Wanted.YES);

    private static final Logger LOG = LoggerFactory.getLogger(SendTuning.class);
    private static final String SETTING = "ziti.tcp.congestion-control";
    private static final String SYSTEM_DEFAULT = "system";
    private static final AtomicBoolean REFUSAL_LOGGED = new AtomicBoolean();

    /** Short commands write less, and so never load native code for this. */
    private static final int BULK_FROM = 32 << 10;

    /**
     * BBR starts from the socket's least RTT of the last five minutes, and keeps it for ten seconds. If the path has become
     * longer since, a download that starts in those seconds crawls. So a lasting socket switches before its first download.
     */
    static final long LASTING_NANOS = 5_000_000_000L;

    private static final int LEAST_UNSENT = 16 << 10;
    private static final int MOST_UNSENT = 16 << 20;
    private static final int UNSENT_MILLIS = 10;
    private static final long ADJUST_NANOS = 50_000_000;

    /** Loading takes too long for the event loop. */
    private static final class Linking {
        static final CompletableFuture<Boolean> DONE = CompletableFuture.supplyAsync(LibC::link)
                .exceptionally(failure -> {
                    LOG.info("sockets keep the system's congestion control and buffers, because native code cannot"
                            + " be loaded. Let -Djna.tmpdir name a directory that allows it");
                    LOG.debug("the reason", failure);
                    return false;
                });
    }

    private final SocketChannel channel;
    private final String congestionControl;
    private final LongSupplier nanoTime;
    private final long openedAt;
    private final BbrStartup startup = new BbrStartup();
    private long pacingLimit = BbrStartup.UNLIMITED;
    private int descriptor = -1;
    private boolean unavailable;
    private long written;
    private long adjustedAt;
    private int unsentLimit = MOST_UNSENT;

    SendTuning(SocketChannel channel, Config config, LongSupplier nanoTime) {
        this.channel = channel;
        this.nanoTime = nanoTime;
        this.openedAt = nanoTime.getAsLong();
        this.congestionControl = config.getString(SETTING);
    }

    static boolean isOn(Attributes attributes) {
        return attributes.contains(Wanted.YES);
    }

    /** The bytes that may wait to be sent. */
    int unsentLimit() {
        return unsentLimit;
    }

    /** The kernel has taken these bytes. */
    void wrote(int bytes) {
        written += bytes;
        long now = nanoTime.getAsLong();
        boolean worthIt = written >= BULK_FROM || now - openedAt >= LASTING_NANOS;
        if (unavailable || !worthIt || !Linking.DONE.isDone()) {
            return;
        }
        if (descriptor < 0 || now - adjustedAt >= ADJUST_NANOS) {
            adjustedAt = now;
            unavailable = !Linking.DONE.join() || !adjust(now);
        }
    }

    /** Returns whether the system supports it. */
    private boolean adjust(long now) {
        try {
            if (descriptor < 0) {
                descriptor = Descriptors.of(channel);
                chooseCongestionControl();
            }
            TcpInfo tcp = TcpInfo.of(descriptor);
            long limit = startup.pacingLimit(tcp, now);
            if (limit != pacingLimit) {
                pacingLimit = limit;
                LibC.option(descriptor, LibC.SOL_SOCKET, LibC.SO_MAX_PACING_RATE, (int) limit, (int) (limit >> 32));
            }
            // The rate of our own writes would not do: a limit that is too low would lower it further.
            long rate = tcp.pacingRate();
            if (rate > 0) {
                unsentLimit = (int) Math.max(LEAST_UNSENT, Math.min(MOST_UNSENT, rate / 1000 * UNSENT_MILLIS));
                LibC.option(descriptor, LibC.TCP, LibC.TCP_NOTSENT_LOWAT, unsentLimit);
            }
            return true;
        } catch (IOException | LastErrorException e) {
            LOG.debug("a socket keeps the system's defaults: {}", e.toString());
            return false;
        }
    }

    private void chooseCongestionControl() {
        if (congestionControl.isEmpty() || congestionControl.equals(SYSTEM_DEFAULT)) {
            return;
        }
        try {
            LibC.option(descriptor, LibC.TCP, LibC.TCP_CONGESTION, congestionControl);
        } catch (LastErrorException e) {
            if (!REFUSAL_LOGGED.getAndSet(true)) {
                LOG.info(
                        "TCP congestion control '{}' is not in net.ipv4.tcp_allowed_congestion_control, so the system's"
                                + " default is used. To allow it, run 'modprobe tcp_{}' and restart this program",
                        congestionControl,
                        congestionControl);
            }
        }
    }
}
