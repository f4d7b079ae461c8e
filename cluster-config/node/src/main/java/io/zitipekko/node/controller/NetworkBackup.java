package io.zitipekko.node.controller;

import io.zitipekko.actors.controller.history.store.HistoryFile;
import io.zitipekko.actors.controller.settings.HistorySettings;
import io.zitipekko.config.ConfigPaths;
import io.zitipekko.config.ControllerConfigReader;
import io.zitipekko.config.section.BackupSettings;
import io.zitipekko.node.NodeException;
import io.zitipekko.node.age.OneTimeKey;
import io.zitipekko.node.age.PrivateKeys;
import io.zitipekko.node.age.Recipients;
import io.zitipekko.transport.identity.pem.WholeFile;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.text.SavedText;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.channels.WritableByteChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * Writes one ZIP archive that restores a network alone: a copy of the data directory with its history, the config files, and the keys and
 * certificates that they name. The archive's top is the folder that holds the data directory. Files from elsewhere are under
 * {@code external/}. The config files in the archive name the paths in the archive. {@link NetworkRestore} reads it. Blocks.
 */
public final class NetworkBackup {
    static final String CONTROLLER_FILE = "controller.yml";
    static final String ROUTER_FILE = "router.yml";

    /** The start of the names of temporary folders. */
    public static final String WORK = ".backup";

    private static final int MAX_PEM = 1 << 20;

    private final Path data;
    // Both by their names in the archive.
    private final Map<String, String> configs = new TreeMap<>();
    private final Map<String, Path> files = new TreeMap<>();
    /** Those that a config file names. */
    private final Set<Path> needed = new HashSet<>();

    private final List<String> locks = new ArrayList<>();
    private final Set<Path> leftOut = new HashSet<>();
    private final List<Path> configFiles = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();

    private boolean keepsNeededKeys;

    public NetworkBackup(Path controllerFile) {
        data = absolute(ControllerConfigReader.readDataDir(controllerFile));
        configs.put(CONTROLLER_FILE, ConfigPaths.moved(controllerFile, this::include, this::nameOfLog));
        configFiles.add(controllerFile);
    }

    /** Adds the router that runs beside the controller. */
    public void addRouter(Path routerFile) {
        configs.put(ROUTER_FILE, ConfigPaths.moved(routerFile, this::include, this::nameOfLog));
        configFiles.add(routerFile);
    }

    public static boolean hasHistory(Path data) {
        return Files.exists(history(data));
    }

    static Path history(Path data) {
        return data.resolve(HistorySettings.FOLDER).resolve(HistoryFile.NAME);
    }

    /** Adds an empty file at the archive's top. It does not open the original, which would end this process's lock on it. */
    public void addLock(Path file) {
        locks.add(String.valueOf(file.getFileName()));
    }

    /** Adds a file at the archive's top. */
    public void add(Path file) {
        files.put(String.valueOf(file.getFileName()), file);
    }

    /**
     * Takes the keys of root CAs out of the files added so far. {@link #writeTo} does so unless it encrypts.
     *
     * @throws NodeException if a node needs such a key
     */
    public void leaveOutRootKeys() {
        Map<Path, String> texts = new TreeMap<>();
        for (Path file : files.values()) {
            try {
                texts.put(file, Files.size(file) > MAX_PEM ? "" : SavedText.readAscii(file, MAX_PEM));
            } catch (IOException e) {
                throw new NodeException("cannot read " + file + ": " + Explanation.of(e), e);
            }
        }
        configs.forEach((name, text) -> texts.put(Path.of(name), text));
        RootKeys roots = new RootKeys(texts);
        List<Path> keys = texts.keySet().stream()
                .filter(file -> roots.isIn(file, texts.getOrDefault(file, "")))
                .toList();
        for (Path key : keys) {
            if (!needed.contains(key) && !configs.containsKey(key.toString())) {
                leftOut.add(key);
            } else if (!keepsNeededKeys) {
                throw new NodeException("the root key in " + key + " cannot be left out, because a config file uses"
                        + " it: sign with an intermediate CA, or encrypt the backup instead");
            }
        }
        files.values().removeAll(leftOut);
    }

    /** For an archive that stays with the data, and so gives nobody a key who could not read it already: a root key with which the controller signs is no obstacle. */
    public void keepNeededKeys() {
        keepsNeededKeys = true;
    }

