package io.zitipekko.node.controller;

import com.fasterxml.jackson.core.json.JsonWriteFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.zitipekko.actors.controller.fabric.circuit.CircuitUpdate;
import io.zitipekko.actors.controller.fabric.peer.KnownCircuits;
import io.zitipekko.transport.identity.pem.WholeFile;
import io.zitipekko.transport.retry.LogOnce;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.xgress.CircuitId;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the open circuits in the data directory, so that the controller can end and move them after a restart. Each
 * line has a circuit, or the id of one that has ended; the last line about a circuit counts. New lines are added at the
 * end, and the file is written anew when most of its lines are old. After a crash, the circuits of the last seconds are
 * missing.
 */
final class CircuitsFile implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(CircuitsFile.class);
    static final Duration PAUSE = Duration.ofSeconds(5);
    /** Shorter files are not worth writing anew. */
    private static final int FEW_LINES = 1_000;

    private static final String ENDED = "ended";
    /** The time in milliseconds from which on the file has all circuits. */
    private static final String MISSES_BEFORE = "missesBefore";
    /** Without other characters, a line that was cut off by a crash does not make the file unreadable. */
    private static final JsonMapper JSON = JsonMapper.builder()
            .enable(JsonWriteFeature.ESCAPE_NON_ASCII)
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .build();

    private final Path file;
    private final KnownCircuits circuits;
    private final LogOnce retrying = new LogOnce();
    /** The circuits in the file, each with the time of its last change. */
    private Map<CircuitId, Long> written = Map.of();

    private long lines;
    /** Whether the end of the file may be half a line. */
    private boolean damaged = true;

    private CircuitsFile(Path file, KnownCircuits circuits) {
        this.file = file;
        this.circuits = circuits;
    }

    /** Restores the circuits. Blocks. */
    static CircuitsFile open(Path dataDir, KnownCircuits circuits) {
        CircuitsFile opened = new CircuitsFile(file(dataDir), circuits);
        opened.read();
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

    static boolean exists(Path dataDir) {
        return Files.exists(file(dataDir));
    }

    private static Path file(Path dataDir) {
        return dataDir.resolve("circuits.json");
    }

    private void read() {
        if (!Files.exists(file)) {
            return;
        }
        Map<String, CircuitUpdate> known = new HashMap<>();
        try (Stream<String> all = Files.lines(file)) {
            all.forEach(line -> read(line, known));
        } catch (IOException | RuntimeException e) {
            LOG.warn(
                    "{} cannot be read completely, so some open circuits cannot be rerouted or closed: {}",
                    file,
                    Explanation.of(e));
        }
        circuits.restore(known.values());
    }

    private void read(String line, Map<String, CircuitUpdate> known) {
        try {
            JsonNode one = JSON.readTree(line);
            if (one.has(MISSES_BEFORE)) {
                circuits.missBefore(Instant.ofEpochMilli(one.path(MISSES_BEFORE).asLong()));
            } else if (one.has(ENDED)) {
                known.remove(one.path(ENDED).asText());
            } else {
                CircuitUpdate circuit = JSON.treeToValue(one, CircuitUpdate.class);
                known.put(circuit.circuitId().value(), circuit);
            }
        } catch (IOException | RuntimeException e) {
            LOG.debug("a line of the circuits file is unreadable, perhaps because of a crash: {}", Explanation.of(e));
        }
    }

    synchronized void write() {
        if (FabricFiles.lacksFolder(file)) {
            return;
        }
        Map<CircuitId, Long> now = circuits.changes();
        Set<CircuitId> ended = new HashSet<>(written.keySet());
        ended.removeAll(now.keySet());
        Set<CircuitId> changed = new HashSet<>();
        now.forEach((id, at) -> {
            if (!at.equals(written.get(id))) {
                changed.add(id);
            }
        });
        if (!damaged && ended.isEmpty() && changed.isEmpty()) {
            return;
        }
        boolean anew = damaged || lines + changed.size() + ended.size() > FEW_LINES + 2L * now.size();
        try {
            if (anew) {
                WholeFile.replace(file, out -> {
                    Optional<Instant> missesBefore = circuits.missesBefore();
                    if (missesBefore.isPresent()) {
                        writeLine(out, Map.of(MISSES_BEFORE, missesBefore.get().toEpochMilli()));
                    }
                    writeCircuits(out, now.keySet());
                });
                lines = now.size();
            } else {
                damaged = true;
                try (Writer out = Files.newBufferedWriter(file, StandardOpenOption.APPEND)) {
                    writeCircuits(out, changed);
                    for (CircuitId id : ended) {
                        writeLine(out, Map.of(ENDED, id.value()));
                    }
                }
                lines += changed.size() + ended.size();
            }
            damaged = false;
            written = now;
            if (retrying.clear()) {
                LOG.info("{} is writable again", file);
            }
        } catch (IOException | RuntimeException e) {
            retrying.log(LOG::warn, file + " cannot be written, retrying: " + Explanation.of(e));
        }
    }

    private void writeCircuits(Writer out, Set<CircuitId> ids) throws IOException {
        for (CircuitId id : ids) {
            Optional<CircuitUpdate> circuit = circuits.get(id);
            if (circuit.isPresent()) {
                writeLine(out, circuit.get());
            }
        }
    }

    private static void writeLine(Writer out, Object one) throws IOException {
        out.write(JSON.writeValueAsString(one));
        out.write('\n');
    }

    /** Writes the last changes. Blocks. */
    @Override
    public void close() {
        write();
    }
}
