package io.zitipekko.node.controller;

import io.zitipekko.config.ConfigPaths;
import io.zitipekko.transport.pkcs11.Pkcs11Exception;
import io.zitipekko.transport.pkcs11.Pkcs11Url;
import io.zitipekko.transport.text.SavedText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/** Names the keys that a backup cannot hold, because they are in PKCS #11 tokens. */
final class TokenKeys {
    private static final int MAX_BYTES = 8 << 10;

    private TokenKeys() {}

    /** One warning for each key that these config files name, or whose URL is in one of these files. */
    static List<String> warnings(Collection<Path> configFiles, Collection<Path> files) {
        return Stream.concat(
                        configFiles.stream().flatMap(file -> ConfigPaths.values(file).stream()),
                        files.stream().flatMap(TokenKeys::text))
                .filter(Pkcs11Url::is)
                .map(TokenKeys::name)
                .distinct()
                .sorted()
                .map(url -> "the key at " + url + " is not in the backup, only its URL with any PIN that is written"
                        + " there: a restored network needs that token, so back it up with its own tool")
                .toList();
    }

    private static Stream<String> text(Path file) {
        try {
            return Files.size(file) > MAX_BYTES ? Stream.empty() : Stream.of(SavedText.readAscii(file, MAX_BYTES));
        } catch (IOException unreadable) {
            // Writing the archive reports it.
            return Stream.empty();
        }
    }

    private static String name(String url) {
        try {
            return Pkcs11Url.parse(url).toString();
        } catch (Pkcs11Exception malformed) {
            return "an invalid PKCS #11 URL";
        }
    }
}
