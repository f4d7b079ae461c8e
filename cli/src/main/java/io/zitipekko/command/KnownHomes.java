package io.zitipekko.command;

import io.zitipekko.pki.PkiFolder;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.transport.text.Explanation;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The homes that this user has chosen, so that {@code exec} can hide them wherever they are. Each has a file with its path,
 * beside the saved logins, which no command of {@code exec} can change.
 */
public final class KnownHomes {
    private static final Logger LOG = LoggerFactory.getLogger(KnownHomes.class);
    private static final String FOLDER = "ziti-pekko.homes";
    /** Up to this many, one that is missing is kept: its disk may return. */
    private static final int FEW = 100;

    private KnownHomes() {}

    /** A service may have no home directory, and must start all the same. */
    public static void add(Path home) {
        Path folder = Invocation.logins().toAbsolutePath().resolve(FOLDER);
        try {
            Path real = home.toRealPath();
            if (folder.startsWith(real) || !isOwn(folder)) {
                return;
            }
            List<Path> known = in(Invocation.logins());
            for (Path other : known.size() < FEW ? List.<Path>of() : known) {
                if (Files.notExists(other)) {
                    Files.deleteIfExists(file(folder, other));
                }
            }
            if (!known.contains(real)) {
                PkiFolder.write(file(folder, real), real.toString(), "rw-------");
            }
        } catch (IOException | UncheckedIOException e) {
            LOG.debug("{} cannot be noted in {}: {}", home, folder, Explanation.of(e));
        }
    }

    private static Path file(Path folder, Path home) {
        return folder.resolve(UUID.nameUUIDFromBytes(home.toString().getBytes(StandardCharsets.UTF_8)) + ".path");
    }

    /** With {@code sudo -E}, root would create a folder that keeps the user from saving a login. */
    private static boolean isOwn(Path path) throws IOException {
        Path parent = path.getParent();
        return Files.exists(path) || parent == null
                ? Files.getOwner(path).getName().equals(System.getProperty("user.name"))
                : isOwn(parent);
    }

    /** Some may be gone, or hold something else by now. */
    public static List<Path> in(Path logins) throws IOException {
        List<Path> homes = new ArrayList<>();
        if (Files.isReadable(logins.resolve(FOLDER))) {
            try (Stream<Path> files = Files.list(logins.resolve(FOLDER))) {
                for (Path file :
                        files.filter(each -> each.toString().endsWith(".path")).toList()) {
                    homes.add(Path.of(Files.readString(file)));
                }
            }
        }
        return homes;
    }
}
