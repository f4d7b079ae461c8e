package io.zitipekko.transport.verified;

import io.zitipekko.transport.text.TypedText;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.util.ByteString;

/**
 * What a router could alter in a dial and a host acts on. Both ends must have the same.
 *
 * @param instance empty for none
 */
public record DialTerms(String serviceId, String instance, ByteString appData) {
    /**
     * A host's terms as the dialer has them, who may have taken the instance from a host name, without its capitals.
     *
     * @param dialed the header {@code TERMINATOR_IDENTITY}. It counts only as another spelling of the host's own instance
     */
    public DialTerms spelledAs(Optional<String> dialed) {
        return dialed.filter(text -> TypedText.folded(text).equals(TypedText.folded(instance)))
                .map(text -> new DialTerms(serviceId, text, appData))
                .orElse(this);
    }

    /** @param dialerKey new for each dial */
    byte[] digest(byte[] dialerKey, long dialer, long number) {
        MessageDigest sha256;
        try {
            sha256 = MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError("every JDK has SHA-256", e);
        }
        for (byte[] field : List.of(
                serviceId.getBytes(StandardCharsets.UTF_8),
                instance.getBytes(StandardCharsets.UTF_8),
                appData.toArray(),
                dialerKey)) {
            sha256.update(
                    ByteBuffer.allocate(Integer.BYTES).putInt(field.length).array());
            sha256.update(field);
        }
        return sha256.digest(ByteBuffer.allocate(2 * Long.BYTES)
                .putLong(dialer)
                .putLong(number)
                .array());
    }
}
