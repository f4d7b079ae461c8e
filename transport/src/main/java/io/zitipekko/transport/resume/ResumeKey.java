package io.zitipekko.transport.resume;

import io.zitipekko.transport.secret.KeyDerivation;
import io.zitipekko.transport.secret.SessionKeys;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.UUID;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * The secret with which the two ends of a connection know each other again. It comes from their session keys. Without
 * end-to-end encryption it comes from their nonces alone, which the nodes of the first dial have seen.
 */
final class ResumeKey {
    static final int PROOF_BYTES = 16;
    private static final byte[] LABEL = "ziti-pekko resume 1".getBytes(StandardCharsets.US_ASCII);
    private static final byte REQUEST = 1;
    private static final byte ANSWER = 2;

    private final UUID connection;
    private final byte[] secret;
    private final Protection protection;

    /** @param keys this end's; null without encryption */
    ResumeKey(ResumeTerms ofDialer, ResumeTerms ofHost, @Nullable SessionKeys keys, boolean dialer) {
        byte[] terms = ByteBuffer.allocate(LABEL.length + 2 * ResumeTerms.BYTES)
                .put(LABEL)
                .put(ofDialer.bytes())
                .put(ofHost.bytes())
                .array();
        ByteBuffer derived =
                ByteBuffer.wrap(keys == null ? KeyDerivation.extract(LABEL, terms) : keys.export(dialer, terms));
        this.connection = new UUID(derived.getLong(), derived.getLong());
        this.protection = Protection.of(keys);
        this.secret = new byte[32];
        derived.get(secret);
    }

    /** Names the connection at its host. It is no secret. */
    UUID connection() {
        return connection;
    }

    ResumeRequest request(long number, Resumed reason, String firstCircuit) {
        return new ResumeRequest(connection, number, reason, protection, proof(REQUEST, number, reason), firstCircuit);
    }

    boolean isGenuine(ResumeRequest request) {
        return request.protection() == protection
                && MessageDigest.isEqual(
                        request.proof().toArray(),
                        proof(REQUEST, request.number(), request.reason()).toArray());
    }

    byte[] answer(ResumeRequest request) {
        return proof(ANSWER, request.number(), request.reason()).toArray();
    }

    private ByteString proof(byte kind, long number, Resumed reason) {
        byte[] text = ByteBuffer.allocate(2 + Long.BYTES)
                .put(kind)
                .put(reason.code)
                .putLong(number)
                .array();
        return ByteString.fromArrayUnsafe(Arrays.copyOf(hmac(text), PROOF_BYTES));
    }

    private byte[] hmac(byte[] text) {
        try {
            Mac mac = Mac.getInstance("HmacSHA512");
            mac.init(new SecretKeySpec(secret, "HmacSHA512"));
            return mac.doFinal(text);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has HMAC-SHA512", e);
        }
    }
}
