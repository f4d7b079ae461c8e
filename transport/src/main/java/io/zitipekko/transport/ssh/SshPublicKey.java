package io.zitipekko.transport.ssh;

import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A well-formed public key of SSH. Its {@linkplain #toString text} has no options and no comment, so it is safe in OpenSSH's files. */
public final class SshPublicKey {
    /** Of a text with one key. An RSA key of 16,384 bits has 2,800 characters. */
    public static final int MAX_LENGTH = 4096;

    private static final String RSA = "ssh-rsa";
    private static final int MIN_RSA_BITS = 2048;
    /** The number of fields in a key of each type (RFC 4253, RFC 5656, RFC 8709 and OpenSSH's PROTOCOL.u2f). */
    private static final Map<String, Integer> FIELDS = Map.of(
            "ssh-ed25519",
            2,
            RSA,
            3,
            "ecdsa-sha2-nistp256",
            3,
            "ecdsa-sha2-nistp384",
            3,
            "ecdsa-sha2-nistp521",
            3,
            "sk-ssh-ed25519@openssh.com",
            3,
            "sk-ecdsa-sha2-nistp256@openssh.com",
            4);
    /** The blob begins with the length of its type. */
    private static final String START = "AAAA";

    private static final Pattern COMMENT_HEADER = Pattern.compile("(?m)^Comment: *\"?([^\"\r\n]*)");

    private final String type;
    private final byte[] blob;
    private final String comment;

    private SshPublicKey(String type, byte[] blob, String comment) {
        this.type = type;
        this.blob = blob;
        this.comment = comment;
    }

    /**
     * Reads a key as people paste it: as one line, broken over several, or in the format of RFC 4716.
     *
     * @throws IllegalArgumentException with a message that never quotes the text, which may be a private key
     */
    public static SshPublicKey parse(String text) {
        if (text.contains("PRIVATE KEY") || text.contains("PuTTY-User-Key-File")) {
            throw new IllegalArgumentException(
                    "this is a private key: keep it secret, and use the file that ends in .pub");
        }
        List<String> words = text.length() > MAX_LENGTH
                ? List.of()
                : List.of(text.replace('\ufeff', ' ').strip().split("[\\s\u00a0]+", -1));
        int first = IntStream.range(0, words.size())
                .filter(i -> words.get(i).startsWith(START))
                .findFirst()
                .orElse(words.size());
        if (first > 1 && first < words.size() && !words.getFirst().startsWith("----")) {
            throw new IllegalArgumentException("the key has options or other text before it: remove that");
        }
        StringBuilder base64 = new StringBuilder();
        for (int i = first; i < words.size(); i++) {
            Optional<SshPublicKey> key = decode(base64.append(words.get(i)).toString());
            if (key.isPresent()) {
                if (words.stream().skip(i + 1).anyMatch(FIELDS::containsKey)) {
                    throw new IllegalArgumentException("these are several keys: add one at a time");
                }
                String comment = words.getFirst().startsWith("----")
                        ? COMMENT_HEADER
                                .matcher(text)
                                .results()
                                .map(found -> found.group(1))
                                .findFirst()
                                .orElse("")
                        : String.join(" ", words.subList(i + 1, words.size()));
                return new SshPublicKey(key.get().type, key.get().blob, comment);
            }
        }
        throw new IllegalArgumentException("this is no whole public key (expected: the line in a file such as"
                + " ~/.ssh/id_ed25519.pub, of the type Ed25519, ECDSA or RSA)");
    }

    public static Optional<SshPublicKey> tryParse(String text) {
        try {
            return Optional.of(parse(text));
        } catch (IllegalArgumentException noKey) {
            return Optional.empty();
        }
    }

    private static Optional<SshPublicKey> decode(String base64) {
        byte[] blob;
        try {
            blob = Base64.getDecoder().decode(base64);
        } catch (IllegalArgumentException incomplete) {
            return Optional.empty();
        }
        List<byte[]> fields = new ArrayList<>();
        for (ByteBuffer rest = ByteBuffer.wrap(blob); rest.hasRemaining(); ) {
            int length = rest.remaining() < Integer.BYTES ? -1 : rest.getInt();
            if (length < 0 || length > rest.remaining()) {
                return Optional.empty();
            }
            fields.add(new byte[length]);
            rest.get(fields.getLast());
        }
        String type = fields.isEmpty() ? "" : new String(fields.get(0), StandardCharsets.US_ASCII);
        if (FIELDS.getOrDefault(type, -1) != fields.size()) {
            return Optional.empty();
        }
        int bits = type.equals(RSA) ? new BigInteger(1, fields.get(2)).bitLength() : MIN_RSA_BITS;
        if (bits < MIN_RSA_BITS) {
            throw new IllegalArgumentException("this RSA key has " + bits + " bits (expected: at least " + MIN_RSA_BITS
                    + "): create another with ssh-keygen");
        }
        return Optional.of(new SshPublicKey(type, blob, ""));
    }

    /** Any text, or none. Keys that differ only in it are equal. */
    public String comment() {
        return comment;
    }

    /** As {@code ssh} shows it, such as {@code SHA256:uNiV…}. */
    public String fingerprint() {
        try {
            return "SHA256:"
                    + Base64.getEncoder()
                            .withoutPadding()
                            .encodeToString(MessageDigest.getInstance("SHA-256").digest(blob));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof SshPublicKey that && MessageDigest.isEqual(blob, that.blob);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(blob);
    }

    /** Its type, a space and its Base64. */
    @Override
    public String toString() {
        return type + " " + Base64.getEncoder().encodeToString(blob);
    }
}
