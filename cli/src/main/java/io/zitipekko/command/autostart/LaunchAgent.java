package io.zitipekko.command.autostart;

import io.zitipekko.command.systemd.SystemProgram;
import io.zitipekko.command.systemd.Unit;
import io.zitipekko.pki.PkiFolder;
import io.zitipekko.terminal.CommandFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** An agent of launchd, on macOS. */
record LaunchAgent(String label, Path home) implements Autostart {
    /** The folders of a home that macOS lets Terminal read, and an agent not. The last two are those of cloud drives. */
    private static final List<String> PROTECTED =
            List.of("Desktop", "Documents", "Downloads", "Library/Mobile Documents", "Library/CloudStorage");

    private Path file() {
        return UserEnvironment.home().resolve("Library/LaunchAgents/" + label + ".plist");
    }

    private static String domain() throws IOException {
        return "gui/" + SystemProgram.require("id", "-u");
    }

    @Override
    public void requireSameAccess() throws IOException {
        List<Path> needed =
                new ArrayList<>(List.of(Path.of(Unit.script()), Path.of(System.getProperty("java.home")), home));
        Optional.ofNullable(System.getenv("SSL_CERT_FILE")).map(Path::of).ifPresent(needed::add);
        requireReadable(needed, UserEnvironment.home());
    }

    static void requireReadable(List<Path> needed, Path user) throws IOException {
        for (Path path : needed) {
            for (String folder : PROTECTED) {
                if (real(path).startsWith(real(user.resolve(folder)))) {
                    throw new CommandFailure(
                            "macOS lets no program that starts at login read ~/" + folder + ", which has " + path
                                    + ": move that elsewhere, such as to ~/.local/share, and repeat the command");
                }
            }
        }
    }

    /** Follows the links in the part that exists. */
    private static Path real(Path path) throws IOException {
        Path absolute = path.toAbsolutePath();
        Path parent = absolute.getParent();
        return parent == null || Files.exists(absolute)
                ? absolute.toRealPath()
                : real(parent).resolve(absolute.getFileName());
    }

    @Override
    public String startAdvice() {
        return "macOS starts it only if System Settings > General > Login Items allows it in the background, and not"
                + " from an external or network volume, Desktop, Documents or Downloads. Its log: " + log();
    }

    @Override
    public String connectionAdvice() {
        return "Since macOS 15, it needs a permission to reach the local network, which commands in Terminal do not:"
                + " allow it in System Settings > Privacy & Security > Local Network. If that does not list it, run"
                + " 'up' without --service after 'down'. Its log: " + log() + ".";
    }

    @Override
    public void install(List<String> arguments) throws IOException {
        Files.createDirectories(file().resolveSibling(""));
        Files.deleteIfExists(home.resolve(LOG));
        PkiFolder.write(file(), text(UserEnvironment.command(arguments), UserEnvironment.variables()), "rw-------");
        SystemProgram.require("launchctl", "bootstrap", domain(), file().toString());
    }

    String text(List<String> command, List<String> variables) {
        return """
<?xml version="1.0" encoding="UTF-8"?>
<plist version="1.0">
<dict>
<key>Label</key>%1$s
<key>ProgramArguments</key><array>%2$s</array>
<key>EnvironmentVariables</key><dict>%3$s</dict>
<key>StandardOutPath</key>%4$s
<key>StandardErrorPath</key>%4$s
<key>RunAtLoad</key><true/>
<key>KeepAlive</key><true/>
<key>AbandonProcessGroup</key><true/>
<key>ProcessType</key><string>Interactive</string>
</dict>
</plist>
""".formatted(
                        element("string", label),
                        command.stream().map(word -> element("string", word)).collect(Collectors.joining()),
                        variables.stream()
                                .map(variable -> variable.split("=", 2))
                                .map(parts -> element("key", parts[0]) + element("string", parts[1]))
                                .collect(Collectors.joining()),
                        element("string", log()));
    }

    private static String element(String name, String text) {
        return "<" + name + ">"
                + text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;") + "</" + name + ">";
    }

    @Override
    public boolean remove() throws IOException {
        if (Files.notExists(file())) {
            return false;
        }
        // This fails if the agent is not loaded, which is as good.
        SystemProgram.run("launchctl", "bootout", domain() + "/" + label);
        Files.delete(file());
        return true;
    }

    @Override
    public List<String> lastLines(int count) throws IOException {
        return new LogFile(home.resolve(LOG)).lastLines(count);
    }

    @Override
    public String log() {
        return home.resolve(LOG).toString();
    }
}
