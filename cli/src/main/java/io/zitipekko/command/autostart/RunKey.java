package io.zitipekko.command.autostart;

import io.zitipekko.command.systemd.SystemProgram;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.terminal.Launcher;
import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.URLEncoder;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A value in the user's key Run, on Windows. It starts Java itself, because a batch file would open a console. */
record RunKey(String name, Path home) implements Autostart {
    private static final String KEY = "HKEY_CURRENT_USER\\Software\\Microsoft\\Windows\\CurrentVersion\\Run";
    private static final String APPROVALS =
            "HKCU\\Software\\Microsoft\\Windows\\CurrentVersion\\Explorer\\StartupApproved\\Run";
    private static final String MACHINES_VARIABLES =
            "HKLM\\SYSTEM\\CurrentControlSet\\Control\\Session Manager\\Environment";
    private static final int MAX_COMMAND_LENGTH = 260;
    private static final String MAIN = "io.zitipekko.command.WindowlessMain";

    /** A value of ours, as the registry exports it. */
    private static final Pattern VALUE = Pattern.compile("\"(ziti-pekko(?:-\\p{XDigit}{8})?)\"=(\".*\")");

    private static final Pattern COMMAND = Pattern.compile("\"([^\"]+)\" \"@([^\"]+)\"");

    private Path argumentFile() {
        return home.resolve("autostart.args");
    }

    private static Path java() {
        return Path.of(System.getProperty("java.home"), "bin", "javaw.exe");
    }

    private static Charset codePage() {
        return Charset.forName(System.getProperty("sun.jnu.encoding"));
    }

    /** A login has only the variables that are in the registry. */
    @Override
    public void requireSameAccess() throws IOException {
        for (String variable : List.of("HTTPS_PROXY", "NO_PROXY", "SSL_CERT_FILE")) {
            if (System.getenv(variable) != null
                    && !registry("query", "HKCU\\Environment", "/v", variable)
                    && !registry("query", MACHINES_VARIABLES, "/v", variable)) {
                Invocation.err()
                        .println("warning: only this terminal has " + variable + ", so the tunneler lacks it after your"
                                + " next login: keep it with 'setx " + variable + " VALUE'");
            }
        }
    }

    @Override
    public void install(List<String> arguments) throws IOException {
        // Java reads the file in the system's code page, which lacks the letters of most languages.
        write(
                ManagementFactory.getRuntimeMXBean().getInputArguments(),
                Stream.concat(Stream.of(log()), arguments.stream())
                        .map(word -> URLEncoder.encode(word, StandardCharsets.UTF_8))
                        .toList());
        // Without this value, Windows forgets that the user has once turned the start off.
        registry("delete", APPROVALS, "/v", name, "/f");
        quiet(java().toString(), "@" + argumentFile())
                .directory(new File(System.getProperty("user.home")))
                .start()
                .getOutputStream()
                .close();
    }

    /** Points each value that names another version of this installation at this one. It starts and stops nothing. */
    static void adoptAll() throws IOException {
        Path base = Launcher.installed()
                .orElseThrow(() -> new CommandFailure("a server's install command has not installed this program"))
                .resolve("../..")
                .normalize();
        for (String line : exported()) {
            Matcher value = VALUE.matcher(line);
            Matcher command = COMMAND.matcher(value.matches() ? unquoted(value.group(2)) : "");
            if (!command.matches()) {
                continue;
            }
            Path former = Path.of(command.group(1)).normalize();
            Path file = Path.of(command.group(2));
            if (former.startsWith(base) && !former.equals(java()) && Files.exists(file)) {
                new RunKey(value.group(1), file.resolveSibling("")).adopt();
            }
        }
    }

    private static List<String> exported() throws IOException {
        Path file = Files.createTempFile("ziti-pekko", ".reg");
        try {
            if (!registry("export", KEY, file.toString(), "/y")) {
                throw new CommandFailure("cannot read " + KEY);
            }
            return new String(Files.readAllBytes(file), StandardCharsets.UTF_16)
                    .lines()
                    .toList();
        } finally {
            Files.delete(file);
        }
    }

    private void adopt() throws IOException {
        List<String> words = new String(Files.readAllBytes(argumentFile()), codePage())
                .lines()
                .map(RunKey::unquoted)
                .toList();
        int main = words.indexOf(MAIN);
        if (main < 0) {
            throw new CommandFailure(argumentFile() + " is damaged: run '" + Launcher.typed() + " up --service'");
        }
        write(
                upgraded(
                        words.subList(0, main),
                        ManagementFactory.getRuntimeMXBean().getInputArguments()),
                words.subList(main + 1, words.size()));
    }

    /** The user's heap and properties stay. Any other former option might keep a newer Java from starting. */
    static List<String> upgraded(List<String> former, List<String> own) {
        Stream<String> kept = former.stream()
                .filter(option -> option.startsWith("-Xmx")
                        || (option.startsWith("-D")
                                && own.stream().noneMatch(other -> other.startsWith(option.split("=", 2)[0] + "="))));
        return Stream.concat(own.stream().filter(option -> !option.startsWith("-Xmx")), kept)
                .toList();
    }

    private void write(List<String> options, List<String> encoded) throws IOException {
        String command = "\"" + java() + "\" \"@" + argumentFile() + "\"";
        if (command.length() > MAX_COMMAND_LENGTH) {
            throw new CommandFailure("Windows starts no command of " + command.length()
                    + " characters (expected: at most " + MAX_COMMAND_LENGTH + "): move the program to a shorter path");
        }
        Files.write(
                argumentFile(),
                Stream.of(options, List.of("-cp", System.getProperty("java.class.path"), MAIN), encoded)
                        .flatMap(List::stream)
                        .map(RunKey::quoted)
                        .collect(Collectors.joining("\r\n", "", "\r\n"))
                        .getBytes(codePage()));
        Path entry = home.resolve("autostart.reg");
        Files.writeString(
                entry,
                "\uFEFFWindows Registry Editor Version 5.00\r\n\r\n[" + KEY + "]\r\n" + quoted(name) + "="
                        + quoted(command) + "\r\n",
                StandardCharsets.UTF_16LE);
        try {
            if (!registry("import", entry.toString())) {
                throw new CommandFailure("cannot write to " + KEY
                        + ": ask your administrator whether a policy forbids programs that start at login");
            }
        } finally {
            Files.delete(entry);
        }
    }

    /** For an argument file and for the registry's. */
    private static String quoted(String word) {
        return "\"" + word.replaceAll("[\"\\\\]", "\\\\$0") + "\"";
    }

    private static String unquoted(String word) {
        return word.replaceAll("^\"|\"$", "").replaceAll("\\\\(.)", "$1");
    }

    private static ProcessBuilder quiet(String... command) {
        return new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.DISCARD);
    }

    private static boolean registry(String... arguments) throws IOException {
        // By its bare name, Windows would first look in the current folder.
        ProcessBuilder builder =
                quiet(System.getenv().getOrDefault("SystemRoot", "C:\\Windows") + "\\System32\\reg.exe");
        builder.command().addAll(List.of(arguments));
        return SystemProgram.exitCode(builder.start()) == 0;
    }

    @Override
    public boolean remove() throws IOException {
        Files.deleteIfExists(argumentFile());
        return registry("delete", KEY, "/v", name, "/f");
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
