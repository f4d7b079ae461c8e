package io.zitipekko.node.agent;

import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.thread.Timers;
import java.io.File;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipal;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import jdk.net.ExtendedSocketOptions;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A local socket at which this process takes requests, such as those of {@code agent} commands. Its file's mode says who can open it.
 * Each request has a connection and a thread of its own.
 */
public final class ProcessSocket implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ProcessSocket.class);
    /** The first bytes of each request. */
    static final byte[] MARK = TunnelerClient.MARK;

    static final byte STACK = 1;
    static final byte MEMORY = 3;
    static final byte VERSION = 4;
    static final byte STATS = 7;
    static final byte INFO = 0xA;
    /** The next byte is the level. */
    static final byte SET_LOG_LEVEL = 0x11;
    /** Begins a channel. The next byte is the wanted kind of process. */
    static final byte CHANNEL = 0x15;

    /** Asks a tunneler for its status as JSON. OpenZiti has no such request. */
    static final byte TUNNEL_STATUS = 0x70;
    /** A call about a controller's cluster: four bytes with its length, and then its JSON. OpenZiti has no such request. */
    static final byte MEMBER_CALL = 0x71;

    static final String TUNNELER = "tunneler";
    /** The runtime directory of the tunneler's unit. */
    static final Path SERVICE_FOLDER = TunnelerClient.SERVICE_FOLDER;

    static final byte ANY = 0;
    static final byte CONTROLLER = 1;
    static final byte ROUTER = 2;

    /** The group is the process id. */
    static final Pattern FILE_NAME = Pattern.compile("gops-agent\\.(\\d{1,18})\\.sock");
    /** The start of the answer to {@link #SET_LOG_LEVEL}, as in OpenZiti. */
    static final String LOG_LEVEL_SET = "log level set";

    static final Set<PosixFilePermission> OWNER_ONLY = PosixFilePermissions.fromString("rwx------");
    /** Of each user, so that nobody can keep the others out. */
    static final int MAX_REQUESTS = 64;

    private static final long ACCEPT_AGAIN_NANOS = 1_000_000_000;

    private static final Duration KEEP_EVERY = Duration.ofHours(1);
    /** A controller that waits for its cluster has a socket, but no actor system yet. */
    private static final Timers TIMERS = Timers.withoutSystem();

    private final ServerSocketChannel socket;
    private final Path file;
    private final Requests requests;
    private final Duration longest;
    private final Timers.Timer keeping;

    private final Map<Optional<UserPrincipal>, Semaphore> places = new ConcurrentHashMap<>();

    /** Reads and answers the request of one connection. Blocks. */
    interface Requests {
        void answer(SocketChannel request) throws IOException;
    }

    private ProcessSocket(
            ServerSocketChannel socket, Path file, Set<PosixFilePermission> mode, Requests requests, Duration longest) {
        this.socket = socket;
        this.file = file;
        this.requests = requests;
        this.longest = longest;

        this.keeping = TIMERS.every(KEEP_EVERY, KEEP_EVERY, () -> keep(file, mode));
    }

    /** @param longest after this time a request loses its connection */
    static ProcessSocket listen(Path file, Set<PosixFilePermission> mode, Requests requests, Duration longest)
            throws IOException {
        return serve(bind(file, mode), file, mode, requests, longest);
    }

    /** @param file by which clients find the socket; it ends with it */
    static ProcessSocket serve(
            ServerSocketChannel socket, Path file, Set<PosixFilePermission> mode, Requests requests, Duration longest) {
        ProcessSocket opened = new ProcessSocket(socket, file, mode, requests, longest);
        // A process that is told to end does not wait for close().
        file.toFile().deleteOnExit();
        thread(opened::accept, "ziti-agent").start();
        return opened;
    }

    /** The socket for {@code agent} commands. OpenZiti's command line expects this name. */
    static Path file(Path folder, long pid) {
        return folder.resolve("gops-agent." + pid + ".sock");
    }

    /** Many systems delete temporary files that are ten days old. They spare sockets, but not those that were moved. */
    private static void keep(Path file, Set<PosixFilePermission> mode) {
        if (File.separatorChar != '/' || Files.isSymbolicLink(file)) {
            return;
        }
        try {
            // Renews the time of the file's last change.
            Files.setPosixFilePermissions(file, mode);
        } catch (IOException e) {
            LOG.debug("{} may be cleaned up as a stale file: {}", file, Explanation.of(e));
        }
    }

    /** OpenZiti's command line looks there. */
    static Path folder() {
        String usual = File.separatorChar == '/' ? "/tmp" : System.getProperty("java.io.tmpdir");
        return Path.of(Objects.requireNonNullElse(System.getenv("TMPDIR"), usual));
    }

    /** Makes the socket in a folder of this user, and moves it when nobody else can open it. */
    private static ServerSocketChannel bind(Path file, Set<PosixFilePermission> mode) throws IOException {
        Path own = Files.createTempDirectory(file.resolveSibling(""), "ziti-");
        Path made = own.resolve("s");
        ServerSocketChannel socket = null;
        try {
            socket = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
            socket.bind(UnixDomainSocketAddress.of(made));
            // Windows has no modes, and a temp folder for each user.
            if (File.separatorChar == '/') {
                Files.setPosixFilePermissions(made, mode);
            }
            Files.move(made, file, StandardCopyOption.ATOMIC_MOVE);
            return socket;
        } catch (IOException | RuntimeException e) {
            if (socket != null) {
                socket.close();
            }
            throw e;
        } finally {
            Files.deleteIfExists(made);
            Files.deleteIfExists(own);
        }
    }

    private static Thread thread(Runnable work, String name) {
        Thread thread = new Thread(work, name);
        thread.setDaemon(true);
        return thread;
    }

    private void accept() {
        while (socket.isOpen()) {
            try {
                SocketChannel request = socket.accept();
                Semaphore own = places.computeIfAbsent(user(request), _ -> new Semaphore(MAX_REQUESTS));
                if (own.tryAcquire()) {
                    thread(() -> answer(request, own), "ziti-agent-request").start();
                } else {
                    request.close();
                }
            } catch (ClosedChannelException closed) {
                return;
            } catch (IOException e) {
                LOG.warn("could not accept a 'ziti agent' connection: {}", Explanation.of(e));
                // The cause may last, for example too many open files.
                LockSupport.parkNanos(ACCEPT_AGAIN_NANOS);
            }
        }
    }

    /** Empty where the system does not tell, and for a client that has gone. */
    private static Optional<UserPrincipal> user(SocketChannel request) {
        try {
            return Optional.of(
                    request.getOption(ExtendedSocketOptions.SO_PEERCRED).user());
        } catch (IOException | UnsupportedOperationException unknown) {
            return Optional.empty();
        }
    }

    private void answer(SocketChannel request, Semaphore own) {
        Timers.Timer tooLate = TIMERS.once(longest, () -> close(request));
        try (request) {
            requests.answer(request);
        } catch (IOException e) {
            LOG.debug("a 'ziti agent' request was aborted: {}", Explanation.of(e));
        } finally {
            tooLate.cancel();
            own.release();
        }
    }

    static void write(SocketChannel to, ByteBuffer bytes) throws IOException {
        while (bytes.hasRemaining()) {
            to.write(bytes);
        }
    }

    private static void close(SocketChannel request) {
        try {
            request.close();
        } catch (IOException e) {
            LOG.debug("could not close a 'ziti agent' connection: {}", Explanation.of(e));
        }
    }

    @Override
    public synchronized void close() {
        if (!socket.isOpen()) {
            // Another node of this process may have the file now.
            return;
        }
        keeping.cancel();
        try {
            socket.close();
            Files.deleteIfExists(file);
        } catch (IOException e) {
            LOG.warn("{} cannot be removed: {}", file, Explanation.of(e));
        }
    }
}
