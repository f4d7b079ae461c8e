package io.zitipekko.bench.process;

import io.zitipekko.bench.BenchException;
import io.zitipekko.transport.text.Cause;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/** A process of the measured network with its resource usage. Closing it stops it by SIGTERM, as a user would. */
public final class RunningProcess implements AutoCloseable {
    // USER_HZ: the unit of CPU times in /proc, the same on every Linux.
    private static final double TICKS_PER_MILLI = 0.1;
    private static final int STOP_SECONDS = 12;
    private static final int MAX_RUN_SECONDS = 180;

    private final String role;
    private final Process process;
    private final Path log;

    RunningProcess(String role, Process process, Path log) {
        this.role = role;
        this.process = process;
        this.log = log;
    }

    public String role() {
        return role;
    }

    public Process process() {
        return process;
    }

    /** CPU time of all threads so far, user and system. */
    public double cpuMillis() {
        return cpuMillis(read("stat"));
    }

    /** CPU time of each present thread, by its id. */
    public Map<Long, Double> threadCpuMillis() {
        Map<Long, Double> spent = new TreeMap<>();
        String[] threads = proc("task").toFile().list();
        for (String thread : threads == null ? new String[0] : threads) {
            OptionalDouble millis = threadMillis(thread);
            if (millis.isPresent()) {
                spent.put(Long.valueOf(thread), millis.getAsDouble());
            }
        }
        return spent;
    }

    private OptionalDouble threadMillis(String thread) {
        try {
            return OptionalDouble.of(cpuMillis(Files.readString(proc("task", thread, "stat"))));
        } catch (IOException ended) {
            // The thread has ended since it was listed, so its CPU time is unknown.
            return OptionalDouble.empty();
        }
    }

    private static double cpuMillis(String stat) {
        // Fields 14 and 15 of proc(5). Count them from the end of the name, which may contain any characters.
        String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ");
        return (Long.parseLong(fields[11]) + Long.parseLong(fields[12])) / TICKS_PER_MILLI;
    }

    /** Memory of the process in RAM. */
    public long residentKib() {
        return status("VmRSS:");
    }

    /** The most memory that the process has had in RAM. */
    public long peakResidentKib() {
        return status("VmHWM:");
    }

    public long threads() {
        return status("Threads:");
    }

    public long descriptors() {
        String[] open = proc("fd").toFile().list();
        if (open == null) {
            throw new BenchException(role + " is gone");
        }
        return open.length;
    }

    private long status(String field) {
        return read("status")
                .lines()
                .filter(line -> line.startsWith(field))
                .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
                .findFirst()
                .orElseThrow(() -> new BenchException(role + " is gone"));
    }

    private String read(String file) {
        try {
            return Files.readString(proc(file));
        } catch (IOException e) {
            throw died(e);
        }
    }

    private Path proc(String... file) {
        return Path.of("/proc/" + process.pid(), file);
    }

    public long pid() {
        return process.pid();
    }

    public boolean alive() {
        return process.isAlive();
    }

    BenchException died(Throwable cause) {
        return new BenchException(role + " exited prematurely: " + lastWords(), cause);
    }

    /** @throws BenchException when the process has ended */
    public void requireAlive() {
        if (!process.isAlive()) {
            throw new BenchException(role + " exited prematurely: " + lastWords());
        }
    }

    private String lastWords() {
        try {
            List<String> lines = Files.readAllLines(log);
            return (lines.isEmpty() ? "it logged nothing" : lines.getLast()) + " (" + log + ")";
        } catch (IOException e) {
            return "its log " + log + " cannot be read: " + Cause.text(e);
        }
    }

    /** Freezes the process by SIGSTOP: its connections stay open, and it does nothing. */
    public void freeze() {
        signal("-STOP");
    }

    /** Lets a frozen process go on. Does nothing to others. */
    public void resume() {
        if (process.isAlive()) {
            signal("-CONT");
        }
    }

    private void signal(String name) {
        try {
            // In Turkish, the kill of procps does not know CONT.
            int code = new ProcessBuilder("env", "LC_ALL=C", "kill", name, Long.toString(process.pid()))
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start()
                    .waitFor();
            if (code != 0 && process.isAlive()) {
                throw new BenchException("'kill " + name + "' of " + role + " failed with code " + code);
            }
        } catch (IOException e) {
            throw new BenchException("'kill " + name + "' cannot be run: " + Cause.text(e), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new BenchException("interrupted", e);
        }
    }

    /** Kills the process by SIGKILL and waits for its end. */
    public void kill() {
        process.destroyForcibly();
        awaitEnd();
    }

    /** Stops the process by SIGTERM, or by SIGKILL if that is not enough. */
    @Override
    public void close() {
        process.destroy();
        if (!awaitEnd()) {
            kill();
        }
    }

    /** Waits until the process ends by itself. */
    public int awaitCode() {
        try {
            if (!process.waitFor(MAX_RUN_SECONDS, TimeUnit.SECONDS)) {
                throw new BenchException(role + " did not exit: " + lastWords());
            }
            return process.exitValue();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new BenchException("interrupted", e);
        }
    }

    /** Waits until the process ends by itself. @throws BenchException when it has failed */
    public void awaitSuccess() {
        int code = awaitCode();
        if (code != 0) {
            throw new BenchException(role + " exited with code " + code + ": " + lastWords());
        }
    }

    private boolean awaitEnd() {
        try {
            return process.waitFor(STOP_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            process.destroyForcibly();
            return true;
        }
    }
}
