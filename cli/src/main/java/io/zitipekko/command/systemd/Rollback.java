package io.zitipekko.command.systemd;

import io.zitipekko.actors.tunneler.sandbox.SignalRelay;
import io.zitipekko.pki.PkiFolder;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.terminal.TerminalText;
import io.zitipekko.transport.system.OperatingSystem;
import io.zitipekko.transport.text.Explanation;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Brings a unit back as it ran before, unless its change is committed. It widens no limit. The unit may carry the session of this very command, so the command
 * outlives the signals with which that session ends. It takes Ctrl-C for a failure. Blocks.
 */
public final class Rollback implements Closeable {
    /** Takes one step of the change back. */
    public interface Undo {
        void run() throws IOException;
    }

    private static final Path NOTICES = Path.of("/run");

    private final String unit;
    private final Deque<Undo> steps = new ArrayDeque<>();
    private final List<String> exceptions = new ArrayList<>();
    private volatile boolean armed;
    private String reason = "";

    /** @param runs a unit that does not run has nothing to go back to */
    Rollback(String unit, boolean runs) {
        this.unit = unit;
        this.armed = runs;
        if (runs) {
            SignalRelay.ignore("HUP");
            SignalRelay.ignore("TERM");
            Thread command = Thread.currentThread();
            SignalRelay.handle("INT", () -> abort(command));
        }
    }

    private synchronized void abort(Thread command) {
        if (armed) {
            ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly);
            command.interrupt();
        }
    }

    void because(Exception failure) {
        reason = Explanation.of(failure);
    }

    public void add(Undo step) {
        steps.push(step);
    }

    /** Adds a sentence to the message: what is not as it was before. */
    public void tell(String sentence) {
        exceptions.add(sentence);
    }

    /** Notes a file or a link that only root can write, or its absence. */
    public void keep(Path file) throws IOException {
        if (Files.isSymbolicLink(file)) {
            Path target = Files.readSymbolicLink(file);
            add(() -> link(file, target));
        } else if (Files.exists(file)) {
            String text = Files.readString(file);
            String mode = PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
            add(() -> PkiFolder.write(file, text, mode));
        } else {
            add(() -> Files.deleteIfExists(file));
        }
    }

    /** Replaces a link in one step. */
    public static void link(Path link, Path target) throws IOException {
        Path fresh = Path.of(link + ".new");
        Files.deleteIfExists(fresh);
        Files.move(Files.createSymbolicLink(fresh, target), link, StandardCopyOption.ATOMIC_MOVE);
    }

    /** Tells every user that the unit's last change was rolled back. It lasts until the next change or boot. */
    static Path notice(String unit) {
        return NOTICES.resolve(unit + ".rolled-back");
    }

    /** Warns of each unit whose last change was rolled back. Its user may have lost the session meanwhile. */
    public static void warn() {
        if (!OperatingSystem.isLinux() || !Files.isReadable(NOTICES)) {
            return;
        }
        try (DirectoryStream<Path> files = Files.newDirectoryStream(NOTICES, "ziti-pekko-*.rolled-back")) {
            for (Path file : files) {
                Invocation.err()
                        .println("warning: "
                                + TerminalText.line(Files.readString(file).strip()));
            }
        } catch (IOException e) {
            Invocation.err().println("warning: cannot tell whether a change was rolled back: " + Explanation.of(e));
        }
    }

    /** Returns whether it was armed. */
    synchronized boolean disarm() {
        boolean was = armed;
        armed = false;
        var _ = Thread.interrupted();
        return was;
    }

    @Override
    public void close() throws IOException {
        if (!disarm()) {
            return;
        }
        try {
            for (Undo step : steps) {
                step.run();
            }
        } finally {
            SystemProgram.require("systemctl", "daemon-reload");
            SystemProgram.require("systemctl", "restart", unit);
        }
        String text = "the change has failed, so " + unit + " runs again as before"
                + exceptions.stream().map(sentence -> ". " + sentence).collect(Collectors.joining());
        Invocation.err().println(text);
        // The user's terminal may be gone.
        PkiFolder.write(
                notice(unit),
                Instant.now().truncatedTo(ChronoUnit.SECONDS) + ": " + text
                        + ". 'sudo journalctl -t ziti-pekko' says why",
                "rw-r--r--");
        SystemProgram.run(
                text + ": " + reason, List.of("systemd-cat", "--identifier=ziti-pekko", "--priority=warning"));
    }
}
