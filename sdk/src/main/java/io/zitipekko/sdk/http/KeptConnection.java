package io.zitipekko.sdk.http;

import io.zitipekko.transport.dial.SourceAddress;
import io.zitipekko.transport.linux.Delivery;
import io.zitipekko.transport.tcp.KeptConnections;
import io.zitipekko.transport.thread.Background;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.LongSupplier;
import javax.net.ssl.SSLSocket;
import okhttp3.ConnectionPool;
import okhttp3.Interceptor;
import okhttp3.OkHttpClient;
import okhttp3.Response;
import org.jspecify.annotations.Nullable;

/**
 * Keeps one HTTPS connection to a controller open, and lends it to one call at a time. A call takes it with {@link #turn}, and returns it
 * with {@link #giveBack}. A few calls may wait for it, and the others open connections of their own.
 *
 * <p>When a machine changes its network, its old connections neither answer nor fail. Three rules keep a call from hanging on one:
 *
 * <ul>
 *   <li>The connection is dropped after the machine has slept, or has got another source address.
 *   <li>After a pause of {@link #MAX_TRUSTED_IDLE}, it carries only calls that are safe to repeat.
 *   <li>If such a call gets no answer in time, its {@link RepeatableCall} repeats it on a new connection.
 * </ul>
 *
 * This object's lock guards the connection and the waiting calls, because callers, timers and OkHttp's threads all change them. Futures
 * complete outside the lock, and nothing blocks.
 */
final class KeptConnection {
    /** For this time after an answer, any call may rely on a connection. */
    static final Duration MAX_TRUSTED_IDLE = Duration.ofSeconds(3);

    private static final Duration MIN_TIMEOUT = Duration.ofMillis(500);
    private static final Duration MAX_TIMEOUT = Duration.ofSeconds(3);
    private static final Duration BACKGROUND_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration RECHECK = Duration.ofMillis(100);
    /** To wait for more calls than these would take longer than a new connection does. */
    private static final int MAX_WAITING = 3;

    private static final int MAX_WAITING_IN_BACKGROUND = 8;

    private static final Duration MIN_SLEEP = Duration.ofSeconds(2);
    /** A new connection resolves the server's name and verifies its certificate again. */
    private static final Duration MAX_LIFETIME = Duration.ofDays(1);

    /** The machine's clocks, routes and TCP state. They show a sleep, another network, or a lost path. */
    record Machine(
            LongSupplier nanos,
            InstantSource wallClock,
            Function<InetSocketAddress, Optional<InetAddress>> source,
            Function<Socket, Delivery> delivery) {
        static final Machine THIS = new Machine(
                System::nanoTime,
                InstantSource.system(),
                remote -> Optional.ofNullable(SourceAddress.toward(remote)),
                Delivery::of);
    }

    private record Waiting(CallKind kind, CompletableFuture<Optional<OkHttpClient>> turn) {}

    private record Opened(Socket socket, InetSocketAddress remote, Optional<InetAddress> source, Instant until) {}

    private final OkHttpClient shared;
    private final Machine machine;

    // Guarded by this.
    private final Queue<Waiting> waiting = new ArrayDeque<>();
    /** Its pool holds the one connection. To drop that, the client is replaced. */
    private OkHttpClient client;

    /** Null until the present connection has had its first answer. */
    private @Nullable Opened opened;

    private long answeredAt;
    private Instant answeredAtByWallClock = Instant.EPOCH;
    /** How long the last answer took. */
    private Duration lastWait = Duration.ZERO;

    /** Whether a call has the connection now. */
    private boolean taken;

    private CallKind takenBy = CallKind.CHANGE;
    /** Whether the call that has taken the connection has got as far as its request. */
    private boolean connected;

    private boolean closed;

    KeptConnection(OkHttpClient shared, Machine machine) {
        this.shared = shared;
        this.machine = machine;
        this.client = withOwnPool();
    }

