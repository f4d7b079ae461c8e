package io.zitipekko.sdk.socket;

import io.zitipekko.sdk.ZitiException;
import io.zitipekko.sdk.host.CallerAddress;
import io.zitipekko.sdk.host.IncomingConnection;
import io.zitipekko.sdk.host.ServiceBinding;
import io.zitipekko.transport.text.Cause;
import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.locks.ReentrantLock;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.KillSwitches;
import org.apache.pekko.stream.UniqueKillSwitch;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Keep;
import org.apache.pekko.stream.javadsl.RunnableGraph;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * Hosts a service for a server socket or a server channel. Up to {@value #BACKLOG} connections wait for {@link #next}.
 * Thread-safe.
 */
final class Arrivals {
    private static final int BACKLOG = 50;
    private static final CompletionStage<Done> DONE = CompletableFuture.completedStage(Done.getInstance());

    /**
     * A connection from a client.
     *
     * @param peer has the name of the dialing identity, and gives the {@link Caller}
     */
    record Arrival(BlockingEnd end, InetSocketAddress peer) {}

    /** Runs streams. */
    interface Runner {
        <T> T run(RunnableGraph<T> graph);

        /** Call this when the first router offers the service. */
        void hosted(ServiceBinding binding);

        /** The flow that joins a connection with a socket. */
        Flow<ByteString, ByteString, NotUsed> joined(BlockingEnd end);
    }

    private final Source<IncomingConnection, CompletionStage<ServiceBinding>> source;
    private final Runner runner;
    private final ReentrantLock lock = new ReentrantLock();

    // Guarded by the lock.
    private final ArrayDeque<Arrival> waiting = new ArrayDeque<>();
    private final ArrayDeque<CompletableFuture<Arrival>> askers = new ArrayDeque<>();
    private @Nullable CompletableFuture<Done> room;
    private @Nullable UniqueKillSwitch running;
    private @Nullable Throwable failure;
    private boolean bound;
    private boolean closed;

    Arrivals(Source<IncomingConnection, CompletionStage<ServiceBinding>> source, Runner runner) {
        this.source = source;
        this.runner = runner;
    }

    /** Call this before {@link #host}. Returns false if another call came first. */
    boolean reserve() {
        lock.lock();
        try {
            boolean first = !bound;
            bound = true;
            return first;
        } finally {
            lock.unlock();
        }
    }

    /** Begins to host the service. Returns when the first router offers it. {@link #close} ends the wait. */
    void host() throws IOException {
        try {
            startHosting().get();
        } catch (ExecutionException e) {
            throw ZitiSocket.failed(e.getCause());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            close();
            throw new SocketException("Closed by interrupt");
        }
    }

    /** Like {@link #host}, but does not wait. */
    CompletableFuture<ServiceBinding> startHosting() {
        CompletionStage<ServiceBinding> first;
        lock.lock();
        try {
            if (closed) {
                return CompletableFuture.failedFuture(new SocketException("Socket is closed"));
            }
            var started = runner.run(source.viaMat(KillSwitches.single(), Keep.both())
                    .mapAsync(1, this::arrived)
                    .toMat(Sink.ignore(), Keep.both()));
            first = started.first().first();
            running = started.first().second();
            started.second()
                    .whenComplete((_, ended) -> ended(
                            ended == null
                                    ? new ZitiException("the service is no longer hosted")
                                    : ZitiException.unwrapped(ended)));
        } finally {
            lock.unlock();
        }
        return first.toCompletableFuture().handle((hosted, failure) -> {
            if (failure != null) {
                throw new CompletionException(notHosted(ZitiException.unwrapped(failure)));
            }
            runner.hosted(hosted);
            return hosted;
        });
    }

    private IOException notHosted(Throwable cause) {
        if (wasClosed()) {
            return new SocketException("Socket closed");
        }
        close();
        BindException refused = new BindException(Cause.text(cause));
        refused.initCause(cause);
        return refused;
    }

    /** @return completes when there is room for another connection */
    private CompletionStage<Done> arrived(IncomingConnection connection) {
        BlockingEnd end = new BlockingEnd();
        runner.run(connection.flow().join(runner.joined(end)));
        Arrival arrival = new Arrival(
                end, new CallerAddress(OverlayAddress.of(connection.caller().identityName()), connection::caller));
        while (true) {
            CompletableFuture<Arrival> asker;
            lock.lock();
            try {
                if (closed) {
                    end.abort();
                    return DONE;
                }
                asker = askers.poll();
                if (asker == null) {
                    waiting.add(arrival);
                    if (waiting.size() < BACKLOG) {
                        return DONE;
                    }
                    CompletableFuture<Done> full = new CompletableFuture<>();
                    room = full;
                    return full;
                }
            } finally {
                lock.unlock();
            }
            if (asker.complete(arrival)) {
                return DONE;
            }
        }
    }

    private void ended(Throwable cause) {
        List<CompletableFuture<Arrival>> left;
        lock.lock();
        try {
            failure = cause;
            left = List.copyOf(askers);
            askers.clear();
        } finally {
            lock.unlock();
        }
        left.forEach(asker -> asker.completeExceptionally(noLongerHosted(cause)));
    }

    private static SocketException noLongerHosted(Throwable cause) {
        SocketException ended = new SocketException(Cause.text(cause));
        ended.initCause(cause);
        return ended;
    }

    /**
     * The next connection.
     *
     * @return fails with {@link SocketException} when there will be none. Complete it to give up
     */
    CompletableFuture<Arrival> next() {
        Arrival arrival;
        CompletableFuture<Done> full;
        lock.lock();
        try {
            if (closed) {
                return CompletableFuture.failedFuture(new SocketException("Socket closed"));
            }
            if (!bound) {
                return CompletableFuture.failedFuture(new SocketException("Socket is not bound yet"));
            }
            arrival = waiting.poll();
            if (arrival == null) {
                return failure == null ? asked() : CompletableFuture.failedFuture(noLongerHosted(failure));
            }
            full = room;
            room = null;
        } finally {
            lock.unlock();
        }
        if (full != null) {
            full.complete(Done.getInstance());
        }
        return CompletableFuture.completedFuture(arrival);
    }

    private CompletableFuture<Arrival> asked() {
        CompletableFuture<Arrival> asker = new CompletableFuture<>();
        askers.add(asker);
        Handlers.atEnd(asker, (_, givenUp) -> {
            if (givenUp != null) {
                forget(asker);
            }
        });
        return asker;
    }

    private void forget(CompletableFuture<Arrival> asker) {
        lock.lock();
        try {
            askers.remove(asker);
        } finally {
            lock.unlock();
        }
    }

    /** Stops hosting. Accepted connections continue. Idempotent. */
    void close() {
        UniqueKillSwitch open;
        List<Arrival> unused;
        List<CompletableFuture<Arrival>> left;
        CompletableFuture<Done> full;
        lock.lock();
        try {
            closed = true;
            open = running;
            unused = List.copyOf(waiting);
            waiting.clear();
            left = List.copyOf(askers);
            askers.clear();
            full = room;
        } finally {
            lock.unlock();
        }
        if (open != null) {
            open.shutdown();
        }
        if (full != null) {
            full.complete(Done.getInstance());
        }
        unused.forEach(arrival -> arrival.end().abort());
        left.forEach(asker -> asker.completeExceptionally(new SocketException("Socket closed")));
    }

    /** Whether the hosting has ended: by {@link #close}, by a log-out or by a failure. */
    boolean isClosed() {
        lock.lock();
        try {
            return closed || failure != null;
        } finally {
            lock.unlock();
        }
    }

    /** Whether {@link #close} was called. */
    boolean wasClosed() {
        lock.lock();
        try {
            return closed;
        } finally {
            lock.unlock();
        }
    }

    boolean isBound() {
        lock.lock();
        try {
            return bound;
        } finally {
            lock.unlock();
        }
    }
}
