package io.zitipekko.command.run;

import io.zitipekko.actors.controller.raft.folder.NetworkMarker;
import io.zitipekko.actors.model.type.people.SsoAdministrators;
import io.zitipekko.command.KnownHomes;
import io.zitipekko.command.Progress;
import io.zitipekko.command.Table;
import io.zitipekko.command.systemd.HandedOver;
import io.zitipekko.command.systemd.ServerUnit;
import io.zitipekko.command.systemd.Unit;
import io.zitipekko.config.ConfigException;
import io.zitipekko.config.ControllerConfig;
import io.zitipekko.config.ControllerConfigReader;
import io.zitipekko.local.ServerHome;
import io.zitipekko.node.age.PrivateKeys;
import io.zitipekko.node.controller.FormerData;
import io.zitipekko.node.controller.NetworkBackup;
import io.zitipekko.node.controller.NetworkRestore;
import io.zitipekko.node.controller.StoreComparison;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.terminal.Launcher;
import io.zitipekko.terminal.TerminalText;
import io.zitipekko.transport.system.OperatingSystem;
import io.zitipekko.transport.text.Explanation;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code controller backup} and {@code controller restore}. */
final class BackupCommands {
    private BackupCommands() {}

    @Command(
            name = "backup",
            description =
                    "Write one archive that restores the network: data, history, PKI and config files. Safe while the"
                            + " controller is running.")
    static final class Backup implements Runnable {
        @Parameters(
                index = "0",
                paramLabel = "CONFIG.yml|HOME",
                description = "Controller config file, or the --home of 'server'.")
        Path source = Path.of("");

        @Parameters(
                index = "1",
                paramLabel = "BACKUP.zip",
                description = "New archive. Without --encrypt-to, a name without .zip gives a folder with only the data"
                        + " directory.")
        @HandedOver(created = true)
        Path target = Path.of("");

        @Option(
                names = "--encrypt-to",
                paramLabel = "KEY|FILE",
                description = "Encrypt the archive to this age public key, or those in a file. May be repeated.")
        @HandedOver
        List<String> recipients = List.of();

        @Option(
                names = "--without-root-key",
                description = "Leave out the root CA's key, which no node needs. An unencrypted archive never has it.")
        boolean withoutRootKey;

        @Option(
                names = "--with-history",
                description = "Fail if this controller keeps no history. Otherwise every backup has it.")
        boolean withHistory;

        @Override
        public void run() {
            Path file = Files.isDirectory(source) ? new ServerHome(source).controllerFile() : source;
            ControllerConfig config = ControllerConfigReader.readOnce(file);
            if (withHistory && !NetworkBackup.hasHistory(config.dataDir())) {
                throw new CommandFailure("this controller has no history: remove 'history.enabled: false' from " + file
                        + " and restart it, or leave out --with-history");
            }
            NetworkBackup backup = ServerHome.backupOf(file);
            if (!recipients.isEmpty() || NetworkRestore.isArchive(target)) {
                archive(backup);
            } else {
                folder(backup, config.dataDir());
            }
            if (config.cluster().host().isPresent()) {
                Invocation.out()
                        .println("it has the cluster's changes, grants and requests, but only this controller's"
                                + " connections and logins");
            }
        }

        private void folder(NetworkBackup backup, Path data) {
            if (target.toString().endsWith(".age")) {
                throw new CommandFailure(target + " would not be encrypted: add --encrypt-to");
            }
            Progress progress = Progress.of("backing up");
            try (progress) {
                backup.copyTo(target);
            }
            Invocation.out()
                    .println(
                            "backup written to " + target + "; to restore it, stop the controller, rename " + data
                                    + " to end in .old, and put this folder in its place"
                                    + ". In an HA cluster, never restore a single member: add it again with an empty data directory");
            Invocation.err()
                    .println("warning: this folder has only the data, which is useless without the PKI and the config"
                            + " file: for one archive with all three, choose a name that ends in .zip");
        }

        private void archive(NetworkBackup backup) {
            if (withoutRootKey) {
                backup.leaveOutRootKeys();
            }
            Progress progress = Progress.of("backing up");
            try (progress) {
                backup.writeTo(target, recipients);
            }
            backup.notes().forEach(note -> Invocation.err().println("warning: " + note));
            Invocation.out()
                    .println("backup written to " + target
                            + (recipients.isEmpty()
                                    ? ". It holds the network's private keys: keep it secret, on another machine, or use"
                                            + " --encrypt-to"
                                    : ". It is encrypted: keep it and the private key on other machines"));
            backup.leftOut().forEach(key -> Invocation.out().println("left out " + key + ": keep a copy offline"));
            Invocation.out()
                    .println("to restore it: " + command("controller restore", target) + " FOLDER"
                            + (recipients.isEmpty() ? "" : " --decrypt-with KEY-FILE"));
        }
    }

    /** For the commands that read a backup. */
    static final class Decryption {
        @Option(
                names = "--decrypt-with",
                paramLabel = "FILE",
                description = "File with the age private key of an encrypted backup. May be repeated.")
        List<Path> files = List.of();

        PrivateKeys keys() {
            return PrivateKeys.read(files);
        }
    }

    @Command(
            name = "restore",
            description =
                    "Restore a network from an archive of 'controller backup'. Overwrites nothing. Access that has ended in the"
                            + " former data stays ended. Without that data, the network serves only administrators until one runs 'ops confirm-restore'.")
    static final class Restore implements Runnable {
        @Parameters(index = "0", paramLabel = "BACKUP.zip", description = "The archive.")
        @HandedOver
        Path archive = Path.of("");

