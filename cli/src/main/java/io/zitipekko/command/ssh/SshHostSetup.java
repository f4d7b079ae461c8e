package io.zitipekko.command.ssh;

import io.zitipekko.actors.tunneler.allow.AllowList;
import io.zitipekko.actors.tunneler.ssh.RootScript;
import io.zitipekko.actors.tunneler.ssh.SshServer;
import io.zitipekko.command.systemd.Rollback;
import io.zitipekko.command.systemd.ScriptUnit;
import io.zitipekko.command.systemd.ServiceUser;
import io.zitipekko.command.systemd.SystemProgram;
import io.zitipekko.command.systemd.Unit;
import io.zitipekko.pki.PkiFolder;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.terminal.TerminalText;
import io.zitipekko.transport.refusal.PlainText;
import io.zitipekko.transport.ssh.SshNames;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.text.SavedText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What {@code up --service --allow-ssh} installs. Only root can change it, and the machine's own sshd knows nothing of it. Blocks. */
public final class SshHostSetup {

    private static final int MAX_USERS = 64;
    private static final ScriptUnit UNIT =
            new ScriptUnit(SshHostSetup.class, SshClientSetup.FOLDER, "ziti-pekko-sshd", "ziti-pekko SSH login");
    private static final Path USERS = UNIT.folder().resolve("users");
    private static final KeyFile HOST_KEY = new KeyFile(UNIT.folder().resolve("host_key"));
    /** A link to the program that the owner had on the PATH. */
    private static final Path SSHD = UNIT.folder().resolve(UNIT.name());

    /** Release 0.5.0 has installed it. */
    private static final Path PAM = Path.of("/etc/pam.d", UNIT.name());

    private static final Path OPTIONS = UNIT.folder().resolve("sshd_config");
    private static final Path LOGINS = Path.of("/run", UNIT.name());

    private static final SelinuxModule SELINUX = new SelinuxModule(UNIT.folder(), SystemProgram::run);

    private SshHostSetup() {}

    /**
     * The users in the option's values; none for {@code none}.
     *
     * @throws CommandFailure for a value that names no user of this machine, or if sshd is missing
     */
    public static List<String> users(List<String> values) throws IOException {
        List<String> users = values.stream()
                .flatMap(value -> Stream.of(value.split(",", -1)))
                .map(String::strip)
                .distinct()
                .toList();
        if (users.equals(List.of(AllowList.NONE)) || users.equals(List.of(""))) {
            return List.of();
        }
        if (users.size() > MAX_USERS) {
            throw new CommandFailure(
                    "--allow-ssh names " + users.size() + " users (expected: at most " + MAX_USERS + ")");
        }
        for (String user : users) {
            if (!SystemProgram.run("id", "--user", "--name", "--", user).ok()) {
                throw new CommandFailure("--allow-ssh: this machine has no user '" + PlainText.of(user)
                        + "' (expected: its Unix users with commas between them, or none)");
            }
            try {
                SshNames.requireUser(user);
            } catch (IllegalArgumentException e) {
                throw new CommandFailure("--allow-ssh " + Explanation.of(e), e);
            }
        }
        sshd();
        return users;
    }

    private static Path sshd() throws IOException {
        SystemProgram.Result found = SystemProgram.run("sh", "-c", "command -v sshd");
        if (!found.ok()) {
            throw new CommandFailure(
                    "--allow-ssh needs OpenSSH's sshd: install it, such as the package openssh-server. It need not run");
        }
        return Path.of(found.output());
    }

    /** Takes the other users off the list, and stops their commands. No rollback allows them again. */
    public static void narrow(List<String> users, Rollback rollback) throws IOException {
        Map<Boolean, List<String>> stays = allowed().stream().collect(Collectors.partitioningBy(users::contains));
        String dropped = String.join(", ", stays.getOrDefault(false, List.of()));
        if (!dropped.isEmpty()) {
            PkiFolder.write(USERS, String.join("\n", stays.getOrDefault(true, List.of())) + "\n", ScriptUnit.READABLE);
            String text = "For SSH, these users are no longer allowed: " + dropped;
            rollback.tell(text);
            Invocation.out().println(text + ".");
            if (UNIT.isInstalled()) {
                Unit.print(UNIT.run("tidy"));
            }
        }
    }

    /** After {@link #narrow}, and before the tunneler starts. It takes nothing more away that a rollback could not bring back. */
    public static void install(List<String> users, ServiceUser tunneler, Rollback rollback) throws IOException {
        rollback.keep(USERS);
        if (users.isEmpty()) {
            Files.deleteIfExists(USERS);
            return;
        }
        for (Path file : UNIT.isInstalled()
                ? List.of(SSHD, PAM, UNIT.script(), HOST_KEY.file(), HOST_KEY.publicFile())
                : List.<Path>of()) {
            rollback.keep(file);
        }
        ScriptUnit.createFolder(UNIT.folder());
        HOST_KEY.create();
        Rollback.link(SSHD, sshd());
        PkiFolder.write(USERS, String.join("\n", users) + "\n", ScriptUnit.READABLE);
        UNIT.install(tunneler);
        SELINUX.install().ifPresent(Invocation.err()::println);
        Files.deleteIfExists(PAM);
        Optional<String> type =
                settings(users.getFirst()).typeInPlaceOf(HOST_KEY.publicKey().toString());
        if (type.isPresent()) {
            HOST_KEY.replaceBy(type.get());
        }
    }

