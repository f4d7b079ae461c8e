package io.zitipekko.command.quickstart;

import io.zitipekko.command.logging.ProcessLog;
import io.zitipekko.node.NodeException;
import io.zitipekko.terminal.Launcher;
import io.zitipekko.transport.text.Explanation;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** The nodes of a network as processes of their own, with the program and the JVM of this process. Thread-safe. */
final class NodeProcesses implements AutoCloseable {
    private static final int TIMEOUT_SECONDS = 9;
    /** Options of this JVM that a node needs, too, if no launcher starts it. */
    private static final List<String> INHERITED = List.of("-Djna.", "--enable-native-access", "--sun-misc-unsafe");

    /** Seven processes start at once here, and none of them has to be fast. */
    private static final List<String> SMALL =
            List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-Xmx256m", "-Dfile.encoding=UTF-8");

    private final Path logs;
    private final List<String> program;
    private final Map<String, Process> running = new LinkedHashMap<>();
    private boolean closed;

    /** @param program the words that start this program */
    NodeProcesses(Path logs, List<String> program) {
        this.logs = logs;
        this.program = program;
    }

    /**
     * Starts a node. It writes its log to a file with its name.
     *
     * @param command such as {@code controller run FILE}
     */
    synchronized void start(String name, String... command) {
        if (closed) {
            // Nobody would end this process.
            throw new NodeException("node " + name + " was not started, because the network is stopping");
        }
        List<String> line = new ArrayList<>(program);
        line.addAll(List.of(command));
        try {
            Files.createDirectories(logs);
            ProcessBuilder builder = new ProcessBuilder(line)
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.appendTo(log(name).toFile()));
            // Quickstart hides the lines of its own nodes. These have a file each.
            builder.environment().putIfAbsent("ZITI_PEKKO_LOG", "INFO");
            builder.environment().put(ProcessLog.FORMAT, ProcessLog.format().name());
            // For the launcher, which picks the node's class archive.
            builder.environment().put("ZITI_PEKKO_JAVA_OPTS", String.join(" ", SMALL));
            builder.environment().put("ZITI_PEKKO_NO_BUILD", "1");
            builder.environment().put("NO_PROXY", "*");
            running.put(name, builder.start());
        } catch (IOException e) {
            throw new NodeException("node " + name + " cannot be started: " + Explanation.of(e), e);
        }
    }

    static List<String> ownProgram() {
        return Launcher.script().map(List::of).orElseGet(NodeProcesses::withOwnClassPath);
    }

    private static List<String> withOwnClassPath() {
        List<String> line = new ArrayList<>();
        line.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        line.addAll(SMALL);
        // The class path of a test has a file for short logs, too.
        line.add("-Dlogback.configurationFile=logback.xml");
        ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .filter(option -> INHERITED.stream().anyMatch(option::startsWith))
                .forEach(line::add);
        line.addAll(List.of("-cp", System.getProperty("java.class.path"), "io.zitipekko.command.Main"));
        return line;
    }

    Path log(String name) {
        return logs.resolve(name + ".log");
    }

    synchronized long pid(String name) {
        return process(name).pid();
    }

    private Process process(String name) {
        Process process = running.get(name);
        if (process == null) {
            throw new IllegalArgumentException("node " + name + " was not started (started: " + running.keySet() + ")");
        }
        return process;
    }

    /** @throws NodeException when a node has ended, with the last line of its log */
    synchronized void requireAlive() {
        running.forEach((name, process) -> {
            if (!process.isAlive()) {
                throw new NodeException("node " + name + " exited: " + lastLine(name) + " (" + log(name) + ")");
            }
        });
    }

    private String lastLine(String name) {
        try {
            List<String> lines = Files.readAllLines(log(name));
            return lines.isEmpty() ? "its log is empty" : lines.getLast();
        } catch (IOException _) {
            return "its log cannot be read";
        }
    }

    /** Kills a node without a clean stop, and waits for its end. */
    void kill(String name) {
        Process process;
        synchronized (this) {
            process = process(name);
        }
        process.destroyForcibly();
        await(process);
    }

    /** Stops all nodes, and kills those that do not stop in time. */
    @Override
    public void close() {
        List<Process> all;
        synchronized (this) {
            closed = true;
            all = List.copyOf(running.values());
            running.clear();
        }
        all.forEach(Process::destroy);
        all.forEach(process -> {
            if (!await(process)) {
                process.destroyForcibly();
                // It may still write into the folder that its user deletes next.
                await(process);
            }
        });
    }

    private static boolean await(Process process) {
        try {
            return process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
