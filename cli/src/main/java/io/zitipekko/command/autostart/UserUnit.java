package io.zitipekko.command.autostart;

import io.zitipekko.command.systemd.SystemProgram;
import io.zitipekko.command.systemd.Unit;
import io.zitipekko.pki.PkiFolder;
import io.zitipekko.terminal.CommandFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

/** A unit of the user's own systemd. */
record UserUnit(String name) implements Autostart {
    private Path file() {
        return Path.of(
                System.getenv()
                        .getOrDefault(
                                "XDG_CONFIG_HOME",
                                UserEnvironment.home().resolve(".config").toString()),
                "systemd",
                "user",
                name);
    }

    @Override
    public void install(List<String> arguments) throws IOException {
        Files.createDirectories(file().resolveSibling(""));
        PkiFolder.write(file(), text(UserEnvironment.command(arguments), UserEnvironment.variables()), "rw-------");
        SystemProgram.require("systemctl", "--user", "daemon-reload");
        SystemProgram.require("systemctl", "--user", "enable", name);
        if (!SystemProgram.run("systemctl", "--user", "start", name).ok()) {
            throw new CommandFailure("the tunneler has not started. " + startAdvice());
        }
    }

    static String text(List<String> command, List<String> variables) {
        return Unit.header("up")
                + """
[Unit]
Description=ziti-pekko tunneler
StartLimitIntervalSec=0

[Service]
Type=notify
$COMMAND
Restart=always
RestartSec=5
RestartPreventExitStatus=78
SuccessExitStatus=143
# A browser that it opens for a login must stay.
KillMode=process

[Install]
WantedBy=default.target
""".replace(
                                "$COMMAND",
                                variables.stream()
                                                .map(variable -> "Environment=" + quoted(variable) + "\n")
                                                .collect(Collectors.joining())
                                        + command.stream()
                                                .map(word -> quoted(word).replace("$", "$$"))
                                                .collect(Collectors.joining(" ", "ExecStart=", "")));
    }

    private static String quoted(String word) {
        return "\"" + word.replaceAll("[\"\\\\]", "\\\\$0").replace("\n", "\\n").replace("%", "%%") + "\"";
    }

    @Override
    public boolean remove() throws IOException {
        if (Files.notExists(file())) {
            return false;
        }
        SystemProgram.require("systemctl", "--user", "disable", "--now", name);
        Files.delete(file());
        SystemProgram.require("systemctl", "--user", "daemon-reload");
        return true;
    }

    @Override
    public List<String> lastLines(int count) throws IOException {
        return SystemProgram.run("journalctl", "--user-unit", name, "--lines=" + count, "--output=cat", "--quiet")
                .output()
                .lines()
                .toList();
    }

    @Override
    public String log() {
        return "journalctl --user-unit " + name;
    }
}
