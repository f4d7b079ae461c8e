package io.zitipekko.actors.controller.fabric.router;

import io.zitipekko.transport.channel.Channel;
import io.zitipekko.transport.channel.Message;

/**
 * Stops reading a channel while many of its messages wait for an actor, so that a faulty router cannot fill the
 * controller's memory. Thread-safe.
 */
public final class ReadThrottle {
    private static final int MESSAGES = 1000;
    private static final long BYTES = 16L << 20;

    private final Channel channel;
    private int messages;
    private long bytes;
    private boolean paused;

    ReadThrottle(Channel channel) {
        this.channel = channel;
    }

    /** A message waits from now on. */
    public void arrived(Message message) {
        synchronized (this) {
            messages++;
            bytes += size(message);
            if (paused || messages <= MESSAGES && bytes <= BYTES) {
                return;
            }
            paused = true;
            channel.pauseReading();
        }
    }

    /** The message waits no longer. */
    public void handled(Message message) {
        synchronized (this) {
            messages--;
            bytes -= size(message);
            if (!paused || messages > MESSAGES / 2 || bytes > BYTES / 2) {
                return;
            }
            paused = false;
        }
        // Without the lock, because messages may arrive during this call.
        channel.resumeReading();
    }

    /** A circuit request has all its data in headers. */
    private static long size(Message message) {
        return (long) message.headers().encodedLength() + message.body().size();
    }
}
