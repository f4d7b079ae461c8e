package io.zitipekko.command.ssh;

import io.zitipekko.actors.tunneler.Engine;
import io.zitipekko.actors.tunneler.dial.DialTable;
import io.zitipekko.actors.tunneler.dial.Dials;
import io.zitipekko.actors.tunneler.ssh.RootScript;
import io.zitipekko.actors.tunneler.ssh.SshClientFiles;
import io.zitipekko.actors.tunneler.ssh.SshFollower;
import io.zitipekko.actors.tunneler.ssh.SshMachine;
import io.zitipekko.actors.tunneler.ssh.SshServer;
import io.zitipekko.command.local.UpFolder;
import io.zitipekko.command.systemd.ScriptUnit;
import io.zitipekko.command.systemd.ServiceUser;
import io.zitipekko.pki.PkiFolder;
import io.zitipekko.terminal.Foreground;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.transport.ssh.SshPublicKey;
import io.zitipekko.transport.system.OperatingSystem;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.text.SavedText;
import io.zitipekko.tunneler.service.SshFiles;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Props;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps OpenSSH's files current while {@code up} runs. It touches nothing until the device has an SSH service. */
public final class UpSsh implements SshFollower.Client, SshFiles {

    private static final Logger LOG = LoggerFactory.getLogger(UpSsh.class);
    private static final String HEADER = "# Written by 'ziti-pekko up', which replaces any change.\n";
    private static final int MAX_USUAL_KEYS = 4;

    /** Who writes the files. */
    private enum Writer {
        /** The tunneler, in its state directory. The user includes them. */
        USER,
        /** The tunneler, for all users. */
        ROOT,
        /** The service's unit, because ssh refuses a system-wide file that root does not own. */
        UNIT
    }

    private final ActorSystem<?> system;
    private final Dials dials;
    private final Writer writer;
    private final SshClientFiles files;
    private final Path config;
    private final boolean outdated;
    private final PrintStream out = Invocation.out();
    private volatile boolean hasMachines;
    private volatile Set<String> granted = Set.of();
    private volatile Optional<String> problem = Optional.empty();
    // The follower makes one call at a time.
    private volatile @Nullable String written;

    private UpSsh(ActorSystem<?> system, Dials dials, Path home, Tunneler tunneler) {
        Optional<String> proxyCommand =
                Optional.of(tunneler.connect() + " %h %p").filter(_ -> !tunneler.intercepts());
        this.system = system;
        this.dials = dials;
        this.writer = proxyCommand.isPresent()
                ? Writer.USER
                : ServiceUser.isRoot() ? Writer.ROOT : isOfService(home) ? Writer.UNIT : Writer.USER;
        this.outdated = isOfService(home) && hasOutdatedScripts();
        Path own = home.toAbsolutePath().resolve("ssh");
        boolean shared = writer != Writer.USER;
        this.config = shared ? SshClientSetup.CONFIG : own.resolve("config");
        this.files = new SshClientFiles(
                shared ? SshClientSetup.KEY.file() : own.resolve("key"),
                shared ? SshClientSetup.KNOWN_HOSTS : own.resolve("known_hosts"),
                proxyCommand,
                shared ? SshClientSetup.PROGRAM + " connect" : tunneler.connect(),
                shared && tunneler.needsSudo(),
                OperatingSystem.isWindows());
    }

    /**
     * @param connect that command, without its arguments
     * @param needsSudo whether only root can ask for access, if this is the machine's tunneler
     */
    public record Tunneler(boolean intercepts, String connect, boolean needsSudo) {}

    /** Damaged scripts need the same remedy. */
    private static boolean hasOutdatedScripts() {
        try {
            return SshClientSetup.isOutdated() || SshHostSetup.isOutdated();
        } catch (IOException _) {
            return true;
        }
    }

    public static UpSsh start(ActorSystem<?> system, Engine engine, Path home, Tunneler tunneler) {
        UpSsh ssh = new UpSsh(system, engine.dials(), home, tunneler);
        system.systemActorOf(SshFollower.create(engine.dials(), engine.sshServer(), ssh), "ssh", Props.empty());
        return ssh;
    }

    private static boolean isOfService(Path home) {
        return new UpFolder(home).equals(UpFolder.OF_ROOT);
    }

    /** The owner has allowed SSH for the service's networks, and not for any other that root joins. Damaged files allow nothing. */
    public static Optional<SshServer> server(Path home) {
        try {
            return isOfService(home) ? SshHostSetup.server() : Optional.empty();
        } catch (IOException e) {
            LOG.warn("this machine allows no SSH: {}", Explanation.of(e));
            return Optional.empty();
        }
    }

