package io.zitipekko.local;

import io.zitipekko.node.NodeException;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/** Waits for what sends no notice. */
public final class Polling {
    private Polling() {}

    public static void until(String what, Duration patience, BooleanSupplier condition) {
        long deadline = System.nanoTime() + patience.toNanos();
        Object never = new Object();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() > deadline) {
                throw new NodeException("gave up waiting until " + what + " (" + patience.toSeconds() + " s)");
            }
            synchronized (never) {
                try {
                    never.wait(10);
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                    throw new NodeException("interrupted while waiting until " + what, e);
                }
            }
        }
    }
}
