package io.zitipekko.transport.system;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.stream.Stream;
import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.LauncherSessionListener;

/** Hides the tunneler and the server of whoever runs the tests from the commands in this JVM. JUnit finds this class by itself. */
public final class EmptyInstallation implements LauncherSessionListener {
    @Override
    public void launcherSessionOpened(LauncherSession session) {
        if (System.getProperty(InstalledFiles.ROOT) != null) {
            return;
        }
        try {
            Path root = Files.createTempDirectory("root");
            System.setProperty(InstalledFiles.ROOT, root.toString());
            // Surefire opens many sessions in one JVM, and constants keep the first root.
            Runtime.getRuntime().addShutdownHook(new Thread(() -> delete(root)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void delete(Path root) {
        try (Stream<Path> files = Files.walk(root)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
