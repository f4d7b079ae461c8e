package io.zitipekko.config.section;

import io.zitipekko.transport.system.OperatingSystem;
import java.util.Optional;
import java.util.regex.Pattern;

/** Recognizes what other programs take for a remote place or a home directory, and a node for the name of a local folder. */
final class LocalPath {
    private static final Pattern HOME = Pattern.compile("~|%\\w+%");
    /** A URL, or a place as scp, NFS and rclone write it. One letter is a drive. */
    private static final Pattern REMOTE = Pattern.compile("[^/\\\\:]{2,}:");

    private static final Pattern OF_WINDOWS = Pattern.compile("[A-Za-z]:[/\\\\]|\\\\\\\\|//[^/]");

    private static final Pattern SEVERAL = Pattern.compile("[,;] *[/~]| /");

    /** Former releases took the path as typed, and may have put data there. */
    private static final String LITERAL = ". If a local folder of this name has the data already, put ./ before it";

    private LocalPath() {}

    /** The rest of a sentence about the path; empty for a plain one. */
    static Optional<String> doubt(String path) {
        if (HOME.matcher(path).lookingAt()) {
            return Optional.of("is not expanded to a home directory: write the full path" + LITERAL);
        }
        if (REMOTE.matcher(path).lookingAt()
                || !OperatingSystem.isWindows() && OF_WINDOWS.matcher(path).lookingAt()) {
            return Optional.of(
                    "is not a path on this machine: mount that place, and write the path of its folder" + LITERAL);
        }
        return SEVERAL.matcher(path).find()
                ? Optional.of("looks like several paths: keep one of them")
                : Optional.empty();
    }
}
