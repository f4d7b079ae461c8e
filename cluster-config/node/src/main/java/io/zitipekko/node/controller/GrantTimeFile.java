package io.zitipekko.node.controller;

import io.zitipekko.actors.controller.cleanup.GrantClock;
import io.zitipekko.transport.identity.pem.WholeFile;
import io.zitipekko.transport.retry.LogOnce;
import io.zitipekko.transport.text.Explanation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the time of the grants in the data directory while there are any. Otherwise a controller that starts with a clock that
 * is behind would give them more time.
 */
final class GrantTimeFile implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(GrantTimeFile.class);
    static final Duration PAUSE = Duration.ofSeconds(5);

    private final Path file;
    private final GrantClock grants;
    private final LogOnce retrying = new LogOnce();

    private GrantTimeFile(Path file, GrantClock grants) {
        this.file = file;
        this.grants = grants;
    }

    /** Blocks. */
    static GrantTimeFile open(Path dataDir, GrantClock grants) {
        GrantTimeFile opened = new GrantTimeFile(dataDir.resolve("grant-time"), grants);
        opened.read();
        return opened;
    }

    private void read() {
        try {
            if (Files.exists(file)) {
                grants.notBefore(Instant.parse(Files.readString(file).strip()));
            }
        } catch (IOException | RuntimeException e) {
            LOG.warn("{} cannot be read, so grants end by this machine's clock: {}", file, Explanation.of(e));
        }
    }

    synchronized void write() {
        if (FabricFiles.lacksFolder(file)) {
            return;
        }
        try {
            Optional<Instant> time = grants.time();
            if (time.isPresent()) {
                WholeFile.replace(file, out -> out.write(time.get() + "\n"));
            } else {
                Files.deleteIfExists(file);
            }
            retrying.clear();
        } catch (IOException | RuntimeException e) {
            retrying.log(LOG::warn, file + " cannot be written, retrying: " + Explanation.of(e));
        }
    }

    /** Writes the time once more. Blocks. */
    @Override
    public void close() {
        write();
    }
}
