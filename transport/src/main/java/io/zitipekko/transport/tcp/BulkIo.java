package io.zitipekko.transport.tcp;

import io.zitipekko.transport.eventloop.Watch;
import io.zitipekko.transport.linux.ArrayCalls;
import io.zitipekko.transport.linux.Descriptors;
import io.zitipekko.transport.memory.Body;
import io.zitipekko.transport.memory.BodyQueue;
import io.zitipekko.transport.thread.Background;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.SocketChannel;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Reads and writes a socket's bulk data on Linux without a copy. Not thread-safe. */
final class BulkIo {
    /** For shorter pieces, a call of their own costs more than copying them together. */
    static final int MIN_PIECE = 48 << 10;

    /** Linking takes too long for the event loop, and begins with the first bulk data. */
    private static final class Linking {
        static final CompletableFuture<Boolean> DONE = SendTuning.Linking.DONE.thenApplyAsync(
                linux -> {
                    if (linux) {
                        ArrayCalls.link();
                    }
                    return linux;
                },
                Background.THREADS);
    }

    private final SocketChannel channel;
    private final Watch watch;
    private final int socket;

    BulkIo(SocketChannel channel, Watch watch) throws IOException {
        this.channel = channel;
        this.watch = watch;
        this.socket = Descriptors.of(channel);
    }

    static boolean isReady() {
        return Linking.DONE.getNow(false);
    }

    /** Null at the end of the stream. */
    @Nullable
    Body read(int maxLength) throws IOException {
        synchronized (watch) {
            requireOpen();
            return Body.read(maxLength, room -> ArrayCalls.receive(socket, room));
        }
    }

    /** @param pieces the views of all that is in the queue */
    void write(BodyQueue unsent, ByteBuffer[] pieces) throws IOException {
        synchronized (watch) {
            requireOpen();
            for (int i = 0; i < pieces.length; i++) {
                int written = ArrayCalls.send(socket, pieces[i], i + 1 < pieces.length);
                unsent.drop(written);
                if (written < pieces[i].remaining()) {
                    return;
                }
            }
        }
    }

    /** The system reuses the number of a closed descriptor. A watch closes its channel under its own lock. */
    private void requireOpen() throws ClosedChannelException {
        if (!channel.isOpen()) {
            throw new ClosedChannelException();
        }
    }
}
