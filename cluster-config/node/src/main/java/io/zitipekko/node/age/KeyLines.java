package io.zitipekko.node.age;

import io.zitipekko.node.NodeException;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.text.SavedText;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/** The keys in a text, one in each line. Any line may be a secret, so no message quotes one. */
final class KeyLines {
    static final String PUBLIC = "age1";
    static final String PRIVATE = "AGE-SECRET-KEY-1";
    /** The library reads a header of at most 64 KiB, and each private key is tried with each recipient. */
    static final int MAX_KEYS = 100;

    private static final int MAX_BYTES = 64 << 10;
    /** The label is that of {@code age-keygen}'s output on the terminal. */
    private static final Pattern AROUND = Pattern.compile("(?i)^public key:|#.*|[\\s\\p{Z}\\p{Cf}\"']");

    /** Makes the library's form of a key. */
    interface Decoder<K> {
        K decode(String key) throws GeneralSecurityException;
    }

    private KeyLines() {}

    static String read(Path file) {
        try {
            return SavedText.readAscii(file, MAX_BYTES);
        } catch (IOException e) {
            throw new NodeException("the key file " + file + " cannot be read: " + Explanation.of(e), e);
        }
    }

    static boolean has(String text, String prefix) {
        return text.toUpperCase(Locale.ROOT).contains(prefix.toUpperCase(Locale.ROOT));
    }

    /**
     * @param source names the text in messages
     * @param prefix of the wanted keys. Among private keys, public ones are skipped
     */
    static <K> List<K> parse(String source, String text, String prefix, Decoder<K> decoder) {
        boolean secret = prefix.equals(PRIVATE);
        String kind = (secret ? "private" : "public") + " key";
        String expected = " (expected: " + prefix + "..., from age-keygen)";
        List<String> lines = text.lines().toList();
        List<K> keys = new ArrayList<>();
        for (int i = 0; i < lines.size(); i++) {
            String line = AROUND.matcher(lines.get(i).strip()).replaceAll("").toLowerCase(Locale.ROOT);
            if (line.isEmpty() || (secret && line.startsWith(PUBLIC))) {
                continue;
            }
            String place = lines.size() == 1 ? source : "line " + (i + 1) + " of " + source;
            String key = secret ? line.toUpperCase(Locale.ROOT) : line;
            // The separator of Bech32 is the last '1'.
            if (!key.startsWith(prefix) || key.lastIndexOf('1') >= prefix.length()) {
                throw new NodeException(place + " is not an X25519 " + kind + " of age" + expected
                        + ". SSH keys, plugins and other types are not supported");
            }
            if (keys.size() == MAX_KEYS) {
                throw new NodeException(source + " has more than " + MAX_KEYS + " keys");
            }
            try {
                keys.add(decoder.decode(key));
            } catch (GeneralSecurityException | IllegalArgumentException quotesTheKey) {
                throw new NodeException(place + " is an incomplete or mistyped " + kind + ": copy it again");
            }
        }
        if (keys.isEmpty()) {
            throw new NodeException(source + " has no " + kind + expected);
        }
        return keys;
    }
}
