package io.zitipekko.transport.tcp;

import com.sun.jna.LastErrorException;
import com.typesafe.config.Config;
import io.zitipekko.transport.linux.Descriptors;
import io.zitipekko.transport.linux.LibC;
import io.zitipekko.transport.linux.TcpInfo;
import io.zitipekko.transport.text.Cause;
import io.zitipekko.transport.thread.Background;
import java.io.IOException;
import java.nio.channels.SocketChannel;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.pekko.stream.Attributes;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tunes a socket that many connections share, once it carries bulk data. Nothing can overtake what the kernel has taken,
 * so the kernel gets only as many unsent bytes as leave in a few milliseconds. The socket also switches to BBR, which
 * does not take each lost packet for congestion. Both need Linux and native access. Not thread-safe.
 */
public final class SendTuning {
    private enum Wanted implements Attributes.Attribute {
        YES
    }

    /** Turns it on for a {@link SocketStage}. That must be below a TLS stage, to which it lends its arrays. */
    public static final Attributes ON = Attributes.none().and(Wanted.YES);

    private static final Logger LOG = LoggerFactory.getLogger(SendTuning.class);
    private static final String SETTING = "ziti.tcp.congestion-control";
    private static final String SYSTEM_DEFAULT = "system";
    private static final AtomicBoolean REFUSAL_LOGGED = new AtomicBoolean();

    /** Commands and idle channels write less, and so never load native code for this. */
    private static final int BULK_FROM = 32 << 10;

    private static final int MIN_UNSENT = 16 << 10;
    private static final int MAX_UNSENT = 16 << 20;
    private static final int UNSENT_MILLIS = 10;
    private static final long ADJUST_NANOS = 50_000_000;

    /** Loading takes too long for the event loop. */
    static final class Linking {
        static final CompletableFuture<Boolean> DONE = CompletableFuture.supplyAsync(LibC::link, Background.THREADS)
                .exceptionally(failure -> {
                    LOG.info(
                            "sockets keep the system's congestion control and buffers, and lost peers are noticed late, because native code cannot"
                                    + " be loaded. Let -Djna.tmpdir name a directory that allows it");
                    LOG.debug("the reason", failure);
                    return false;
                });
    }

    private final SocketChannel channel;
    private final String congestionControl;
    private final BbrStartup startup = new BbrStartup();
    private long pacingLimit = BbrStartup.UNLIMITED;
    private int descriptor = -1;
    private boolean unavailable;
    private boolean chosen;
    private long written;
    private long adjustedAt;
    private int unsentLimit = MAX_UNSENT;

    SendTuning(SocketChannel channel, Config config) {
        this.channel = channel;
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
        if (unavailable || written < BULK_FROM || !Linking.DONE.isDone()) {
            return;
        }
        long now = System.nanoTime();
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
            }
            TcpInfo tcp = TcpInfo.of(descriptor);
            if (!chosen && BbrStartup.canBegin(tcp)) {
                chosen = true;
                chooseCongestionControl();
            }
            long limit = startup.pacingLimit(tcp, now);
            if (limit != pacingLimit) {
                pacingLimit = limit;
                LibC.option(descriptor, LibC.SOL_SOCKET, LibC.SO_MAX_PACING_RATE, (int) limit, (int) (limit >> 32));
            }
            // The rate of our own writes would not do: a limit that is too low would lower it further.
            long rate = tcp.pacingRate();
            if (rate > 0) {
                unsentLimit = (int) Math.max(MIN_UNSENT, Math.min(MAX_UNSENT, rate / 1000 * UNSENT_MILLIS));
                LibC.option(descriptor, LibC.TCP, LibC.TCP_NOTSENT_LOWAT, unsentLimit);
            }
            return true;
        } catch (IOException | LastErrorException e) {
            LOG.debug("a socket keeps the system's defaults: {}", Cause.text(e));
            return false;
        }
    }

    private void chooseCongestionControl() {
        if (congestionControl.isEmpty() || congestionControl.equals(SYSTEM_DEFAULT)) {
            return;
        }
        try {
            LibC.option(descriptor, LibC.TCP, LibC.TCP_CONGESTION, congestionControl);
        } catch (LastErrorException _) {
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
