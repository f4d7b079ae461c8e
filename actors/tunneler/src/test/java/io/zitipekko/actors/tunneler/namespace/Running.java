package io.zitipekko.actors.tunneler.namespace;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** A running command. Its standard error is part of its output. A wait fails after three minutes, and shows the output. */
public final class Running implements AutoCloseable {
    /** A whole network starts in some commands, beside six other JVMs on two cores. */
    private static final long PATIENCE_NANOS = TimeUnit.MINUTES.toNanos(3);

    /** How a command ended. */
    public record Result(int exitCode, String output) {}

    private final List<String> command;
    private final Process process;
    private final List<String> lines = new ArrayList<>();
    private int seen;
    private boolean ended;

    Running(List<String> command) {
        this.command = command;
        try {
            process = new ProcessBuilder(command).redirectErrorStream(true).start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Thread reader = new Thread(this::read, "output-" + process.pid());
        reader.setDaemon(true);
        reader.start();
    }

    private void read() {
        try (BufferedReader out = process.inputReader(UTF_8)) {
            for (String line = out.readLine(); line != null; line = out.readLine()) {
                add(line);
            }
        } catch (IOException e) {
            add("(the output ends: " + e.getMessage() + ")");
        }
        synchronized (this) {
            ended = true;
            notifyAll();
        }
    }

    private synchronized void add(String line) {
        lines.add(line);
        notifyAll();
    }

    /** Writes a line to its standard input. */
    public Running send(String line) {
        try {
            process.getOutputStream().write((line + "\n").getBytes(UTF_8));
            process.getOutputStream().flush();
            return this;
        } catch (IOException e) {
            throw new UncheckedIOException(output(), e);
        }
    }

    /** The next line that contains the text. */
    public synchronized String awaitLine(String text) {
        long deadline = System.nanoTime() + PATIENCE_NANOS;
        while (true) {
            while (seen < lines.size()) {
                String line = lines.get(seen++);
                if (line.contains(text)) {
                    return line;
                }
            }
            awaitOutput(deadline, "did not print '" + text + "'");
        }
    }

    /** Ends its input, and waits until it has exited and its children have closed the output. */
    public synchronized Result finish() {
        long deadline = System.nanoTime() + PATIENCE_NANOS;
        try {
            process.getOutputStream().close();
        } catch (IOException e) {
            throw new UncheckedIOException(output(), e);
        }
        while (!ended) {
            awaitOutput(deadline, "did not exit");
        }
        return new Result(process.onExit().orTimeout(1, TimeUnit.MINUTES).join().exitValue(), output());
    }

    @SuppressWarnings("WaitNotInLoop")
    private void awaitOutput(long deadline, String problem) {
        long left = deadline - System.nanoTime();
        if (ended || left <= 0) {
            String words = String.join(" ", command).replaceAll("-cp \\S+", "-cp ...");
            throw new AssertionError(words + " " + problem + ":\n" + output());
        }
        try {
            TimeUnit.NANOSECONDS.timedWait(this, left);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError(e);
        }
    }

    public synchronized String output() {
        return String.join("\n", lines);
    }

    /** The command itself, for signals: {@code destroy} sends SIGTERM, and {@code destroyForcibly} SIGKILL. */
    public ProcessHandle handle() {
        return process.children().findFirst().orElseThrow(() -> new AssertionError("it has exited:\n" + output()));
    }

    long launcherPid() {
        return process.pid();
    }

    /** Kills it and its descendants. */
    @Override
    public void close() {
        List<ProcessHandle> descendants = process.descendants().toList();
        descendants.forEach(ProcessHandle::destroyForcibly);
        if (descendants.isEmpty()) {
            process.destroyForcibly();
        }
        process.onExit().orTimeout(1, TimeUnit.MINUTES).join();
    }
}
