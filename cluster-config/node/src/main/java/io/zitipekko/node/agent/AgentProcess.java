package io.zitipekko.node.agent;

import static io.zitipekko.bodies.json.SharedMapper.JSON;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.node.NodeException;
import io.zitipekko.node.logging.LogLevel;
import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.channel.message.Results;
import io.zitipekko.transport.refusal.PlainText;
import io.zitipekko.transport.text.Explanation;
import java.io.IOException;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A controller, router or tunneler on this machine, reached through its {@link ProcessSocket}. Each call blocks. */
public final class AgentProcess {
    /**
     * Which process a command means. An empty part matches all.
     *
     * @param program file name of the executable, such as {@code java}
     * @param alias only OpenZiti's nodes have one
     */
    public record Filter(
            Optional<Long> pid,
            Optional<String> id,
            Optional<String> type,
            Optional<String> program,
            Optional<String> alias) {
        public Filter(Optional<Long> pid, Optional<String> id, Optional<String> type) {
            this(pid, id, type, Optional.empty(), Optional.empty());
        }

        boolean matches(AgentProcess process) {
            return id.map(process.info.id()::equals).orElse(true)
                    && type.map(process.info.type()::equals).orElse(true)
                    && program.map(process.program()::equals).orElse(true)
                    && alias.map(process.alias::equals).orElse(true);
        }
    }

    /**
     * The processes that have a socket which this user may open.
     *
     * @param silent by process id, why it did not say which node it is
     */
    public record Running(List<AgentProcess> nodes, SortedMap<Long, String> silent) {
        /** A silent process may be the wanted one, so a command must not go to another. */
        List<AgentProcess> requireAll() {
            if (!silent.isEmpty()) {
                throw new NodeException("process " + silent.firstKey() + " did not say which node it is: "
                        + silent.firstEntry().getValue()
                        + (nodes.isEmpty()
                                ? "; it may be frozen or overloaded"
                                : "; retry, or choose another with --pid (running: " + names(nodes) + ")"));
            }
            return nodes;
        }
    }

    private final long pid;
    private final Path socket;
    private final ProcessInfo info;
    private final String alias;
    private final Duration timeout;

