package io.zitipekko.sdk.socket;

import io.zitipekko.transport.text.Cause;
import java.io.IOException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * The application's end of a connection: threads block in {@link #read} and {@link #write}, or try {@link #readNow} and
 * {@link #writeNow}. A {@link BlockingStage} moves the bytes. At most {@value #MAX_COUNT} bytes wait in each direction, plus
 * one element. Thread-safe. The lock is no monitor, because a virtual thread that waits in a monitor blocks its carrier
 * thread.
 */
final class BlockingEnd {
    static final int MAX_COUNT = 256 << 10;
    /** Memory counted for each received piece in addition to its bytes. */
    private static final int PIECE_COST = 256;

    private static final int CHUNK = 32 << 10;
    /** The answer of {@link #readNow} when there are no bytes yet. */
    static final int NOTHING_YET = -2;

    /** Held during a whole {@link #write}, so that the arrays of several threads do not mix. */
    private final ReentrantLock writing = new ReentrantLock();

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition readable = lock.newCondition();
    private final Condition writable = lock.newCondition();

    private final CompletableFuture<Void> stopped = new CompletableFuture<>();

    // Guarded by the lock.
    private final ArrayDeque<ByteBuffer> received = new ArrayDeque<>();
    private final ArrayDeque<ByteString> unsent = new ArrayDeque<>();
    private long receivedBytes;
    private long unsentBytes;
    private boolean stageWaitsForRoom;
    private boolean stageWaitsForData;
    private boolean hasWritten;
    private boolean inputEnded;
    private boolean inputShut;
    private boolean outputShut;
    private boolean outputRefused;
    private boolean closed;
    private boolean givenUp;
    private @Nullable Throwable failure;
    private @Nullable Runnable stage;

    private volatile Runnable watcher = () -> {};

    // ---- methods for the application's threads

    /**
     * Waits for bytes.
     *
     * @param timeoutMillis 0 for no time-out
     * @return number of bytes; -1 at the end of the data
     */
    int read(byte[] bytes, int offset, int length, int timeoutMillis) throws IOException {
        ByteBuffer target = ByteBuffer.wrap(bytes, offset, length);
        int count;
        Runnable told;
        lock.lock();
        try {
            long left = TimeUnit.MILLISECONDS.toNanos(timeoutMillis);
            while ((count = take(target)) == NOTHING_YET) {
                if (timeoutMillis > 0 && left <= 0) {
                    throw new SocketTimeoutException("Read timed out");
                }
                left = await(readable, timeoutMillis > 0 ? left : 0);
            }
            told = considerRoom();
        } finally {
            lock.unlock();
        }
        wake(told);
        return count;
    }

    /**
     * Like {@link #read}, but never waits.
     *
     * @return also {@link #NOTHING_YET}
     */
    int readNow(ByteBuffer target) throws IOException {
        int count;
        Runnable told;
        lock.lock();
        try {
            count = take(target);
            told = considerRoom();
        } finally {
            lock.unlock();
        }
        wake(told);
        return count;
    }

    private int take(ByteBuffer target) throws IOException {
        if (closed) {
            throw new SocketException("Socket closed");
        }
        if (!target.hasRemaining()) {
            return 0;
        }
        if (received.isEmpty()) {
            if (inputEnded || inputShut) {
                return -1;
            }
            if (failure != null) {
                throw broken("Connection reset", failure);
            }
            return NOTHING_YET;
        }
        int before = target.remaining();
        while (target.hasRemaining() && !received.isEmpty()) {
            ByteBuffer first = received.element();
            int count = Math.min(target.remaining(), first.remaining());
            target.put(first.slice().limit(count));
            first.position(first.position() + count);
            if (!first.hasRemaining()) {
                received.remove();
            }
        }
        int count = before - target.remaining();
        receivedBytes -= count;
        return count;
    }

    /** The memory of the received bytes. Each piece costs more than its bytes. */
    private long held() {
        return receivedBytes + (long) PIECE_COST * received.size();
    }

    /** The stage, if it waits and there is room for more; otherwise null. */
    private @Nullable Runnable considerRoom() {
        if (!stageWaitsForRoom || held() >= MAX_COUNT / 2) {
            return null;
        }
        stageWaitsForRoom = false;
        return stage;
    }

    /** Whether a read would return at once. */
    boolean isReadable() {
        lock.lock();
        try {
            return !received.isEmpty() || inputEnded || inputShut || closed || failure != null;
        } finally {
            lock.unlock();
        }
    }

    /** Number of bytes that can be read without waiting. */
    int available() throws IOException {
        lock.lock();
        try {
            if (closed) {
                throw new SocketException("Socket closed");
            }
            return inputShut ? 0 : (int) Math.min(Integer.MAX_VALUE, receivedBytes);
        } finally {
            lock.unlock();
        }
    }

    /** Hands bytes over to the connection, in one piece. Waits while too many others wait. */
    void write(byte[] bytes, int offset, int length) throws IOException {
        int from = offset;
        int end = offset + length;
        writing.lock();
        try {
            while (from < end) {
                int count = Math.min(CHUNK, end - from);
                writeChunk(ByteString.fromArray(bytes, from, count));
                from += count;
            }
        } finally {
            writing.unlock();
        }
    }

    private void writeChunk(ByteString chunk) throws IOException {
        Runnable told;
        lock.lock();
        try {
            while (!hasRoomToWrite()) {
                await(writable, 0);
            }
            told = add(chunk);
        } finally {
            lock.unlock();
        }
        wake(told);
    }

    /**
     * Like {@link #write}, but never waits. Small sources share a payload.
     *
     * @return the number of bytes taken, which is 0 while too many others wait
     */
    int writeNow(ByteBuffer... sources) throws IOException {
        Runnable told;
        int count;
        lock.lock();
        try {
            if (!hasRoomToWrite()) {
                return 0;
            }
            long offered = 0;
            for (ByteBuffer source : sources) {
                offered += source.remaining();
            }
            byte[] chunk = new byte[(int) Math.min(CHUNK, offered)];
            count = 0;
            for (ByteBuffer source : sources) {
                int length = Math.min(source.remaining(), chunk.length - count);
                source.get(chunk, count, length);
                count += length;
            }
            told = count == 0 ? null : add(ByteString.fromArrayUnsafe(chunk));
        } finally {
            lock.unlock();
        }
        wake(told);
        return count;
    }

    private boolean hasRoomToWrite() throws IOException {
        if (closed) {
            throw new SocketException("Socket closed");
        }
        if (outputShut) {
            throw new SocketException("Socket output is shutdown");
        }
        if (outputRefused) {
            throw broken("Broken pipe", failure);
        }
        return unsentBytes < MAX_COUNT;
    }

    private @Nullable Runnable add(ByteString chunk) {
        hasWritten = true;
        unsent.add(chunk);
        unsentBytes += chunk.size();
        if (!stageWaitsForData) {
            return null;
        }
        stageWaitsForData = false;
        return stage;
    }

    /** Calls this function, which must not block, after each change that may let a read or a write continue. */
    void watch(Runnable changed) {
        watcher = changed;
    }

    /** Half-closes the connection, behind all written bytes. */
    void shutdownOutput() {
        change(() -> outputShut = true);
    }

    /** Drops what the peer sends. Reads return the end of the data. */
    void shutdownInput() {
        change(() -> {
            inputShut = true;
            dropReceived();
        });
    }

    /** Ends all waiting calls. The peer still gets the written bytes. Idempotent. */
    void close() {
        change(() -> {
            closed = true;
            dropReceived();
        });
    }

    /** Like {@link #close}, but drops the unsent bytes, and the peer gets an error in place of the end. */
    void abort() {
        change(() -> {
            if (!closed) {
                closed = true;
                givenUp = true;
                unsent.clear();
                unsentBytes = 0;
                dropReceived();
            }
        });
    }

    /** Ends the connection with an error if the peer's last bytes still wait here. Call it after {@link #close}. */
    void giveUp() {
        change(() -> givenUp = true);
    }

    boolean isGivenUp() {
        lock.lock();
        try {
            return givenUp;
        } finally {
            lock.unlock();
        }
    }

    /** Number of written bytes that the connection has not taken. */
    long unsentBytes() {
        lock.lock();
        try {
            return unsentBytes;
        } finally {
            lock.unlock();
        }
    }

    private void dropReceived() {
        received.clear();
        receivedBytes = 0;
        stageWaitsForRoom = false;
    }

    private void change(Runnable change) {
        Runnable told;
        lock.lock();
        try {
            change.run();
            readable.signalAll();
            writable.signalAll();
            told = stage;
        } finally {
            lock.unlock();
        }
        wake(told);
        watcher.run();
    }

    private static void wake(@Nullable Runnable told) {
        if (told != null) {
            told.run();
        }
    }

    /**
     * Waits, at most for {@code nanos}; 0 for no limit. As with the JDK's sockets, an interrupt closes the connection on
     * virtual threads, and changes nothing on others.
     *
     * @return the rest of the time
     */
    private long await(Condition condition, long nanos) throws SocketException {
        Thread thread = Thread.currentThread();
        // A set flag would end the wait at once.
        boolean interrupted = thread.isInterrupted() && !thread.isVirtual() && Thread.interrupted();
        long end = System.nanoTime() + nanos;
        try {
            if (nanos > 0) {
                return condition.awaitNanos(nanos);
            }
            condition.await();
            return 0;
        } catch (InterruptedException _) {
            interrupted = true;
            if (thread.isVirtual()) {
                close();
                throw new SocketException("Closed by interrupt");
            }
            // The caller looks before it waits again, because nobody signals twice.
            return end - System.nanoTime();
        } finally {
            if (interrupted) {
                thread.interrupt();
            }
        }
    }

    private static SocketException broken(String text, @Nullable Throwable cause) {
        SocketException exception = new SocketException(cause == null ? text : text + ": " + Cause.text(cause));
        exception.initCause(cause);
        return exception;
    }

    // ---- methods for the stage

    /** @param wake makes the stage look again, on any thread */
    void attach(Runnable wake) {
        lock.lock();
        try {
            stage = wake;
        } finally {
            lock.unlock();
        }
    }

    /** @return whether there is room for more. Otherwise the stage is woken when there is */
    boolean receive(ByteString bytes) {
        lock.lock();
        try {
            if (!closed && !inputShut && !bytes.isEmpty()) {
                received.add(bytes.asByteBuffer());
                receivedBytes += bytes.size();
                readable.signal();
            }
            stageWaitsForRoom = held() >= MAX_COUNT;
        } finally {
            lock.unlock();
        }
        watcher.run();
        return hasRoom();
    }

    boolean hasRoom() {
        lock.lock();
        try {
            return !stageWaitsForRoom;
        } finally {
            lock.unlock();
        }
    }

    /** The next bytes to send; null when there are none. Then the stage is woken when there are. */
    @Nullable
    ByteString next() {
        ByteString next;
        lock.lock();
        try {
            next = unsent.poll();
            if (next == null) {
                stageWaitsForData = true;
                return null;
            }
            while (!unsent.isEmpty() && next.size() + unsent.peek().size() <= CHUNK) {
                next = next.concat(unsent.remove());
            }
            unsentBytes -= next.size();
            writable.signalAll();
        } finally {
            lock.unlock();
        }
        watcher.run();
        return next;
    }

    /** Whether the application sends no more. */
    boolean isOutputOver() {
        lock.lock();
        try {
            return (closed || outputShut) && unsent.isEmpty() && !givenUp;
        } finally {
            lock.unlock();
        }
    }

    boolean isClosed() {
        lock.lock();
        try {
            return closed;
        } finally {
            lock.unlock();
        }
    }

    /**
     * Whether the peer answers nothing more. False before the first write, because a server may refuse a new connection
     * with an answer to nothing.
     */
    boolean isSpent() {
        lock.lock();
        try {
            return hasWritten && (inputEnded || outputRefused);
        } finally {
            lock.unlock();
        }
    }

    void onInputEnded() {
        lock.lock();
        try {
            inputEnded = true;
            readable.signalAll();
        } finally {
            lock.unlock();
        }
        watcher.run();
    }

    /** The connection takes no more bytes. */
    void onOutputRefused(@Nullable Throwable cause) {
        lock.lock();
        try {
            outputRefused = true;
            if (failure == null) {
                failure = cause;
            }
            unsent.clear();
            unsentBytes = 0;
            readable.signalAll();
            writable.signalAll();
        } finally {
            lock.unlock();
        }
        watcher.run();
    }

    /** Completes when all written bytes are handed to the connection, or can no longer be sent. */
    CompletionStage<Void> stopped() {
        return stopped;
    }

    /** The stage has ended, perhaps without a reason from the network. */
    void onStopped() {
        lock.lock();
        try {
            if (!inputEnded && failure == null) {
                failure = new IOException("the connection to the network is closed");
            }
            readable.signalAll();
            writable.signalAll();
        } finally {
            lock.unlock();
        }
        watcher.run();
        stopped.complete(null);
    }
}
