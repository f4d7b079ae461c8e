package io.zitipekko.transport.tls;

import java.net.InetSocketAddress;
import java.security.cert.X509Certificate;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.apache.pekko.NotUsed;
import org.apache.pekko.japi.Pair;
import org.apache.pekko.stream.Attributes;
import org.apache.pekko.stream.BidiShape;
import org.apache.pekko.stream.Inlet;
import org.apache.pekko.stream.Outlet;
import org.apache.pekko.stream.javadsl.BidiFlow;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.stage.AbstractGraphStageWithMaterializedValue;
import org.apache.pekko.stream.stage.AbstractInOutHandler;
import org.apache.pekko.stream.stage.AsyncCallback;
import org.apache.pekko.stream.stage.GraphStageLogic;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * Lets the two ends of a TLS connection exchange their bytes in memory, if both are in this process. Only the bytes bypass
 * TLS. The connection stays open: its handshake authenticates both ends as it would any peer, and its close ends the stream.
 *
 * <p>Each end has one such stage. After the handshake, both look each other up by the connection's addresses, and <i>pair</i>. From then
 * on, a stage puts what it sends into the other one's inbox. An end that finds no partner just passes all bytes through.
 *
 * <pre>
 *   channel ~&gt; SameProcess ~&gt; TLS ~&gt; socket ~&gt; TLS ~&gt; SameProcess ~&gt; channel
 *                   '------------- once paired ------------^
 * </pre>
 *
 * <p><b>Emits when</b> bytes have arrived. Those in memory come after all that the other end has sent through TLS
 *
 * <p><b>Back-pressures when</b> TLS does. Once paired, when 256 KiB wait at the other end
 *
 * <p><b>Completes when</b> the upstream of that direction does, after the waiting bytes
 *
 * <p><b>Cancels when</b> the downstream of that direction does
 */
