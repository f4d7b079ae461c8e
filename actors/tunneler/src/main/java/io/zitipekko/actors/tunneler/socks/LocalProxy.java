package io.zitipekko.actors.tunneler.socks;

import io.zitipekko.actors.tunneler.allow.SocketOwners;
import io.zitipekko.actors.tunneler.dial.Dials;
import io.zitipekko.actors.tunneler.overlay.Circuit;
import io.zitipekko.actors.tunneler.overlay.Client;
import io.zitipekko.actors.tunneler.overlay.Protocol;
import io.zitipekko.actors.tunneler.proxy.ProxyStage;
import io.zitipekko.actors.tunneler.proxy.Refusal;
import io.zitipekko.actors.tunneler.proxy.Servers;
import io.zitipekko.transport.refusal.RefusalLimiter;
import io.zitipekko.transport.tcp.AcceptedSocket;
import io.zitipekko.transport.tcp.TcpListener;
import io.zitipekko.transport.text.Explanation;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.util.ByteString;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A SOCKS5 and HTTP proxy on one port of 127.0.0.1. It connects to services and to nothing else, and ends with its actor
 * system. Every local user can reach the port, so a client must belong to this process's user or know the password.
 */
public final class LocalProxy {
    private static final Logger LOG = LoggerFactory.getLogger(LocalProxy.class);
    private static final String HOST = "127.0.0.1";
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    /** Further clients wait in the backlog. */
    private static final int MAX_HANDSHAKES = 256;

    private static final int BACKLOG = 4_096;

    private final ActorSystem<?> system;
    private final Dials dials;
    private final Optional<String> password;
    private final Duration timeout;
    private final RefusalLimiter told = RefusalLimiter.everyMinute();

    /** Where a proxy listens, such as {@code 127.0.0.1:1080}, and the URL of its PAC file. */
    public record Listening(String address, String pacUrl) {}

    LocalProxy(ActorSystem<?> system, Dials dials, Optional<String> password, Duration timeout) {
        this.system = system;
        this.dials = dials;
        this.password = password;
        this.timeout = timeout;
    }

    /** Whether this system tells which user a client belongs to. If not, a proxy without a password serves nobody. */
    public static boolean knowsUsers() {
        return SocketOwners.LINUX.isAvailable();
    }

    /**
     * @param port 0 for any free one
     * @param password every client needs it; without one, only this user's programs are served
     */
    public static CompletionStage<Listening> open(
            ActorSystem<?> system, Dials dials, int port, Optional<String> password) {
        return new LocalProxy(system, dials, password, TIMEOUT).listen(port);
    }

    CompletionStage<Listening> listen(int port) {
        TcpListener socket;
        try {
            socket = TcpListener.open(system, new InetSocketAddress(HOST, port), BACKLOG);
        } catch (IOException e) {
            return CompletableFuture.failedFuture(e);
        }
        var _ = socket.closed().thenRun(dials.ownPorts().add(Protocol.TCP, socket.address()));
        socket.connections()
                .mapAsyncUnordered(
                        MAX_HANDSHAKES,
                        client -> isTrusted(client)
                                .thenCompose(trusted -> serve(client, new Admission(trusted, password))))
                .to(Sink.ignore())
                .run(system);
        String address = HOST + ":" + socket.address().getPort();
        return CompletableFuture.completedFuture(
                new Listening(address, "http://" + address + new Admission(false, password).pacPath()));
    }

    private CompletionStage<Boolean> isTrusted(AcceptedSocket client) {
        if (password.isPresent()) {
            return CompletableFuture.completedFuture(false);
        }
        return CompletableFuture.supplyAsync(
                        () -> SocketOwners.LINUX.isOwn(client.remoteAddress(), client.localAddress()),
                        system.dispatchers().lookup(DispatcherSelector.blocking()))
                .exceptionally(failure -> {
                    refused("its user is unknown: " + Explanation.of(failure));
                    return false;
                });
    }

    private CompletionStage<Done> serve(AcceptedSocket client, Admission admission) {
        int port = client.localAddress().getPort();
        ProxyStage<InetSocketAddress> stage = new ProxyStage<>(
                new Services(dials, client.remoteAddress()),
                first -> Handshakes.of(first, admission, () -> PacFile.of(dials.table(), port)),
                timeout,
                this::refused);
        client.flow().join(Flow.fromGraph(stage)).withAttributes(Circuit.RELAY).run(system);
        return stage.settled;
    }

    /** {@link Dials} reports the dials that fail. */
    private record Services(Dials dials, InetSocketAddress source) implements Servers<InetSocketAddress> {
        @Override
        public Flow<ByteString, ByteString, CompletionStage<?>> dial(InetSocketAddress target) {
            return dials.intercepted(client(target)).mapMaterializedValue(Circuit::opened);
        }

        @Override
        public boolean readsWhileDialing() {
            return true;
        }

        @Override
        public Refusal refusal(InetSocketAddress target, String reason) {
            return dials.table().find(client(target)).isPresent() ? Refusal.ofDial(reason) : Refusal.NO_SERVICE;
        }

        private Client client(InetSocketAddress target) {
            return new Client(Protocol.TCP, source, target, target.isUnresolved() ? target.getHostString() : "");
        }
    }

    private void refused(String reason) {
        told.tell(HOST, reason, more -> LOG.warn("the proxy refused a client: {}{}", reason, more));
    }
}
