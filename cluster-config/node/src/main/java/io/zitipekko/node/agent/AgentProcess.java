package io.zitipekko.node.agent;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.zitipekko.node.NodeException;
import io.zitipekko.node.logging.LogLevel;
import io.zitipekko.transport.refusal.PlainText;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.text.GoDuration;
import java.io.IOException;
import java.net.SocketException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A controller or router on this machine, reached through its {@link ProcessSocket}. Each call blocks. */
public final class AgentProcess {
    private static final int MAX_ANSWER = 4096;

    /** Which process a command means. An empty part matches all. */
    public record Filter(Optional<Long> pid, Optional<String> id, Optional<String> type) {}

    private final long pid;
    private final Path socket;
    private final ProcessInfo info;
    private final Duration timeout;

    private AgentProcess(long pid, Path socket, ProcessInfo info, Duration timeout) {
        this.pid = pid;
        this.socket = socket;
        this.info = info;
        this.timeout = timeout;
    }

    /**
     * @param timeout for each request
     * @throws NodeException unless exactly one process matches
     */
    public static AgentProcess find(Filter filter, Duration timeout) {
        return find(ProcessSocket.folder(), filter, timeout);
    }

    static AgentProcess find(Path folder, Filter filter, Duration timeout) {
        List<AgentProcess> running = new ArrayList<>();
        for (Path file : files(folder)) {
            Matcher name = ProcessSocket.FILE_NAME.matcher(file.getFileName().toString());
            if (name.matches()) {
                long pid = Long.parseLong(name.group(1));
                if (filter.pid().map(wanted -> wanted == pid).orElse(true)) {
                    at(pid, file, timeout).ifPresent(running::add);
                }
            }
        }
        List<AgentProcess> matching = running.stream()
                .filter(one -> filter.id().map(one.info.id()::equals).orElse(true))
                .filter(one -> filter.type().map(one.info.type()::equals).orElse(true))
                .toList();
        if (matching.isEmpty()) {
            throw new NodeException("no matching controller or router has an agent socket in " + folder
                    + (running.isEmpty() ? "" : " (running: " + names(running) + ")")
                    + ": run this command as the node's user or as root, with the node's TMPDIR");
        }
        if (matching.size() > 1) {
            throw new NodeException("several nodes run here: choose one with --app-type, --app-id or --pid (running: "
                    + names(matching) + ")");
        }
        return matching.get(0);
    }

    private static List<Path> files(Path folder) {
        try (Stream<Path> files = Files.list(folder)) {
            return files.sorted().toList();
        } catch (IOException e) {
            throw new NodeException("cannot list the running nodes: " + Explanation.of(e), e);
        }
    }

    /** Empty for the socket of another user, and for one that a killed process has left. */
    private static Optional<AgentProcess> at(long pid, Path socket, Duration timeout) {
        try {
            JsonNode info = new ObjectMapper().readTree(ask(socket, timeout, ProcessSocket.INFO));
            return Optional.of(new AgentProcess(
                    pid,
                    socket,
                    new ProcessInfo(
                            info.path("type").asText(),
                            info.path("id").asText(),
                            info.path("version").asText()),
                    timeout));
        } catch (SocketException refused) {
            return Optional.empty();
        } catch (IOException e) {
            // It may be the wanted one, so the command must not go to another.
            throw new NodeException(
                    "process " + pid + " did not say which node it is: " + PlainText.of(Explanation.of(e))
                            + "; retry, or choose another with --pid",
                    e);
        }
    }

    private static String names(List<AgentProcess> processes) {
        return processes.stream().map(AgentProcess::toString).collect(Collectors.joining(", "));
    }

    /**
     * Returns the node's confirmation.
     *
     * @throws NodeException if the node did not confirm
     */
    public String setLogLevel(LogLevel level) {
        String answer;
        try {
            answer = PlainText.of(ask(socket, timeout, ProcessSocket.SET_LOG_LEVEL, level.code())
                    .strip());
        } catch (IOException e) {
            throw new NodeException(this + " did not confirm the log level: " + Explanation.of(e), e);
        }
        if (!answer.startsWith(ProcessSocket.LOG_LEVEL_SET)) {
            throw new NodeException(
                    this + " did not change its log level (it needs release 0.2.0 or later): " + answer);
        }
        return answer;
    }

    /** Sends a request, and reads until the process closes the connection. */
    private static String ask(Path socket, Duration timeout, byte... request) throws IOException {
        long deadline = System.nanoTime() + timeout.toNanos();
        try (SocketChannel connection = SocketChannel.open(StandardProtocolFamily.UNIX);
                Selector selector = Selector.open()) {
            connection.configureBlocking(false);
            connection.connect(UnixDomainSocketAddress.of(socket));
            connection.finishConnect();
            ProcessSocket.write(
                    connection,
                    ByteBuffer.allocate(ProcessSocket.MARK.length + request.length)
                            .put(ProcessSocket.MARK)
                            .put(request)
                            .flip());
            connection.register(selector, SelectionKey.OP_READ);
            ByteBuffer answer = ByteBuffer.allocate(MAX_ANSWER);
            while (answer.hasRemaining() && read(connection, answer)) {
                long left = deadline - System.nanoTime();
                if (left <= 0) {
                    throw new IOException("no answer within " + GoDuration.text(timeout) + " (--timeout)");
                }
                selector.select(key -> {}, Math.max(1, left / 1_000_000));
            }
            return StandardCharsets.UTF_8.decode(answer.flip()).toString();
        }
    }

    /** Returns false at the end of the answer. A process that leaves an operand unread ends it with a reset. */
    private static boolean read(SocketChannel connection, ByteBuffer answer) throws IOException {
        try {
            return connection.read(answer) >= 0;
        } catch (SocketException reset) {
            if (answer.position() == 0) {
                throw new IOException("it closed the connection", reset);
            }
            return false;
        }
    }

    @Override
    public String toString() {
        return PlainText.of(info.type() + " " + info.id()) + " (process " + pid + ")";
    }
}