public final class SameProcess
        extends AbstractGraphStageWithMaterializedValue<
                BidiShape<ByteString, ByteString, ByteString, ByteString>, CompletableFuture<SameProcess.Connection>> {
    private static final int MAX_WAITING_BYTES = 256 << 10;

    /** The ends that wait for their partner. The second end to arrive removes the first. */
    private static final Map<Connection, Logic> UNPAIRED = new ConcurrentHashMap<>();

    /** Only listeners at these ports pair. A quickstart's nodes share a process too, but do not opt in, so they use real TLS. */
    private static final Set<Integer> PORTS = ConcurrentHashMap.newKeySet();

    /**
     * The key by which two ends find each other.
     *
     * @param clientLeaf is part of the key, because a remote client could forge the addresses with a PROXY header
     */
    record Connection(InetSocketAddress client, InetSocketAddress server, X509Certificate clientLeaf) {}

    private final Inlet<ByteString> fromChannel = Inlet.create("SameProcess.fromChannel");
    private final Outlet<ByteString> toTls = Outlet.create("SameProcess.toTls");
    private final Inlet<ByteString> fromTls = Inlet.create("SameProcess.fromTls");
    private final Outlet<ByteString> toChannel = Outlet.create("SameProcess.toChannel");
    private final BidiShape<ByteString, ByteString, ByteString, ByteString> shape =
            BidiShape.of(fromChannel, toTls, fromTls, toChannel);

    private SameProcess() {}

    /** Lets the connections that arrive at this port pair. Returns the action that undoes this. */
    public static Runnable allowAt(int port) {
        PORTS.add(port);
        return () -> PORTS.remove(port);
    }

    /** @param leaf of the dialer's own certificate */
    public static Flow<ByteString, ByteString, CompletionStage<TlsPeer>> dialing(
            Flow<ByteString, ByteString, CompletionStage<TlsPeer>> tls, Supplier<X509Certificate> leaf) {
        return BidiFlow.fromGraph(new SameProcess()).join(tls, (connection, handshake) -> {
            handshake.thenAccept(peer -> connection.complete(new Connection(peer.local(), peer.remote(), leaf.get())));
            return handshake;
        });
    }

    /** @param handler from received bytes to bytes to send */
    public static Flow<ByteString, ByteString, NotUsed> accepting(
            TlsPeer client, Flow<ByteString, ByteString, NotUsed> handler) {
        if (!PORTS.contains(client.local().getPort())) {
            return handler;
        }
        return BidiFlow.fromGraph(new SameProcess()).reversed().join(handler, (connection, value) -> {
            client.certificates()
                    .leaf()
                    .ifPresent(leaf -> connection.complete(new Connection(client.remote(), client.local(), leaf)));
            return value;
        });
    }

    @Override
    public BidiShape<ByteString, ByteString, ByteString, ByteString> shape() {
        return shape;
    }

    @Override
    public Pair<GraphStageLogic, CompletableFuture<Connection>> createLogicAndMaterializedValuePair(
            Attributes inherited) {
        CompletableFuture<Connection> connection = new CompletableFuture<>();
        return Pair.create(new Logic(connection), connection);
    }

    private final class Logic extends GraphStageLogic {
        private final AsyncCallback<Runnable> inStage = createAsyncCallback(Runnable::run);
        /** Completes after the TLS handshake. */
        private final CompletableFuture<Connection> known;

        // Only this stage's thread uses these.
        private @Nullable Connection connection;
        private @Nullable Logic partner;
        private long sentByTls;
        private long receivedByTls;

        // Guarded by this, because the partner's thread changes them too.
        private final ArrayDeque<ByteString> inbox = new ArrayDeque<>();
        private int inboxBytes;
        /** What the partner had sent through TLS before it paired. The inbox waits until all of that has arrived, to keep the order. */
        private long bytesBeforeInbox;
        /** The partner, while it waits for room in the inbox. */
        private @Nullable Logic waitsForRoom;

        Logic(CompletableFuture<Connection> known) {
            super(shape);
            this.known = known;
            setHandlers(fromChannel, toTls, new AbstractInOutHandler() {
                @Override
                public void onPush() {
                    send(grab(fromChannel));
                }

                @Override
                public void onPull() {
                    if (partner == null) {
                        pullChannel();
                    }
                }

                @Override
                public void onUpstreamFinish() {
                    complete(toTls);
                }

                @Override
                public void onDownstreamFinish(Throwable cause) {
                    cancel(fromChannel, cause);
                }
            });
            setHandlers(fromTls, toChannel, new AbstractInOutHandler() {
                @Override
                public void onPush() {
                    ByteString bytes = grab(fromTls);
                    receivedByTls += bytes.size();
                    push(toChannel, bytes);
                }

                @Override
                public void onPull() {
                    deliver();
                }

                @Override
                public void onUpstreamFinish() {
                    deliver();
                }

                @Override
                public void onDownstreamFinish(Throwable cause) {
                    cancel(fromTls, cause);
                }
            });
        }

        @Override
        public void preStart() {
            var _ = known.thenAccept(ends -> inStage.invoke(() -> meet(ends)));
        }

        private void meet(Connection ends) {
            connection = ends;
            Logic first = UNPAIRED.putIfAbsent(ends, this);
            if (first != null && UNPAIRED.remove(ends, first)) {
                first.inStage.invoke(() -> first.pair(this));
                pair(first);
            }
        }

        private void pair(Logic end) {
            partner = end;
            pullChannel();
        }

        private void pullChannel() {
            if (!hasBeenPulled(fromChannel) && !isClosed(fromChannel)) {
                pull(fromChannel);
            }
        }

        private void send(ByteString bytes) {
            if (partner == null) {
                sentByTls += bytes.size();
                push(toTls, bytes);
            } else if (partner.offer(bytes, this)) {
                pullChannel();
            }
        }

        /** Runs on the sender's thread. Returns whether there is room for more. */
        private boolean offer(ByteString bytes, Logic sender) {
            boolean first;
            boolean room;
            synchronized (this) {
                first = inbox.isEmpty();
                inbox.add(bytes);
                inboxBytes += bytes.size();
                bytesBeforeInbox = sender.sentByTls;
                room = inboxBytes < MAX_WAITING_BYTES;
                waitsForRoom = room ? null : sender;
            }
            if (first) {
                inStage.invoke(this::deliver);
            }
            return room;
        }

        /** Pushes the inbox's next element if it is due, and otherwise asks TLS for more. */
        private void deliver() {
            ByteString next = null;
            Logic waiting = null;
            boolean more;
            synchronized (this) {
                boolean due = !inbox.isEmpty() && receivedByTls == bytesBeforeInbox;
                if (due && isAvailable(toChannel)) {
                    next = inbox.remove();
                    inboxBytes -= next.size();
                    if (inboxBytes < MAX_WAITING_BYTES) {
                        waiting = waitsForRoom;
                        waitsForRoom = null;
                    }
                }
                more = due && !inbox.isEmpty();
            }
            if (waiting != null) {
                waiting.inStage.invoke(waiting::pullChannel);
            }
            if (next != null) {
                push(toChannel, next);
            }
            if (isClosed(fromTls) && !more) {
                complete(toChannel);
            } else if (isAvailable(toChannel) && !hasBeenPulled(fromTls) && !isClosed(fromTls)) {
                pull(fromTls);
            }
        }

        @Override
        public void postStop() {
            if (connection != null) {
                UNPAIRED.remove(connection, this);
            }
        }
    }
}
