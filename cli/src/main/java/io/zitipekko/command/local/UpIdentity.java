package io.zitipekko.command.local;

import io.zitipekko.sdk.ZitiIdentityFile;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Launcher;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.tunneler.protocol.Request;
import io.zitipekko.tunneler.protocol.Response;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Finds the identity that {@code up} has enrolled, for commands that were given none. */
public final class UpIdentity {
    private static final String UNREADABLE = "this user cannot read the identity of 'up': use sudo, or add -i FILE";

    private UpIdentity() {}

    /** Whether this machine has joined a network, for this user or for all. */
    public static boolean exists() {
        return !files().isEmpty() || UpFolder.isRootsClosed();
    }

    /** Whether it has several identities, which may be of one network. */
    public static boolean areSeveral() {
        return files().size() > 1;
    }

    /** Those of the running tunneler, which may have another {@code --home}. Otherwise the stored ones. */
    private static List<Path> files() {
        return LocalTunneler.about().map(Response.About::files).orElseGet(UpFolder.usual()::identityFiles);
    }

    /** Whether a tunneler runs that has an owner, and whose identities this user cannot read. */
    public static boolean isOfService() {
        return LocalTunneler.about().flatMap(Response.About::owner).isPresent()
                && files().stream().noneMatch(Files::isReadable);
    }

    /** The only identity, if this user can read it. */
    public static Optional<Path> readable() {
        return Optional.of(files())
                .filter(all -> all.size() == 1)
                .map(all -> all.getFirst())
                .filter(Files::isReadable);
    }

    /**
     * The only identity. Do not renew its certificate: that is the job of {@code up}.
     *
     * @throws CommandFailure if there is none or several, or if this user cannot read it
     */
    public static Path file() {
        // The machine's tunneler gives way to the user's own.
        if (LocalTunneler.askAll(new Request.About()).stream()
                        .filter(about -> about.files().stream().anyMatch(Files::isReadable))
                        .count()
                > 1) {
            throw new CommandFailure("this user runs several tunnelers: choose an identity with -i FILE");
        }
        return readable().orElseThrow(() -> {
            List<Path> files = files();
            if (files.size() > 1) {
                return new CommandFailure("this machine has " + files.size() + " identities in "
                        + files.getFirst().getParent() + ": choose one with -i FILE. '" + Launcher.typed()
                        + " networks' lists them");
            }
            return new CommandFailure(
                    exists()
                            ? UNREADABLE
                            : "no identity: join a network with '" + Launcher.typed() + " up TOKEN', or add -i FILE");
        });
    }

    /** The same, or the one of several that the user has chosen. */
    public static Path file(Optional<Path> chosen) {
        if (chosen.filter(own -> !Files.isReadable(own)).isPresent()) {
            throw new CommandFailure(UNREADABLE);
        }
        return chosen.orElseGet(UpIdentity::file);
    }

    /** What is wrong with an identity file, and the way out. */
    public static Optional<String> damage(Path path) {
        try {
            ZitiIdentityFile.read(path);
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of("cannot read " + path + ": " + Explanation.of(e));
        } catch (IllegalArgumentException e) {
            return Optional.of(Explanation.of(e) + ". Restore the file, or join again with the network's URL, or with"
                    + " a token from 'invite NAME --re-enroll'");
        }
    }

    /** The line for a machine that has joined, and whose tunneler does not run. */
    public static String notRunning() {
        return notRunning(UpFolder.usual().identityFiles());
    }

    static String notRunning(List<Path> identities) {
        Optional<String> damage = identities.stream()
                .filter(Files::isReadable)
                .flatMap(file -> damage(file).stream())
                .findFirst();
        if (damage.isPresent()) {
            return "the tunneler is not running: " + damage.get();
        }
        return "the tunneler is not running: start it with '" + Launcher.typed() + " up', or with 'up --service'";
    }
}
