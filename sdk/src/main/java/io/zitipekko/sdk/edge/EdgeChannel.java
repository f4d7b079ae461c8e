package io.zitipekko.sdk.edge;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import io.zitipekko.sdk.Internal;
import io.zitipekko.sdk.ZitiException;
import io.zitipekko.transport.channel.Channel;
import io.zitipekko.transport.channel.ChannelClosedException;
import io.zitipekko.transport.channel.ChannelHandler;
import io.zitipekko.transport.channel.Lane;
import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.channel.message.Headers;
import io.zitipekko.transport.control.LimitQuestion;
import io.zitipekko.transport.direct.DirectPaths;
import io.zitipekko.transport.edge.EdgeContentType;
import io.zitipekko.transport.edge.EdgeHeader;
import io.zitipekko.transport.xgress.end.CircuitTimer;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A channel to one edge router for one API session. Passes messages to its connections and listeners, and answers
 * inspections. Thread-safe.
 */
@Internal
public final class EdgeChannel implements ChannelHandler {
    private static final Logger LOG = LoggerFactory.getLogger(EdgeChannel.class);
    private static final int LAST_OWN_ID = 0x7ffffffd;
    private static final int BINDS_AT_ONCE = 64;
    private static final int MAX_IDS_LENGTH = 8 << 10;
    /** The Protobuf message with the index -1. */
    private static final ByteString FROM_THE_START = ByteString.fromInts(8, -1, -1, -1, -1, -1, -1, -1, -1, -1, 1);
    /** Time in which streams that have just ended pass their last data on. */
    private static final Duration HAND_OVER = Duration.ofMillis(100);

    private final String router;
    private final String session;
    private final Channel channel;
    private final CircuitTimer timer;
    private final ConcurrentHashMap<Integer, MessageSink> sinks = new ConcurrentHashMap<>();
    private final Turns binds = new Turns(BINDS_AT_ONCE);
    private final AtomicInteger lastId = new AtomicInteger();
    private final Liveness liveness;
    private final ChannelMigration migration = new ChannelMigration(sinks.values());
    private volatile boolean closed;
    private volatile @Nullable Consumer<Message> subscriber;

    private final BiConsumer<Set<String>, String> onControllers;
    private volatile boolean namesControllers;
    volatile RouterNews news;

    final PayloadSize.Rate sent = new PayloadSize.Rate();

    /** Gives the reason, or an empty string. */
    volatile Function<LimitQuestion, CompletionStage<String>> limits = _ -> CompletableFuture.completedStage("");

    /** @param onControllers gets the ids of the cluster's controllers and the digest of the retirements, as the router tells them */
    EdgeChannel(
            String router,
            String session,
            Channel channel,
            CircuitTimer timer,
            BiConsumer<Set<String>, String> onControllers) {
        this.onControllers = onControllers;
        this.router = router;
        this.session = session;
        this.channel = channel;
        this.timer = timer;

        this.liveness = new Liveness(router, channel, timer);
        this.news = new RouterNews(Duration.ZERO, timer, DirectPaths.off(timer));
    }

    /** The router's name. */
    public String router() {
        return router;
    }

    public Channel channel() {
        return channel;
    }

    public RouterNews news() {
        return news;
    }

    CircuitTimer timer() {
        return timer;
    }

    Liveness liveness() {
        return liveness;
    }

    ChannelMigration migration() {
        return migration;
    }

    /** Whether new dials and binds go elsewhere, see {@link MessageSink#onSuperseded}. */
    public boolean isSuperseded() {
        return migration.isSuperseded();
    }

    /** Whether it was superseded for its silence. It is never chosen again. */
    public boolean wasSilent() {
        return migration.isSilent() || migration.wasAbandoned();
    }

    /** Whether the channel is lost, or its router has left a probe unanswered for a second. */
    public boolean isUnresponsive() {
        return isClosed() || wasSilent() || liveness.isOverdue();
    }

    /** Whether the router is about to stop. */
    public boolean drains() {
        return migration.drains();
    }

    /** Says that something was sent which gets an answer, so that silence is noticed sooner. */
    public void expectAnswer() {
        liveness.asked();
    }

    /** Whether the channel was opened in the API session with this id. */
    boolean belongsTo(String id) {
        return session.equals(id);
    }

