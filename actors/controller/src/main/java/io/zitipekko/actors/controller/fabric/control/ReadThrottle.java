package io.zitipekko.actors.controller.fabric.control;

import io.zitipekko.transport.channel.Channel;
import io.zitipekko.transport.channel.Message;

/**
 * Stops reading a channel while many of its messages wait for their actor, so that a faulty router cannot fill the
 * controller's memory. Thread-safe.
 */
final class ReadThrottle {
    private static final int MESSAGES = 1000;
    private static final long BYTES = 16L << 20;

    private final Channel channel;
    private int messages;
    private long bytes;
    private boolean paused;

    ReadThrottle(Channel channel) {
        this.channel = channel;
    }

    /** Whether the actor has handled all messages. */
    synchronized boolean isIdle() {
        return messages == 0;
    }

    /** A message waits from now on. */
    void arrived(Message message) {
        synchronized (this) {
            messages++;
            bytes += message.body().size();
            if (paused || messages <= MESSAGES && bytes <= BYTES) {
                return;
            }
            paused = true;
            channel.pauseReading();
        }
    }

    /** The actor has handled the message. */
    void handled(Message message) {
        synchronized (this) {
            messages--;
            bytes -= message.body().size();
            if (!paused || messages > MESSAGES / 2 || bytes > BYTES / 2) {
                return;
            }
            paused = false;
        }
        // Without the lock, because messages may arrive during this call.
        channel.resumeReading();
    }
}
