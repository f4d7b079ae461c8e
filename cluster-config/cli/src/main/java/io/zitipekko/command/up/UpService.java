package io.zitipekko.command.up;

import io.zitipekko.command.CommandFailure;
import io.zitipekko.command.Invocation;
import io.zitipekko.command.Launcher;
import io.zitipekko.command.TerminalText;
import io.zitipekko.command.credentials.SystemBrowser;
import io.zitipekko.pki.PkiFolder;
import io.zitipekko.transport.system.OperatingSystem;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * {@code up --service}: hands root's state directory to a systemd unit with a user of its own. That user enrolls, so
 * that root never writes into a folder which the service controls.
 *
 * @param script starts this program
 * @param router whether the unit runs a router instead of the tunneler
 */
record UpService(String script, boolean router) {
    static final String USER = "ziti-pekko-tunnel";

    static final String TUNNEL_UNIT = "ziti-pekko-tunnel.service";
    static final String ROUTER_UNIT = "ziti-pekko-up-router.service";
    private static final String PACKAGED_SCRIPT = "/usr/lib/ziti-pekko/bin/ziti-pekko";

    /** The unit reads it. Only root can, because it may hold the proxy's password. */
    static final Path PROXY_FILE = Path.of("/etc/default/ziti-pekko-up-proxy");

    private static final List<String> PROXY_VARIABLES = List.of("HTTPS_PROXY", "https_proxy", "NO_PROXY", "no_proxy");

    record Result(boolean ok, String output) {}

    /** Refuses before anything is read or changed. Returns the script. */
    static String requirePossible() {
        if (!OperatingSystem.isLinux()) {
            throw new CommandFailure("--service works only on Linux: leave it out, and keep the command running");
        }
        if (!Files.isDirectory(Path.of("/run/systemd/system"))) {
            throw new CommandFailure("--service needs systemd, which does not run here: leave it out, and let your"
                    + " service manager run '" + Launcher.typed() + " up'");
        }
        if (!"root".equals(System.getProperty("user.name"))) {
            throw new CommandFailure("--service needs root: run it with sudo");
        }
        return Launcher.script()
                .orElseThrow(() -> new CommandFailure("--service needs the script 'ziti-pekko': start that, not java"));
    }

    /** Whether the service has taken this state directory over. */
    static boolean owns(UpHome home) throws IOException {
        return Files.exists(home.folder())
                && Files.getOwner(home.folder()).getName().equals(USER);
    }

    private String name() {
        return router ? ROUTER_UNIT : TUNNEL_UNIT;
    }

    /**
     * @param login the network's URL and the options of the SSO login, in place of a token
     * @param address for a router; may be empty
     * @param options for the run that enrolls, which stores them
     */
    void install(
            UpHome home,
            Optional<PastedInvitation> token,
            Optional<List<String>> login,
            Optional<String> address,
            List<String> options)
            throws IOException {
        if (!run("", List.of("id", USER)).ok()) {
            require("useradd", "--system", "--user-group", "--no-create-home", "--shell=/usr/sbin/nologin", USER);
        }
        Result trial = run("", asUser("--version"));
        if (!trial.ok()) {
            throw new CommandFailure("the user " + USER + " cannot run " + script + " (" + trial.output()
                    + "): move the program to a folder that all users can read, such as /opt");
        }
        if (run("", List.of("getenforce")).output().equals("Enforcing")) {
            requireExecutable(
                    script,
                    run("", List.of("stat", "-L", "--format=%C", script)).output());
        }
        if (!owns(home)) {
            // Fails while root runs 'up' there.
            home.lock().close();
            require("chown", "-R", USER + ":", home.folder().toString());
        }
        writeFiles();
        require("systemctl", "daemon-reload");
        boolean wasRunning = isActive(name());
        require("systemctl", "stop", name());
        List<String> enroll =
                asUser("up", "-", "--enroll-only", "--home", home.folder().toString());
        address.ifPresent(own -> enroll.add("--address=" + own));
        enroll.addAll(options);
        Result enrolled = login.isPresent() ? attended(home, login.get()) : new Result(true, "");
        if (enrolled.ok()) {
            enrolled = run(token.map(PastedInvitation::jwt).orElse(""), enroll);
        }
        if (!enrolled.ok()) {
            if (wasRunning) {
                require("systemctl", "start", name());
            }
            throw new CommandFailure(enrolled.output().replaceFirst("(?m)^ziti-pekko: ", ""));
        }
        if (!enrolled.output().isEmpty()) {
            Invocation.out().println(TerminalText.lines(enrolled.output()));
        }
        require("systemctl", "enable", "--now", name());
        Invocation.out().println(name() + " is running, and starts at boot.");
        Invocation.out().println("  log     journalctl -u " + name());
        if (!router) {
            Invocation.out().println("  status  " + Launcher.typed() + " status");
        }
    }