    private OkHttpClient withOwnPool() {
        return shared.newBuilder()
                .connectionPool(new ConnectionPool(1, KeptConnections.MAX_IDLE_TIME.toSeconds(), TimeUnit.SECONDS))
                .addNetworkInterceptor(this::exchange)
                .build();
    }

    /** Empty if the connection is in use, or if this kind of call must not rely on it. */
    private Optional<OkHttpClient> take(CallKind kind) {
        if (taken || closed) {
            return Optional.empty();
        }
        Duration idle = idle();
        if (opened != null && isOutdated(opened, idle)) {
            drop();
        }
        if (opened != null && idle.compareTo(MAX_TRUSTED_IDLE) > 0 && kind == CallKind.CHANGE) {
            return Optional.empty();
        }
        taken = true;
        takenBy = kind;
        connected = false;
        return Optional.of(client);
    }

    /**
     * The client for one call, after which {@link #giveBack} must follow. Empty if the call needs another connection. A call
     * that waits fails like the one before it if that cannot connect.
     */
    synchronized CompletionStage<Optional<OkHttpClient>> turn(CallKind kind) {
        int most = switch (kind) {
            case CHANGE, PROBE -> 0;
            case QUERY -> MAX_WAITING;
            case BACKGROUND -> MAX_WAITING_IN_BACKGROUND;
        };
        if (!taken || closed || waiting.size() >= most) {
            return CompletableFuture.completedStage(take(kind));
        }
        Waiting call = new Waiting(kind, new CompletableFuture<>());
        waiting.add(call);
        limitWait(call);
        return call.turn();
    }

    /** Lets a call give up its wait and open its own connection. It waits on while this one is being opened, which is no slower. */
    private void limitWait(Waiting call) {
        Background.after(timeout(call.kind())).execute(() -> {
            boolean leaves;
            synchronized (this) {
                leaves = connected && waiting.remove(call);
                if (waiting.contains(call)) {
                    limitWait(call);
                }
            }
            if (leaves) {
                call.turn().complete(Optional.empty());
            }
        });
    }

    /** Whether the connection has worked, so that the next call probably needs no handshake. */
    synchronized boolean isOpen() {
        return opened != null;
    }

    private synchronized CallKind takenBy() {
        return takenBy;
    }

    private synchronized Duration idle() {
        return Duration.ofNanos(machine.nanos().getAsLong() - answeredAt);
    }

    private boolean isOutdated(Opened connection, Duration idle) {
        Instant now = machine.wallClock().instant();
        // On most systems only the wall clock goes on during a sleep.
        boolean slept = Duration.between(answeredAtByWallClock, now).minus(idle).compareTo(MIN_SLEEP) > 0;
        return slept
                || now.isAfter(connection.until())
                || !connection.source().equals(machine.source().apply(connection.remote()));
    }

    /** The time after which a call suspects that the connection is lost. A server that is far away or slow gets more. */
    private synchronized Duration timeout(CallKind kind) {
        if (kind == CallKind.BACKGROUND) {
            return BACKGROUND_TIMEOUT;
        }
        long nanos = Math.min(MAX_TIMEOUT.toNanos(), 3 * lastWait.toNanos());
        return Duration.ofNanos(Math.max(MIN_TIMEOUT.toNanos(), nanos));
    }

    /** @param failure null if the call has got an answer */
    void giveBack(@Nullable Throwable failure) {
        List<Runnable> turns = new ArrayList<>();
        synchronized (this) {
            taken = false;
            if (closed || failure != null) {
                drop();
            }
            while (!taken && !waiting.isEmpty()) {
                Waiting next = waiting.remove();
                if (failure != null && !connected) {
                    turns.add(() -> next.turn().completeExceptionally(failure));
                } else {
                    Optional<OkHttpClient> given = take(next.kind());
                    turns.add(() -> next.turn().complete(given));
                }
            }
        }
        turns.forEach(Runnable::run);
    }

    /** Makes the next call open a new connection. One that is in use shows by itself whether it works. */
    synchronized void forget() {
        if (!taken && opened != null) {
            drop();
        }
    }

    synchronized void close() {
        closed = true;
        forget();
    }

