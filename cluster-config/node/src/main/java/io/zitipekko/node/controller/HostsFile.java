package io.zitipekko.node.controller;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.zitipekko.actors.controller.fabric.peer.FabricUpdate;
import io.zitipekko.actors.controller.fabric.peer.KnownHosts;
import io.zitipekko.actors.controller.fabric.peer.TerminatorUpdate;
import io.zitipekko.transport.identity.pem.WholeFile;
import io.zitipekko.transport.retry.LogOnce;
import io.zitipekko.transport.text.Explanation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the hosts, the quiesced routers and the changed links in the data directory, one in each line, so that dials work at
 * once after a restart.
 * A file that is lost or old costs only some seconds, because routers announce their hosts again.
 */
final class HostsFile implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(HostsFile.class);
    static final Duration PAUSE = Duration.ofSeconds(10);
    /** With more hosts, writing them again and again would cost more than the seconds that it saves. */
    private static final int MAX_COUNT = 20_000;

    private static final long UNKNOWN = -1;
    private static final ObjectMapper JSON =
            new ObjectMapper().configure(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES, false);

    private final Path file;
    private final KnownHosts hosts;
    private final LogOnce retrying = new LogOnce();
    private long written;

    private HostsFile(Path file, KnownHosts hosts) {
        this.file = file;
        this.hosts = hosts;
        this.written = Files.exists(file) ? UNKNOWN : 0;
    }

    /** Restores the hosts. Blocks. */
    static HostsFile open(Path dataDir, KnownHosts hosts) {
        HostsFile opened = new HostsFile(file(dataDir), hosts);
        opened.read();
        // Without those that have lost their right meanwhile: a later start could not tell any more.
        opened.write();
        return opened;
    }

    /** Removes the file. Blocks. */
    static void forget(Path dataDir) {
        try {
            Files.deleteIfExists(file(dataDir));
        } catch (IOException e) {
            LOG.warn("{} cannot be deleted: {}", file(dataDir), Explanation.of(e));
        }
    }

    private static Path file(Path dataDir) {
        return dataDir.resolve("hosts.json");
    }

    private void read() {
        List<TerminatorUpdate> known = new ArrayList<>();
        List<FabricUpdate.Quiesced> quiesced = new ArrayList<>();
        List<FabricUpdate.ChangedLink> links = new ArrayList<>();
        if (Files.exists(file)) {
            try (Stream<String> lines = Files.lines(file)) {
                for (String line : (Iterable<String>) lines::iterator) {
                    JsonNode one = JSON.readTree(line);
                    if (one.has("on")) {
                        quiesced.add(JSON.treeToValue(one, FabricUpdate.Quiesced.class));
                    } else if (one.has("down")) {
                        links.add(JSON.treeToValue(one, FabricUpdate.ChangedLink.class));
                    } else {
                        known.add(JSON.treeToValue(one, TerminatorUpdate.class));
                    }
                }
            } catch (IOException | RuntimeException e) {
                LOG.warn(
                        "{} cannot be read, so hosted terminators are unknown until routers announce them: {}",
                        file,
                        Explanation.of(e));
            }
        }
        hosts.restore(known);
        hosts.quiesce(quiesced);
        hosts.change(links);
    }

    synchronized void write() {
        long now = hosts.state();
        if (now == written || FabricFiles.lacksFolder(file)) {
            return;
        }
        try {
            List<TerminatorUpdate> known = hosts.count() > MAX_COUNT ? List.of() : hosts.all();
            WholeFile.replace(file, out -> {
                for (FabricUpdate.Quiesced router : hosts.quiesced()) {
                    out.write(line(router));
                    out.write('\n');
                }
                for (FabricUpdate.ChangedLink link : hosts.links()) {
                    out.write(line(link));
                    out.write('\n');
                }
                for (TerminatorUpdate host : known) {
                    out.write(line(host));
                    out.write('\n');
                }
            });
            written = now;
            if (retrying.clear()) {
                LOG.info("{} is writable again", file);
            }
        } catch (IOException | RuntimeException e) {
            retrying.log(LOG::warn, file + " cannot be written, retrying: " + Explanation.of(e));
        }
    }

    private static String line(Object one) throws JsonProcessingException {
        return JSON.writeValueAsString(one);
    }

    /** Writes the last changes. Blocks. */
    @Override
    public void close() {
        write();
    }
}