    /**
     * Sends the router the next access token of the session (protocol/02 section 5.1). A router that refuses the token
     * closes the channel.
     */
    CompletionStage<Void> use(String accessToken, Duration timeout) {
        Message update = Message.of(EdgeContentType.UPDATE_TOKEN, Headers.EMPTY, accessToken);
        return channel.request(Lane.HIGH, update, timeout).thenAccept(answer -> {
            if (answer.contentType() != EdgeContentType.UPDATE_TOKEN_SUCCESS) {
                throw new ZitiException(
                        "router '" + router + "' refused the refreshed access token: " + Refusals.text(answer));
            }
        });
    }

    /** Whether the router confirms that a terminator exists (BindSuccess). */
    public boolean confirmsBinds() {
        return announces(6) || channel.handshake().headers().bool(EdgeHeader.SUPPORTS_BIND_SUCCESS);
    }

    /** Whether the router checks posture when access tokens are used. */
    public boolean judgesPosture() {
        return announces(5) || channel.handshake().headers().bool(EdgeHeader.SUPPORTS_POSTURE_CHECKS);
    }

    /** Whether the router accepts dials without a service session when access tokens are used (ConnectV2). */
    public boolean connectsWithoutSession() {
        return announces(2);
    }

    /** Whether the router accepts binds without a service session when access tokens are used. */
    public boolean bindsWithoutSession() {
        return channel.handshake().headers().bool(EdgeHeader.BINDS_WITHOUT_SESSION);
    }

    /** Whether the router tells when the cluster's controllers change. */
    boolean namesControllers() {
        return namesControllers;
    }

    /** Whether the router offers service subscriptions. */
    public boolean pushesServices() {
        return announces(4);
    }

    /**
     * Asks for the complete state of the services, and then for changes (protocol/02 section 14.2).
     *
     * @param pushes gets change sets, and posture states or notices, on the channel's thread, in place of an earlier subscriber
     */
    public void subscribe(Consumer<Message> pushes) {
        subscriber = pushes;
        sendInOrder(Message.of(EdgeContentType.SUBSCRIBE_TO_SERVICE_UPDATES, Headers.EMPTY, FROM_THE_START));
    }

    /** @param task runs whenever dials leave this channel for its silence, in place of an earlier task. It must not block */
    public void onSilent(Runnable task) {
        migration.onAbandoned(task);
    }

    /** Has no effect without a subscription. */
    public void unsubscribe() {
        if (subscriber != null) {
            subscriber = null;
            sendInOrder(Message.of(EdgeContentType.UNSUBSCRIBE_FROM_SERVICE_UPDATES, Headers.EMPTY, ""));
        }
    }

    /** Whether the router has a capability (protocol/02 section 3.4). */
    private boolean announces(int capability) {
        return channel.handshake()
                .headers()
                .mask(EdgeHeader.ROUTER_CAPABILITIES)
                .testBit(capability);
    }

    /**
     * Registers a connection or listener under a new id. Do this before sending a message, because the peer may send
     * first.
     */
    public <S extends MessageSink> S register(Function<ConnId, S> factory) {
        while (true) {
            int id = lastId.updateAndGet(last -> last >= LAST_OWN_ID ? 1 : last + 1);
            if (!sinks.containsKey(id)) {
                S sink = factory.apply(new ConnId(id));
                if (sinks.putIfAbsent(id, sink) == null) {
                    tellIfClosed(sink);
                    return sink;
                }
            }
        }
    }

    /** Registers a connection under an id that the router chose. Returns false when the id is in use. */
    public boolean register(ConnId id, MessageSink sink) {
        boolean taken = sinks.putIfAbsent(id.value(), sink) == null;
        if (taken) {
            tellIfClosed(sink);
        }
        return taken;
    }

    private void tellIfClosed(MessageSink sink) {
        if (closed && sinks.values().remove(sink)) {
            sink.onChannelClosed("the connection to router '" + router + "' is closed");
        }
    }

    /**
     * Replaces {@code sink}, so that {@code successor} receives its further messages. Has no effect when {@code sink}
     * is not registered.
     */
    void replace(EdgeConnection sink, EdgeConnection successor) {
        if (sinks.replace(sink.id().value(), sink, successor)) {
            tellIfClosed(successor);
        }
    }

    public void unregister(ConnId id) {
        sinks.remove(id.value());
    }

    /** Sends a request and completes with its reply. Fails early if the channel is superseded for its silence. */
    public CompletionStage<Message> request(Message message, Duration timeout) {
        liveness.asked();
        return migration.unlessSilent(
                channel.request(Lane.HIGH, message, timeout).thenApply(reply -> {
                    liveness.heard();
                    return reply;
                }));
    }

