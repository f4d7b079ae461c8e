package io.zitipekko.command.systemd;

import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Launcher;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The user of a unit. Root leaves all work in the unit's folder to it: a service that was broken into could otherwise lead
 * root to any file by a link, or to its own code by a config file. Blocks.
 */
public record ServiceUser(String name) {
    public static final List<String> PROXY_VARIABLES = List.of("HTTPS_PROXY", "https_proxy", "NO_PROXY", "no_proxy");

    public static boolean isRoot() {
        return "root".equals(System.getProperty("user.name"));
    }

    public boolean owns(Path folder) throws IOException {
        return Files.exists(folder) && Files.getOwner(folder).getName().equals(name);
    }

    /** Creates the user if needed, and checks that a unit can run the script. */
    public void prepare(String script) throws IOException {
        if (!SystemProgram.run("id", name).ok()) {
            SystemProgram.require(
                    "useradd", "--system", "--user-group", "--no-create-home", "--shell=/usr/sbin/nologin", name);
        }
        SystemProgram.Result trial = SystemProgram.run("", command(List.of(script, "--version")));
        if (!trial.ok()) {
            throw new CommandFailure("the user " + name + " cannot run " + script + " (" + trial.output()
                    + "): move the program to a folder that all users can read, such as /opt");
        }
        if (SystemProgram.run("getenforce").output().equals("Enforcing")) {
            requireExecutable(script, SystemProgram.require("stat", "-L", "--format=%C", script));
        }
    }

    /** The trial does not show this, because it does not run in systemd's domain. A moved file keeps its label. */
    static void requireExecutable(String script, String selinuxLabel) {
        if (selinuxLabel.matches("[^:]*:[^:]*:(\\w*home_\\w*|\\w*tmp_t|default_t|unlabeled_t)(:.*)?")) {
            throw new CommandFailure("SELinux does not let systemd run " + script + ", whose label is " + selinuxLabel
                    + ": move the program's directory to /opt, and run 'restorecon -R' on it");
        }
    }

    /** Notes a file of this user. */
    public void keep(Path file, Rollback rollback) throws IOException {
        read(file).ifPresent(before -> rollback.add(() -> write(file, before)));
    }

    /** Reads a file as this user. Empty if there is none. */
    public Optional<String> read(Path file) throws IOException {
        if (Files.notExists(file, LinkOption.NOFOLLOW_LINKS)) {
            return Optional.empty();
        }
        SystemProgram.Result text = SystemProgram.run("", command(List.of("cat", file.toString())));
        if (!text.ok()) {
            throw new IOException(text.output());
        }
        return Optional.of(text.output() + "\n");
    }

    /** Replaces a file as this user, in one step, because half a list of limits would allow more. */
    public void write(Path file, String text) throws IOException {
        String script = "umask 077 && cat >\"$0.new\" && sync \"$0.new\" && mv \"$0.new\" \"$0\"";
        SystemProgram.Result written = SystemProgram.run(text, command(List.of("sh", "-c", script, file.toString())));
        if (!written.ok()) {
            throw new IOException("cannot write " + file + ": " + written.output());
        }
    }

    public void takeOver(Path folder) throws IOException {
        SystemProgram.require("chown", "-R", name + ":", folder.toString());
    }

    /**
     * Runs with the environment of a unit, and of root's only the proxy and the trusted CAs. It may use low ports, as the units
     * may. It has a session of its own, so that it cannot type into root's terminal.
     *
     * @param words variables, then the program and its arguments
     */
    public List<String> command(List<String> words) {
        List<String> command = new ArrayList<>(List.of(
                "setsid",
                "--wait",
                "setpriv",
                "--reuid=" + name,
                "--regid=" + name,
                "--init-groups",
                "--no-new-privs",
                "--inh-caps=+net_bind_service",
                "--ambient-caps=+net_bind_service",
                "env"));
        // By name, so that the proxy's password stays out of the arguments.
        System.getenv().keySet().stream()
                .filter(variable -> !PROXY_VARIABLES.contains(variable)
                        && !variable.startsWith("SSL_CERT_")
                        && !variable.equals("SUDO_USER"))
                .forEach(variable -> command.add("--unset=" + variable));
        command.add("PATH=/usr/bin:/bin");
        command.addAll(environment());
        command.addAll(words);
        return command;
    }

    /** A clone needs its JDK, and must not build. */
    public static List<String> environment() {
        return Launcher.packaged().isPresent()
                ? List.of()
                : List.of("ZITI_PEKKO_NO_BUILD=1", "JAVA_HOME=" + System.getProperty("java.home"));
    }
}
