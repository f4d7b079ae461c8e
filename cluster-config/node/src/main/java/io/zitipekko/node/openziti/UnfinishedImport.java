package io.zitipekko.node.openziti;

import io.zitipekko.actors.controller.raft.folder.DurableFile;
import io.zitipekko.node.NodeException;
import io.zitipekko.transport.text.Explanation;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A file in the data directory, from the first imported entity to the last. A part of a model must not serve: second factors
 * come after the passwords, and revocations last.
 */
public final class UnfinishedImport {
    static final String FILE = "import.unfinished";

    private final Path folder;

    /** @param folder data directory of the controller */
    UnfinishedImport(Path folder) {
        this.folder = folder;
    }

    /** The reason for which the controller with this data directory must not start; empty when there is none. */
    public static Optional<NodeException> refusal(Path folder) {
        return Files.exists(folder.resolve(FILE))
                ? Optional.of(new NodeException("the import of an OpenZiti controller into data directory '" + folder
                        + "' was interrupted, so the model is incomplete: remove lock, network, raft and " + FILE
                        + " from that folder, and run the import again"))
                : Optional.empty();
    }

    void begin() {
        try {
            DurableFile.replace(
                    folder.resolve(FILE),
                    "The import into this folder is not finished.\n".getBytes(StandardCharsets.UTF_8));
            DurableFile.sync(folder);
        } catch (IOException e) {
            throw new NodeException(
                    "data directory '" + folder + "' cannot be written (" + Explanation.of(e)
                            + "): nothing was imported",
                    e);
        }
    }

    void end() {
        try {
            Files.delete(folder.resolve(FILE));
        } catch (IOException e) {
            throw new NodeException(
                    "the import is complete, but '" + folder.resolve(FILE) + "' cannot be deleted (" + Explanation.of(e)
                            + "): delete this file, then start the controller",
                    e);
        }
    }
}
