package io.zitipekko.sdk.device;

import io.zitipekko.sdk.device.MachineState.ProcessState;
import io.zitipekko.transport.text.Cause;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the programs that process checks ask for. The system names a process by its real file, while a check may have a
 * path with symbolic links. An update may replace the file or move the link while the program runs. So on Linux the hash
 * is that of the running file, not of the one at the path. Blocks. Not thread-safe.
 *
 * <p>The operating system may hide the programs of other users. Linux shows them to root only. The signer of a program
 * is not checked.
 */
final class RunningPrograms {
    private static final Logger LOG = LoggerFactory.getLogger(RunningPrograms.class);

    /** Linux appends this to the path of a running file that was replaced or removed. */
    private static final String DELETED = " (deleted)";

    private record Running(ProcessHandle process, String path, boolean replaced) {
        static Running of(ProcessHandle process, String command) {
            return command.endsWith(DELETED)
                    ? new Running(process, command.substring(0, command.length() - DELETED.length()), true)
                    : new Running(process, command, false);
        }

        Path file() {
            Path image = Path.of("/proc", Long.toString(process.pid()), "exe");
            return Files.isSymbolicLink(image) ? image : Path.of(path);
        }
    }

    private record Version(@Nullable Object file, FileTime modified, long size) {}

    private record Found(Running running, @Nullable Version version, String hash) {}

    /** What the last look has found, by the path in the check. */
    private Map<String, Found> last = Map.of();

    List<ProcessState> look(Set<String> programs) {
        List<Running> all = programs.isEmpty()
                ? List.of()
                : ProcessHandle.allProcesses()
                        .flatMap(process -> process.info().command().map(path -> Running.of(process, path)).stream())
                        .toList();
        Map<String, Found> now = new HashMap<>();
        List<ProcessState> states = new ArrayList<>();
        for (String program : new TreeSet<>(programs)) {
            Found before = last.get(program);
            Optional<Found> found = find(program, all, before).map(running -> hashed(running, before));
            found.ifPresent(one -> now.put(program, one));
            states.add(new ProcessState(
                    program, found.isPresent(), found.map(Found::hash).orElse("")));
        }
        last = now;
        return states;
    }

    private static Optional<Running> find(String program, List<Running> all, @Nullable Found before) {
        String real = realPath(program);
        return all.stream()
                // Like OpenZiti's SDKs, ignore letter case.
                .filter(one ->
                        one.path().equalsIgnoreCase(program) || one.path().equalsIgnoreCase(real))
                .min(Comparator.comparing(Running::replaced))
                .or(() -> all.stream()
                        .filter(one -> before != null
                                && one.process().equals(before.running().process())
                                && one.path().equals(before.running().path()))
                        .findFirst());
    }

    private static String realPath(String program) {
        // Windows would connect to the server of a path that begins with two slashes.
        if (program.matches("[\\\\/]{2}.*")) {
            return program;
        }
        try {
            Path path = Path.of(program);
            return path.isAbsolute() ? path.toRealPath().toString() : program;
        } catch (IOException | InvalidPathException notOnThisMachine) {
            return program;
        }
    }

    private static Found hashed(Running running, @Nullable Found before) {
        try {
            Path file = running.file();
            BasicFileAttributes attributes = Files.readAttributes(file, BasicFileAttributes.class);
            Version version = new Version(attributes.fileKey(), attributes.lastModifiedTime(), attributes.size());
            boolean known = before != null
                    && version.equals(before.version())
                    && running.path().equals(before.running().path());
            return new Found(running, version, before != null && known ? before.hash() : sha512(file));
        } catch (IOException | InvalidPathException e) {
            LOG.debug("{} cannot be read: {}", running.path(), Cause.text(e));
            return new Found(running, null, "");
        }
    }

    private static String sha512(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            MessageDigest digest = MessageDigest.getInstance("SHA-512");
            byte[] part = new byte[64 << 10];
            for (int read = in.read(part); read >= 0; read = in.read(part)) {
                digest.update(part, 0, read);
            }
            return HexFormat.of().formatHex(digest.digest());
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-512", e);
        }
    }
}
