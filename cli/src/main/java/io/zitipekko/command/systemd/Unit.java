package io.zitipekko.command.systemd;

import io.zitipekko.pki.PkiFolder;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.terminal.Launcher;
import io.zitipekko.terminal.TerminalText;
import io.zitipekko.transport.system.InstalledFiles;
import io.zitipekko.transport.system.OperatingSystem;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A systemd unit of this program. Blocks.
 *
 * @param proxyFile the unit reads it. Only root can, because it may hold the proxy's password
 */
public record Unit(String name, Path proxyFile) {
    /** A new version of the unit, or new options. */
    public interface Change {
        /** Stores what no rollback may undo. It comes before the stop, so that it also outlasts a command that is killed. */
        default void narrow(Rollback rollback) throws IOException {}

        /** What has to be done while the unit is stopped. */
        SystemProgram.Result setUp(Rollback rollback) throws IOException;

        /** Writes the unit's file, and whatever else it needs. */
        void write(Rollback rollback) throws IOException;

        /** Fails unless the unit, which has started, does its job. */
        default void check() throws IOException {}
    }

    public static boolean isSystemdRunning() {
        return Files.isDirectory(Path.of("/run/systemd/system"));
    }

    /** Like {@link #requirePossible}, for {@code --no-service}. */
    public static void requireRemovable(String command) {
        if (!isSystemdRunning()) {
            throw new CommandFailure("--no-service removes a systemd service, but systemd does not run here: stop '"
                    + command + "' where it was started, for example with 'docker compose stop'");
        }
        if (!ServiceUser.isRoot()) {
            throw new CommandFailure("--no-service needs root: run it with sudo");
        }
    }

    /**
     * Refuses before anything is read or changed. Returns the script.
     *
     * @param command such as {@code up}
     */
    public static String requirePossible(String command) {
        if (!OperatingSystem.isLinux()) {
            throw new CommandFailure("--service works only on Linux: leave it out, and keep the command running");
        }
        if (!isSystemdRunning()) {
            throw new CommandFailure("--service needs systemd, which does not run here: leave it out, and let your"
                    + " service manager run '" + Launcher.typed() + " " + command + "'");
        }
        if (!ServiceUser.isRoot()) {
            throw new CommandFailure("--service needs root: run it with sudo");
        }
        return script();
    }

    public static String script() {
        return Launcher.script()
                .orElseThrow(
                        () -> new CommandFailure("the service needs the script 'ziti-pekko': start that, not java"));
    }

    public Path file() {
        return InstalledFiles.locate(Path.of("/etc/systemd/system", name));
    }

    public boolean isActive() throws IOException {
        return SystemProgram.run("systemctl", "is-active", "--quiet", name).ok();
    }

    private boolean exists() throws IOException {
        return SystemProgram.run("systemctl", "cat", name).ok();
    }

    /** What the unit's process has last told systemd. Empty if it has told nothing since its start. */
    public String statusText() throws IOException {
        return SystemProgram.run("systemctl", "show", "--property=StatusText", "--value", name)
                .output();
    }

    /** The Java runtime of the running unit. Empty if it does not run. */
    public Optional<Path> runtime() throws IOException {
        String pid = SystemProgram.run("systemctl", "show", "--property=MainPID", "--value", name)
                .output();
        Path image = Path.of("/proc", pid, "exe");
        return pid.matches("[1-9]\\d*") && Files.isSymbolicLink(image)
                ? Optional.of(Files.readSymbolicLink(image))
                : Optional.empty();
    }

    /** Starts or restarts the unit, and returns when it is ready. After a failure, one that ran before runs as it did. */
    public void install(Change change) throws IOException {
        try (Rollback rollback = new Rollback(name, isActive())) {
            try {
                apply(change, rollback);
            } catch (IOException | RuntimeException e) {
                rollback.because(e);
                throw e;
            }
            rollback.disarm();
        }
        Files.deleteIfExists(Rollback.notice(name));
    }

    private void apply(Change change, Rollback rollback) throws IOException {
        change.narrow(rollback);
        rollback.keep(file());
        rollback.keep(proxyFile);
        keepVersion(rollback);
        if (exists()) {
            SystemProgram.require("systemctl", "stop", name);
        }
        print(change.setUp(rollback));
        String proxy = proxySettings(System.getenv());
        if (!proxy.isEmpty()) {
            PkiFolder.write(proxyFile, proxy, "rw-------");
        }
        change.write(rollback);
        start();
        change.check();
    }

