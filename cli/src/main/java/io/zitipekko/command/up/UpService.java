package io.zitipekko.command.up;

import io.zitipekko.command.autostart.ReminderTimer;
import io.zitipekko.command.credentials.SystemBrowser;
import io.zitipekko.command.local.LocalTunneler;
import io.zitipekko.command.local.StatusText;
import io.zitipekko.command.posture.PostureSetup;
import io.zitipekko.command.ssh.SshClientSetup;
import io.zitipekko.command.ssh.SshHostSetup;
import io.zitipekko.command.systemd.Rollback;
import io.zitipekko.command.systemd.ScriptUnit;
import io.zitipekko.command.systemd.ServiceUser;
import io.zitipekko.command.systemd.SystemProgram;
import io.zitipekko.command.systemd.SystemProgram.Result;
import io.zitipekko.command.systemd.Unit;
import io.zitipekko.command.tunnel.StoredLimits;
import io.zitipekko.node.NodeException;
import io.zitipekko.pki.PkiFolder;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.terminal.Launcher;
import io.zitipekko.terminal.TerminalText;
import io.zitipekko.tunneler.protocol.Response;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * {@code up --service}: hands root's state directory to a systemd unit with a user of its own. That user enrolls, so
 * that root never writes into a folder which the service controls.
 *
 * @param script starts this program
 * @param router whether the unit runs a router instead of the tunneler
 */
record UpService(String script, boolean router) {
    static final ServiceUser USER = new ServiceUser("ziti-pekko-tunnel");

    private static final Path PROXY_FILE = Path.of("/etc/default/ziti-pekko-up-proxy");
    static final Unit TUNNEL = new Unit("ziti-pekko-tunnel.service", PROXY_FILE);
    private static final Unit ROUTER = new Unit("ziti-pekko-up-router.service", PROXY_FILE);
    private static final String PACKAGED_SCRIPT = "/usr/lib/ziti-pekko/bin/ziti-pekko";

    /** Each release of polkit has the folder of the format that it reads. */
    private static final Map<String, Path> POLKIT_FILES = Map.of(
            "tunnel.rules", Path.of("/etc/polkit-1/rules.d/50-ziti-pekko-tunnel.rules"),
            "tunnel.pkla", Path.of("/etc/polkit-1/localauthority/50-local.d/50-ziti-pekko-tunnel.pkla"));

    private static final Path NEEDRESTART = Path.of("/etc/needrestart/conf.d/ziti-pekko.conf");
    /** The Debian package writes it after an upgrade that has not come up. */
    private static final Path FORMER_VERSION = Path.of(TUNNEL.file() + ".d", "former-version.conf");

    private static final Duration LOGIN_TIMEOUT = Duration.ofMinutes(1);

    /** Whether the service has taken this state directory over. */
    static boolean owns(UpHome home) throws IOException {
        return USER.owns(home.folder());
    }

    private Unit own() {
        return router ? ROUTER : TUNNEL;
    }

    /**
     * @param login the network's URL and the options of the SSO login, in place of a token
     * @param address for a router; may be empty
     * @param ssh the Unix users to allow; empty to keep them
     * @param waits whether to fail unless the service connects
     */
    void install(
            UpHome home,
            Optional<PastedInvitation> token,
            Optional<List<String>> login,
            Optional<String> address,
            LimitChange limits,
            Optional<List<String>> ssh,
            boolean waits)
            throws IOException {
        USER.prepare(script);
        if (!owns(home)) {
            // Fails while root runs 'up' there.
            home.lock().close();
            USER.takeOver(home.folder());
        }
        List<String> enroll = new ArrayList<>(List.of(
                script, "up", "-", "--enroll-only", "--home", home.folder().toString()));
        address.ifPresent(own -> enroll.add("--address=" + own));
        enroll.addAll(limits.options());
        String unit = unit();
        long connected = router ? 0 : connected();
        FirstConnection connection = FirstConnection.of(router ? UpService::problemOfRouter : UpService::problems);
        own().install(new Unit.Change() {
            @Override
            public void narrow(Rollback rollback) throws IOException {
                LimitChange.Undo undo = limits.store(new StoredLimits(home.folder(), new FilesOfUser()));
                rollback.add(() -> undo.run().ifPresent(rollback::tell));
                if (!router && ssh.isPresent()) {
                    SshHostSetup.narrow(ssh.get(), rollback);
                }
            }

            @Override
            public Result setUp(Rollback rollback) throws IOException {
                Result loggedIn = login.isPresent() ? attended(home, login.get()) : new Result(true, "");
                return loggedIn.ok()
                        ? SystemProgram.run(token.map(PastedInvitation::jwt).orElse(""), USER.command(enroll))
                        : loggedIn;
            }

            @Override
            public void write(Rollback rollback) throws IOException {
                writeFiles(unit);
                if (!router) {
                    rollback.keep(FORMER_VERSION);
                    Files.deleteIfExists(FORMER_VERSION);
                    PostureSetup.UNIT.install(USER);
                    SshClientSetup.install(USER);
                    SshHostSetup.install(ssh.isPresent() ? ssh.get() : SshHostSetup.allowed(), USER, rollback);
                }
            }

            @Override
            public void check() throws IOException {
                if (!router) {
                    SshHostSetup.check();
                    awaitConnected(connected);
                }
            }
        });
        if (!router) {
            SshHostSetup.settle();
            ReminderTimer.install(script, LocalTunneler.about().flatMap(Response.About::owner));
        }
        if (waits) {
            try {
                connection.await("'sudo journalctl -u " + own().name() + "' has its log.");
            } catch (CommandFailure e) {
                own().printEndOfLog();
                throw e;
            }
        }
        own().printRunning();
        if (!router) {
            List<String> users = SshHostSetup.allowed();
            if (!users.isEmpty()) {
                Invocation.out()
                        .println("  ssh     the network may log people in as " + String.join(", ", users)
                                + "; '--allow-ssh none' ends that");
            }
            Invocation.out().println("  status  " + Launcher.typed() + " status");
        }
    }

