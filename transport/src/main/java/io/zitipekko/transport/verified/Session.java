package io.zitipekko.transport.verified;

import io.zitipekko.transport.identity.Identity;
import io.zitipekko.transport.secret.SessionKeys;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.apache.pekko.util.ByteString;

/**
 * What two ends keep of a TLS handshake: a secret from its exporter, and the certificates. Everything else is derived
 * from that secret by HKDF-Expand (RFC 5869). Immutable.
 */
final class Session {
    static final int MAC_BYTES = 16;
    static final Duration LIFETIME = Duration.ofHours(1);

    private static final String HMAC = "HmacSHA256";

    final long id;
    final List<X509Certificate> peer;

    private final SecretKeySpec secret;
    private final X509Certificate own;
    private final long madeNanos;

    Session(byte[] exported, X509Certificate own, List<X509Certificate> peer, long madeNanos) {
        this.secret = new SecretKeySpec(exported, HMAC);
        this.own = own;
        this.peer = peer;
        this.madeNanos = madeNanos;
        this.id = ByteBuffer.wrap(expand("id", new byte[0], new byte[0])).getLong();
    }

    /** False once it has expired, or this end has a new certificate. */
    boolean serves(Identity current, long nanos) {
        return nanos - madeNanos < LIFETIME.toNanos()
                && own.equals(current.clientChain().get(0));
    }

    Offer.Ticket ticket(byte[] terms) {
        return new Offer.Ticket(id, mac("ticket", terms, new byte[0]));
    }

    boolean isGenuine(Offer.Ticket ticket, byte[] terms) {
        return same(ticket.mac(), ticket(terms).mac());
    }

    Step.Accepted acceptance(byte[] terms, byte[] hostKey) {
        return new Step.Accepted(id, ByteString.fromArray(hostKey), mac("accept", terms, hostKey));
    }

    boolean isGenuine(Step.Accepted answer, byte[] terms) {
        return answer.session() == id
                && same(answer.mac(), mac("accept", terms, answer.hostKey().toArray()));
    }

    /** The keys of one connection. Closes those of its X25519 exchange. */
    SessionKeys keys(byte[] terms, SessionKeys exchanged) {
        return exchanged.verified(key -> expand("stream", terms, key));
    }

    private ByteString mac(String label, byte[] terms, byte[] value) {
        return ByteString.fromArray(expand(label, terms, value), 0, MAC_BYTES);
    }

    private static boolean same(ByteString one, ByteString other) {
        return MessageDigest.isEqual(one.toArray(), other.toArray());
    }

    private byte[] expand(String label, byte[] terms, byte[] value) {
        try {
            Mac hmac = Mac.getInstance(HMAC);
            hmac.init(secret);
            hmac.update(label.getBytes(StandardCharsets.US_ASCII));
            hmac.update((byte) 0);
            hmac.update(terms);
            hmac.update(value);
            hmac.update((byte) 1);
            return hmac.doFinal();
        } catch (GeneralSecurityException e) {
            throw new AssertionError("every JDK has " + HMAC, e);
        }
    }
}
