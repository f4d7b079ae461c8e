package io.zitipekko.command.up;

import io.zitipekko.actors.tunneler.intercept.InterceptionSettings;
import io.zitipekko.actors.tunneler.network.Network;
import io.zitipekko.actors.tunneler.port.Forward;
import io.zitipekko.command.autostart.Autostart;
import io.zitipekko.command.autostart.LoginPrompt;
import io.zitipekko.command.local.LocalTunneler;
import io.zitipekko.command.local.UpFolder;
import io.zitipekko.command.tunnel.StoredLimits;
import io.zitipekko.local.Polling;
import io.zitipekko.local.PrivateHome;
import io.zitipekko.node.NodeException;
import io.zitipekko.pki.PkiFolder;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.text.SavedText;
import io.zitipekko.tunneler.protocol.Request;
import io.zitipekko.tunneler.service.KeptForwards;
import io.zitipekko.tunneler.service.NetworksFile;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The state directory of {@code up}. It holds either identities or one router, and the hashes of the tokens that made them. */
record UpHome(Path folder) {
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(30);
    private static final Pattern PROCESS = Pattern.compile("(\\d{1,18}) (\\d{1,18})");
    /** The lock is last, so that an interrupted {@code down --forget} can be repeated. */
    private static final List<String> STORED = List.of(
            "identities",
            "used-tokens",
            "router",
            "router.yml",
            "router.yml.old",
            "endpoints.yml",
            InterceptionSettings.ADDRESS_FILE,
            "proxy-password",
            StoredLimits.FILE,
            UserService.PORTS,
            Autostart.LOG,
            Autostart.LOG + ".old",
            LoginPrompt.POSTPONED,
            "up.pid",
            "up.lock");

    UpHome {
        folder = folder.toAbsolutePath().normalize();
    }

    /** Two processes would enroll twice, and would invalidate each other's certificates when they renew them. */
    Closeable lock() {
        return PrivateHome.lock(lockFile());
    }

    /** Like {@link #lock}, but goes on where the disk refuses the lock file. No process can renew a certificate there. */
    Closeable lockUnlessUnwritable() {
        try {
            return lock();
        } catch (NodeException e) {
            if (e.getCause() instanceof FileSystemException refusal
                    && !(refusal instanceof AccessDeniedException)
                    && new UpFolder(folder).writeProblem().isPresent()
                    && (Files.exists(routerFile()) || !identityFiles().isEmpty())) {
                return () -> {};
            }
            throw e;
        }
    }

    private Path lockFile() {
        return folder.resolve("up.lock");
    }

    private Path processFile() {
        return folder.resolve("up.pid");
    }

    /** Whether {@code up} has run here. */
    boolean exists() {
        return Files.exists(lockFile());
    }

    /** Whether another process has the lock. */
    boolean isRunning() throws IOException {
        if (!Files.isWritable(lockFile())) {
            return false;
        }
        try (FileChannel file = FileChannel.open(lockFile(), StandardOpenOption.WRITE)) {
            return file.tryLock() == null;
        } catch (OverlappingFileLockException heldByThisProcess) {
            return true;
        }
    }

    /** Tells {@link #stop} that this process has the lock. */
    void noteProcess() {
        // If the write fails, an earlier run's process must not stay there.
        var _ = processFile().toFile().delete();
        PkiFolder.write(
                processFile(),
                ProcessHandle.current().pid() + " " + UpHome.startOf(ProcessHandle.current()) + "\n",
                "rw-------");
    }

    /** The id alone may be that of another process: after a restart, or outside a container. */
    private static long startOf(ProcessHandle process) {
        return process.info().startInstant().map(Instant::getEpochSecond).orElse(0L);
    }

    /** Ends the process that has the lock, and waits for it. Returns false if there is none. */
    boolean stop() throws IOException {
        try (FileChannel file = FileChannel.open(lockFile(), StandardOpenOption.WRITE)) {
            if (file.tryLock() != null) {
                return false;
            }
            ProcessHandle process = notedProcess()
                    .or(this::answeringProcess)
                    .orElseThrow(() -> new CommandFailure(
                            "the process that uses " + folder + " cannot be found: stop it where it was started"));
            if (!process.destroy()) {
                throw new CommandFailure("process " + process.pid() + " belongs to another user: run this with sudo");
            }
            // The lock ends with the process, even if its parent does not collect it.
            Polling.until("process " + process.pid() + " has stopped", STOP_TIMEOUT, () -> locks(file));
            return true;
        }
    }

