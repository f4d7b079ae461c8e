package io.zitipekko.sdk;

import io.zitipekko.transport.channel.Channel;
import io.zitipekko.transport.channel.ChannelAcceptor;
import io.zitipekko.transport.channel.ChannelHandler;
import io.zitipekko.transport.channel.ChannelKind;
import io.zitipekko.transport.channel.ChannelListener;
import io.zitipekko.transport.channel.ChannelOptions;
import io.zitipekko.transport.channel.Lane;
import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.channel.hello.Hello;
import io.zitipekko.transport.channel.hello.HelloAnswer;
import io.zitipekko.transport.channel.message.Headers;
import io.zitipekko.transport.edge.EdgeContentType;
import io.zitipekko.transport.edge.EdgeErrorCode;
import io.zitipekko.transport.edge.EdgeHeader;
import io.zitipekko.transport.edge.RetryHint;
import io.zitipekko.transport.edge.StructuredError;
import io.zitipekko.transport.tls.TlsPeer;
import io.zitipekko.transport.tls.listener.ClientAuth;
import io.zitipekko.transport.tls.listener.ListenerLimits;
import io.zitipekko.transport.tls.listener.SharedTlsListener;
import io.zitipekko.transport.tls.listener.TlsServerProtocol;
import io.zitipekko.transport.xgress.CircuitId;
import java.math.BigInteger;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.actor.ClassicActorSystemProvider;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * A router that speaks the edge protocol over real TLS (protocol/02). It connects dialers with hosts inside itself, one
 * host for each service: in data mode, or with the SDKs as ends if {@link #letsCircuitsEndInSdks} is set and both SDKs
 * ask for it. Records the data, and fails in various ways if a test asks for it.
 */
final class FakeRouter implements ChannelAcceptor, AutoCloseable {
    record End(Channel channel, int id) {}

    private record CircuitOf(Channel channel, String circuit) {}

    /** What a hostile router does to dials, and to the payloads in data mode. */
    interface Tampering {
        default Headers dial(Headers toHost) {
            return toHost;
        }

        default byte[] hostKey(byte[] toDialer) {
            return toDialer;
        }

        default Headers answer(Headers toDialer) {
            return toDialer;
        }

        /** @return an empty payload is not delivered */
        default ByteString payload(boolean fromDialer, ByteString body) {
            return body;
        }
    }

    volatile Tampering tampering = new Tampering() {};

    final List<Channel> channels = new CopyOnWriteArrayList<>();
    final BlockingQueue<Channel> subscribers = new LinkedBlockingQueue<>();
    final List<Hello> hellos = new CopyOnWriteArrayList<>();
    final List<Message> data = new CopyOnWriteArrayList<>();
    final List<Message> connects = new CopyOnWriteArrayList<>();
    final List<Message> closes = new CopyOnWriteArrayList<>();
    final List<Message> repeatedCloses = new CopyOnWriteArrayList<>();
    final AtomicInteger binds = new AtomicInteger();
    final Map<String, End> hosts = new ConcurrentHashMap<>();
    final List<Message> xgress = new CopyOnWriteArrayList<>();
    final List<String> newTokens = new CopyOnWriteArrayList<>();
    final List<Message> posture = new CopyOnWriteArrayList<>();
    volatile boolean letsCircuitsEndInSdks;
    volatile boolean allowsDirectPaths;
    /** Who the router says that the dialer is. */
    volatile String dialerId = "client-id";

    volatile Duration answerTime = Duration.ZERO;
    /** Whether the acknowledgements and notices of circuits are lost on their way. */
    volatile boolean losesAcknowledgements;

    /** The capabilities in the answers to the next hellos. */
    volatile BigInteger capabilities = BigInteger.ZERO;

    /** Whether its hello offers binds without a service session. It refuses them all the same. */
    volatile boolean offersBindsWithoutSession;

    /** Whether it refuses the next hellos. */
    volatile boolean isDown;

    volatile boolean withholdHostKey;
    volatile boolean closesAtNextConnect;
    final ConcurrentLinkedQueue<StructuredError> bindRefusals = new ConcurrentLinkedQueue<>();
    final ConcurrentLinkedQueue<StructuredError> refusals = new ConcurrentLinkedQueue<>();

    /** Time that each payload of a circuit needs on the line to its receiver. */
    volatile Duration payloadTime = Duration.ZERO;

    /** Whether the payloads of circuits are lost on their way. */
    volatile boolean losesPayloads;

    private volatile @Nullable Message lastDial;
    private long lineFreeAt = System.nanoTime();

    private final Map<End, ConcurrentLinkedQueue<Message>> backlog = new ConcurrentHashMap<>();
    private final Map<End, End> joined = new ConcurrentHashMap<>();
    private final Map<CircuitOf, End> circuits = new ConcurrentHashMap<>();
    private final Set<String> hostsThatEndCircuits = ConcurrentHashMap.newKeySet();
    final Map<String, byte[]> hostKeys = new ConcurrentHashMap<>();
    /** The key of each bind. Another host may bind the service while a dial waits for its answer. */
    private final Map<End, byte[]> keysOfBinds = new ConcurrentHashMap<>();

    private final AtomicInteger lastChild = new AtomicInteger(0x7fffffff);
    private final SharedTlsListener listener;

    FakeRouter(ClassicActorSystemProvider system, TestKeys keys) throws Exception {
        ChannelListener edge =
                ChannelListener.create(system, ChannelKind.EDGE, ChannelOptions.EDGE, () -> "fake-router", this);
        TlsServerProtocol protocol = new TlsServerProtocol(
                Set.of(ChannelKind.EDGE.alpn()), keys::server, ClientAuth.REQUIRE, _ -> true, edge::handle);
        this.listener = SharedTlsListener.bind(system, "127.0.0.1", 0, List.of(protocol), ListenerLimits.DEFAULT)
                .toCompletableFuture()
                .get(60, TimeUnit.SECONDS);
    }

    String url() {
        return "tls://localhost:" + listener.localAddress().getPort();
    }

    @Override
    public CompletionStage<HelloAnswer> onHello(Hello hello, TlsPeer peer) {
        hellos.add(hello);
        if (isDown) {
            return CompletableFuture.completedStage(new HelloAnswer.Reject("the router is down"));
        }
        Headers announced = Headers.builder()
                .bool(EdgeHeader.SUPPORTS_BIND_SUCCESS, true)
                .bool(EdgeHeader.CHANGES_CHANNELS, true)
                .mask(EdgeHeader.ROUTER_CAPABILITIES, capabilities)
                .bool(EdgeHeader.BINDS_WITHOUT_SESSION, offersBindsWithoutSession)
                .build();
        return CompletableFuture.completedStage(new HelloAnswer.Accept(hello.token(), announced));
    }

    @Override
    public ChannelHandler onChannel(Channel channel, Hello hello) {
        channels.add(channel);
        return new ChannelHandler() {
            @Override
            public void onMessage(Message message) {
                FakeRouter.this.onMessage(channel, message);
            }

            @Override
            public void onClosed(String reason) {
                channels.remove(channel);
                hosts.values().removeIf(end -> end.channel() == channel);
                joined.forEach((from, to) -> {
                    if (from.channel() == channel) {
                        close(to, "close called");
                    }
                });
            }
        };
    }

    private void onMessage(Channel channel, Message message) {
        if (message.headers().has(EdgeHeader.FORMER_CHANNEL)) {
            repeatedCloses.add(message);
            return;
        }
        End from = new End(channel, message.headers().int32(EdgeHeader.CONN_ID).orElse(0));
        switch (message.contentType()) {
            case EdgeContentType.CONNECT, EdgeContentType.CONNECT_V2 -> connect(from, message);
            case EdgeContentType.POSTURE_RESPONSE -> posture.add(message);
            case EdgeContentType.UPDATE_TOKEN -> {
                newTokens.add(message.bodyText());
                channel.reply(
                        Lane.HIGH,
                        message,
                        Message.of(EdgeContentType.UPDATE_TOKEN_SUCCESS, Headers.EMPTY, ByteString.emptyByteString()));
            }
            case EdgeContentType.BIND -> bind(from, message);
            case EdgeContentType.UNBIND -> hosts.values().remove(from);
            case EdgeContentType.DATA -> {
                data.add(message);
                forward(
                        joined.get(from),
                        message,
                        message.body().isEmpty() ? message.body() : tampering.payload(from.id() >= 0, message.body()));
            }
            case EdgeContentType.XG_PAYLOAD, EdgeContentType.XG_ACKNOWLEDGEMENT, EdgeContentType.XG_CLOSE ->
                onCircuit(channel, message);
            case EdgeContentType.STATE_CLOSED -> {
                closes.add(message);
                End to = joined.remove(from);
                if (to != null) {
                    joined.remove(to);
                    close(to, "close called");
                }
            }
            case EdgeContentType.SUBSCRIBE_TO_SERVICE_UPDATES -> subscribers.add(channel);
            case EdgeContentType.UNSUBSCRIBE_FROM_SERVICE_UPDATES -> subscribers.remove(channel);
            case EdgeContentType.HOST_REFUSED, EdgeContentType.DIRECT_BYTES -> {
                // Only a controller's history needs it.
            }
            default -> throw new AssertionError("unexpected " + message);
        }
    }

    private void onCircuit(Channel channel, Message message) {
        // The record needs a body that outlasts the forwarding.
        xgress.add(Message.received(message.contentType(), message.sequence(), message.headers(), message.body()));
        String circuit = CircuitId.of(message).orElseThrow().value();
        End from = circuits.get(new CircuitOf(channel, circuit));
        End to = from == null ? null : joined.get(from);
        if (to == null
                || (losesPayloads && message.contentType() == EdgeContentType.XG_PAYLOAD)
                || (losesAcknowledgements && message.contentType() == EdgeContentType.XG_ACKNOWLEDGEMENT)) {
            return;
        }
        if (message.contentType() != EdgeContentType.XG_CLOSE) {
            Message passed = message.withHeaders(message.headers().withInt32(EdgeHeader.CONN_ID, to.id()));
            if (message.contentType() == EdgeContentType.XG_PAYLOAD && !payloadTime.isZero()) {
                overSlowLine(() -> offer(to, passed));
            } else {
                offer(to, passed);
            }
            return;
        }
        joined.remove(from);
        if (joined.remove(to) != null) {
            close(to, "xgress unrouted");
        }
    }

    private synchronized void overSlowLine(Runnable arrival) {
        long now = System.nanoTime();
        lineFreeAt = Math.max(now, lineFreeAt) + payloadTime.toNanos();
        CompletableFuture.delayedExecutor(lineFreeAt - now, TimeUnit.NANOSECONDS, Runnable::run)
                .execute(arrival);
    }

    private void connect(End dialer, Message connect) {
        connects.add(connect);
        if (closesAtNextConnect) {
            closesAtNextConnect = false;
            dialer.channel().close("in silence");
            return;
        }
        String service = connect.headers()
                .string(EdgeHeader.SERVICE_ID)
                .orElse(connect.bodyText())
                .replaceFirst("^(Dial:)?id-of-", "");
        StructuredError refusal = refusals.poll();
        End host = hosts.get(service);
        if (refusal != null) {
            refuse(dialer, connect, refusal);
            return;
        }
        if (host == null) {
            refuse(
                    dialer,
                    connect,
                    StructuredError.of(
                            EdgeErrorCode.INTERNAL, RetryHint.DEFAULT, "service " + service + " has no terminators"));
            return;
        }
        int child = lastChild.incrementAndGet();
        Headers.Builder dial = Headers.builder()
                .int32(EdgeHeader.CONN_ID, host.id())
                .int32(EdgeHeader.ROUTER_PROVIDED_CONN_ID, child)
                .string(EdgeHeader.CIRCUIT_ID, "circuit-" + child)
                .string(EdgeHeader.DIALER_IDENTITY_ID, dialerId)
                .string(EdgeHeader.DIALER_IDENTITY_NAME, "client");
        copy(
                connect.headers(),
                dial,
                EdgeHeader.PUBLIC_KEY,
                EdgeHeader.CALLER_ID,
                EdgeHeader.APP_DATA,
                EdgeHeader.CONNECTION_MARKER);
        End hostEnd = new End(host.channel(), child);
        boolean endsInSdks = letsCircuitsEndInSdks
                && hostsThatEndCircuits.contains(service)
                && connect.headers().bool(EdgeHeader.USE_XGRESS_TO_SDK);
        if (endsInSdks) {
            circuits.put(new CircuitOf(dialer.channel(), "circuit-" + child), dialer);
            circuits.put(new CircuitOf(host.channel(), "circuit-" + child), hostEnd);
            dial.bool(EdgeHeader.USE_XGRESS_TO_SDK, true);
            allowDirect(connect, dial);
        }
        joined.put(dialer, hostEnd);
        joined.put(hostEnd, dialer);
        Message toHost = Message.of(EdgeContentType.DIAL, tampering.dial(dial.build()), "Bind:id-of-" + service);
        lastDial = toHost;
        host.channel()
                .request(Lane.HIGH, toHost, Duration.ofMinutes(1))
                .whenCompleteAsync(
                        (answer, failure) ->
                                dialed(dialer, hostEnd, connect, keysOfBinds.get(host), endsInSdks, answer, failure),
                        answerTime.isZero()
                                ? Runnable::run
                                : CompletableFuture.delayedExecutor(answerTime.toNanos(), TimeUnit.NANOSECONDS));
    }

    private void allowDirect(Message ofOtherEnd, Headers.Builder headers) {
        if (allowsDirectPaths) {
            headers.string(EdgeHeader.DIRECT, EdgeHeader.DIRECT_ALLOWED);
            copy(ofOtherEnd.headers(), headers, EdgeHeader.DIRECT_PROCESS, EdgeHeader.FIRST_LEASE);
        }
    }

    private void dialed(
            End dialer,
            End host,
            Message connect,
            byte @Nullable [] keyOfBind,
            boolean endsInSdks,
            @Nullable Message answer,
            @Nullable Throwable failure) {
        if (failure != null || answer == null || answer.contentType() != EdgeContentType.DIAL_SUCCESS) {
            joined.remove(dialer);
            joined.remove(host);
            String reason = answer == null ? "no answer" : answer.bodyText();
            refuse(dialer, connect, StructuredError.of(EdgeErrorCode.INTERNAL, RetryHint.DEFAULT, "host: " + reason));
            return;
        }
        Headers.Builder headers = Headers.builder()
                .int32(EdgeHeader.CONN_ID, dialer.id())
                .string(EdgeHeader.CIRCUIT_ID, "circuit-" + host.id());
        if (endsInSdks) {
            headers.bool(EdgeHeader.USE_XGRESS_TO_SDK, true);
            allowDirect(answer, headers);
        }
        byte[] key = answer.headers().bytes(EdgeHeader.PUBLIC_KEY).orElse(keyOfBind);
        if (key != null && !withholdHostKey) {
            headers.bytes(EdgeHeader.PUBLIC_KEY, tampering.hostKey(key));
        }
        dialer.channel()
                .reply(
                        Lane.DEFAULT,
                        connect,
                        Message.of(
                                EdgeContentType.STATE_CONNECTED,
                                tampering.answer(headers.build()),
                                ByteString.emptyByteString()));
    }

    private static void refuse(End dialer, Message request, StructuredError error) {
        Headers headers = Headers.builder()
                .int32(EdgeHeader.CONN_ID, dialer.id())
                .int32(EdgeHeader.ERROR_CODE, error.code().code())
                .string(EdgeHeader.STRUCTURED_ERROR, error.toJson())
                .build();
        dialer.channel().reply(Lane.HIGH, request, Message.of(EdgeContentType.STATE_CLOSED, headers, error.message()));
    }

    private void bind(End host, Message bind) {
        binds.incrementAndGet();
        StructuredError refusal = bindRefusals.poll();
        if (refusal != null) {
            refuse(host, bind, refusal);
            return;
        }
        if (bind.body().isEmpty()) {
            refuse(host, bind, StructuredError.of(EdgeErrorCode.INVALID_SESSION, RetryHint.START_OVER, "no session"));
            return;
        }
        String service = bind.bodyText().replace("Bind:id-of-", "");
        bind.headers().bytes(EdgeHeader.PUBLIC_KEY).ifPresent(key -> {
            hostKeys.put(service, key);
            keysOfBinds.put(host, key);
        });
        if (bind.headers().bool(EdgeHeader.USE_XGRESS_TO_SDK)) {
            hostsThatEndCircuits.add(service);
        }
        hosts.put(service, host);
        Headers headers = Headers.builder()
                .int32(EdgeHeader.CONN_ID, host.id())
                .bool(EdgeHeader.ROUTER_PROVIDED_CONN_ID, true)
                .build();
        host.channel()
                .reply(
                        Lane.HIGH,
                        bind,
                        Message.of(EdgeContentType.STATE_CONNECTED, headers, ByteString.emptyByteString()));
        host.channel().send(Lane.HIGH, Message.of(EdgeContentType.BIND_SUCCESS, headers, ByteString.emptyByteString()));
    }

    private void forward(@Nullable End to, Message message, ByteString body) {
        if (to == null) {
            return;
        }
        Headers.Builder headers = Headers.builder().int32(EdgeHeader.CONN_ID, to.id());
        copy(message.headers(), headers, EdgeHeader.FLAGS);
        // Buffers without a limit instead of slowing its sender.
        offer(to, Message.of(EdgeContentType.DATA, headers.build(), body));
    }

    private void offer(End to, Message message) {
        ConcurrentLinkedQueue<Message> queue = backlog.computeIfAbsent(to, _ -> new ConcurrentLinkedQueue<>());
        queue.add(message);
        flush(to, queue);
    }

    private void flush(End to, ConcurrentLinkedQueue<Message> queue) {
        synchronized (queue) {
            Message next;
            while ((next = queue.peek()) != null && to.channel().offer(Lane.DEFAULT, next)) {
                queue.remove();
            }
            if (next == null || to.channel().isClosed()) {
                return;
            }
        }
        to.channel().whenWritable(Lane.DEFAULT, () -> flush(to, queue));
    }

    /** Sends the last Dial to the host again, and then these payloads. Completes with the connection's id. */
    CompletionStage<Integer> replayDial(String service, List<ByteString> payloads) {
        End end = new End(hosts.get(service).channel(), lastChild.incrementAndGet());
        Message dial = lastDial.withHeaders(lastDial.headers().withInt32(EdgeHeader.ROUTER_PROVIDED_CONN_ID, end.id()));
        return end.channel().request(Lane.HIGH, dial, Duration.ofSeconds(30)).thenApply(_ -> {
            payloads.forEach(
                    payload -> forward(end, Message.of(EdgeContentType.DATA, Headers.EMPTY, payload), payload));
            return end.id();
        });
    }

    /** Number of messages that wait for slow readers. */
    int backlog() {
        return backlog.values().stream().mapToInt(ConcurrentLinkedQueue::size).sum();
    }

    private void close(End end, String reason) {
        offer(
                end,
                Message.of(
                        EdgeContentType.STATE_CLOSED,
                        Headers.builder().int32(EdgeHeader.CONN_ID, end.id()).build(),
                        reason));
    }

    /** Closes each connection with this reason, as a router does after a lost right. */
    void cutConnections(String reason) {
        joined.keySet().forEach(end -> close(end, reason));
        joined.clear();
    }

    private static void copy(Headers from, Headers.Builder to, int... ids) {
        for (int id : ids) {
            from.bytes(id).ifPresent(value -> to.bytes(id, value));
        }
    }

    @Override
    public void close() throws Exception {
        listener.close().toCompletableFuture().get(60, TimeUnit.SECONDS);
    }
}
