package io.zitipekko.actors.tunneler.dns;

import io.zitipekko.transport.dial.TcpDialer;
import io.zitipekko.transport.dial.UdpSocket;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.ClassicActorSystemProvider;
import org.apache.pekko.stream.KillSwitches;
import org.apache.pekko.stream.SharedKillSwitch;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;
import org.xbill.DNS.Message;
import org.xbill.DNS.Rcode;

/**
 * Forwards queries to other name servers, each with a random id and from a new socket. Equal queries share one exchange.
 * That also ends a loop through a local cache that forwards to us. Thread-safe.
 */
public final class Upstreams implements Forwarding {
    static final int MAX_QUERIES = 512;
    private static final int MAX_SERVERS = 8;
    /** Less than the 5 s after which glibc asks its next name server. */
    private static final Duration TIMEOUT = Duration.ofSeconds(4);
    /** After this time the next server is asked as well. */
    private static final Duration NEXT_SERVER_DELAY = Duration.ofSeconds(1);

    private static final SecureRandom RANDOM = new SecureRandom();

    /** The values of OpenZiti's {@code --dnsUpstreamMode}. */
    public enum Mode {
        /** All at once. "No such name" counts only if no other server knows the name. */
        PARALLEL,
        /** In their order, as the system's resolver does. */
        SERIAL,
        /** Beginning with the last one that answered. */
        FAILOVER,
        RANDOM
    }

    private record Key(Set<Upstream> servers, ByteString query) {}

    private final ActorSystem system;
    private final NameServers servers;
    private final Mode mode;
    private final List<InetSocketAddress> own;
    private final Semaphore room = new Semaphore(MAX_QUERIES);
    private final Map<Key, CompletableFuture<ByteString>> open = new ConcurrentHashMap<>();
    private final AtomicLong refused = new AtomicLong();
    private volatile @Nullable Upstream lastGood;

    /**
     * @param own the addresses of our name server, which are never asked
     */
    public Upstreams(ClassicActorSystemProvider system, NameServers servers, Mode mode, List<InetSocketAddress> own) {
        this.system = system.classicSystem();
        this.servers = servers;
        this.mode = mode;
        this.own = List.copyOf(own);
    }

    @Override
    public CompletionStage<ByteString> ask(ByteString query) {
        String name = DnsBytes.parse(query)
                .map(Message::getQuestion)
                .map(question -> question.getName().toString(true).toLowerCase(Locale.ROOT))
                .orElse("");
        return ask(query, order(servers.of(name)));
    }

    /** Asks this server alone, within the same limits. */
    public Forwarding only(InetSocketAddress server) {
        return query -> ask(query, List.of(new Upstream(server, false)));
    }

    private CompletionStage<ByteString> ask(ByteString query, List<Upstream> order) {
        if (order.isEmpty()) {
            return NONE.ask(query);
        }
        if (!room.tryAcquire()) {
            refused.incrementAndGet();
            return CompletableFuture.failedStage(new IOException(MAX_QUERIES + " queries are waiting already"));
        }
        Key key = new Key(Set.copyOf(order), query.drop(2));
        CompletableFuture<ByteString> fresh = new CompletableFuture<>();
        CompletableFuture<ByteString> shared = open.putIfAbsent(key, fresh);
        if (shared == null) {
            new Exchange(key, DnsBytes.withId(query, RANDOM.nextInt()), order, fresh).start();
        }
        return (shared == null ? fresh : shared)
                .whenComplete((_, _) -> room.release())
                .thenApply(reply -> DnsBytes.withId(reply, DnsBytes.id(query)));
    }

    /** How many queries were refused because too many were waiting. */
    public long refused() {
        return refused.get();
    }

    private List<Upstream> order(List<Upstream> all) {
        List<Upstream> order = new ArrayList<>(all.stream()
                .filter(server -> own.stream().noneMatch(ours -> receives(ours, server.address())))
                .limit(MAX_SERVERS)
                .toList());
        if (mode == Mode.RANDOM) {
            Collections.shuffle(order);
        } else if (mode == Mode.FAILOVER) {
            Collections.rotate(order, -Math.max(0, order.indexOf(lastGood)));
        }
        return order;
    }

