package io.zitipekko.bench.report;

import java.io.PrintStream;
import java.util.Locale;

/**
 * Reports progress on standard error for a waiting person. Each step has its own line with the time since the start.
 */
public final class Progress {
    private final PrintStream out;
    private final long began = System.nanoTime();

    public Progress(PrintStream out) {
        this.out = out;
    }

    public void say(String format, Object... arguments) {
        // One write, so that no figure of another process gets into the line.
        out.print(String.format(
                Locale.ROOT,
                "[%6.1f s] %s%n",
                (System.nanoTime() - began) / 1e9,
                String.format(Locale.ROOT, format, arguments)));
    }
}
