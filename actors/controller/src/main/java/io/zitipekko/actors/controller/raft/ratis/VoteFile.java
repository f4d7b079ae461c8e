package io.zitipekko.actors.controller.raft.ratis;

import io.zitipekko.actors.controller.raft.folder.DurableFile;
import io.zitipekko.actors.controller.raft.folder.StoreFolder;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ratis' file with the newest term and this member's vote in it. Ratis writes it at each election. If the disk is full,
 * Ratis leaves an empty file, and cannot start with it. No change of the model is lost then.
 */
final class VoteFile {
    private static final Logger LOG = LoggerFactory.getLogger(VoteFile.class);
    private static final String TERM = "term";
    private static final String VOTE = "votedFor";

    private VoteFile() {}

    /**
     * Replaces a damaged file. The new term is above each one in which this member may have voted, so it gives no vote
     * twice.
     */
    static void repair(StoreFolder folder) throws IOException {
        Path file = folder.segments().resolve("raft-meta");
        if (!Files.exists(file) || isWhole(Files.readString(file, StandardCharsets.ISO_8859_1))) {
            return;
        }
        long term = folder.marker().newTerm(StoredLog.read(folder.segments()).term());
        DurableFile.replace(file, (TERM + "=" + term + "\n" + VOTE + "=\n").getBytes(StandardCharsets.ISO_8859_1));
        LOG.warn(
                "'{}' was corrupt, for example after an election on a full disk: this controller rejoins"
                        + " elections from term {}. No change is lost.",
                file,
                term);
    }

    private static boolean isWhole(String text) throws IOException {
        Properties values = new Properties();
        try {
            values.load(new StringReader(text));
        } catch (IllegalArgumentException damaged) {
            return false;
        }
        return text.endsWith("\n") && values.getProperty(TERM, "").matches("\\d{1,18}") && values.containsKey(VOTE);
    }
}