    private void drop() {
        // To close a connection takes a moment if its server cannot be reached.
        HttpsCalls.threads().execute(client.connectionPool()::evictAll);
        client = withOwnPool();
        opened = null;
    }

    /** The network interceptor of the kept connection. It records each answer, and watches for a missing one. */
    private Response exchange(Interceptor.Chain chain) throws IOException {
        SSLSocket socket =
                (SSLSocket) Objects.requireNonNull(chain.connection()).socket();
        Optional<Opened> before = connected(socket);
        Opened used = before.isPresent() ? before.get() : opened(socket);
        AtomicReference<@Nullable RepeatableCall> unanswered = watchDelivery(chain);
        if (before.isPresent()) {
            // After a pause, an acknowledgement proves little: it may be from a proxy that has lost its other side.
            boolean paused = idle().compareTo(MAX_TRUSTED_IDLE) > 0;
            Background.after(timeout(takenBy())).execute(() -> {
                RepeatableCall call = unanswered.get();
                if (call != null && (paused || machine.delivery().apply(socket) == Delivery.UNKNOWN)) {
                    call.suspectConnection();
                }
            });
        }
        long sent = machine.nanos().getAsLong();
        try {
            Response response = chain.proceed(chain.request()
                    .newBuilder()
                    .header(KeptConnections.HEADER, "true")
                    .build());
            answered(used, sent);
            return response;
        } finally {
            unanswered.set(null);
        }
    }

    /** The network interceptor of the other connections to the server, which may be lost together with this one. */
    Response exchangeBeside(Interceptor.Chain chain) throws IOException {
        AtomicReference<@Nullable RepeatableCall> unanswered = watchDelivery(chain);
        try {
            return chain.proceed(chain.request());
        } finally {
            unanswered.set(null);
        }
    }

    /** Tells the call if TCP gets no acknowledgement for its request. The caller clears the reference when it has the answer. */
    private AtomicReference<@Nullable RepeatableCall> watchDelivery(Interceptor.Chain chain) {
        AtomicReference<@Nullable RepeatableCall> unanswered =
                new AtomicReference<>(chain.request().tag(RepeatableCall.class));
        checkDelivery(MIN_TIMEOUT, Objects.requireNonNull(chain.connection()).socket(), unanswered);
        return unanswered;
    }

    private void checkDelivery(Duration delay, Socket socket, AtomicReference<@Nullable RepeatableCall> unanswered) {
        Background.after(delay).execute(() -> {
            RepeatableCall call = unanswered.get();
            if (call == null) {
                return;
            }
            Delivery delivery = machine.delivery().apply(socket);
            if (delivery == Delivery.UNDER_WAY) {
                checkDelivery(RECHECK, socket, unanswered);
            } else if (delivery == Delivery.OVERDUE) {
                call.suspectConnection();
                // A busy server may turn the new connection away, and no answer will come over this one.
                checkDelivery(MAX_TIMEOUT, socket, unanswered);
            }
        });
    }

    private Opened opened(SSLSocket socket) throws IOException {
        InetSocketAddress remote = (InetSocketAddress) socket.getRemoteSocketAddress();
        X509Certificate leaf = (X509Certificate) socket.getSession().getPeerCertificates()[0];
        Instant expiry = leaf.getNotAfter().toInstant();
        Instant old = machine.wallClock().instant().plus(MAX_LIFETIME);
        return new Opened(socket, remote, machine.source().apply(remote), expiry.isBefore(old) ? expiry : old);
    }

    /** Notes that the present call has a socket. Returns what is known about that socket, or nothing if it is new. */
    private synchronized Optional<Opened> connected(Socket socket) {
        connected = true;
        return Optional.ofNullable(opened).filter(last -> last.socket() == socket);
    }

    private synchronized void answered(Opened connection, long sent) {
        opened = connection;
        answeredAt = machine.nanos().getAsLong();
        answeredAtByWallClock = machine.wallClock().instant();
        lastWait = Duration.ofNanos(answeredAt - sent);
    }
}
