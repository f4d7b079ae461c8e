package io.zitipekko.command.up;

import io.zitipekko.actors.controller.enrollment.KeyEnrollments;
import io.zitipekko.local.PrivateHome;
import io.zitipekko.pki.PkiFolder;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The state directory of {@code up}. It holds either identities or one router, and the hashes of the tokens that made them. */
record UpHome(Path folder) {
    UpHome {
        folder = folder.toAbsolutePath().normalize();
    }

    /** Root has a folder of its own, because {@code /var/lib/ziti-pekko} belongs to the user of the package's nodes. */
    static UpHome usual(Map<String, String> environment, String user) {
        String ofUnit = environment.getOrDefault("STATE_DIRECTORY", "");
        if (!ofUnit.isBlank()) {
            return new UpHome(Path.of(ofUnit.replaceFirst(":.*", "")));
        }
        if (user.equals("root")) {
            return new UpHome(Path.of("/var/lib/ziti-pekko-up"));
        }
        String home = environment.getOrDefault("HOME", "");
        Path state = Stream.of("XDG_STATE_HOME", "LOCALAPPDATA")
                .map(name -> Path.of(environment.getOrDefault(name, "")))
                .filter(Path::isAbsolute)
                .findFirst()
                .orElse(Path.of(home.isBlank() ? System.getProperty("user.home") : home, ".local", "state"));
        return new UpHome(state.resolve("ziti-pekko"));
    }

    /** Two processes would enroll twice, and would invalidate each other's certificates when they renew them. */
    Closeable lock() {
        return PrivateHome.lock(folder.resolve("up.lock"));
    }

    /** The tunneler's identity directory. */
    Path identities() {
        return folder.resolve("identities");
    }

    List<Path> identityFiles() throws IOException {
        if (!Files.isDirectory(identities())) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(identities())) {
            return files.filter(file -> file.toString().endsWith(".json"))
                    .sorted()
                    .toList();
        }
    }

    /** The token is not verified, so its subject must not choose the folder. */
    Path identityFile(PastedInvitation token) {
        String subject = token.subject();
        return identities()
                .resolve((subject.matches("\\w[\\w.-]{0,63}") ? subject : KeyEnrollments.hash(subject)) + ".json");
    }

    Path routerFile() {
        return folder.resolve("router.yml");
    }

    Path routerCertificates() {
        return folder.resolve("router");
    }

    boolean hasUsed(PastedInvitation token) {
        return Files.exists(receipt(token));
    }

    void used(PastedInvitation token) {
        PkiFolder.write(receipt(token), "", "rw-------");
    }

    private Path receipt(PastedInvitation token) {
        return folder.resolve("used-tokens").resolve(KeyEnrollments.hash(token.secret()));
    }

    /** A token works only once, so find a full or read-only disk before it is spent. */
    void requireRoom() throws IOException {
        Path probe = folder.resolve(".room");
        PkiFolder.write(probe, " ".repeat(64 << 10), "rw-------");
        Files.delete(probe);
    }
}
