package io.zitipekko.bench.process;

import io.zitipekko.bench.BenchException;
import io.zitipekko.transport.text.Cause;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Starts processes as a user does, by {@code ./ziti-pekko COMMAND …}. The launcher replaces itself by the JVM.
 *
 * @param script the launcher
 * @param logs folder for the processes' logs
 * @param javaOptions additional JVM options by role, e.g. for a profiler
 * @param wrappers first words of a role's command, e.g. to run it in another network namespace
 * @param environment additional variables of every role
 */
public record Launcher(
        Path script,
        Path logs,
        Map<String, String> javaOptions,
        Map<String, List<String>> wrappers,
        Map<String, String> environment) {
    /** Environment variable with the path of the launcher. */
    public static final String SCRIPT = "ZITI_PEKKO_LAUNCHER";

    public Launcher {
        javaOptions = Map.copyOf(javaOptions);
        wrappers = Map.copyOf(wrappers);
        environment = Map.copyOf(environment);
    }

    public Launcher(Path script, Path logs, Map<String, String> javaOptions) {
        this(script, logs, javaOptions, Map.of(), Map.of());
    }

    /** A copy that also sets these variables. */
    public Launcher with(Map<String, String> variables) {
        Map<String, String> all = new HashMap<>(environment);
        all.putAll(variables);
        return new Launcher(script, logs, javaOptions, wrappers, all);
    }

    /** A copy that adds a Java option for one role. */
    public Launcher withOption(String role, String option) {
        Map<String, String> all = new HashMap<>(javaOptions);
        all.merge(role, option, (given, added) -> given + " " + added);
        return new Launcher(script, logs, all, wrappers, environment);
    }

    /** A copy that starts these roles with other first words. */
    public Launcher within(List<String> wrapper, String... roles) {
        Map<String, List<String>> all = new HashMap<>(wrappers);
        for (String role : roles) {
            all.put(role, wrapper);
        }
        return new Launcher(script, logs, javaOptions, all, environment);
    }

    /** @throws BenchException when the launcher did not start this process */
    public static Path scriptOfThisRun() {
        String script = System.getenv(SCRIPT);
        if (script == null) {
            throw new BenchException(
                    "the bench starts its processes through the launcher: run it as './ziti-pekko bench'");
        }
        return Path.of(script);
    }

    /** Starts a process without commands, which only writes a log. */
    public RunningProcess start(String role, String... command) {
        ProcessBuilder builder = builder(role, command);
        builder.redirectOutput(ProcessBuilder.Redirect.appendTo(log(role).toFile()));
        return new RunningProcess(role, started(role, builder), log(role));
    }

    /** Starts a process that receives commands. */
    public Agent startAgent(String role) {
        return new Agent(startPiped(role, "bench", "agent", role));
    }

    /** Starts a process whose standard input and output are the caller's to use. */
    public RunningProcess startPiped(String role, String... command) {
        return new RunningProcess(role, started(role, builder(role, command)), log(role));
    }

    private Path log(String role) {
        return logs.resolve(role + ".log");
    }

    private ProcessBuilder builder(String role, String... command) {
        List<String> line = new ArrayList<>(wrappers.getOrDefault(role, List.of()));
        line.add(script.toString());
        line.addAll(List.of(command));
        ProcessBuilder builder = new ProcessBuilder(line);
        builder.redirectError(ProcessBuilder.Redirect.appendTo(log(role).toFile()));
        builder.environment().putAll(environment);
        builder.environment().put("ZITI_PEKKO_NO_BUILD", "1");
        builder.environment().merge("ZITI_PEKKO_JAVA_OPTS", javaOptions.getOrDefault(role, ""), (a, b) -> a + " " + b);
        return builder;
    }

    private Process started(String role, ProcessBuilder builder) {
        try {
            Files.createDirectories(logs);
            return builder.start();
        } catch (IOException e) {
            throw new BenchException(role + " cannot be started: " + Cause.text(e), e);
        }
    }
}
