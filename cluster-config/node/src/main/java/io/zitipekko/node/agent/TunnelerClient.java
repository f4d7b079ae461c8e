package io.zitipekko.node.agent;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.zitipekko.node.NodeException;
import io.zitipekko.transport.system.InstalledFiles;
import io.zitipekko.transport.system.OperatingSystem;
import io.zitipekko.transport.text.Explanation;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.SocketException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.UserPrincipal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

/**
 * Finds and asks a {@link TunnelerSocket}. Each {@code ssh} through {@code connect} waits for this class to start, so on Linux it uses no
 * library, no lambda and no regular expression.
 */
public final class TunnelerClient {
    static final Path ROOT_FOLDER = InstalledFiles.locate(Path.of("/run/ziti-pekko-status"));
    /** The runtime directory of the tunneler's unit. */
    static final Path SERVICE_FOLDER = InstalledFiles.locate(Path.of("/run/ziti-pekko-tunnel"));

    /** The first bytes of each request, as for OpenZiti's agent. */
    static final byte[] MARK = {1, 0xB, 0xA, 0xD, 0xE, 0xC, 0xA, 0xF, 0xE, 0xF, 0, 0, 0xD};

    static final int MAX_SECONDS = 45;

    private static final String REFUSAL = "{\"error\":";

    private TunnelerClient() {}

    /**
     * Asks one tunneler after the other, until one does not refuse the request. Blocks.
     *
     * @return empty if no tunneler runs; the first refusal if all refuse
     * @throws NodeException if one runs and does not respond
     */
    public static Optional<String> ask(String request) {
        Optional<String> refusal = Optional.empty();
        for (Path socket : sockets()) {
            Optional<String> response = ask(socket, request);
            if (response.isPresent() && !response.get().startsWith(REFUSAL)) {
                return response;
            }
            refusal = refusal.isPresent() ? refusal : response;
        }
        return refusal;
    }

    /** The responses of all tunnelers that serve this user. Blocks. */
    public static List<String> askAll(String request) {
        List<String> responses = new ArrayList<>();
        for (Path socket : sockets()) {
            Optional<String> response = ask(socket, request);
            if (response.isPresent()) {
                responses.add(response.get());
            }
        }
        return responses;
    }

    /** This user's own come before the machine's. A killed process may have left one. */
    public static List<Path> sockets() {
        try {
            List<Path> sockets = ownSockets();
            if (OperatingSystem.isLinux()) {
                for (Path folder : List.of(SERVICE_FOLDER, ROOT_FOLDER)) {
                    if (Files.exists(folder.resolve(name()))) {
                        sockets.add(folder.resolve(name()));
                    }
                }
            }
            return sockets;
        } catch (IOException e) {
            throw unresponsive(e);
        }
    }

    static List<Path> ownSockets() throws IOException {
        List<Path> sockets = new ArrayList<>();
        String[] names = isOwn(ownFolder()) ? ownFolder().toFile().list() : null;
        String usual = name();
        for (String name : names == null ? new String[0] : names) {
            if (name.equals(usual) || name.startsWith(usual + "-")) {
                int at = 0;
                while (at < sockets.size()
                        && String.valueOf(sockets.get(at).getFileName()).compareTo(name) < 0) {
                    at++;
                }
                sockets.add(at, ownFolder().resolve(name));
            }
        }
        return sockets;
    }

    private static NodeException unresponsive(IOException cause) {
        return new NodeException("the tunneler does not respond: " + Explanation.of(cause), cause);
    }

    /** Empty if no tunneler has this socket any longer. Blocks. */
    public static Optional<String> ask(Path socket, String request) {
        byte[] text = request.getBytes(UTF_8);
        if (text.length > Short.MAX_VALUE) {
            throw new NodeException(
                    "the request has " + text.length + " bytes (expected: at most " + Short.MAX_VALUE + ")");
        }
        byte[] framed = ByteBuffer.allocate(Short.BYTES + text.length)
                .putShort((short) text.length)
                .put(text)
                .array();
        try {
            return ask(socket, framed);
        } catch (IOException e) {
            throw unresponsive(e);
        }
    }