    private static boolean receives(InetSocketAddress listener, InetSocketAddress server) {
        try {
            return listener.equals(server)
                    || (listener.getPort() == server.getPort()
                            && listener.getAddress().isAnyLocalAddress()
                            && NetworkInterface.getByInetAddress(server.getAddress()) != null);
        } catch (SocketException unknown) {
            return true;
        }
    }

    /** One query on its way through the servers. */
    private final class Exchange {
        private final Key key;
        private final ByteString query;
        private final List<Upstream> order;
        private final CompletableFuture<ByteString> result;
        private final SharedKillSwitch sockets = KillSwitches.shared("upstreams");
        private final List<Cancellable> timers = new ArrayList<>();
        private int asked;
        private int ended;
        private @Nullable ByteString best;

        Exchange(Key key, ByteString query, List<Upstream> order, CompletableFuture<ByteString> result) {
            this.key = key;
            this.query = query;
            this.order = order;
            this.result = result;
        }

        synchronized void start() {
            after(TIMEOUT, this::finish);
            do {
                askNext(asked);
            } while (mode == Mode.PARALLEL && asked < order.size() && !result.isDone());
        }

        private void after(Duration delay, Runnable action) {
            timers.add(system.scheduler().scheduleOnce(delay, action, system.dispatcher()));
        }

        private synchronized void askNext(int index) {
            if (index != asked || index == order.size() || result.isDone()) {
                return;
            }
            Upstream server = order.get(asked++);
            if (asked < order.size()) {
                after(NEXT_SERVER_DELAY, () -> askNext(index + 1));
            }
            // An exception here would keep the query's place for good.
            var _ = CompletableFuture.completedStage(server.address())
                    .thenCompose(address -> server.tcpOnly() ? overTcp(address) : overUdp(address))
                    .whenComplete((reply, _) -> onEnded(server, reply));
        }

        private synchronized void onEnded(Upstream server, @Nullable ByteString reply) {
            ended++;
            int rcode = reply == null ? -1 : DnsBytes.rcode(reply);
            boolean isFinal = rcode == Rcode.NOERROR || (rcode == Rcode.NXDOMAIN && mode != Mode.PARALLEL);
            if (reply != null && (isFinal || best == null || rcode == Rcode.NXDOMAIN)) {
                best = reply;
            }
            if (isFinal) {
                lastGood = server;
            }
            if (isFinal || ended == order.size()) {
                finish();
            } else {
                askNext(asked);
            }
        }

        private synchronized void finish() {
            open.remove(key, result);
            if (best == null) {
                result.completeExceptionally(new IOException("no answer from " + order));
            } else {
                result.complete(best);
            }
            timers.forEach(Cancellable::cancel);
            sockets.shutdown();
        }

        private CompletionStage<ByteString> overUdp(InetSocketAddress server) {
            return exchange(UdpSocket.to(system, List.of(server.getAddress()), server.getPort(), Optional.empty()))
                    .thenCompose(reply ->
                            DnsBytes.isTruncated(reply) ? overTcp(server) : CompletableFuture.completedStage(reply));
        }

        private CompletionStage<ByteString> overTcp(InetSocketAddress server) {
            return exchange(Flow.of(ByteString.class)
                    .map(DnsBytes::framed)
                    .via(TcpDialer.get(system).dial(server.getAddress().getHostAddress(), server.getPort(), TIMEOUT))
                    .via(DnsBytes.unframing(DnsBytes.MAX_MESSAGE)));
        }

        private CompletionStage<ByteString> exchange(Flow<ByteString, ByteString, ?> socket) {
            return Source.single(query)
                    .concat(Source.never())
                    .via(sockets.flow())
                    .via(socket)
                    .via(sockets.flow())
                    .filter(reply -> DnsBytes.answers(reply, query))
                    .runWith(Sink.head(), system);
        }
    }
}