    /** Like {@link #request}, but waits while many Binds are unanswered. The timeout begins after that. */
    public CompletionStage<Message> bind(Message bind, Duration timeout) {
        return binds.take(() -> request(bind, timeout));
    }

    /** Sends a StateClosed for this id behind all queued messages. */
    public void sendClosed(ConnId id, String reason) {
        sendInOrder(Message.of(
                EdgeContentType.STATE_CLOSED,
                Headers.builder().int32(EdgeHeader.CONN_ID, id.value()).build(),
                reason));
    }

    /** Queues a message behind the data, as soon as there is room. */
    public void sendInOrder(Message message) {
        migration.sent(message);
        queue(message);
    }

    private void queue(Message message) {
        if (!channel.offer(Lane.DEFAULT, message) && !channel.isClosed()) {
            channel.whenWritable(Lane.DEFAULT, () -> queue(message));
        }
    }

    /** Smoothed round-trip time; {@link Long#MAX_VALUE} before the first measurement. */
    public long latencyNanos() {
        return liveness.latencyNanos();
    }

    /**
     * Sends a latency probe (protocol/02 section 4.5). Closes the channel when no answer comes in time and no other
     * message came either, because an answer may wait behind much data. When readers have stopped the channel, it
     * cannot judge the router and stays open.
     *
     * @return whether the router is there
     */
    public CompletionStage<Boolean> probe(Duration timeout) {
        return liveness.probe(timeout);
    }

    boolean isIdle() {
        return sinks.isEmpty();
    }

    /**
     * Closes the connections and then the channel. Connections that are ends of their circuits first wait until their
     * peers have all data. A peer that takes nothing for some seconds gets no more, and the log says so.
     *
     * @return completes when the channel was told to close
     */
    CompletionStage<Void> closeWhenDrained(String reason) {
        List<CircuitConnection> circuits = circuits().toList();
        CompletableFuture<Void> gone = CompletableFuture.allOf(circuits.stream()
                .map(circuit -> circuit.gone().toCompletableFuture())
                .toArray(CompletableFuture[]::new));
        return gone.copy()
                .completeOnTimeout(null, HAND_OVER.toMillis(), TimeUnit.MILLISECONDS)
                .thenCompose(_ -> {
                    // An ended circuit keeps its last data for a stream that still reads.
                    circuits.stream()
                            .filter(circuit ->
                                    !circuit.gone().toCompletableFuture().isDone())
                            .forEach(circuit -> circuit.close(reason));
                    return Drain.until(gone, () -> undelivered(circuits.stream()));
                })
                .thenRun(() -> {
                    tellOfLosses(circuits);
                    channel.close(reason);
                });
    }

    private void tellOfLosses(List<CircuitConnection> closed) {
        List<CircuitConnection> late =
                closed.stream().filter(circuit -> circuit.undelivered() > 0).toList();
        if (!late.isEmpty()) {
            LOG.warn(
                    "the last {} bytes were not delivered on {} connections, such as the {}",
                    undelivered(late.stream()),
                    late.size(),
                    late.getFirst().name());
        }
    }

    /** Number of written bytes that the peers of circuits have not acknowledged. */
    long undelivered() {
        return undelivered(circuits());
    }

    private static long undelivered(Stream<CircuitConnection> circuits) {
        return circuits.mapToLong(CircuitConnection::undelivered).sum();
    }

    private Stream<CircuitConnection> circuits() {
        return sinks.values().stream()
                .flatMap(sink -> sink instanceof CircuitConnection circuit ? Stream.of(circuit) : Stream.empty());
    }

    public boolean isClosed() {
        return closed || channel.isClosed();
    }

