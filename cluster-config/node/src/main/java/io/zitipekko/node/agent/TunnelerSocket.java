package io.zitipekko.node.agent;

import static io.zitipekko.node.agent.TunnelerClient.ROOT_FOLDER;
import static io.zitipekko.node.agent.TunnelerClient.isOwn;
import static io.zitipekko.node.agent.TunnelerClient.name;
import static io.zitipekko.node.agent.TunnelerClient.ownFolder;

import io.zitipekko.transport.system.OperatingSystem;
import io.zitipekko.transport.text.Explanation;
import java.io.File;
import java.io.IOException;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipalNotFoundException;
import java.time.Duration;
import java.util.Optional;
import jdk.net.ExtendedSocketOptions;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Where {@code status}, {@code explain} and their like ask the tunneler that serves this machine's programs: {@code up}, or
 * one that intercepts. A request and its response are JSON.
 *
 * <p>Every user may ask a tunneler that intercepts, because every user may use its services. Its socket is in a directory
 * that only root or the service can write, so nobody can pose as it. A tunneler that only has a proxy serves one user, and
 * so does its socket. The name has the network namespace, because interception ends there and {@code /run} does not.
 *
 * <p>Other systems than Linux get a {@link LoopbackSocket}, because older Windows has no Unix sockets, and macOS allows them
 * only short paths. Its file is in the user's home, because both delete old temporary files.
 */
public final class TunnelerSocket {
    private static final Logger LOG = LoggerFactory.getLogger(TunnelerSocket.class);
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(TunnelerClient.MAX_SECONDS);

    /** Who has sent a request. */
    public enum Sender {
        /** The only user who can reach the socket, and who has all that the tunneler has. */
        SELF,
        ROOT,
        /** The person whose device the machine is. */
        OWNER,
        OTHER;

        /** Root reads the tunneler's files instead of asking in its name. */
        public boolean owns() {
            return this == SELF || this == OWNER;
        }
    }

    /** May block. */
    public interface Responses {
        String to(String request, Sender sender);
    }

    private TunnelerSocket() {}

    /**
     * Opens the socket. One for everyone replaces that of an earlier tunneler. A failure is only logged.
     *
     * @param owner the user who owns a tunneler that is for everyone
     */
    public static Optional<ProcessSocket> open(boolean forEveryone, Optional<String> owner, Responses responses) {
        return open(
                forEveryone,
                ProcessSocket.SERVICE_FOLDER.toString().equals(System.getenv("RUNTIME_DIRECTORY")),
                owner,
                responses);
    }

    /** @param ofSystem whether this is the system's service */
    static Optional<ProcessSocket> open(
            boolean forEveryone, boolean ofSystem, Optional<String> owner, Responses responses) {
        try {
            Optional<Path> shared = forEveryone ? sharedFolder(ofSystem) : Optional.empty();
            if (!OperatingSystem.isLinux()) {
                return Optional.of(LoopbackSocket.listen(
                        ownSocket(), request -> answer(request, Sender.SELF, responses), REQUEST_TIMEOUT));
            }
            // Root must be able to ask the system's service, whose /tmp is private.
            Path socket = shared.isPresent() || ofSystem
                    ? shared.orElse(ProcessSocket.SERVICE_FOLDER).resolve(name())
                    : ownSocket();
            return Optional.of(ProcessSocket.listen(
                    socket,
                    shared.isPresent() ? PosixFilePermissions.fromString("rwxrwxrwx") : ProcessSocket.OWNER_ONLY,
                    request -> answer(request, shared.isEmpty() ? Sender.SELF : sender(request, owner), responses),
                    REQUEST_TIMEOUT));
        } catch (IOException | UnsupportedOperationException e) {
            LOG.warn("'status', 'explain' and 'connect' will not find this tunneler: {}", Explanation.of(e));
            return Optional.empty();
        }
    }

    /** Each of a user's tunnelers has its own. This deletes those that killed processes have left. */
    private static Path ownSocket() throws IOException {
        Path folder = createOwnFolder();
        String prefix = name() + "-";
        for (Path socket : TunnelerClient.ownSockets()) {
            String pid = String.valueOf(socket.getFileName()).replace(prefix, "");
            if (pid.matches("\\d{1,18}")
                    && ProcessHandle.of(Long.parseLong(pid)).isEmpty()) {
                Files.deleteIfExists(socket);
            }
        }
        return folder.resolve(prefix + ProcessHandle.current().pid());
    }

    private static Optional<Path> sharedFolder(boolean ofSystem) throws IOException {
        if (ofSystem) {
            return Optional.of(ProcessSocket.SERVICE_FOLDER);
        }
        if (!Files.isWritable(Files.exists(ROOT_FOLDER) ? ROOT_FOLDER : ROOT_FOLDER.resolveSibling(""))) {
            return Optional.empty();
        }
        Files.createDirectories(ROOT_FOLDER);
        return Optional.of(Files.setPosixFilePermissions(ROOT_FOLDER, PosixFilePermissions.fromString("rwxr-xr-x")));
    }

    private static Path createOwnFolder() throws IOException {
        Path folder = Files.createDirectories(ownFolder());
        if (!isOwn(folder)) {
            throw new IOException(folder + " belongs to another user: set TMPDIR");
        }
        return File.separatorChar == '/' ? Files.setPosixFilePermissions(folder, ProcessSocket.OWNER_ONLY) : folder;
    }

    private static Sender sender(SocketChannel request, Optional<String> owner) throws IOException {
        return isFrom(request, Optional.of("root"))
                ? Sender.ROOT
                : isFrom(request, owner) ? Sender.OWNER : Sender.OTHER;
    }

    /** The kernel tells who has connected. */
    private static boolean isFrom(SocketChannel request, Optional<String> owner) throws IOException {
        try {
            return owner.isPresent()
                    && request.getOption(ExtendedSocketOptions.SO_PEERCRED)
                            .user()
                            .equals(FileSystems.getDefault()
                                    .getUserPrincipalLookupService()
                                    .lookupPrincipalByName(owner.get()));
        } catch (UserPrincipalNotFoundException unknown) {
            return false;
        }
    }

    static void answer(SocketChannel request, Sender sender, Responses responses) throws IOException {
        ProcessRequests.read(request, ProcessSocket.MARK.length);
        int length =
                Short.toUnsignedInt(ProcessRequests.read(request, Short.BYTES).getShort());
        String text = StandardCharsets.UTF_8
                .decode(ProcessRequests.read(request, length))
                .toString();
        ProcessRequests.write(request, responses.to(text, sender));
    }
}
