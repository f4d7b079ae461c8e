package io.zitipekko.node.agent;

import io.zitipekko.node.NodeException;
import io.zitipekko.node.cluster.MemberCalls;
import io.zitipekko.transport.retry.LogOnce;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.thread.Timers;
import io.zitipekko.version.ProductVersion;
import java.io.IOException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node's claim on the one {@link ProcessSocket} that answers {@code agent} commands, ours and OpenZiti's. In a process with several
 * nodes, the first controller gets it, or else the first node. If the socket cannot be made, as in a full temp folder, the node runs without it and retries. Thread-safe.
 */
public final class AgentSocket implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(AgentSocket.class);
    private static final Duration RETRY_AFTER = Duration.ofMinutes(1);
    private static final Duration REQUEST_TIMEOUT = Duration.ofMinutes(10);
    /** A new member can take hours to get a large log. The command has its own timeout. */
    private static final Duration CONTROLLER_REQUEST_TIMEOUT = Duration.ofDays(1);
    /** A controller that waits for its cluster has a socket, but no actor system yet. */
    private static final Timers TIMERS = Timers.withoutSystem();

    private static final AtomicReference<@Nullable AgentSocket> OWNER = new AtomicReference<>();

    private final Path file;
    private final Duration retryAfter;
    private final ProcessRequests requests;
    private final LogOnce unusable = LogOnce.daily(Clock.systemUTC());
    private @Nullable ProcessSocket socket;
    private Timers.@Nullable Timer retry;

    private AgentSocket(Path folder, Duration retryAfter, ProcessRequests requests) {
        this.file = ProcessSocket.file(folder, ProcessHandle.current().pid());
        this.retryAfter = retryAfter;
        this.requests = requests;
    }

    /** For a controller or a router. */
    public static AgentSocket open(ProcessInfo info, MemberCalls members) {
        return open(
                folder(), RETRY_AFTER, new ProcessRequests(info, members, () -> "this process is a " + info.type()));
    }

    public static AgentSocket ofTunneler(Supplier<String> status) {
        ProcessInfo info = new ProcessInfo(ProcessSocket.TUNNELER, "tunnel", ProductVersion.COMPATIBLE_WITH);
        MemberCalls members = _ -> CompletableFuture.failedFuture(
                new NodeException("this process is a tunneler: cluster commands need a controller"));
        return open(folder(), RETRY_AFTER, new ProcessRequests(info, members, status));
    }

    static AgentSocket open(Path folder, Duration retryAfter, ProcessRequests requests) {
        AgentSocket agent = new AgentSocket(folder, retryAfter, requests);
        AgentSocket owner = OWNER.get();
        if (owner != null
                && requests.info().isController()
                && !owner.requests.info().isController()) {
            // A controller also answers for the routers of its process.
            owner.close();
        }
        if (AgentAccess.isAllowed() && OWNER.compareAndSet(null, agent)) {
            agent.listen();
        }
        return agent;
    }

    private static Path folder() {
        return ProcessSocket.SERVICE_FOLDER.toString().equals(System.getenv("RUNTIME_DIRECTORY"))
                ? ProcessSocket.SERVICE_FOLDER
                : ProcessSocket.folder();
    }

    private synchronized void listen() {
        if (OWNER.get() != this) {
            return;
        }
        try {
            socket = ProcessSocket.listen(
                    file,
                    file.startsWith(ProcessSocket.SERVICE_FOLDER)
                            ? PosixFilePermissions.fromString("rwxrwx---")
                            : ProcessSocket.OWNER_ONLY,
                    requests::answer,
                    requests.info().isController() ? CONTROLLER_REQUEST_TIMEOUT : REQUEST_TIMEOUT);
        } catch (IOException | UnsupportedOperationException e) {
            unusable.log(LOG::warn, "'agent' commands will not find this process: " + file + ": " + Explanation.of(e));
            retry = TIMERS.once(retryAfter, this::listen);
        }
    }

    /** Does not end requests that have begun. */
    @Override
    public synchronized void close() {
        if (retry != null) {
            retry.cancel();
        }
        if (socket != null) {
            socket.close();
        }
        OWNER.compareAndSet(this, null);
    }
}