    private AgentProcess(long pid, Path socket, ProcessInfo info, String alias, Duration timeout) {
        this.alias = alias;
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

    /** Like {@link #find}. If several match, takes the only router among them. */
    public static AgentProcess findRouter(Filter filter, Duration timeout) {
        List<AgentProcess> routers = running(ProcessSocket.folder(), filter.pid(), timeout).requireAll().stream()
                .filter(one -> filter.matches(one) && one.info.type().equals("router"))
                .toList();
        return routers.size() == 1 ? routers.getFirst() : find(filter, timeout);
    }

    public static Running all(Duration timeout) {
        return running(ProcessSocket.folder(), Optional.empty(), timeout);
    }

    /** The tunnelers that this user may ask, including the service. */
    public static List<AgentProcess> tunnelers(Optional<Long> pid, Duration timeout) {
        return Stream.of(ProcessSocket.SERVICE_FOLDER, ProcessSocket.folder())
                .filter(Files::isReadable)
                .flatMap(folder -> running(folder, pid, timeout).requireAll().stream())
                .filter(process -> process.info.type().equals(ProcessSocket.TUNNELER))
                .toList();
    }

    static Running running(Path folder, Optional<Long> wanted, Duration timeout) {
        Running running = new Running(new ArrayList<>(), new TreeMap<>());
        for (Path file : files(folder)) {
            Matcher name = ProcessSocket.FILE_NAME.matcher(file.getFileName().toString());
            if (name.matches()) {
                long pid = Long.parseLong(name.group(1));
                try {
                    if (wanted.orElse(pid) == pid) {
                        at(pid, file, timeout).ifPresent(running.nodes()::add);
                    }
                } catch (IOException e) {
                    running.silent().put(pid, PlainText.of(Explanation.of(e)));
                }
            }
        }
        return running;
    }

    static AgentProcess find(Path folder, Filter filter, Duration timeout) {
        List<AgentProcess> running = running(folder, filter.pid(), timeout).requireAll();
        List<AgentProcess> matching = running.stream().filter(filter::matches).toList();
        if (matching.isEmpty()) {
            throw new NodeException("no matching controller or router has an agent socket in " + folder
                    + (running.isEmpty()
                            ? ": start it, or run this command as its user or as root, with its TMPDIR"
                            : ": check --app-id and --pid (running: " + names(running) + ")"));
        }
        if (matching.size() > 1) {
            throw new NodeException("several nodes run here: choose one with "
                    + (filter.type().isPresent() ? "" : "--app-type, ") + "--app-id or --pid (running: "
                    + names(matching) + ")");
        }
        return matching.getFirst();
    }

    private static List<Path> files(Path folder) {
        try (Stream<Path> files = Files.list(folder)) {
            return files.sorted().toList();
        } catch (IOException e) {
            throw new NodeException("cannot list the running nodes: " + Explanation.of(e), e);
        }
    }

    /** Empty for the socket of another user, and for one that a killed process has left. */
    private static Optional<AgentProcess> at(long pid, Path socket, Duration timeout) throws IOException {
        try {
            JsonNode info = JSON.readTree(AgentConnection.text(socket, timeout, ProcessSocket.INFO));
            return Optional.of(new AgentProcess(
                    pid,
                    socket,
                    new ProcessInfo(
                            info.path("type").asText(),
                            info.path("id").asText(),
                            info.path("version").asText()),
                    info.path("alias").asText(),
                    timeout));
        } catch (SocketException refused) {
            return Optional.empty();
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
            answer = PlainText.of(AgentConnection.text(socket, timeout, ProcessSocket.SET_LOG_LEVEL, level.code())
                    .strip());
        } catch (IOException e) {
            throw new NodeException(this + " did not confirm the log level: " + Explanation.of(e), e);
        }
        if (!answer.startsWith(ProcessSocket.LOG_LEVEL_SET)) {
            throw new NodeException(this + " did not change its log level: " + answer);
        }
        return answer;
    }

    /** The stack of each thread. */
    public String stack() {
        return text(ProcessSocket.STACK);
    }

    /** Threads, processors and memory. */
    public String stats() {
        return text(ProcessSocket.STATS);
    }

    /** The status of a tunneler, as JSON. */
    public String tunnelStatus() {
        return text(ProcessSocket.TUNNEL_STATUS);
    }

    private String text(byte operation) {
        try {
            return AgentConnection.text(socket, timeout, operation);
        } catch (IOException e) {
            throw new NodeException(this + " did not answer: " + Explanation.of(e), e);
        }
    }

    /**
     * Returns the router's answer.
     *
     * @throws NodeException if the process has no router, or it refuses
     */
    public String ask(RouterRequest request) {
        try {
            Message answer = AgentConnection.ofRouter(socket, timeout, request.contentType);
            if (!Results.isSuccess(answer)) {
                throw new NodeException(
                        this + " refused: " + PlainText.of(answer.bodyText().strip()));
            }
            return answer.bodyText();
        } catch (IOException e) {
            throw new NodeException(this + " did not answer as a router: " + Explanation.of(e), e);
        }
    }

    public long pid() {
        return pid;
    }

    public Path socket() {
        return socket;
    }

    public ProcessInfo info() {
        return info;
    }

    /** The file name of the executable; empty if this user may not see it. */
    public String program() {
        return ProcessHandle.of(pid)
                .flatMap(process -> process.info().command())
                .map(path -> path.replaceFirst(".*/", ""))
                .orElse("");
    }

    @Override
    public String toString() {
        return PlainText.of(info.type() + " " + info.id()) + " (process " + pid + ")";
    }
}
