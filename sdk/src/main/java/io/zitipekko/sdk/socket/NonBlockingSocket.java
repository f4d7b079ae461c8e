package io.zitipekko.sdk.socket;

import io.zitipekko.sdk.Internal;
import io.zitipekko.sdk.ZitiException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;

/** A socket for an event loop of another library: no method waits. Thread-safe. */
@Internal
public final class NonBlockingSocket {
    private final ZitiSocket socket;

    NonBlockingSocket(ZitiSocket socket) {
        this.socket = socket;
    }

    /** A socket that dials as those of {@link ZitiSockets#socketFactory()} do. */
    public static NonBlockingSocket of(ZitiSockets sockets) throws SocketException {
        return new NonBlockingSocket(new ZitiSocket(sockets::dialedByAddress));
    }

    /** For addresses, options and shutdowns. */
    public Socket socket() {
        return socket;
    }

    /**
     * @param timeoutMillis for the answer of the host; 0 for the default
     * @return fails with the exceptions of {@link Socket#connect}
     */
    public CompletionStage<Void> connect(InetSocketAddress address, int timeoutMillis) {
        return socket.dial(address, timeoutMillis).handle((_, failure) -> {
            if (failure != null) {
                throw new CompletionException(ZitiSocket.failed(ZitiException.unwrapped(failure)));
            }
            socket.onConnected(address);
            return null;
        });
    }

    /** Calls this function, on any thread, after each change that may let a read or a write continue. It must not block. */
    public void watch(Runnable changed) {
        socket.end().watch(changed);
    }

    /** Whether {@link #read} has bytes, the end of the data or a failure. */
    public boolean isReadable() {
        return socket.end().isReadable();
    }

    /** Returns the number of bytes, which may be 0, or -1 at the end of the data. */
    public int read(ByteBuffer target) throws IOException {
        int count = socket.end().readNow(target);
        return count == BlockingEnd.NOTHING_YET ? 0 : count;
    }

    /** Returns the number of bytes taken, which is 0 while too many others wait. */
    public int write(ByteBuffer... sources) throws IOException {
        return socket.end().writeNow(sources);
    }

    /** The peer still gets the written bytes, unless SO_LINGER is 0. */
    public void close() {
        socket.closeWithoutWaiting();
    }
}
