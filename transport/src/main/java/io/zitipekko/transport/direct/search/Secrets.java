package io.zitipekko.transport.direct.search;

import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Arrays;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.apache.pekko.util.ByteString;

/** Tells the other end's packets from those of strangers, by the secrets of both offers. */
final class Secrets {
    static final int TAG_BYTES = 16;
    private static final SecureRandom RANDOM = new SecureRandom();

    final boolean dialer;
    private final byte[] key;

    Secrets(boolean dialer, ByteString own, ByteString other) {
        this.dialer = dialer;
        this.key = (dialer ? own.concat(other) : other.concat(own)).toArray();
    }

    static byte[] random(int count) {
        byte[] bytes = new byte[count];
        RANDOM.nextBytes(bytes);
        return bytes;
    }

    byte[] tag(byte[] text) {
        return tag(dialer, text);
    }

    boolean isFromPeer(byte[] text, byte[] tag) {
        return MessageDigest.isEqual(tag(!dialer, text), tag);
    }

    /** The role is part of it, so that an echo server cannot pass for the other end. */
    private byte[] tag(boolean ofDialer, byte[] text) {
        try {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(key, "HmacSHA256"));
            mac.update((byte) (ofDialer ? 1 : 0));
            return Arrays.copyOf(mac.doFinal(text), TAG_BYTES);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JDK has no HMAC-SHA256", e);
        }
    }
}
