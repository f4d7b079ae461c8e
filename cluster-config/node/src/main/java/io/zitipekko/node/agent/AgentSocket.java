package io.zitipekko.node.agent;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.node.NodeException;
import io.zitipekko.node.cluster.CallLine;
import io.zitipekko.node.cluster.MemberCall;
import io.zitipekko.node.cluster.MemberCalls;
import io.zitipekko.transport.retry.LogOnce;
import io.zitipekko.transport.text.Cause;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.text.GoDuration;
import io.zitipekko.transport.text.ProgramName;
import io.zitipekko.transport.thread.Timers;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Answers the commands {@code agent cluster …} of the same user on the same machine, over a {@link ProcessSocket} in the controller's
 * {@link AgentFolder}. Unlike the process's own socket, each controller of a process has one, also while it waits for its cluster.
 */
public final class AgentSocket implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(AgentSocket.class);

    private static final Duration TRY_AGAIN = Duration.ofMinutes(1);

    /** The command has its own timeout, which may be long: a new member can take hours to get a large log. */
    private static final Duration REQUEST_TIMEOUT = Duration.ofDays(1);

    private static final Duration KEEP_EVERY = Duration.ofHours(1);
    /** A controller that waits for its cluster has a socket, but no actor system yet. */
    private static final Timers TIMERS = Timers.withoutSystem();

    private final Folders folders;
    private final Duration tryAgain;
    private final MemberCalls calls;
    private final LogOnce unusable = LogOnce.daily(Clock.systemUTC());
    private @Nullable Listener door;
    private Timers.@Nullable Timer timer;
    private boolean closed;

    /** Makes the folder for a socket. */
    interface Folders {
        AgentFolder create() throws IOException;
    }

    private record Listener(AgentFolder folder, ProcessSocket socket) {}

    private AgentSocket(Folders folders, Duration tryAgain, MemberCalls calls) {
        this.folders = folders;
        this.tryAgain = tryAgain;
        this.calls = calls;
    }

    /**
     * Opens the socket. If the folder for temporary files is full, the controller goes on without it, and a later attempt
     * opens it. Closing the socket does not end calls that have begun.
     */
    public static AgentSocket open(String nodeId, MemberCalls calls) {
        return open(() -> AgentFolder.create(nodeId), TRY_AGAIN, calls);
    }

    static AgentSocket open(Folders folders, Duration tryAgain, MemberCalls calls) {
        AgentSocket agent = new AgentSocket(folders, tryAgain, calls);
        if (AgentAccess.isAllowed()) {
            agent.begin();
        }
        return agent;
    }

    private synchronized void begin() {
        if (closed) {
            return;
        }
        try {
            AgentFolder folder = folders.create();
            ProcessSocket socket = ProcessSocket.serve(
                    bind(folder), folder.socket(), ProcessSocket.OWNER_ONLY, this::answer, REQUEST_TIMEOUT, () -> {});
            door = new Listener(folder, socket);
            timer = TIMERS.every(KEEP_EVERY, KEEP_EVERY, () -> keep(folder));
        } catch (IOException e) {
            unusable.log(
                    LOG::warn,
                    "'" + ProgramName.typed()
                            + " agent' commands cannot reach this controller, because the agent socket cannot be created"
                            + " in the temp folder: " + Explanation.of(e));
            timer = TIMERS.once(tryAgain, this::begin);
        }
    }

    private static ServerSocketChannel bind(AgentFolder folder) throws IOException {
        ServerSocketChannel socket = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
        try {
            return socket.bind(UnixDomainSocketAddress.of(folder.socket()));
        } catch (IOException e) {
            socket.close();
            folder.delete();
            throw e;
        }
    }

    private static void keep(AgentFolder folder) {
        try {
            folder.keep();
        } catch (IOException e) {
            LOG.warn("'ziti-pekko agent' commands may not find this controller: {}", Explanation.of(e));
        }
    }

    private void answer(SocketChannel command) throws IOException {
        writeLine(
                command,
                CallLine.answer(readLine(command), false, calls)
                        .toCompletableFuture()
                        .join());
    }

    /**
     * Sends a call to a running controller and waits for the answer.
     *
     * @throws NodeException with the reason of a refusal, or when the controller does not answer in time
     */
    public static JsonNode call(AgentFolder controller, MemberCall call, Duration limit) {
        String name = "controller " + controller.nodeId() + " (process " + controller.pid() + ")";
        try (SocketChannel channel = SocketChannel.open(UnixDomainSocketAddress.of(controller.socket()))) {
            writeLine(channel, CallLine.of(call));
            CompletableFuture<String> answer = new CompletableFuture<>();
            Thread.ofPlatform().daemon().name("agent-answer").start(() -> {
                try {
                    answer.complete(readLine(channel));
                } catch (IOException e) {
                    answer.completeExceptionally(e);
                }
            });
            return CallLine.content(answer.get(limit.toMillis(), TimeUnit.MILLISECONDS));
        } catch (TimeoutException e) {
            throw new NodeException(
                    name + " did not respond within " + GoDuration.text(limit) + ": it may still finish; see '"
                            + ProgramName.typed() + " agent cluster list', or use a longer --timeout",
                    e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new NodeException("interrupted", e);
        } catch (IOException | ExecutionException e) {
            throw new NodeException(name + " is not responding: " + Explanation.of(Cause.of(e)), e);
        }
    }

    private static void writeLine(SocketChannel channel, String line) throws IOException {
        ProcessSocket.write(channel, StandardCharsets.UTF_8.encode(line + "\n"));
    }

    private static String readLine(SocketChannel channel) throws IOException {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        ByteBuffer part = ByteBuffer.allocate(4096);
        while (channel.read(part) >= 0) {
            part.flip();
            while (part.hasRemaining()) {
                byte next = part.get();
                if (next == '\n') {
                    return line.toString(StandardCharsets.UTF_8);
                }
                line.write(next);
            }
            if (line.size() > CallLine.MAX_LENGTH) {
                throw new IOException("the line is longer than " + CallLine.MAX_LENGTH + " bytes");
            }
            part.clear();
        }
        throw new IOException("the peer closed the connection in the middle of a line");
    }

    @Override
    public synchronized void close() {
        closed = true;
        if (timer != null) {
            timer.cancel();
        }
        Listener open = door;
        if (open == null) {
            return;
        }
        try {
            open.socket().close();
            open.folder().delete();
        } catch (IOException e) {
            LOG.warn("{} cannot be removed: {}", open.folder().path(), Explanation.of(e));
        }
    }
}
