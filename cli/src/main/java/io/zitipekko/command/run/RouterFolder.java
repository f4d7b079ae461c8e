package io.zitipekko.command.run;

import io.zitipekko.transport.text.SavedText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The folder in which {@code up} and {@code server} keep a router's key and certificates. Enrolling again replaces them. */
public record RouterFolder(Path path) {
    private static final int MAX_BYTES = 16 << 20;

    /** The first of the files that is empty, or ends within a PEM block. */
    public Optional<Path> damagedFile() throws IOException {
        for (String name : List.of("key", "client.cert", "server.cert", "ca")) {
            if (isDamaged(name)) {
                return Optional.of(path.resolve(name));
            }
        }
        return Optional.empty();
    }

    public boolean isDamaged(String name) throws IOException {
        Path file = path.resolve(name);
        if (!Files.isRegularFile(file)) {
            return false;
        }
        // Some file systems leave zeros where the data was lost.
        String text = SavedText.readAscii(file, MAX_BYTES).replace('\0', ' ');
        return text.isBlank() || text.lastIndexOf("-----BEGIN") > text.lastIndexOf("-----END");
    }

    /** An enrollment keeps the key that it finds. */
    public void discardDamagedKey() throws IOException {
        if (isDamaged("key")) {
            Files.delete(path.resolve("key"));
        }
    }
}
