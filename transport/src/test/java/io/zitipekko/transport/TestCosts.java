package io.zitipekko.transport;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Locale;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Appends each class's wall and CPU seconds to {@code target/test-costs.tsv}. JUnit finds this class by itself. The CPU
 * time is that of the JVM and of the child processes that have ended, so classes that overlap in one JVM count each
 * other's.
 */
public final class TestCosts implements BeforeAllCallback, AfterAllCallback {
    private static final ExtensionContext.Namespace STORE = ExtensionContext.Namespace.create(TestCosts.class);
    private static final Path STAT = Path.of("/proc/self/stat");
    private static final Path FILE = Path.of("target", "test-costs.tsv");

    private record Reading(long nanoTime, Duration cpu) {
        static Reading now() throws IOException {
            Duration own = ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO);
            return new Reading(System.nanoTime(), own.plus(ofChildren()));
        }

        /** Only Linux tells it: cutime and cstime, in hundredths of a second. */
        private static Duration ofChildren() throws IOException {
            if (!Files.exists(STAT)) {
                return Duration.ZERO;
            }
            String stat = Files.readString(STAT);
            String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ");
            return Duration.ofMillis(10 * (Long.parseLong(fields[13]) + Long.parseLong(fields[14])));
        }
    }

    @Override
    public void beforeAll(ExtensionContext context) throws IOException {
        context.getStore(STORE).put(context.getUniqueId(), Reading.now());
    }

    @Override
    public void afterAll(ExtensionContext context) throws IOException {
        Reading start = context.getStore(STORE).remove(context.getUniqueId(), Reading.class);
        if (start == null || context.getRequiredTestClass().getEnclosingClass() != null) {
            return;
        }
        Reading end = Reading.now();
        String line = String.format(
                Locale.ROOT,
                "%.1f\t%.1f\t%s%n",
                (end.nanoTime - start.nanoTime) / 1e9,
                end.cpu.minus(start.cpu).toMillis() / 1e3,
                context.getRequiredTestClass().getName());
        Files.createDirectories(FILE.getParent());
        Files.writeString(FILE, line, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }
}
