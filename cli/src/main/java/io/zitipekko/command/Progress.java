package io.zitipekko.command;

import io.zitipekko.terminal.Invocation;
import io.zitipekko.terminal.TerminalText;
import io.zitipekko.transport.system.OperatingSystem;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * One line on the terminal that shows how far long work has come. It appears after half a second, and is erased at the end. Nothing is shown
 * if output goes to a pipe or a file. Thread-safe.
 *
 * <pre>
 *   try (Progress progress = Progress.of("deleting")) {
 *       progress.count(done, total);
 *       progress.println("deleted alice");
 *   }
 * </pre>
 */
public final class Progress implements AutoCloseable {
    private static final long QUIET_MILLIS = 500;
    private static final long REDRAW_MILLIS = 200;
    private static final int BAR = 20;
    private static final String ERASE = "\r\033[K";

    /** A wrapped line could not be erased. The cursor returns, so that a log line overwrites this one. */
    private static final String UNWRAPPED = ERASE + "\033[?7l%s\033[?7h\r";

    private final PrintStream terminal;
    private String work;
    private long done;
    private long total;
    private boolean drawn;
    private boolean closed;

    /** @param work what is going on, e.g. {@code importing} */
    public static Progress of(String work) {
        Progress progress = new Progress(work, Invocation.err());
        if (isTerminal()) {
            progress.drawLater(System.nanoTime(), QUIET_MILLIS);
        }
        return progress;
    }

    /** Runs work that cannot be counted, and shows how long it has taken so far. */
    public static <T> T during(String work, Supplier<T> result) {
        Progress progress = of(work);
        try (progress) {
            return result.get();
        }
    }

    /** Java knows only whether standard input and output are a terminal. Linux tells it for standard error, too. */
    private static boolean isTerminal() {
        if (Invocation.console() == null || "dumb".equals(System.getenv("TERM"))) {
            return false;
        }
        if (OperatingSystem.isWindows()) {
            // The old console would show the escape sequences.
            return System.getenv("WT_SESSION") != null;
        }
        try {
            return isTerminal(1) && isTerminal(2);
        } catch (IOException notLinux) {
            return true;
        }
    }

    private static boolean isTerminal(int descriptor) throws IOException {
        return Files.readSymbolicLink(Path.of("/proc/self/fd/" + descriptor))
                .toString()
                .matches("/dev/(pts/|tty|console).*");
    }

    Progress(String work, PrintStream terminal) {
        this.work = work;
        this.terminal = terminal;
    }

    /** Begins another part of the work. */
    public synchronized void step(String next) {
        work = next;
        count(0, 0);
    }

    /** @param total 0 if it is unknown */
    public synchronized void count(long done, long total) {
        this.done = done;
        this.total = total;
    }

    /** Prints a line to standard output, above the progress. */
    public synchronized void println(String line) {
        erase();
        Invocation.out().println(TerminalText.lines(line));
    }

    private void drawLater(long started, long millis) {
        CompletableFuture.delayedExecutor(millis, TimeUnit.MILLISECONDS, Runnable::run)
                .execute(() -> {
                    if (draw(Duration.ofNanos(System.nanoTime() - started))) {
                        drawLater(started, REDRAW_MILLIS);
                    }
                });
    }

    /** Returns false once the work has ended. */
    synchronized boolean draw(Duration elapsed) {
        if (closed) {
            return false;
        }
        String count = done == 0 ? "" : " " + done;
        if (total > 0) {
            int full = (int) (BAR * Math.min(done, total) / total);
            count = " [" + "#".repeat(full) + "-".repeat(BAR - full) + "] " + done + " of " + total;
        }
        terminal.printf(UNWRAPPED, TerminalText.line(work) + count + " (" + elapsed.toSeconds() + " s)");
        terminal.flush();
        drawn = true;
        return true;
    }

    private void erase() {
        if (drawn) {
            terminal.print(ERASE);
            terminal.flush();
            drawn = false;
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        erase();
    }
}
