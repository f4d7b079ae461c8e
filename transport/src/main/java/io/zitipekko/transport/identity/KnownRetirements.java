package io.zitipekko.transport.identity;

import io.zitipekko.transport.identity.pem.WholeFile;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.text.SavedText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/**
 * The {@link Retirements} that one node or client has learned. All its {@link TrustAnchors} share this object, so a change
 * counts for the next handshake. Thread-safe.
 */
public final class KnownRetirements {
    private final Set<Runnable> listeners = ConcurrentHashMap.newKeySet();
    private volatile Retirements current = Retirements.NONE;

    /** The same object until the list changes, so that a cache can compare it cheaply. */
    public Retirements get() {
        return current;
    }

    /**
     * Takes a controller's list. Keys are only added, so that no lagging or restored controller brings one back. The
     * routers are replaced, because their entries expire, and a restored backup may have the router again.
     */
    public void learn(Retirements told) {
        synchronized (this) {
            // The new keys come first, so that a list that a stolen controller has filled keeps none of them out.
            List<String> keys = Stream.concat(
                            told.keys().stream(), current.keys().stream().sorted())
                    .distinct()
                    .limit(Retirements.MAX_KEYS)
                    .toList();
            Retirements next = new Retirements(keys, told.routers());
            if (next.equals(current)) {
                return;
            }
            current = next;
        }
        listeners.forEach(Runnable::run);
    }

    /**
     * Runs {@code listener} after each change, on the thread that has learned it.
     *
     * @return removes the listener
     */
    public Runnable onChange(Runnable listener) {
        listeners.add(listener);
        return () -> listeners.remove(listener);
    }

    /**
     * Learns the list in a file, and saves each later change there. The file exists only once something is retired. Blocks.
     *
     * @param disk writes the file
     * @throws IOException if the file exists and is unusable. Going on without it would trust the retired keys again
     */
    public void keepIn(Path file, Executor disk) throws IOException {
        if (Files.exists(file)) {
            try {
                learn(Retirements.parse(SavedText.read(file, Retirements.MAX_BYTES)));
            } catch (IOException | IllegalArgumentException e) {
                throw new IOException(
                        "the retired keys in " + file + " cannot be read: " + Explanation.of(e)
                                + ". Repair the file, or delete it to get the list from a controller again",
                        e);
            }
        }
        Object writing = new Object();
        onChange(() -> disk.execute(() -> {
            synchronized (writing) {
                save(file);
            }
        }));
    }

    private void save(Path file) {
        try {
            WholeFile.replace(file, current.text(), PosixFilePermissions.fromString("rw-r--r--"));
        } catch (IOException e) {
            LoggerFactory.getLogger(KnownRetirements.class)
                    .warn(
                            "{} cannot be written, so after a restart the retired keys are trusted until a controller"
                                    + " answers: {}",
                            file,
                            Explanation.of(e));
        }
    }
}
