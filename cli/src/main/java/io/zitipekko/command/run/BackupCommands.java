package io.zitipekko.command.run;

import io.zitipekko.actors.controller.raft.folder.NetworkMarker;
import io.zitipekko.command.CommandFailure;
import io.zitipekko.command.Invocation;
import io.zitipekko.command.KnownHomes;
import io.zitipekko.command.Launcher;
import io.zitipekko.command.Progress;
import io.zitipekko.command.systemd.HandedOver;
import io.zitipekko.command.systemd.ServerUnit;
import io.zitipekko.command.systemd.Unit;
import io.zitipekko.config.ConfigException;
import io.zitipekko.config.ControllerConfig;
import io.zitipekko.config.ControllerConfigReader;
import io.zitipekko.local.ServerHome;
import io.zitipekko.node.age.PrivateKeys;
import io.zitipekko.node.age.Recipients;
import io.zitipekko.node.controller.NetworkBackup;
import io.zitipekko.node.controller.NetworkRestore;
import io.zitipekko.node.controller.StoreCopy;
import io.zitipekko.transport.system.OperatingSystem;
import io.zitipekko.transport.text.Explanation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code controller backup} and {@code controller restore}. */
final class BackupCommands {
    private BackupCommands() {}

    @Command(
            name = "backup",
            description = "Write one archive that restores the network: data, PKI and config files. Safe while the"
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

        @Option(names = "--without-root-key", description = "Leave out the root CA's key, which no node needs.")
        boolean withoutRootKey;

        @Option(names = "--with-history", description = "Include this controller's history, which may be large.")
        boolean withHistory;

        @Override
        public void run() {
            Path file = Files.isDirectory(source) ? new ServerHome(source).controllerFile() : source;
            ControllerConfig config = ControllerConfigReader.readOnce(file);
            if (!recipients.isEmpty() || NetworkRestore.isArchive(target)) {
                archive(file);
            } else if (withHistory) {
                throw new CommandFailure("--with-history needs an archive: choose a name that ends in .zip");
            } else {
                folder(config.dataDir());
            }
            if (!NetworkBackup.hasHistory(config.dataDir())) {
                if (withHistory) {
                    Invocation.err().println("warning: this controller has no history, so the backup has none");
                }
            } else if (!withHistory) {
                Invocation.out().println("the history is not in this backup: to include it, add --with-history");
            } else if (config.cluster().host().isPresent()) {
                Invocation.out()
                        .println("it has the cluster's changes, grants and requests, but only this controller's"
                                + " connections and logins");
            }
        }

        private void folder(Path data) {
            Progress progress = Progress.of("backing up");
            try (progress) {
                StoreCopy.copy(data, target);
            }
            Invocation.out()
                    .println(
                            "backup written to " + target
                                    + "; to restore it, stop the controller and put this folder in place of " + data
                                    + ". In an HA cluster, never restore a single member: add it again with an empty data directory");
            Invocation.err()
                    .println("warning: this folder has only the data, which is useless without the PKI and the config"
                            + " file: for one archive with all three, choose a name that ends in .zip");
            if (target.toString().endsWith(".age")) {
                Invocation.err().println("warning: it is not encrypted: add --encrypt-to");
            }
        }

        private void archive(Path file) {
            Optional<Recipients> keys =
                    recipients.isEmpty() ? Optional.empty() : Optional.of(Recipients.of(recipients));
            NetworkBackup backup = ServerHome.backupOf(file);
            if (withHistory) {
                backup.addHistory();
            }
            List<Path> leftOut = withoutRootKey ? backup.leaveOutRootKeys() : List.of();
            Progress progress = Progress.of("backing up");
            try (progress) {
                backup.writeTo(target, keys);
            }
            backup.notes().forEach(note -> Invocation.err().println("warning: " + note));
            Invocation.out()
                    .println("backup written to " + target
                            + (keys.isPresent()
                                    ? ". It is encrypted: keep it and the private key on other machines"
                                    : ". It holds the network's private keys: keep it secret, on another machine, or use"
                                            + " --encrypt-to"));
            leftOut.forEach(key -> Invocation.out().println("left out " + key + ": keep a copy offline"));
            Invocation.out()
                    .println("to restore it: " + command("controller restore", target) + " FOLDER"
                            + (keys.isPresent() ? " --decrypt-with KEY-FILE" : ""));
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
            description = "Restore a network from an archive of 'controller backup'. Overwrites nothing.")
    static final class Restore implements Runnable {
        @Parameters(index = "0", paramLabel = "BACKUP.zip", description = "The archive.")
        @HandedOver
        Path archive = Path.of("");

        @Parameters(
                index = "1",
                paramLabel = "FOLDER",
                description = "New or empty folder. The config files will point at it.")
        Path folder = Path.of("");

        @Mixin
        Decryption decryption = new Decryption();

        @Override
        public void run() {
            PrivateKeys keys = decryption.keys();
            Path file = Progress.during("restoring", () -> NetworkRestore.restore(archive, keys, folder));
            KnownHomes.add(folder);
            Invocation.out()
                    .println("restored to " + folder + ". Access that was revoked since the backup is valid again");
            try {
                ControllerConfig config = ControllerConfigReader.readOnce(file);
                printMissing(config);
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

        private void printMissing(ControllerConfig config) {
            try {
                NetworkMarker.timeOfBackup(config.dataDir())
                        .ifPresent(
                                time -> Invocation.out()
                                        .println(
                                                "all changes from " + time.truncatedTo(ChronoUnit.SECONDS)
                                                        + " until now are missing: revoke again whoever was revoked in that time, and repeat"
                                                        + " the other changes. If you still have the former data, 'controller compare' lists them"));
            } catch (IOException e) {
                Invocation.err().println("warning: the backup's time cannot be read: " + Explanation.of(e));
            }
            Path backups = config.backups().directory();
            if (!backups.startsWith(folder.toAbsolutePath().normalize())
                    && config.backups().enabled().orElse(true)) {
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