    private static boolean locks(FileChannel file) {
        try {
            return file.tryLock() != null;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A tunneler that started on a full disk could not note its process. */
    private Optional<ProcessHandle> answeringProcess() {
        return LocalTunneler.askAtHome(folder, new Request.About()).flatMap(about -> ProcessHandle.of(about.pid()));
    }

    private Optional<ProcessHandle> notedProcess() throws IOException {
        Matcher noted = PROCESS.matcher(
                Files.exists(processFile()) ? SavedText.read(processFile(), 64).strip() : "");
        if (!noted.matches()) {
            return Optional.empty();
        }
        long start = Long.parseLong(noted.group(2));
        // Linux derives a start from the time of the boot, which moves when the clock is set.
        return ProcessHandle.of(Long.parseLong(noted.group(1)))
                .filter(process -> Math.abs(startOf(process) - start) <= 60);
    }

    /** Deletes what {@code up} stores, and the directory unless the user has other files there. Follows no link. */
    void delete() throws IOException {
        for (String name : STORED) {
            if (Files.exists(folder.resolve(name), LinkOption.NOFOLLOW_LINKS)) {
                try (Stream<Path> files = Files.walk(folder.resolve(name))) {
                    for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                        Files.delete(file);
                    }
                }
            }
        }
        try (Stream<Path> left = Files.list(folder)) {
            // A mount point cannot be deleted.
            if (left.findAny().isEmpty() && !folder.toFile().delete()) {
                Invocation.err().println(folder + " stays, and is empty");
            }
        }
    }

    Path identities() {
        return new UpFolder(folder).identities();
    }

    List<Path> identityFiles() {
        return new UpFolder(folder).identityFiles();
    }

    List<Network> networks() {
        return new NetworksFile(identities()).of(identityFiles(), true);
    }

    /**
     * Records the networks in the order in which they were joined. Needs the lock.
     *
     * @param older whether an identity that the record lacks may have been in use
     */
    List<Network> noteNetworks(boolean older) {
        NetworksFile file = new NetworksFile(identities());
        List<Network> now = file.of(identityFiles(), older);
        removePorts(file.readOrNone(), now);
        try {
            if (now.size() < 2 || !file.isDamaged()) {
                file.write(now);
            }
        } catch (IOException e) {
            if (now.size() > 1) {
                Invocation.err().println("warning: the order of the networks is not recorded: " + Explanation.of(e));
            }
        }
        return now;
    }

    /** Somebody may have left a network by deleting its identity. */
    private void removePorts(List<Network> before, List<Network> now) {
        List<Network> gone = before.stream()
                .filter(network -> now.stream().map(Network::name).noneMatch(network.name()::equals))
                .toList();
        KeptForwards kept = new KeptForwards(folder);
        try {
            for (Forward port : gone.isEmpty() ? List.<Forward>of() : kept.leadingTo(gone, before)) {
                kept.remove(port);
                Departure.printRemoved(port);
            }
        } catch (IOException | UncheckedIOException e) {
            Invocation.err().println("warning: the local ports of a network that was left stay: " + Explanation.of(e));
        }
    }

    List<UpIdentityFile> storedIdentities() {
        return identityFiles().stream().map(UpIdentityFile::new).toList();
    }

    /** The token is not verified, so its subject must not choose the folder. */
    Path identityFile(PastedInvitation token) {
        String subject = token.subject();
        return identities().resolve((subject.matches("\\w[\\w.-]{0,63}") ? subject : hash(subject)) + ".json");
    }

    /** The file for a token whose subject is also that of an identity in another network. */
    Path otherIdentityFile(PastedInvitation token) {
        return identities()
                .resolve(
                        hash(token.subject() + " " + token.claims().getIssuer()).substring(0, 16) + ".json");
    }

    private static String hash(String text) {
        try {
            return HexFormat.of()
                    .formatHex(MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError("every JDK has SHA-256", e);
        }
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
        return folder.resolve("used-tokens").resolve(hash(token.secret()));
    }

    /** A token works only once, so find a full or read-only disk before it is spent. */
    void requireRoom() {
        new UpFolder(folder).writeProblem().ifPresent(problem -> {
            throw new CommandFailure(problem);
        });
    }

    /** The tunneler skips a damaged identity, and would run for nothing if that is all it has. */
    void requireUsableIdentity() {
        List<Optional<String>> damage =
                storedIdentities().stream().map(UpIdentityFile::damage).toList();
        if (!damage.isEmpty() && damage.stream().allMatch(Optional::isPresent)) {
            throw new CommandFailure(damage.getFirst().orElseThrow());
        }
    }
}
