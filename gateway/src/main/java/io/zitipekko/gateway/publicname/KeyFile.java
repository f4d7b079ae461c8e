package io.zitipekko.gateway.publicname;

import io.zitipekko.transport.identity.pem.Pem;
import io.zitipekko.transport.pki.KeyPairs;
import io.zitipekko.transport.text.SavedText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.util.List;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The text of a file in {@code acme/} that has a private key. Its last line names the generation in which the key was made, so
 * that every controller can tell a replaced key. Generation zero has no such line, like the files of 0.4.0.
 */
final class KeyFile {
    private static final Pattern GENERATION = Pattern.compile("(?m)^Generation: (\\d{1,18})$");
    private static final int MAX_BYTES = 1 << 20;

    private KeyFile() {}

    static String text(String pem, long generation) {
        return generation == 0 ? pem : pem + "Generation: " + generation + "\n";
    }

    static long generation(String text) {
        Matcher line = GENERATION.matcher(text);
        return line.find() ? Long.parseLong(line.group(1)) : 0;
    }

    static String read(Path file) throws IOException {
        return SavedText.readAscii(file, MAX_BYTES);
    }

    /** The same for all texts with this key. */
    static String name(String text, String suffix) {
        return UUID.nameUUIDFromBytes(keys(text).getPublic().getEncoded()) + suffix;
    }

    /** @throws InvalidIdentityException if the text has no key */
    static KeyPair keys(String text) {
        return KeyPairs.of(Pem.privateKey(text));
    }

    /** Empty if there is no such folder. */
    static List<Path> in(Path folder, String suffix) throws IOException {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> file.toString().endsWith(suffix))
                    .sorted()
                    .toList();
        }
    }
}
