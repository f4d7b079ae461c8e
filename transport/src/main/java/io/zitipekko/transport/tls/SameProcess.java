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
 * Lets the two ends of a TLS connection exchange their bytes in memory, if both are in this process. The connection stays: its
 * handshake admits the ends, and its close ends them. So every check is that of any other peer.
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

    /** The ends that have not met their other end. */
    private static final Map<Connection, Logic> UNPAIRED = new ConcurrentHashMap<>();

    /** The ports of the servers in this process. Other nodes that share a process, as a quickstart's do, behave as if they did not. */
    private static final Set<Integer> PORTS = ConcurrentHashMap.newKeySet();

    /** @param clientLeaf without it, a forged address in a PROXY header could take the place of our own connection */
    record Connection(InetSocketAddress client, InetSocketAddress server, X509Certificate clientLeaf) {}

    private final Inlet<ByteString> fromChannel = Inlet.create("SameProcess.fromChannel");
    private final Outlet<ByteString> toTls = Outlet.create("SameProcess.toTls");
    private final Inlet<ByteString> fromTls = Inlet.create("SameProcess.fromTls");
    private final Outlet<ByteString> toChannel = Outlet.create("SameProcess.toChannel");
    private final BidiShape<ByteString, ByteString, ByteString, ByteString> shape =
            BidiShape.of(fromChannel, toTls, fromTls, toChannel);

    private SameProcess() {}

    /** Lets the connections that arrive at this port pair. Returns what ends that. */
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
        private final CompletableFuture<Connection> known;
        private @Nullable Connection connection;
        private @Nullable Logic other;
        private long sentByTls;
        private long receivedByTls;

        // Guarded by this, because the other end adds to them.
        private final ArrayDeque<ByteString> inbox = new ArrayDeque<>();
        private int inboxBytes;
        private long bytesBeforeInbox;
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
                    if (other == null) {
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
            other = end;
            pullChannel();
        }

        private void pullChannel() {
            if (!hasBeenPulled(fromChannel) && !isClosed(fromChannel)) {
                pull(fromChannel);
            }
        }

        private void send(ByteString bytes) {
            if (other == null) {
                sentByTls += bytes.size();
                push(toTls, bytes);
            } else if (other.offer(bytes, this)) {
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