    private static Optional<String> ask(Path socket, byte[] framed) throws IOException {
        if (!Files.exists(socket)) {
            return Optional.empty();
        }
        try {
            return Optional.of(
                    OperatingSystem.isLinux()
                            ? exchange(socket, framed, MAX_SECONDS * 1000)
                            : LoopbackSocket.text(socket, Duration.ofSeconds(MAX_SECONDS), framed));
        } catch (ConnectException leftByAKilledProcess) {
            return Optional.empty();
        } catch (SocketException e) {
            if (Files.isWritable(socket)) {
                throw e;
            }
            // A system service that cannot intercept is not this user's tunneler.
            return Optional.empty();
        }
    }

    static String exchange(Path socket, byte[] framed, long millis) throws IOException {
        ByteArrayOutputStream response = new ByteArrayOutputStream();
        SocketChannel channel = SocketChannel.open(StandardProtocolFamily.UNIX);
        Deadline deadline = new Deadline(channel, millis);
        try (channel) {
            deadline.start();
            channel.connect(UnixDomainSocketAddress.of(socket));
            channel.write(ByteBuffer.allocate(MARK.length + framed.length)
                    .put(MARK)
                    .put(framed)
                    .flip());
            ByteBuffer part = ByteBuffer.allocate(8192);
            while (channel.read(part.clear()) >= 0) {
                response.write(part.array(), 0, part.position());
                if (response.size() > AgentConnection.MAX_ANSWER) {
                    throw new IOException("its answer is longer than " + AgentConnection.MAX_ANSWER + " bytes");
                }
            }
            return response.toString(UTF_8);
        } catch (ClosedChannelException late) {
            throw new IOException("no answer within " + millis / 1000 + "s");
        } finally {
            deadline.interrupt();
        }
    }

    /** Closes the channel when the time is up, or at an interrupt. A Unix socket has no timeout of its own. */
    private static final class Deadline extends Thread {
        private final SocketChannel channel;
        private final long millis;

        Deadline(SocketChannel channel, long millis) {
            super("ziti-deadline");
            setDaemon(true);
            this.channel = channel;
            this.millis = millis;
        }

        @Override
        public void run() {
            long end = System.nanoTime() + millis * 1_000_000;
            // Thread.sleep would load a class that no archive can hold.
            try (channel) {
                while (!isInterrupted() && end - System.nanoTime() > 0) {
                    LockSupport.parkNanos(end - System.nanoTime());
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    static Path ownFolder() {
        if (!OperatingSystem.isLinux()) {
            String below = OperatingSystem.isWindows() ? "AppData/Local" : ".local/state";
            return InstalledFiles.locate(Path.of(System.getProperty("user.home"), below, "ziti-pekko-status"));
        }
        StringBuilder name = new StringBuilder("ziti-pekko-");
        String user = System.getProperty("user.name", "");
        for (int i = 0; i < user.length(); i = user.offsetByCodePoints(i, 1)) {
            char letter = user.charAt(i);
            name.append(letter < 128 && Character.isLetterOrDigit(letter) ? letter : '_');
        }
        return InstalledFiles.locate(
                Path.of(Objects.requireNonNullElse(System.getenv("TMPDIR"), "/tmp"), name.toString()));
    }

    /** Another user could make a folder of the same name, and pose as the tunneler. */
    static boolean isOwn(Path folder) throws IOException {
        if (!OperatingSystem.isLinux() || !Files.exists(folder)) {
            return Files.exists(folder);
        }
        return Files.getOwner(folder, LinkOption.NOFOLLOW_LINKS).equals(user());
    }

    /** The user of this process, as the owner of files. */
    static UserPrincipal user() throws IOException {
        Path process = Path.of("/proc/self");
        if (Files.exists(process)) {
            return Files.getOwner(process);
        }
        Path own = Files.createTempFile("ziti-user-", "");
        try {
            return Files.getOwner(own);
        } finally {
            Files.delete(own);
        }
    }

    static String name() throws IOException {
        if (!OperatingSystem.isLinux()) {
            return "port";
        }
        Path namespace = Path.of("/proc/self/ns/net");
        String link = Files.isSymbolicLink(namespace)
                ? Files.readSymbolicLink(namespace).toString()
                : "[]";
        return "net" + link.substring(link.indexOf('[') + 1, link.length() - 1) + ".sock";
    }

    /** Where commands find a tunneler that serves only this user. Each adds a hyphen and its process id, except those of 0.7.0. */
    public static Path ownSocket() throws IOException {
        return ownFolder().resolve(name());
    }
}
