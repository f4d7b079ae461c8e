package io.zitipekko.command.quickstart.company;

import io.zitipekko.actors.tunneler.sandbox.SignalRelay;
import io.zitipekko.transport.system.OperatingSystem;
import java.io.PrintStream;
import java.util.concurrent.CountDownLatch;

/**
 * Turns the signals that end a process into a request to stop. The JVM's own shutdown would stop the nodes in the middle of a step, and exit
 * before their folder is deleted. Thread-safe.
 */
public final class StopSignal implements AutoCloseable {
    private final CountDownLatch received = new CountDownLatch(1);
    private final PrintStream out;
    private volatile int exitCode;
    private volatile boolean closed;

    public StopSignal(PrintStream out) {
        this.out = out;
        handle("INT", 2);
        handle("TERM", 15);
        if (!OperatingSystem.isWindows()) {
            handle("HUP", 1);
        }
    }

    private void handle(String name, int number) {
        SignalRelay.handle(name, () -> {
            exitCode = 128 + number;
            if (closed) {
                System.exit(exitCode);
            }
            out.println("Stopping the sample company.");
            received.countDown();
        });
    }

    boolean hasCome() {
        return received.getCount() == 0;
    }

    void await() throws InterruptedException {
        received.await();
    }

    /** The code with which the JVM would have exited, or 0 without a signal. */
    public int exitCode() {
        return exitCode;
    }

    /** From now on, a signal ends the process at once again. */
    @Override
    public void close() {
        closed = true;
    }
}