    static boolean isTunnelActive() throws IOException {
        return isActive(TUNNEL_UNIT);
    }

    private static boolean isActive(String unit) throws IOException {
        return run("", List.of("systemctl", "is-active", "--quiet", unit)).ok();
    }

    /** Renews the SSO login of the running unit. */
    void logIn(UpHome home, List<String> arguments) throws IOException {
        Result login = attended(home, arguments);
        if (!login.ok()) {
            throw new CommandFailure(login.output());
        }
    }

    /** Lets the service's user log in at this terminal. That user has no desktop, so this process opens the browser. */
    private Result attended(UpHome home, List<String> arguments) throws IOException {
        List<String> command =
                asUser("up", "--enroll-only", "--home", home.folder().toString());
        command.addAll(arguments);
        command.add(command.indexOf(script), "BROWSER=true");
        Process process =
                builder(command).redirectInput(ProcessBuilder.Redirect.INHERIT).start();
        String failure = "the login has failed";
        try (BufferedReader output = process.inputReader(StandardCharsets.UTF_8)) {
            boolean isPage = false;
            for (String line = output.readLine(); line != null; line = output.readLine()) {
                if (line.startsWith("ziti-pekko: ")) {
                    failure = line.substring("ziti-pekko: ".length());
                } else if (!line.startsWith("Limits: ")) {
                    Invocation.err().println(TerminalText.line(line));
                }
                if (isPage && line.strip().startsWith("https://")) {
                    SystemBrowser.open(line.strip());
                }
                isPage = line.equals(SystemBrowser.PROMPT);
            }
            return new Result(process.waitFor() == 0, failure);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the login was interrupted");
        }
    }

    /** The proxy of this command, so that the service takes the way by which it has enrolled. */
    static String proxySettings(Map<String, String> environment) {
        return PROXY_VARIABLES.stream()
                .filter(environment::containsKey)
                .map(name ->
                        name + "=\"" + environment.getOrDefault(name, "").replaceAll("[\"\\\\$`]", "\\\\$0") + "\"\n")
                .collect(Collectors.joining());
    }

    /** The trial does not show this, because it does not run in systemd's domain. A moved file keeps its label. */
    static void requireExecutable(String script, String selinuxLabel) {
        if (selinuxLabel.matches("[^:]*:[^:]*:(\\w*home_\\w*|\\w*tmp_t|default_t|unlabeled_t)(:.*)?")) {
            throw new CommandFailure("SELinux does not let systemd run " + script + ", whose label is " + selinuxLabel
                    + ": move the program's directory to /opt, and run 'restorecon -R' on it");
        }
    }

    private void writeFiles() throws IOException {
        String proxy = proxySettings(System.getenv());
        if (!proxy.isEmpty()) {
            PkiFolder.write(PROXY_FILE, proxy, "rw-------");
        }
        if (router || !script.equals(PACKAGED_SCRIPT)) {
            PkiFolder.write(Path.of("/etc/systemd/system", name()), unit(), "rw-r--r--");
        }
        if (!router && !script.equals(PACKAGED_SCRIPT)) {
            writeIfRead("/etc/polkit-1/rules.d", "tunnel.rules");
            writeIfRead("/etc/polkit-1/localauthority/50-local.d", "tunnel.pkla");
        }
    }

    /** Each release of polkit has the folder of the format that it reads. */
    private static void writeIfRead(String folder, String file) throws IOException {
        if (Files.isDirectory(Path.of(folder))) {
            PkiFolder.write(Path.of(folder, "50-ziti-pekko-" + file), resource(file), "rw-r--r--");
        }
    }