    private static final class FilesOfUser implements StoredLimits.Storage {
        @Override
        public Optional<String> read(Path file) throws IOException {
            return USER.read(file);
        }

        @Override
        public void write(Path file, String text) throws IOException {
            USER.write(file, text);
        }
    }

    private static Map<String, String> problems() {
        return LocalTunneler.status().map(StatusText::problemsOfIdentities).orElse(Map.of());
    }

    private static Map<String, String> problemOfRouter() {
        try {
            return Map.of("the router", ROUTER.statusText().isEmpty() ? "no controller has accepted the router" : "");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The identities of the running tunneler that their networks serve. */
    private static long connected() {
        try {
            return LocalTunneler.status().map(StatusText::connected).orElse(0L);
        } catch (NodeException | CommandFailure silent) {
            return 0;
        }
    }

    /** A tunneler also starts if it reaches no controller, as with a wrong proxy. */
    private static void awaitConnected(long before) throws IOException {
        long deadline = System.nanoTime() + LOGIN_TIMEOUT.toNanos();
        while (before > 0 && connected() < before) {
            if (System.nanoTime() - deadline > 0 || Thread.currentThread().isInterrupted()) {
                throw TUNNEL.failure("has not connected within " + LOGIN_TIMEOUT.toSeconds()
                        + " s, although it was connected before");
            }
            LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(1));
        }
    }

    /** Whether the running unit has this version and its scripts. */
    static boolean isCurrent() throws IOException {
        return TUNNEL.runtime()
                        .map(Path::toString)
                        .equals(ProcessHandle.current().info().command())
                && PostureSetup.UNIT.isInstalled()
                && !PostureSetup.UNIT.isOutdated()
                && !SshClientSetup.isOutdated()
                && !SshHostSetup.isOutdated();
    }

    /**
     * The user of the service stays, because the package or its files may still need it.
     *
     * @param remove whether to delete the files that {@link #install} has written, too
     */
    static void disable(boolean remove) throws IOException {
        TUNNEL.disable(remove);
        ROUTER.disable(remove);
        SshHostSetup.stopCommands();
        SshClientSetup.remove(remove);
        ReminderTimer.remove();
        if (remove) {
            PostureSetup.UNIT.remove(List.of());
            if (!Launcher.script().equals(Optional.of(PACKAGED_SCRIPT)) && Files.deleteIfExists(NEEDRESTART)) {
                ScriptUnit.deleteIfEmpty(NEEDRESTART.resolveSibling(""));
                ScriptUnit.deleteIfEmpty(NEEDRESTART.resolve("../..").normalize());
            }
            SshHostSetup.remove();
            for (Path file : POLKIT_FILES.values()) {
                Files.deleteIfExists(file);
            }
        }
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
        List<String> command = new ArrayList<>(List.of(
                "BROWSER=true",
                script,
                "up",
                "--enroll-only",
                "--home",
                home.folder().toString()));
        command.addAll(arguments);
        Process process = SystemProgram.start(
                SystemProgram.builder(USER.command(command)).redirectInput(ProcessBuilder.Redirect.INHERIT));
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
            return new Result(SystemProgram.exitCode(process) == 0, failure);
        }
    }

    private void writeFiles(String unit) throws IOException {
        if (router || !script.equals(PACKAGED_SCRIPT)) {
            PkiFolder.write(own().file(), unit, "rw-r--r--");
        }
        if (!router && !script.equals(PACKAGED_SCRIPT)) {
            // Debian's relatives may install that program later.
            if (Files.isDirectory(NEEDRESTART.resolveSibling("")) || Files.isDirectory(Path.of("/var/lib/dpkg"))) {
                ScriptUnit.createFolder(NEEDRESTART.resolveSibling(""));
                PkiFolder.write(NEEDRESTART, Unit.resource(UpService.class, "tunnel.needrestart"), "rw-r--r--");
            }
            for (Map.Entry<String, Path> file : POLKIT_FILES.entrySet()) {
                if (Files.isDirectory(file.getValue().resolveSibling(""))) {
                    PkiFolder.write(file.getValue(), Unit.resource(UpService.class, file.getKey()), "rw-r--r--");
                }
            }
        }
    }

    /** The packaged unit, for this script. */
    String unit() throws IOException {
        String text = Unit.text(Unit.resource(UpService.class, "tunnel.service"), "up", script);
        if (router) {
            text = text.replace("ziti-pekko tunneler", "ziti-pekko router")
                    .replace("identities/*.json", "router.yml")
                    .replace("CAP_NET_ADMIN CAP_NET_BIND_SERVICE CAP_NET_RAW", "CAP_NET_BIND_SERVICE")
                    .replaceAll("(?m)^(#.*\n)?(DeviceAllow|RuntimeDirectory\\w*)=.*\n", "")
                    .replaceAll("(?m)^#.*\n(?=Ambient)", "# Ports below 1024, such as 443.\n")
                    .replace("PrivateTmp=yes", "# 'agent' commands reach the router there.\nReadWritePaths=/tmp");
        }
        return text;
    }
}
