package io.zitipekko.node.controller;

import io.zitipekko.actors.controller.history.store.HistoryFile;
import io.zitipekko.actors.controller.raft.RaftLogException;
import io.zitipekko.actors.controller.raft.folder.NetworkMarker;
import io.zitipekko.actors.controller.raft.folder.StoreFolder;
import io.zitipekko.actors.controller.raft.ratis.StoredModel;
import io.zitipekko.config.ConfigPaths;
import io.zitipekko.config.MinimalConfigs;
import io.zitipekko.node.NodeException;
import io.zitipekko.node.age.PrivateKeys;
import io.zitipekko.transport.identity.pem.WholeFile;
import io.zitipekko.transport.text.Explanation;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Unpacks the archive of a {@link NetworkBackup}. It creates only folders and regular files, for their owner alone. Blocks. */
public final class NetworkRestore {
    private NetworkRestore() {}

    /** Whether a backup of this name is an archive, and not a folder. */
    public static boolean isArchive(Path backup) {
        return backup.toString().toLowerCase(Locale.ROOT).endsWith(".zip") && !Files.isDirectory(backup);
    }

    /**
     * Where ended access comes from.
     *
     * @param data the home, the data directory or a later backup of the network before the restore
     * @param revoked names of identities and people, who are revoked in any case
     */
    public record Former(Optional<Path> data, List<String> revoked) {
        public static final Former NONE = new Former(Optional.empty(), List.of());
    }

    /** @param notes what an operator should know about the keys */
    public record Restored(Path controllerFile, FormerData.Outlook outlook, List<String> notes) {}

    /** Restores into a new or empty folder, and points the config files at it. A failure leaves the folder empty. */
    public static Restored restore(Path archive, PrivateKeys keys, Path folder, Former former) {
        Path target = folder.toAbsolutePath().normalize();
        MinimalConfigs.requireUsable(target);
        try {
            if (attributes(archive).isDirectory()) {
                throw new NodeException(archive + " is a folder (expected: an archive from 'controller backup')."
                        + " A backup that is a folder takes the place of the stopped controller's data directory");
            }
            // The root of a new file system has this folder.
            if (Files.exists(target) && list(target).stream().anyMatch(path -> !path.endsWith("lost+found"))) {
                throw new NodeException(target
                        + " is not empty, and a restore overwrites nothing: move it away, or choose another folder");
            }
            if (former.data().isPresent()) {
                attributes(former.data().get());
            }
            Files.createDirectories(target.resolveSibling(""));
            Files.createDirectories(target, WorkFolder.mode("rwx------"));
            try (WorkFolder unpacked = new WorkFolder(target, ".restore")) {
                Unpacking.run(archive, keys, unpacked, _ -> true);
                Path work = unpacked.path();
                for (String name : List.of(NetworkBackup.CONTROLLER_FILE, NetworkBackup.ROUTER_FILE)) {
                    point(work.resolve(name), target);
                }
                FormerData.Outlook outlook =
                        new FormerData(dataIn(work)).keep(former.data(), keys, former.revoked(), Instant.now());
                List<String> notes = new ReplacedKeyFiles(work, outlook.view()).replace(former.data());
                // No controller can start before its config file is there.
                for (Path part : list(work).stream()
                        .sorted(Comparator.comparing(path -> path.endsWith(NetworkBackup.CONTROLLER_FILE)))
                        .toList()) {
                    WholeFile.move(part, target.resolve(part.getFileName()));
                }
                return new Restored(target.resolve(NetworkBackup.CONTROLLER_FILE), outlook, notes);
            }
        } catch (IOException | RaftLogException e) {
            throw new NodeException("cannot restore " + archive + " to " + target + ": " + Explanation.of(e), e);
        }
    }

    /**
     * Calls {@code work} with the Raft log in an archive, as a data directory. The keys stay packed. Any other backup is
     * passed on as it is.
     */
    public static <T> T withData(Path backup, PrivateKeys keys, Function<Path, T> work) {
        try {
            if (attributes(backup).isDirectory()) {
                // A server's home has the data directory beside its config files.
                return work.apply(StoreFolder.holdsLog(backup) ? backup : dataIn(backup));
            }
            if (!isArchive(backup) && !PrivateKeys.isEncrypted(backup) && !isZip(backup)) {
                return work.apply(backup);
            }
            try (WorkFolder folder =
                    new WorkFolder(Path.of(System.getProperty("java.io.tmpdir")), "ziti-pekko-backup")) {
                Unpacking.run(backup, keys, folder, name -> name.matches("[^/]+/(raft/.*|" + NetworkMarker.FILE + ")"));
                return work.apply(dataIn(folder.path()));
            }
        } catch (IOException e) {
            throw new NodeException("cannot read " + backup + ": " + Explanation.of(e), e);
        }
    }

    /**
     * Unpacks an archive into a temporary folder below {@code parent}, and reads its config file, its Raft log and its history.
     *
     * @throws NodeException if a restore from it would fail
     */
    static void check(Path archive, PrivateKeys keys, Path parent) {
        try (WorkFolder folder = new WorkFolder(parent, ".backup")) {
            Unpacking.run(archive, keys, folder, _ -> true);
            ConfigPaths.values(folder.path().resolve(NetworkBackup.CONTROLLER_FILE));
            Path data = list(folder.path()).stream()
                    .filter(StoreFolder::holdsLog)
                    .findFirst()
                    .orElseThrow(() -> new IOException("it has no Raft log"));
            StoredModel.check(data);
            if (NetworkBackup.hasHistory(data)) {
                HistoryFile.check(NetworkBackup.history(data));
            }
        } catch (IOException | RaftLogException e) {
            throw new NodeException("the new archive does not open: " + Explanation.of(e), e);
        }
    }

    /** Refuses what is missing, and what can be read only once. */
    private static BasicFileAttributes attributes(Path backup) throws IOException {
        BasicFileAttributes attributes = Files.readAttributes(backup, BasicFileAttributes.class);
        if (attributes.isOther()) {
            throw new NodeException(backup + " is a pipe or a device: save the backup as a file, and pass that");
        }
        return attributes;
    }

    private static Path dataIn(Path folder) throws IOException {
        return list(folder).stream().filter(StoreFolder::holdsLog).findFirst().orElse(folder);
    }

    /** An archive that {@code age} has decrypted may have any name. */
    private static boolean isZip(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return new String(in.readNBytes(2), StandardCharsets.ISO_8859_1).equals("PK");
        }
    }

    private static void point(Path config, Path target) throws IOException {
        if (!Files.exists(config)) {
            return;
        }
        List<Path> logs = new ArrayList<>();
        WholeFile.replace(
                config,
                ConfigPaths.moved(
                        config,
                        path -> Optional.of(path)
                                .filter(relative -> !relative.isAbsolute()
                                        && Files.isDirectory(
                                                config.resolveSibling(relative).resolveSibling("")))
                                .map(relative -> target.resolve(relative).toString()),
                        log -> {
                            if (log.isAbsolute() || log.normalize().startsWith("..")) {
                                return Optional.empty();
                            }
                            logs.add(log);
                            return Optional.of(target.resolve(log).toString());
                        }));
        for (Path log : logs) {
            Files.createDirectories(config.resolveSibling(log).resolveSibling(""), WorkFolder.mode("rwx------"));
        }
    }

    private static List<Path> list(Path folder) throws IOException {
        try (Stream<Path> content = Files.list(folder)) {
            return content.toList();
        }
    }
}