    @Override
    public void onMessage(Message message) {
        liveness.heard();
        OptionalInt id = message.headers().int32(EdgeHeader.CONN_ID);
        MessageSink sink = id.isPresent() ? sinks.get(id.getAsInt()) : null;
        switch (message.contentType()) {
            case EdgeContentType.CONN_INSPECT_REQUEST -> inspect(message, id.orElse(0), sink);
            case EdgeContentType.INSPECT_REQUEST -> tellCircuits(message);
            case EdgeContentType.SERVICE_CHANGE_SET, EdgeContentType.POSTURE_STATE_CHANGE, EdgeContentType.NOTICE -> {
                Consumer<Message> told = subscriber;
                if (told != null) {
                    told.accept(message);
                }
            }
            case EdgeContentType.CONTROLLERS -> {
                namesControllers = true;
                onControllers.accept(
                        Set.copyOf(message.body()
                                .take(MAX_IDS_LENGTH)
                                .utf8String()
                                .lines()
                                .toList()),
                        message.headers().string(EdgeHeader.RETIREMENTS).orElse(""));
            }
            case EdgeContentType.DRAINING -> migration.drain(message);
            case EdgeContentType.DIAL -> {
                if (sink == null) {
                    refuseDial(message, "no listener for conn id [" + Integer.toUnsignedString(id.orElse(0)) + "]");
                } else {
                    sink.onMessage(message);
                }
            }
            default -> {
                // The connection is closed, or this SDK does not support the message. Ignore it.
                if (sink != null) {
                    sink.onMessage(message);
                }
            }
        }
    }

    /** Refuses a Dial. */
    public void refuseDial(Message dial, String reason) {
        Headers headers = Headers.builder()
                .int32(
                        EdgeHeader.CONN_ID,
                        dial.headers().int32(EdgeHeader.CONN_ID).orElse(0))
                .build();
        channel.reply(Lane.HIGH, dial, Message.of(EdgeContentType.DIAL_FAILED, headers, reason));
    }

    private void inspect(Message request, int id, @Nullable MessageSink sink) {
        Headers headers = Headers.builder()
                .int32(EdgeHeader.CONN_ID, id)
                .uint8(EdgeHeader.CONN_TYPE, sink == null ? 0 : sink.inspectType())
                .build();
        String text = sink == null ? "invalid conn id [" + Integer.toUnsignedString(id) + "]" : sink.toString();
        channel.reply(Lane.HIGH, request, Message.of(EdgeContentType.CONN_INSPECT_RESPONSE, headers, text));
    }

    /** Lists the circuits that end here, so that routers and controllers can compare them with theirs. */
    private void tellCircuits(Message request) {
        ObjectNode answer = JsonNodeFactory.instance.objectNode().put("success", true);
        ArrayNode errors = answer.putArray("errors");
        ObjectNode values = answer.putObject("values");
        List<String> wanted = List.of();
        try {
            wanted = request.headers().strings(EdgeHeader.INSPECT_REQUESTED_VALUES);
        } catch (IllegalArgumentException malformed) {
            // No reason to close the channel, and all its connections with it.
            answer.put("success", false);
            errors.add("the requested values cannot be read: " + malformed.getMessage());
        }
        for (MessageSink sink : sinks.values()) {
            if (sink instanceof CircuitConnection connection && wanted.contains("circuit:" + connection.circuit())) {
                values.putRawValue(
                        "circuit:" + connection.circuit(),
                        new RawValue(connection.status().json()));
            }
        }
        if (wanted.contains("circuits")) {
            ObjectNode circuits = values.putObject("circuits").putObject("circuits");
            for (MessageSink sink : sinks.values()) {
                if (sink instanceof CircuitConnection connection) {
                    String circuit = connection.circuit().value();
                    circuits.putObject(circuit)
                            .put("circuitId", circuit)
                            .put(
                                    "connId",
                                    Integer.toUnsignedLong(connection.id().value()))
                            .put("isXgress", true);
                }
            }
        }
        wanted.stream()
                .filter(name -> name.startsWith(LimitQuestion.INSPECTION))
                .findFirst()
                .flatMap(name -> LimitQuestion.parse(name.substring(LimitQuestion.INSPECTION.length())))
                .map(question -> limits.apply(question).thenApply(reason -> values.put(question.name(), reason)))
                .orElse(CompletableFuture.completedStage(values))
                .thenRun(() -> channel.reply(
                        Lane.HIGH,
                        request,
                        Message.of(EdgeContentType.INSPECT_RESPONSE, Headers.EMPTY, answer.toString())));
    }

    @Override
    public void onClosed(String reason) {
        closed = true;
        if (ChannelClosedException.isByPeer(reason)) {
            news.resumes().waiting().routerHungUp();
        }
        String lost = "the connection to router '" + router + "' was lost: " + reason;
        sinks.forEach((id, sink) -> {
            if (sinks.remove(id, sink)) {
                sink.onChannelClosed(lost);
            }
        });
    }

    @Override
    public String toString() {
        return "EdgeChannel[" + router + "]";
    }
}
