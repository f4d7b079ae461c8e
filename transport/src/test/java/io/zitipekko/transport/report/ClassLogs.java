package io.zitipekko.transport.report;

import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/**
 * Gives each test class a file for what it prints and logs. A thread belongs to the class that has started it. A thread
 * that outlives its class, such as one of a shared pool, writes to the files of all classes that run. No byte is lost,
 * because CI searches these files for secrets. Thread-safe.
 */
final class ClassLogs extends OutputStream {
    static final String BETWEEN_CLASSES = "between-classes";

    private final Path folder;
    private final OutputStream copy;
    private final InheritableThreadLocal<String> owner = new InheritableThreadLocal<>();
    private final Map<String, OutputStream> running = new HashMap<>();

    /** @param copy gets everything too */
    ClassLogs(Path folder, OutputStream copy) {
        this.folder = folder;
        this.copy = copy;
    }

    Path file(String testClass) {
        return folder.resolve(testClass + ".log");
    }

    synchronized void begin(String testClass) {
        running.put(testClass, open(testClass));
        enter(testClass);
    }

    /** The calling thread, and those that it starts, work for this class from now on. */
    void enter(String testClass) {
        owner.set(testClass);
    }

    synchronized void end(String testClass) throws IOException {
        running.remove(testClass).close();
    }

    /** An interrupt would close the streams of {@code Files}. */
    private OutputStream open(String name) {
        try {
            return new FileOutputStream(file(name).toFile(), true);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void write(int value) throws IOException {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public synchronized void write(byte[] bytes, int offset, int length) throws IOException {
        copy.write(bytes, offset, length);
        OutputStream own = running.get(owner.get());
        if (own != null) {
            own.write(bytes, offset, length);
        } else if (running.isEmpty()) {
            try (OutputStream rest = open(BETWEEN_CLASSES)) {
                rest.write(bytes, offset, length);
            }
        } else {
            for (OutputStream each : running.values()) {
                each.write(bytes, offset, length);
            }
        }
    }
}