    /** The packaged unit, for this script. */
    String unit() throws IOException {
        StringBuilder start = new StringBuilder("ExecStart=" + quoted(script) + " up");
        environment().forEach(variable -> start.append("\nEnvironment=").append(quoted(variable)));
        String text = resource("tunnel.service").replace("ExecStart=/usr/bin/ziti-pekko up", start);
        // The unit outlives a removal of the program, and would then fail every two seconds.
        text = text.replace("[Unit]\n", "[Unit]\nConditionFileIsExecutable=" + script.replace("%", "%%") + "\n");
        if (Stream.of(script, System.getProperty("java.home")).anyMatch(path -> path.matches("/(home|root)/.*"))) {
            text = text.replace("ProtectHome=yes", "ProtectHome=read-only");
        }
        if (router) {
            text = text.replace("ziti-pekko tunneler", "ziti-pekko router")
                    .replace("identities/*.json", "router.yml")
                    .replace("CAP_NET_ADMIN CAP_NET_BIND_SERVICE CAP_NET_RAW", "CAP_NET_BIND_SERVICE")
                    .replaceAll("(?m)^(#.*\n)?(DeviceAllow|RuntimeDirectory\\w*)=.*\n", "")
                    .replaceAll("(?m)^#.*\n(?=Ambient)", "# Ports below 1024, such as 443.\n")
                    .replace("PrivateTmp=yes", "# 'agent' commands reach the router there.\nReadWritePaths=/tmp");
        }
        return "# Written by 'ziti-pekko up --service'. Change it with 'systemctl edit'.\n" + text;
    }

    /** A clone needs its JDK, and must not build. */
    private static List<String> environment() {
        return Launcher.packaged().isPresent()
                ? List.of()
                : List.of("ZITI_PEKKO_NO_BUILD=1", "JAVA_HOME=" + System.getProperty("java.home"));
    }

    private static String quoted(String word) {
        if (!word.matches("[^\"'\\\\$\\p{Cntrl}]+")) {
            throw new CommandFailure("systemd cannot use the path " + word + ": move the program, for example to /opt");
        }
        return "\"" + word.replace("%", "%%") + "\"";
    }

    private static String resource(String name) throws IOException {
        try (InputStream in = Objects.requireNonNull(UpService.class.getResourceAsStream(name))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    /** With the environment of the unit, and of root's only the proxy and the trusted CAs. */
    private List<String> asUser(String... arguments) {
        List<String> command = new ArrayList<>(List.of("runuser", "-u", USER, "--", "env"));
        // By name, so that the proxy's password stays out of the arguments.
        System.getenv().keySet().stream()
                .filter(name -> !PROXY_VARIABLES.contains(name) && !name.startsWith("SSL_CERT_"))
                .forEach(name -> command.add("--unset=" + name));
        command.add("PATH=/usr/bin:/bin");
        command.addAll(environment());
        command.add(script);
        command.addAll(List.of(arguments));
        return command;
    }

    static void require(String... command) throws IOException {
        Result result = run("", List.of(command));
        if (!result.ok()) {
            throw new CommandFailure("'" + String.join(" ", command) + "' failed: " + result.output());
        }
    }

    private static ProcessBuilder builder(List<String> command) {
        // After 'su', the PATH lacks the folders of useradd and runuser.
        List<String> words = new ArrayList<>(List.of("env", "PATH=" + System.getenv("PATH") + ":/usr/sbin:/sbin"));
        words.addAll(command);
        return new ProcessBuilder(words).directory(Path.of("/").toFile()).redirectErrorStream(true);
    }

    static Result run(String input, List<String> command) throws IOException {
        Process process = builder(command).start();
        try (InputStream output = process.getInputStream()) {
            try (OutputStream in = process.getOutputStream()) {
                in.write(input.getBytes(StandardCharsets.UTF_8));
            }
            String text = new String(output.readAllBytes(), StandardCharsets.UTF_8).strip();
            return new Result(process.waitFor() == 0, text);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException(command.get(0) + " was interrupted");
        }
    }
}
