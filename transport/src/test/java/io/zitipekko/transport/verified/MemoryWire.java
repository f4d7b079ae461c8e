package io.zitipekko.transport.verified;

import java.util.ArrayDeque;
import java.util.Queue;
import org.apache.pekko.util.ByteString;

/** One end of a circuit. It delivers in the sender's thread. */
final class MemoryWire extends Wire {
    private final Queue<ByteString> arrived = new ArrayDeque<>();
    private MemoryWire peer;
    private String lostFor;

    /** The host's answer to the dial, if it has begun a handshake. */
    ByteString hello;

    /** Null while it is open. */
    String closedFor;

    /** Loses what it sends until it has a peer. */
    MemoryWire() {}

    MemoryWire(MemoryWire peer) {
        this.peer = peer;
        peer.peer = this;
    }

    /** A router has ended the circuit. */
    void lose(String reason) {
        lostFor = reason;
        onReadable();
    }

    @Override
    protected void send(ByteString payload) {
        if (peer != null && closedFor == null) {
            peer.arrived.add(payload);
            peer.onReadable();
        }
    }

    @Override
    protected ByteString poll() {
        if (arrived.isEmpty() && lostFor != null) {
            throw new IllegalStateException(lostFor);
        }
        return arrived.poll();
    }

    @Override
    protected void close(String reason) {
        closedFor = reason;
    }
}