        @Parameters(
                index = "1",
                paramLabel = "FOLDER",
                description = "New or empty folder. The config files will point at it.")
        Path folder = Path.of("");

        @Option(
                names = "--former",
                paramLabel = "PATH",
                description =
                        "The home or data directory that was in use until now, or a later backup (default: FOLDER.old).")
        @Nullable
        Path former;

        @Option(
                names = "--without-former",
                description =
                        "Carry nothing over, for example to bring back deleted identities. The restore then needs a confirmation.")
        boolean withoutFormer;

        @Option(
                names = "--revoke",
                paramLabel = "WHO",
                description =
                        "Revoke this identity or person:NAME before the network serves, such as a former administrator. May be repeated.")
        List<String> revoked = List.of();

        @Mixin
        Decryption decryption = new Decryption();

        private Optional<Path> formerData() {
            if (withoutFormer && former != null) {
                throw new CommandFailure("--former and --without-former exclude each other: leave one out");
            }
            return Optional.ofNullable(former)
                    .or(() -> FormerData.beside(folder))
                    .filter(_ -> !withoutFormer);
        }

        @Override
        public void run() {
            PrivateKeys keys = decryption.keys();
            Optional<Path> formerData = formerData();
            NetworkRestore.Restored restored = Progress.during(
                    "restoring",
                    () -> NetworkRestore.restore(
                            archive, keys, folder, new NetworkRestore.Former(formerData, revoked)));
            Path file = restored.controllerFile();
            KnownHomes.add(folder);
            Invocation.out().println("restored to " + folder);
            restored.notes().forEach(note -> Invocation.err().println("warning: " + note));
            try {
                ControllerConfig config = ControllerConfigReader.readOnce(file);
                printMissing(config);
                print(restored.outlook(), formerData);
                if (config.cluster().host().isPresent()) {
                    Invocation.out()
                            .println("this controller was in an HA cluster: stop all other members for good, then run: "
                                    + command("ops cluster recover", file));
                }
            } catch (ConfigException e) {
                Invocation.err().println("warning: " + e.getMessage());
            }
            ServerHome home = new ServerHome(folder);
            Invocation.out()
                    .println("start it with: "
                            + (home.exists()
                                    ? command(
                                            ServerUnit.home()
                                                            .filter(home.folder()::equals)
                                                            .isPresent()
                                                    ? "server --service --home"
                                                    : "server --home",
                                            home.folder())
                                    : command("controller run", file)));
            if (!home.exists() || !OperatingSystem.isLinux()) {
                return;
            }
            // The image has the usual home too, so only systemd tells the two apart.
            if (!Unit.isSystemdRunning()) {
                Invocation.out().println("if a container runs it, start that instead: docker compose up --wait");
            } else if (ServerUnit.home().isEmpty()) {
                Invocation.out().println("add --service to run it under systemd");
            }
        }

        private static void print(FormerData.Outlook outlook, Optional<Path> formerData) {
            PrintStream out = Invocation.out();
            if (!outlook.carried().isEmpty()) {
                out.println("these are carried over from " + formerData.orElseThrow()
                        + ", so that ended access stays ended:");
                print(outlook.carried());
            }
            List<String> administrators = SsoAdministrators.withOthers(outlook.view());
            if (administrators.isEmpty()) {
                Invocation.err()
                        .println(
                                "warning: the restored network has no enabled administrator: enable one with 'controller edge reset-password', or restore another backup");
            }
            if (!outlook.reasons().isEmpty()) {
                out.println("the network will serve only administrators, until one runs '" + Launcher.typed()
                        + " ops confirm-restore' or confirms in the dashboard:");
                outlook.reasons().forEach(reason -> out.println("  " + TerminalText.line(reason)));
            }
            if (!outlook.reasons().isEmpty() && !administrators.isEmpty()) {
                out.println("its administrators are: " + TerminalText.line(String.join(", ", administrators))
                        + ". If one must stay out, delete the restored folder, and restore with --revoke NAME");
            }
        }

        static void print(List<StoreComparison.Difference> differences) {
            Table table = new Table("SINCE THEN", "KIND", "ID", "NAME", "FIELDS");
            differences.forEach(
                    one -> table.add(one.change(), one.kind(), one.id(), one.name(), String.join(", ", one.fields())));
            table.print(Invocation.out());
        }

        private void printMissing(ControllerConfig config) {
            try {
                NetworkMarker.timeOfBackup(config.dataDir())
                        .ifPresent(
                                time -> Invocation.out()
                                        .println(
                                                "all changes from " + time.truncatedTo(ChronoUnit.SECONDS)
                                                        + " until now are missing. If you still have the former data, 'controller compare' lists them"));
            } catch (IOException e) {
                Invocation.err().println("warning: the backup's time cannot be read: " + Explanation.of(e));
            }
            Path backups = config.backups().directory();
            if (!backups.startsWith(folder.toAbsolutePath().normalize())
                    && config.backups().enabled()) {
                Invocation.out()
                        .println("its scheduled backups go to " + backups
                                + ": on a new machine, mount that folder again, and let the controller write there");
            }
        }
    }

    private static String command(String words, Path argument) {
        return Launcher.typed() + " " + words + " " + Launcher.quoted(argument.toString());
    }
}
