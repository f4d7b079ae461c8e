package io.zitipekko.node.controller;

import io.zitipekko.config.ConfigPaths;
import io.zitipekko.config.ControllerConfigReader;
import io.zitipekko.node.NodeException;
import io.zitipekko.transport.identity.pem.WholeFile;
import io.zitipekko.transport.text.Explanation;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * Writes one ZIP archive that restores a network alone: a copy of the data directory, the config files, and the keys and
 * certificates that they name. The archive's top is the folder that holds the data directory. Files from elsewhere are under
 * {@code external/}. The config files in the archive name the paths in the archive. {@link NetworkRestore} reads it. Blocks.
 */
public final class NetworkBackup {
    static final String CONTROLLER_FILE = "controller.yml";
    static final String ROUTER_FILE = "router.yml";

    private final Path data;
    // Both by their names in the archive.
    private final Map<String, String> configs = new TreeMap<>();
    private final Map<String, Path> files = new TreeMap<>();
    private final List<String> notes = new ArrayList<>();

    public NetworkBackup(Path controllerFile) {
        data = absolute(ControllerConfigReader.read(controllerFile).dataDir());
        configs.put(CONTROLLER_FILE, ConfigPaths.moved(controllerFile, this::include));
    }

    /** Adds the router that runs beside the controller. */
    public void addRouter(Path routerFile) {
        configs.put(ROUTER_FILE, ConfigPaths.moved(routerFile, this::include));
    }

    /** Adds a file at the archive's top. */
    public void add(Path file) {
        files.put(String.valueOf(file.getFileName()), file);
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
            includePki(path);
            return Optional.of(name(path));
        }
        // Such as a router's endpoints file, which the router writes later.
        return Files.notExists(path) && path.startsWith(data.resolveSibling(""))
                ? Optional.of(name(path))
                : Optional.empty();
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

    /** What an operator should know about files that were left out. The network runs without them. */
    public List<String> notes() {
        return List.copyOf(notes);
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

    /** Only its owner can read the archive, and it appears only when it is complete. */
    public void writeTo(Path archive) {
        if (Files.exists(archive, LinkOption.NOFOLLOW_LINKS)) {
            throw new NodeException(archive + " already exists: choose another name");
        }
        try {
            Path work = Files.createTempDirectory(absolute(archive).resolveSibling(""), ".backup");
            try {
                Path copy = work.resolve("data");
                StoreCopy.copy(data, copy);
                Path part = Files.createTempFile(work, "archive", "");
                zip(copy, part);
                WholeFile.move(part, archive);
            } finally {
                StoreCopy.delete(work);
            }
        } catch (IOException | UncheckedIOException e) {
            throw new NodeException("cannot write " + archive + ": " + Explanation.of(e), e);
        }
    }

    private void zip(Path copyOfData, Path archive) throws IOException {
        Map<String, Path> all = new TreeMap<>(files);
        try (Stream<Path> copied = Files.walk(copyOfData)) {
            copied.forEach(path -> all.put(name(data.resolve(copyOfData.relativize(path))), path));
        }
        try (FileChannel channel = FileChannel.open(archive, StandardOpenOption.WRITE);
                ZipOutputStream zip =
                        new ZipOutputStream(new BufferedOutputStream(Channels.newOutputStream(channel)))) {
            for (Map.Entry<String, String> config : configs.entrySet()) {
                zip.putNextEntry(new ZipEntry(config.getKey()));
                zip.write(config.getValue().getBytes(StandardCharsets.UTF_8));
            }
            for (Map.Entry<String, Path> file : all.entrySet()) {
                boolean folder = Files.isDirectory(file.getValue());
                zip.putNextEntry(new ZipEntry(file.getKey() + (folder ? "/" : ""))
                        .setLastModifiedTime(Files.getLastModifiedTime(file.getValue())));
                if (!folder) {
                    Files.copy(file.getValue(), zip);
                }
            }
            zip.finish();
            zip.flush();
            channel.force(true);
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
