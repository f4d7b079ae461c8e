package io.zitipekko.transport.secret;

import java.util.Arrays;

/** The two keys of one side of a connection, for receiving and for sending. {@link #close} wipes them. */
public final class SessionKeys implements AutoCloseable {
    private final byte[] receive;
    private final byte[] send;
    private boolean wiped;

    SessionKeys(byte[] receive, byte[] send) {
        this.receive = receive;
        this.send = send;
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
