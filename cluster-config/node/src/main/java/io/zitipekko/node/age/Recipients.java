package io.zitipekko.node.age;

import com.exceptionfactory.jagged.RecipientStanzaWriter;
import com.exceptionfactory.jagged.framework.stream.StandardEncryptingChannelFactory;
import com.exceptionfactory.jagged.x25519.X25519RecipientStanzaWriterFactory;
import io.zitipekko.node.NodeException;
import io.zitipekko.transport.text.Explanation;
import java.io.IOException;
import java.nio.channels.WritableByteChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;

/** The public keys to which a file is encrypted. The private key of any of them opens it. */
public final class Recipients {
    private final List<RecipientStanzaWriter> keys;

    private Recipients(List<RecipientStanzaWriter> keys) {
        this.keys = keys;
    }

    /**
     * Blocks.
     *
     * @param keysOrFiles each a public key, or the name of a file with such keys
     * @throws NodeException if one is neither
     */
    public static Recipients of(List<String> keysOrFiles) {
        List<RecipientStanzaWriter> keys = new ArrayList<>();
        for (String given : keysOrFiles) {
            boolean key = KeyLines.has(given, KeyLines.PRIVATE)
                    || given.isBlank()
                    || (given.matches("(?is)\\s*(age1[^./]*|ssh-\\S+ .*)") && !Files.exists(Path.of(given)));
            keys.addAll(key ? parse("the recipient", given) : parse(given, KeyLines.read(Path.of(given))));
        }
        if (keys.isEmpty() || keys.size() > KeyLines.MAX_KEYS) {
            throw new NodeException(keys.size() + " recipients (expected: 1 to " + KeyLines.MAX_KEYS + ")");
        }
        return new Recipients(keys);
    }

    static List<RecipientStanzaWriter> parse(String source, String text) {
        if (KeyLines.has(text, KeyLines.PRIVATE)) {
            throw new NodeException(source + " holds a private key, which belongs on another machine: pass its public"
                    + " key, which 'age-keygen -y FILE' prints");
        }
        return KeyLines.parse(
                source, text, KeyLines.PUBLIC, X25519RecipientStanzaWriterFactory::newRecipientStanzaWriter);
    }

    /** Closing the result writes the last chunk, and closes {@code file}. */
    public WritableByteChannel encrypting(WritableByteChannel file) throws IOException {
        try {
            return new StandardEncryptingChannelFactory().newEncryptingChannel(file, keys);
        } catch (GeneralSecurityException e) {
            throw new IOException("a recipient's key is unusable: " + Explanation.of(e), e);
        }
    }
}
