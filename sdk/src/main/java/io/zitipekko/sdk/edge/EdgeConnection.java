package io.zitipekko.sdk.edge;

import io.zitipekko.sdk.Internal;
import io.zitipekko.sdk.ZitiException;
import io.zitipekko.transport.memory.Body;
import io.zitipekko.transport.verified.Wire;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * A connection in an edge channel, as its stream uses it: ordered data in both directions, half-close and close. The
 * subclasses implement the two kinds of connections. Thread-safe.
 */
@Internal
public abstract sealed class EdgeConnection implements MessageSink permits DataConnection, CircuitConnection {
    /** Receives events of the connection, on any thread. */
    interface Listener {
        /** {@link #poll} has an element again, after it returned null. */
        void onReadable();

        /** {@link #write} may be called again, after it returned false. */
        void onWritable();
    }

    /** The elements that {@link #poll} returns: data, then the end. */
    sealed interface Arrival {
        record Data(Body body) implements Arrival {}

        /** The peer sends no more data, but may still read. */
        record Finished() implements Arrival {}

        /** The connection has ended. {@code failure} has the reason, unless the peer closed it normally. */
        record Closed(@Nullable ZitiException failure) implements Arrival {}
    }

    final EdgeChannel edge;
    /** Set by the first {@link #write} that finds this direction ended. It drops all later data too. */
    volatile boolean dropsWrites;

    private final ConnId id;
    private final String name;

    /** @param name for error texts, e.g. {@code connection to service 'echo' through router 'er1'} */
    EdgeConnection(EdgeChannel edge, ConnId id, String name) {
        this.edge = edge;
        this.id = id;
        this.name = name;
    }

    public final ConnId id() {
        return id;
    }

    public final String name() {
        return name;
    }

    abstract void attach(Listener reader);

    /** The next element. When it returns null, the listener learns of the next one. */
    abstract @Nullable Arrival poll();

    /** The reader wants no more data. It polls only for the end. */
    abstract void discard();

    /** Takes the body over and sends it. When it returns false, wait for {@link Listener#onWritable} before further data. */
    abstract boolean write(Body body);

    /** The connection for a verification. It is used until the stream attaches. */
    public final Wire wire() {
        Steps steps = new Steps();
        attach(steps);
        return steps;
    }

    private final class Steps extends Wire implements Listener {
        @Override
        protected void send(ByteString payload) {
            write(Body.of(payload));
        }

        @Override
        protected @Nullable ByteString poll() {
            return switch (EdgeConnection.this.poll()) {
                case null -> null;
                case Arrival.Data data -> data.body().toByteString();
                case Arrival.Closed end when end.failure() != null -> throw end.failure();
                case Arrival.Closed _, Arrival.Finished _ ->
                    throw new ZitiException("the other end closed the connection");
            };
        }

        @Override
        protected void close(String reason) {
            EdgeConnection.this.close(reason);
        }

        @Override
        public void onWritable() {
            // The few steps need not wait for room.
        }
    }

    /** Half-closes the connection, behind all data. */
    abstract void finish();

    /**
     * Closes the connection from our side. The peer still receives earlier data. Idempotent. Has no effect when the
     * peer has closed.
     */
    public abstract void close(String reason);

    /**
     * Ends the connection in the middle of the data. The peer still receives earlier data, and then an error in place of
     * the end. In data mode the routers pass no error on, so there the peer sees a close.
     */
    void abort(String reason) {
        close(reason);
    }

    /**
     * Whether the peer closed the connection normally. Its SDK then sends this text or none. Any other text is a
     * router's reason for ending the connection.
     */
    static boolean isOrderly(String reason) {
        return reason.isEmpty() || reason.equals("close called");
    }

    @Override
    public final int inspectType() {
        return TYPE_DIAL;
    }

    @Override
    public String toString() {
        return name + ", conn id " + id;
    }
}