    @Override
    public void follow(List<SshMachine> listed, DialTable table) throws IOException {
        // An outdated script would refuse the lines, and leave ssh with host keys that may have been replaced.
        List<SshMachine> machines = writer == Writer.UNIT && outdated ? List.of() : listed;
        boolean first = !hasMachines && !machines.isEmpty();
        if (machines.isEmpty() && Files.notExists(config)) {
            return;
        }
        if (!machines.isEmpty() && (first || Files.notExists(files.key()))) {
            dials.offer(keys());
        }
        String text = files.config(machines, table);
        String knownHosts = files.knownHosts(machines);
        if (!(text + knownHosts).equals(written) || Files.notExists(config)) {
            if (writer == Writer.UNIT) {
                Foreground.await(new RootScript(SshClientSetup.UNIT.socket()).run(system, text + knownHosts + "end\n"));
            } else {
                // The host keys come first, because the config file makes ssh insist on them.
                PkiFolder.write(files.knownHosts(), knownHosts, ScriptUnit.READABLE);
                PkiFolder.write(config, HEADER + text, writer == Writer.USER ? "rw-------" : ScriptUnit.READABLE);
            }
            written = text + knownHosts;
        }
        hasMachines = !machines.isEmpty();
        granted = machines.stream()
                .filter(machine -> !machine.ask())
                .map(SshMachine::service)
                .collect(Collectors.toUnmodifiableSet());
        if (first) {
            missingInclude().ifPresent(out::println);
        }
    }

    @Override
    public boolean hasWritten(String service) {
        return granted.contains(service);
    }

    @Override
    public Optional<Path> configToName() {
        return missingInclude().map(_ -> config);
    }

    private List<SshPublicKey> keys() throws IOException {
        KeyFile key = new KeyFile(files.key());
        if (writer == Writer.USER) {
            Files.createDirectories(config.resolveSibling(""));
            key.createBoth();
        } else if (writer == Writer.ROOT) {
            SshClientSetup.createKey();
        } else if (!SshClientSetup.UNIT.isInstalled() || Files.notExists(key.file())) {
            throw new IOException(
                    "this machine has no key for them. Install OpenSSH's client, and run 'sudo ziti-pekko up --service' once more");
        }
        List<SshPublicKey> own =
                key.ecdsa().exists() ? List.of(key.publicKey(), key.ecdsa().publicKey()) : List.of(key.publicKey());
        return Stream.concat(own.stream(), usualKeys().limit(MAX_USUAL_KEYS)).toList();
    }

    private Stream<SshPublicKey> usualKeys() {
        Stream<Path> sources = writer != Writer.USER
                ? Stream.of(SshClientSetup.USUAL_KEYS)
                : Stream.of("id_ed25519.pub", "id_ecdsa.pub", "id_rsa.pub").map(userFolder()::resolve);
        return sources.flatMap(file -> textOf(file).lines()).flatMap(line -> SshPublicKey.tryParse(line).stream());
    }

    private static Path userFolder() {
        return Path.of(System.getProperty("user.home"), ".ssh");
    }

    /** Empty for a file that is missing or closed, as most of these are. */
    private static String textOf(Path file) {
        try {
            return SavedText.read(file, 1 << 20);
        } catch (IOException e) {
            LOG.debug("ssh: {}", Explanation.of(e));
            return "";
        }
    }

    private Optional<String> missingInclude() {
        boolean own = writer == Writer.USER;
        Path including = own ? userFolder().resolve("config") : Path.of("/etc/ssh/ssh_config");
        String included = files.included(config, userFolder().resolveSibling(""));
        String wanted = own ? included.replace("\"", "") : "ssh_config.d/";
        // openSUSE keeps its ssh_config below /usr, and that one includes the folder.
        boolean found = (!own && Files.notExists(including))
                || textOf(including).lines().anyMatch(line -> !line.strip().startsWith("#") && line.contains(wanted));
        return found
                ? Optional.empty()
                : Optional.of("For ssh, end " + including + " with the line 'Match all', and then this one:  Include "
                        + included);
    }

    @Override
    public void report(Optional<String> now) {
        if (!now.equals(problem)) {
            now.ifPresent(LOG::warn);
        }
        problem = now;
    }

    /** For {@code status}. Blocks. */
    public Stream<String> warnings() {
        Optional<String> scripts = Optional.of(SshServer.OUTDATED + ": run 'sudo ziti-pekko up --service' once more")
                .filter(_ -> outdated);
        return Stream.of(problem, scripts, hasMachines ? missingInclude() : Optional.<String>empty())
                .flatMap(Optional::stream);
    }
}
