package io.zitipekko.command.training;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** What one process of the training tells the others. Each is a file in their common working directory. */
enum Milestone {
    /** The nodes have their config files. Its text is the controller's address. */
    CONFIGURED,
    /** The administrator exists. */
    INITIALIZED,
    ROUTERS_ENROLLED,
    /** The routers are linked, and the identities may dial and bind. Its text is the port of the routers' service. */
    READY,
    COMMANDS_DONE,
    TRAFFIC_DONE,
    RESTARTED,
    /** The restarted controller has answered. */
    VERIFIED;

    /** A busy machine needs minutes. */
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    void reach() throws IOException {
        reach("");
    }

    void reach(String text) throws IOException {
        Files.move(Files.writeString(Path.of(name() + ".part"), text), Path.of(name()), StandardCopyOption.ATOMIC_MOVE);
    }

    boolean isReached() {
        return Files.exists(Path.of(name()));
    }

    /** Blocks until it is reached, and returns its text. */
    String await() throws IOException, InterruptedException {
        until(name(), this::isReached);
        return Files.readString(Path.of(name()));
    }

    static void until(String what, BooleanSupplier condition) throws InterruptedException {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - deadline > 0) {
                throw new IllegalStateException("timed out waiting for " + what);
            }
            TimeUnit.MILLISECONDS.sleep(40);
        }
    }
}
