package io.zitipekko.node.controller;

import io.zitipekko.node.NodeException;
import io.zitipekko.pki.FileOwner;
import java.nio.file.Files;
import java.nio.file.Path;

/** Checks the data directory before a command changes the data of a stopped controller. */
final class DataFolder {
    private DataFolder() {}

    /** @throws NodeException when the controller belongs to another user than root, and root runs the command */
    static void requireOwn(Path data) {
        // The controller made this file.
        FileOwner.refusal(data.resolve("network")).ifPresent(reason -> {
            throw new NodeException(reason);
        });
    }

    /** @throws NodeException when there is no data. It is often a command in the wrong folder */
    static void requireData(Path data) {
        if (!Files.isDirectory(data)) {
            throw new NodeException("there is no data directory " + data.toAbsolutePath()
                    + ": run this command from the controller's working directory");
        }
    }
}