    /** The keys of root CAs that the archive lacks. */
    public List<Path> leftOut() {
        return leftOut.stream().sorted().toList();
    }

    /** The name of a path from a config file in the archive; empty if the archive does not get it. */
    private Optional<String> include(Path named) {
        Path path = absolute(named);
        // With the key 'db', the data may be in a folder beside OpenZiti's database.
        if (path.equals(data) || data.toString().equals(path + "-pekko")) {
            return Optional.of(name(data));
        }
        if (Files.isRegularFile(path)) {
            files.put(name(path), path);
            needed.add(path);
            includePki(path);
            return Optional.of(name(path));
        }
        // Such as a router's endpoints file, which the router writes later.
        return Files.notExists(path) && path.startsWith(data.resolveSibling(""))
                ? Optional.of(name(path))
                : Optional.empty();
    }

    /** The archive does not get the file, but a restored controller must be able to write it. */
    private Optional<String> nameOfLog(Path log) {
        return Optional.of(log)
                .filter(path -> path.normalize().startsWith(data.resolveSibling("")))
                .map(path -> name(path.normalize()));
    }

    /** Renewals and further controllers need the whole PKI folder, although the config file names only some of its files. */
    private void includePki(Path file) {
        if (file.getNameCount() < 4 || !isInCa(file)) {
            return;
        }
        Path pki = file.resolve("../../..").normalize();
        try {
            for (Path ca : list(pki)) {
                boolean isCa = Files.isRegularFile(ca.resolve("certs").resolve(ca.getFileName() + ".cert"))
                        || file.startsWith(ca);
                if (isCa) {
                    includeAll(ca.resolve("certs"));
                    includeAll(ca.resolve("keys"));
                }
            }
        } catch (IOException e) {
            note("the rest of " + pki + " is not in the backup: " + Explanation.of(e));
        }
    }

    /** Whether the file is in {@code NAME/certs} or {@code NAME/keys} of a CA, as {@code pki create} lays them out. */
    private static boolean isInCa(Path file) {
        Path ca = file.resolve("../..").normalize();
        Path certs = ca.resolve("certs");
        return (file.startsWith(certs) || file.startsWith(ca.resolve("keys")))
                && Stream.of(".cert", ".chain.pem")
                        .anyMatch(ending -> Files.exists(certs.resolve(ca.getFileName() + ending)));
    }

    private void includeAll(Path folder) {
        try {
            for (Path file : Files.notExists(folder) ? List.<Path>of() : list(folder)) {
                if (!Files.isReadable(file)) {
                    note(file + " is not in the backup, because this user cannot read it");
                } else if (Files.isRegularFile(file)) {
                    files.put(name(file), file);
                }
            }
        } catch (IOException e) {
            note(folder + " is not in the backup: " + Explanation.of(e));
        }
    }

    private void note(String note) {
        if (!notes.contains(note)) {
            notes.add(note);
        }
    }

    /** What an operator should know about files and keys that were left out. */
    public List<String> notes() {
        return Stream.concat(notes.stream(), TokenKeys.warnings(configFiles, files.values()).stream())
                .toList();
    }

    private String name(Path path) {
        Path top = data.resolveSibling("");
        return path.startsWith(top) ? slashed(top.relativize(path)) : "external/" + slashed(path);
    }

    private static String slashed(Path path) {
        return StreamSupport.stream(path.spliterator(), false)
                .map(Path::toString)
                .collect(Collectors.joining("/"));
    }

