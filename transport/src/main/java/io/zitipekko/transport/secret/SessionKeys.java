package io.zitipekko.transport.secret;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.function.UnaryOperator;

/** The two keys of one side of a connection, for receiving and for sending. {@link #close} wipes them. */
public final class SessionKeys implements AutoCloseable {
    private final byte[] receive;
    private final byte[] send;
    private final boolean marksEnd;
    private boolean wiped;

    SessionKeys(byte[] receive, byte[] send) {
        this(receive, send, false);
    }

    SessionKeys(byte[] receive, byte[] send, boolean marksEnd) {
        this.receive = receive;
        this.send = send;
        this.marksEnd = marksEnd;
    }

    /** The keys of a verified connection, each derived from one of these. Wipes these. */
    public SessionKeys verified(UnaryOperator<byte[]> derive) {
        SessionKeys derived = new SessionKeys(derive.apply(receive()), derive.apply(send()), true);
        close();
        return derived;
    }

    /**
     * 64 secret bytes that both ends share, and that tell nothing about these keys.
     *
     * @param dialer whether these are the dialer's keys
     */
    public byte[] export(boolean dialer, byte[] context) {
        byte[] both = ByteBuffer.allocate(send.length + receive.length)
                .put(dialer ? send() : receive())
                .put(dialer ? receive() : send())
                .array();
        try {
            return KeyDerivation.extract(both, context);
        } finally {
            Arrays.fill(both, (byte) 0);
        }
    }

    /** Whether each direction ends with {@link SecretStream.Encryptor#end}, so that a router cannot cut it unnoticed. */
    public boolean marksEnd() {
        return marksEnd;
    }

    /** The key for {@link SecretStream.Decryptor}. Not a copy. */
    byte[] receive() {
        return checked(receive);
    }

    /** The key for {@link SecretStream.Encryptor}. Not a copy. */
    byte[] send() {
        return checked(send);
    }

    private byte[] checked(byte[] key) {
        if (wiped) {
            throw new IllegalStateException("the session keys are wiped: they can be used for only one connection");
        }
        return key;
    }

    @Override
    public void close() {
        wiped = true;
        Arrays.fill(receive, (byte) 0);
        Arrays.fill(send, (byte) 0);
    }

    @Override
    public String toString() {
        return "SessionKeys[hidden]";
    }
}
