package io.zitipekko.overlay;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A program in a process of its own. Its standard error is part of its output. A wait fails after a minute, and shows the output. */
public final class Running implements AutoCloseable {
    /** How a command ended. */
    public record Result(int exitCode, String output) {}

    private final List<String> command;
    private final Process process;
    private final List<String> lines = new ArrayList<>();
    private final boolean launcher;
    private Duration patience = Duration.ofMinutes(1);
    private int seen;
    private boolean ended;

    public static Running start(List<String> command) {
        return start(Map.of(), command);
    }

    public static Running start(Map<String, String> environment, List<String> command) {
        return new Running(environment, command, false);
    }

    /** Starts a program such as {@code nsenter}, which runs the real command as its child and must outlive it. */
    public static Running launcher(List<String> command) {
        return new Running(Map.of(), command, true);
    }

    private Running(Map<String, String> environment, List<String> command, boolean launcher) {
        this.command = command;
        this.launcher = launcher;
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().putAll(environment);
        try {
            process = builder.start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Thread reader = new Thread(this::read, "output-" + process.pid());
        reader.setDaemon(true);
        reader.start();
    }

    /** For a program that is slow by nature. */
    public synchronized Running withPatience(Duration longer) {
        patience = longer;
        return this;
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
        long deadline = System.nanoTime() + patience.toNanos();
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

    /** The first group of the first match in any line. */
    public synchronized String awaitMatch(String pattern) {
        long deadline = System.nanoTime() + patience.toNanos();
        Pattern wanted = Pattern.compile(pattern, Pattern.MULTILINE);
        while (true) {
            Matcher found = wanted.matcher(output());
            if (found.find()) {
                return found.group(1);
            }
            awaitOutput(deadline, "did not print '" + pattern + "'");
        }
    }

    /** Waits until it listens at a port of this machine. */
    public void awaitListening(int port) {
        await("a listener at port " + port).atMost(patience).until(() -> isListening(port) || !process.isAlive());
        assertThat(process.isAlive()).as(() -> "it runs; it said:\n" + output()).isTrue();
    }

    private static boolean isListening(int port) {
        try (Socket probe = new Socket(InetAddress.getLoopbackAddress(), port)) {
            return probe.isConnected();
        } catch (IOException notYet) {
            return false;
        }
    }

    /** The output of a program that must end with this code. */
    public String end(int expectedCode) {
        Result result = finish();
        assertThat(result.exitCode).as(result.output).isEqualTo(expectedCode);
        return result.output;
    }

    /** Suspends it until {@link #thaw}. */
    public void freeze() {
        signal(handle(), "STOP");
    }

    public void thaw() {
        signal(handle(), "CONT");
    }

    public static void signal(ProcessHandle process, String name) {
        // In Turkish, the kill of procps does not know CONT.
        start(Map.of("LC_ALL", "C"), List.of("kill", "-" + name, Long.toString(process.pid())))
                .end(0);
    }

    /** Ends its input, and waits until it has exited and its children have closed the output. */
    public synchronized Result finish() {
        long deadline = System.nanoTime() + patience.toNanos();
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
            throw new AssertionError("a program " + problem + ": " + words + "\n" + output());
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
        if (!launcher) {
            return process.toHandle();
        }
        return process.children().findFirst().orElseThrow(() -> new AssertionError("it has exited:\n" + output()));
    }

    public long launcherPid() {
        return process.pid();
    }

    /** Kills it and its descendants. */
    public void kill() {
        List<ProcessHandle> descendants = process.descendants().toList();
        descendants.forEach(ProcessHandle::destroyForcibly);
        if (!launcher || descendants.isEmpty()) {
            process.destroyForcibly();
        }
        process.onExit().orTimeout(1, TimeUnit.MINUTES).join();
    }

    @Override
    public void close() {
        kill();
    }
}