    /**
     * Only its owner can read the archive, and it appears only when it is complete and has opened. No other copy of the keys stays.
     *
     * @param recipients age public keys, or files with them; empty for no encryption
     */
    public void writeTo(Path archive, List<String> recipients) {
        if (Files.exists(archive, LinkOption.NOFOLLOW_LINKS)) {
            throw new NodeException(archive + " already exists: choose another name");
        }
        if (!absolute(archive).startsWith(data.resolve(BackupSettings.FOLDER))) {
            StoreCopy.requireOutside(data, archive);
        }
        // The check needs a key, and the operator's is on another machine.
        Optional<OneTimeKey> key = recipients.isEmpty() ? Optional.empty() : Optional.of(new OneTimeKey());
        Optional<Recipients> all = key.map(own -> Recipients.of(
                Stream.concat(recipients.stream(), Stream.of(own.recipient())).toList()));
        if (all.isEmpty()) {
            // Whoever moves that key offline must not leave copies of it behind.
            leaveOutRootKeys();
        }
        try (StoreView view = StoreView.of(data);
                WorkFolder work = new WorkFolder(absolute(archive).resolveSibling(""), WORK);
                WorkFolder clear = new WorkFolder(all.isEmpty() ? work.path() : scratch(data), WORK)) {
            Path part = work.path().resolve("archive");
            try (FileChannel file = work.create(part)) {
                zip(view, all.isPresent() ? all.get().encrypting(file) : file, clear.path());
            }
            // The encryption has written its last chunk only when it has closed the file.
            try (FileChannel file = FileChannel.open(part, StandardOpenOption.WRITE)) {
                file.force(true);
            }
            NetworkRestore.check(part, key.map(OneTimeKey::keys).orElse(PrivateKeys.NONE), clear.path());
            WholeFile.move(part, archive);
        } catch (IOException | UncheckedIOException e) {
            throw new NodeException("cannot write " + archive + ": " + Explanation.of(e), e);
        }
    }

    /** Where the content of an encrypted archive may lie for a moment. Only the data directory is sure to be private and writable. */
    private static Path scratch(Path data) throws IOException {
        Path folder = data.resolve(BackupSettings.FOLDER);
        return Files.isDirectory(folder)
                ? folder
                : ownedLike(data, Files.createDirectory(folder, WorkFolder.mode("rwx------")));
    }

    /** Root may make the backup of a service. */
    private static Path ownedLike(Path original, Path created) throws IOException {
        if (!Files.getOwner(created).equals(Files.getOwner(original))) {
            Files.setOwner(created, Files.getOwner(original));
        }
        return created;
    }

    /** Writes only the data directory with its history, as a folder. */
    public void copyTo(Path folder) {
        keepNeededKeys();
        leaveOutRootKeys();
        StoreCopy.copy(data, folder, leftOut);
        if (hasHistory(data)) {
            try {
                Files.createDirectories(history(folder).resolveSibling(""), WorkFolder.mode("rwx------"));
                HistoryFile.copy(history(data), history(folder));
            } catch (IOException e) {
                throw new NodeException("the history cannot be copied to " + folder + ": " + Explanation.of(e), e);
            }
        }
    }

    private void zip(StoreView view, WritableByteChannel archive, Path scratch) throws IOException {
        try (ZipOutputStream zip = new ZipOutputStream(new BufferedOutputStream(Channels.newOutputStream(archive)))) {
            for (Map.Entry<String, String> config : configs.entrySet()) {
                zip.putNextEntry(new ZipEntry(config.getKey()));
                zip.write(config.getValue().getBytes(StandardCharsets.UTF_8));
            }
            for (String lock : locks) {
                zip.putNextEntry(new ZipEntry(lock));
            }
            for (Path folder : view.folders()) {
                zip.putNextEntry(new ZipEntry(name(data.resolve(folder)) + "/"));
            }
            Map<String, Path> others = new TreeMap<>(files);
            for (StoreView.File file : view.files()) {
                String name = name(data.resolve(file.path()));
                // A config file may name a PKI in the data directory.
                others.remove(name);
                if (!leftOut.contains(data.resolve(file.path()))) {
                    zip.putNextEntry(new ZipEntry(name).setLastModifiedTime(file.modified()));
                    file.content().writeTo(zip);
                }
            }
            for (Map.Entry<String, Path> file : others.entrySet()) {
                zip.putNextEntry(
                        new ZipEntry(file.getKey()).setLastModifiedTime(Files.getLastModifiedTime(file.getValue())));
                Files.copy(file.getValue(), zip);
            }
            if (hasHistory(data)) {
                Path copy = scratch.resolve(HistoryFile.NAME);
                HistoryFile.copy(history(data), copy);
                zip.putNextEntry(new ZipEntry(name(history(data))));
                Files.copy(copy, zip);
                Files.delete(copy);
            }
        }
    }

    private static List<Path> list(Path folder) throws IOException {
        try (Stream<Path> content = Files.list(folder)) {
            return content.toList();
        }
    }

    private static Path absolute(Path path) {
        return path.toAbsolutePath().normalize();
    }
}
