package io.zitipekko.command.local;

import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.transport.system.InstalledFiles;
import io.zitipekko.transport.system.OperatingSystem;
import io.zitipekko.transport.system.SystemText;
import io.zitipekko.transport.text.Explanation;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The state directory of {@code up}, as far as other commands read it. */
public record UpFolder(Path path) {
    /** Root has a directory of its own, because {@code /var/lib/ziti-pekko} belongs to the user of the package's nodes. */
    public static final UpFolder OF_ROOT = new UpFolder(Path.of("/var/lib/ziti-pekko-up"));

    public UpFolder {
        path = path.toAbsolutePath().normalize();
    }

    /** That of this user, without {@code --home}. */
    public static UpFolder usual() {
        return usual(System.getenv(), System.getProperty("user.name", "")).located();
    }

    /** Whether root has joined this machine to a network, and this is another user. */
    public static boolean isRootsClosed() {
        return OF_ROOT.located().isClosed();
    }

    private UpFolder located() {
        return new UpFolder(InstalledFiles.locate(path));
    }

    public static UpFolder usual(Map<String, String> environment, String user) {
        String ofUnit = environment.getOrDefault("STATE_DIRECTORY", "");
        if (!ofUnit.isBlank()) {
            return new UpFolder(Path.of(ofUnit.replaceFirst(":.*", "")));
        }
        if (user.equals("root") && !OperatingSystem.isWindows()) {
            return OF_ROOT;
        }
        String home = environment.getOrDefault("HOME", "");
        Path state = Stream.of("XDG_STATE_HOME", "LOCALAPPDATA")
                .map(name -> Path.of(environment.getOrDefault(name, "")))
                .filter(Path::isAbsolute)
                .findFirst()
                .orElse(Path.of(home.isBlank() ? System.getProperty("user.home") : home, ".local", "state"));
        return new UpFolder(state.resolve("ziti-pekko"));
    }

    /** The tunneler's identity directory. */
    public Path identities() {
        return path.resolve("identities");
    }

    public List<Path> identityFiles() {
        if (!Files.isDirectory(identities())) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(identities())) {
            return files.filter(file -> file.toString().endsWith(".json"))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new CommandFailure("cannot list the identities of 'up': " + Explanation.of(e), e);
        }
    }

    /** Why an identity could not be stored here now, such as a full or read-only disk. Blocks. */
    public Optional<String> writeProblem() {
        try {
            Path probe = Files.createTempFile(path, ".room", "");
            try {
                Files.writeString(probe, " ".repeat(64 << 10));
            } finally {
                Files.deleteIfExists(probe);
            }
            return Optional.empty();
        } catch (IOException e) {
            String reason = e instanceof FileSystemException named ? named.getReason() : null;
            return Optional.of("cannot write to " + path + ": "
                    + (reason == null ? Explanation.of(e) : SystemText.inEnglish(reason)));
        }
    }

    /** What a running {@code up} loses by a {@link #writeProblem}. */
    public Optional<String> writeWarning() {
        return writeProblem()
                .map(problem -> problem + ". Until that is fixed, 'up' renews no certificate, and stores no new"
                        + " limits or addresses");
    }

    /** Whether it exists, and belongs to somebody else. */
    public boolean isClosed() {
        return Files.exists(path) && !Files.isReadable(path);
    }
}
