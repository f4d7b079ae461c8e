package io.zitipekko.pki;

import io.zitipekko.transport.system.OperatingSystem;
import io.zitipekko.transport.text.Explanation;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Finds out whether a command of root would replace a file of another user. The new file would belong to root, and the
 * node of that user could not use it.
 */
public final class FileOwner {
    private static final String ROOT = "root";

    private FileOwner() {}

    /** The reason why this user must not replace {@code file}, with the remedy; empty if nothing speaks against it. */
    public static Optional<String> refusal(Path file) {
        return refusal(file, System.getProperty("user.name", ""));
    }

    static Optional<String> refusal(Path file, String user) {
        if (!user.equals(ROOT) || OperatingSystem.isWindows() || !Files.exists(file)) {
            return Optional.empty();
        }
        try {
            String owner = Files.getOwner(file).getName();
            return owner.equals(ROOT)
                    ? Optional.empty()
                    : Optional.of(file + " belongs to the user '" + owner
                            + "', whose node could not use files owned by root: run this command as that user, for"
                            + " example with 'sudo -u " + owner + " …'");
        } catch (IOException e) {
            throw new UncheckedIOException("the owner of " + file + " cannot be read: " + Explanation.of(e), e);
        }
    }
}
