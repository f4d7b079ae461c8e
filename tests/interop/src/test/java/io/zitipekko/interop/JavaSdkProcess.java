package io.zitipekko.interop;

import static org.awaitility.Awaitility.await;

import io.zitipekko.overlay.Running;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.awaitility.core.ConditionTimeoutException;

/** A JVM of its own with OpenZiti's Java SDK as its authors ship it, running the driver of {@code tests/java-sdk-driver}. */
final class JavaSdkProcess implements AutoCloseable {
    private static final Path DRIVER = Path.of("..", "java-sdk-driver", "target");

    private final Process process;
    private final List<String> lines = new CopyOnWriteArrayList<>();

    private final Thread reader;

    private JavaSdkProcess(Process process, String command) {
        this.process = process;
        this.reader = new Thread(this::read, "java-sdk-" + command);
        reader.setDaemon(true);
    }

    /** The SDK cannot load its libsodium from a jar whose path has a blank, as that of the clone may. */
    private static final class Sdk {
        static final Path FOLDER = copy();

        private static Path copy() {
            try (Stream<Path> jars = Files.list(DRIVER.resolve("sdk"))) {
                Path folder = Files.createTempDirectory("ziti-pekko-java-sdk-");
                folder.toFile().deleteOnExit();
                for (Path jar : jars.toList()) {
                    Files.copy(jar, folder.resolve(jar.getFileName())).toFile().deleteOnExit();
                }
                return folder;
            } catch (IOException e) {
                throw new UncheckedIOException("cannot copy OpenZiti's Java SDK", e);
            }
        }
    }

    /** Starts the driver with one of its commands. */
    static JavaSdkProcess start(String... command) {
        if (!Files.isDirectory(DRIVER.resolve("sdk"))) {
            throw new IllegalStateException(DRIVER.toAbsolutePath().normalize()
                    + " has no 'sdk' folder: build tests/java-sdk-driver first (mvn -pl tests/interop -am …)");
        }
        List<String> line = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "--add-opens",
                "java.base/java.net=ALL-UNNAMED",
                "-Xmx256m",
                "-XX:+UseSerialGC",
                "-cp",
                DRIVER.resolve("classes") + File.pathSeparator + Sdk.FOLDER + File.separator + "*",
                "io.zitipekko.interop.driver.JavaSdkDriver"));
        // The second compiler pays off only for a host, and for a client with ten megabytes or more.
        if (!command[0].equals("host") && Stream.of(command).noneMatch(word -> word.matches("\\d{8,}"))) {
            line.add(1, "-XX:TieredStopAtLevel=1");
        }
        line.addAll(List.of(command));
        try {
            JavaSdkProcess started = new JavaSdkProcess(
                    new ProcessBuilder(line).redirectErrorStream(true).start(), command[0]);
            started.reader.start();
            return started;
        } catch (IOException e) {
            throw new UncheckedIOException("cannot start " + line.get(0), e);
        }
    }

    private void read() {
        try (BufferedReader out = process.inputReader()) {
            for (String line = out.readLine(); line != null; line = out.readLine()) {
                lines.add(line);
            }
        } catch (IOException e) {
            lines.add("(reading its output ended: " + e.getMessage() + ")");
        }
    }

    /** Waits for a line that starts so, and returns it. Fails with everything it said when it ends or is too slow. */
    String awaitLine(String prefix, Duration patience) {
        return awaitLines(prefix, 1, patience).get(0);
    }

    /** Waits for so many lines that start so. */
    List<String> awaitLines(String prefix, int count, Duration patience) {
        try {
            await().atMost(patience)
                    .pollInterval(Duration.ofMillis(50))
                    .until(() -> lines(prefix).size() >= count || !process.isAlive());
        } catch (ConditionTimeoutException e) {
            throw new AssertionError("the Java SDK printed too few lines '" + prefix + "'; it said:\n" + output(), e);
        }
        if (!process.isAlive()) {
            awaitRest();
        }
        List<String> found = lines(prefix);
        if (found.size() < count) {
            throw new AssertionError("the Java SDK ended (code " + process.exitValue() + ") after " + found.size()
                    + " of " + count + " lines '" + prefix + "'; it said:\n" + String.join("\n", lines));
        }
        return found;
    }

    private void awaitRest() {
        try {
            reader.join(5_000);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted while reading the Java SDK's output", e);
        }
    }

    /** Stops the process for the time of {@code meanwhile}, as a long pause of its JVM does. */
    void whileFrozen(Runnable meanwhile) {
        Running.signal(process.toHandle(), "STOP");
        try {
            meanwhile.run();
        } finally {
            Running.signal(process.toHandle(), "CONT");
        }
    }

    List<String> lines(String prefix) {
        return lines.stream().filter(l -> l.startsWith(prefix)).toList();
    }

    /** Everything it said so far. */
    String output() {
        return String.join("\n", lines);
    }

    /** Types a line. */
    void type(String line) {
        try {
            process.outputWriter().write(line + "\n");
            process.outputWriter().flush();
        } catch (IOException e) {
            throw new UncheckedIOException("the Java SDK's process takes no input", e);
        }
    }

    @Override
    public void close() {
        process.destroyForcibly();
    }
}