    /** The script of the package that the unit runs. Empty if it does not run, or runs a clone. */
    private Optional<Path> runningScript() throws IOException {
        return runtime()
                .map(java -> java.resolve("../../../bin/ziti-pekko").normalize())
                .filter(Files::exists);
    }

    /** A server's line installs each version in a folder of its own, and the unit starts a link to the newest. */
    private void keepVersion(Rollback rollback) throws IOException {
        Optional<Path> link = Launcher.installed();
        Optional<Path> running = runningScript();
        if (link.isPresent()
                && running.isPresent()
                && running.get().startsWith(link.get().resolve("../..").normalize())) {
            rollback.add(() -> Rollback.link(link.get(), running.get()));
        }
    }

    private void start() throws IOException {
        SystemProgram.require("systemctl", "daemon-reload");
        SystemProgram.require("systemctl", "enable", name);
        if (!SystemProgram.run("systemctl", "start", name).ok()) {
            throw failure("has not started");
        }
    }

    /** Prints the end of its log first, because a failure has only one line. */
    public CommandFailure failure(String what) throws IOException {
        printEndOfLog();
        return new CommandFailure(name + " " + what + ". 'sudo journalctl -u " + name + "' has its log");
    }

    public void printEndOfLog() throws IOException {
        Invocation.err().println("The log of " + name + " ends with:");
        SystemProgram.run("journalctl", "--unit", name, "--lines=8", "--output=cat")
                .output()
                .lines()
                .forEach(line -> Invocation.err().println("  " + TerminalText.line(line)));
    }

    public void printRunning() {
        Invocation.out().println(name + " is running, and starts at boot.");
        Invocation.out().println("  log     journalctl -u " + name);
    }

    /** Passes on the output of this program, or its failure. */
    public static void print(SystemProgram.Result result) {
        if (!result.ok()) {
            throw new CommandFailure(result.output().replaceFirst("(?m)^ziti-pekko: ", ""));
        }
        if (!result.output().isEmpty()) {
            Invocation.out().println(TerminalText.lines(result.output()));
        }
    }

    /** @param remove whether to delete what {@link #install} has written, too */
    public void disable(boolean remove) throws IOException {
        Files.deleteIfExists(Rollback.notice(name));
        if (exists()) {
            SystemProgram.require("systemctl", "disable", "--now", name);
        }
        if (remove) {
            Files.deleteIfExists(file());
            Files.deleteIfExists(proxyFile);
            SystemProgram.require("systemctl", "daemon-reload");
        }
    }

    /** The proxy of this command, so that the service takes the same way. */
    static String proxySettings(Map<String, String> environment) {
        return ServiceUser.PROXY_VARIABLES.stream()
                .filter(environment::containsKey)
                .map(name ->
                        name + "=\"" + environment.getOrDefault(name, "").replaceAll("[\"\\\\$`]", "\\\\$0") + "\"\n")
                .collect(Collectors.joining());
    }

    /** A unit's text for this script, from one that runs {@code /usr/bin/ziti-pekko COMMAND}. */
    public static String text(String template, String command, String script) {
        String environment = ServiceUser.environment().stream()
                .map(variable -> "Environment=" + quoted(variable) + "\n")
                .collect(Collectors.joining());
        String text = template.replace("ExecStart=/usr/bin/ziti-pekko", environment + "ExecStart=" + quoted(script))
                // The unit outlives a removal of the program, and would then fail every two seconds.
                .replace("[Unit]\n", "[Unit]\nConditionFileIsExecutable=" + script.replace("%", "%%") + "\n");
        if (Stream.of(script, System.getProperty("java.home")).anyMatch(path -> path.matches("/(home|root)/.*"))) {
            text = text.replace("ProtectHome=yes", "ProtectHome=read-only");
        }
        return header(command) + text;
    }

    public static String header(String command) {
        return "# Written by 'ziti-pekko " + command + " --service'. Change it with 'systemctl edit'.\n";
    }

    static String quoted(String word) {
        if (!word.matches("[^\"'\\\\$\\p{Cntrl}]+")) {
            throw new CommandFailure("systemd cannot use the path " + word + ": choose one without quotes, \\ and $");
        }
        return "\"" + word.replace("%", "%%") + "\"";
    }

    public static String resource(Class<?> beside, String name) throws IOException {
        try (InputStream in = Objects.requireNonNull(beside.getResourceAsStream(name))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