    /** @throws CommandFailure if sshd refuses them */
    private static SshdSettings settings(String user) throws IOException {
        SystemProgram.Result printed = UNIT.run("settings", user);
        if (!printed.ok()) {
            throw new CommandFailure("sshd refuses its options" + (Files.exists(OPTIONS) ? ": correct " + OPTIONS : "")
                    + ". It says: " + printed.output().replaceAll("/run/\\S+/check:? (line \\d+: )?", ""));
        }
        return SshdSettings.parse(printed.output());
    }

    /** Fails unless this user could log in again, with the options that the owner's file has now. */
    static void requireAdmitted(String user) throws IOException {
        if (!UNIT.isOutdated() && settings(user).excludes(user, OwnSshd.groups(user))) {
            throw new CommandFailure(OPTIONS + " does not let " + user
                    + " log in again, and nothing has changed: correct that file while this session lasts");
        }
    }

    /** Fails unless sshd takes its options, and completes a key exchange. Warns of the limits that only the machine's own sshd has. */
    public static void check() throws IOException {
        List<String> users = allowed();
        for (String user : users) {
            List<String> limits = OwnSshd.limits(sshd(), HOST_KEY.file(), user, settings(user));
            if (!limits.isEmpty()) {
                Invocation.err()
                        .println("warning: this machine's own sshd confines " + user
                                + ", and logins through the network lack these limits: "
                                + TerminalText.line(String.join("; ", limits)) + ". Add those that you want to "
                                + OPTIONS);
            }
        }
        List<String> idle = users.isEmpty() || !Files.exists(OPTIONS)
                ? List.of()
                : SshdSettings.withoutEffect(SavedText.read(OPTIONS, 1 << 20));
        if (!idle.isEmpty()) {
            Invocation.err()
                    .println(
                            "warning: these lines of " + OPTIONS + " have no effect: "
                                    + TerminalText.line(String.join("; ", idle))
                                    + ". The network sets the keys, the log and the variables, and a login has no address: use 'Match User' or 'Match Group'");
        }
        if (!users.isEmpty()) {
            Instant began = Instant.now();
            try {
                SshHandshake.with(UNIT.socket(), SshServer.trial(users.getFirst()));
            } catch (IOException e) {
                throw new CommandFailure(
                        "sshd does not complete a handshake, so nobody could log in: " + Explanation.of(e)
                                + cause(began),
                        e);
            }
        }
    }

    private static String cause(Instant since) throws IOException {
        return SELINUX.advice().map(advice -> ". " + advice).orElse("")
                + ". The log ends with:\n"
                + SystemProgram.run(
                                "journalctl",
                                "--unit",
                                UNIT.name() + "@*",
                                "--since=@" + since.getEpochSecond(),
                                "--lines=8",
                                "--output=cat")
                        .output();
    }

    /** After the tunneler has started. Users that are no longer listed lose their commands. */
    public static void settle() throws IOException {
        if (allowed().isEmpty()) {
            remove();
        } else {
            Unit.print(UNIT.run("tidy"));
        }
    }

    /** @param all whether each connected login counts, besides the one in which this command runs */
    static List<String> usersOfLogins(boolean all) throws IOException {
        if (!UNIT.isInstalled() || !ServiceUser.isRoot()) {
            return List.of();
        }
        return (UNIT.run("own").output() + "\n" + (all ? UNIT.run("connected").output() : ""))
                .lines()
                .filter(SshNames::isUser)
                .distinct()
                .toList();
    }

    public static boolean isOutdated() throws IOException {
        return UNIT.isOutdated();
    }

    /** Also stops the commands of all logins. The owner's options stay. */
    public static void remove() throws IOException {
        Files.deleteIfExists(USERS);
        SELINUX.remove().ifPresent(Invocation.err()::println);
        UNIT.remove(List.of(PAM, SSHD, Path.of(OPTIONS + ".checked"), HOST_KEY.file(), HOST_KEY.publicFile()));
    }

    /** Stops the commands of all logins, because no tunneler is left to end them with their access. */
    public static void stopCommands() throws IOException {
        if (UNIT.isInstalled()) {
            Unit.print(UNIT.run("stop"));
        }
    }

    /** The users that the owner allows now. */
    public static List<String> allowed() throws IOException {
        return Files.exists(USERS)
                ? Files.readAllLines(USERS).stream()
                        .filter(SshNames::isUser)
                        .distinct()
                        .toList()
                : List.of();
    }

    /** Empty unless the owner allows some user. */
    static Optional<SshServer> server() throws IOException {
        List<String> users = allowed();
        return users.isEmpty()
                ? Optional.empty()
                : Optional.of(new SshServer(
                        users, HOST_KEY.publicKey(), new RootScript(UNIT.socket()), UNIT.isOutdated(), LOGINS));
    }
}
