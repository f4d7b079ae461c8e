package io.zitipekko.transport.tls.listener;

import io.zitipekko.transport.eventloop.EventLoopConfigurator;
import io.zitipekko.transport.eventloop.KeepAlive;
import io.zitipekko.transport.eventloop.PekkoHooks;
import io.zitipekko.transport.identity.Identity;
import io.zitipekko.transport.identity.ServerChain;
import io.zitipekko.transport.refusal.RefusalLog;
import io.zitipekko.transport.refusal.RefusalSink;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.tls.ServerChainChoice;
import io.zitipekko.transport.tls.SslEngines;
import io.zitipekko.transport.tls.TlsPeer;
import io.zitipekko.transport.tls.stage.ClientHello;
import io.zitipekko.transport.tls.stage.EngineChoice;
import io.zitipekko.transport.tls.stage.RefusedClientHelloException;
import io.zitipekko.transport.tls.stage.TlsAlert;
import io.zitipekko.transport.tls.stage.TlsException;
import io.zitipekko.transport.tls.stage.TlsHandshake;
import io.zitipekko.transport.tls.stage.TlsLifecycle;
import io.zitipekko.transport.tls.stage.TlsStage;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.SSLEngine;
import org.apache.pekko.Done;
import org.apache.pekko.actor.ClassicActorSystemProvider;
import org.apache.pekko.io.Inet.SocketOption;
import org.apache.pekko.io.TcpSO;
import org.apache.pekko.stream.ActorAttributes;
import org.apache.pekko.stream.Attributes;
import org.apache.pekko.stream.KillSwitches;
import org.apache.pekko.stream.SharedKillSwitch;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Keep;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.stream.javadsl.Tcp;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One TCP socket shared by several TLS protocols. Reads the ClientHello first and then chooses protocol, certificate
 * and client authentication (protocol/01 section 2). The protocol's handler is attached after the handshake. A
 * connection runs completely on dispatcher {@code ziti.event-loop}.
 *
 * <p>{@link ListenerLimits} limit the resources that unauthenticated peers can use. A connection beyond the limits is
 * closed at once.
 */
public final class SharedTlsListener {
    private static final Logger LOG = LoggerFactory.getLogger(SharedTlsListener.class);
    private static final int BACKLOG = 1024;
    private static final Attributes ON_EVENT_LOOP = ActorAttributes.dispatcher(EventLoopConfigurator.DISPATCHER);

    private final ClassicActorSystemProvider system;
    private final ProtocolChoice protocols;
    private final ListenerLimits limits;
    private final ConnectionQuota quota;
    private final RefusalSink refusals;
    private final LastBytes lastBytes;
    private final SharedKillSwitch connections = KillSwitches.shared("tls-listener");
    private final Set<Accepted> open = ConcurrentHashMap.newKeySet();

    private volatile Tcp.@Nullable ServerBinding binding;

    private SharedTlsListener(
            ClassicActorSystemProvider system,
            List<TlsServerProtocol> protocols,
            ListenerLimits limits,
            RefusalSink refusals) {
        this.system = system;
        this.protocols = new ProtocolChoice(protocols);
        this.limits = limits;
        this.quota = new ConnectionQuota(limits);
        this.refusals = refusals;
        this.lastBytes = new LastBytes(system.classicSystem(), limits.lastBytesTimeout());
    }

    /**
     * Binds the socket. Refused connections are logged.
     *
     * @param host name or address to bind to, e.g. {@code 0.0.0.0}
     * @param port 0 for any free port
     * @param protocols the protocols on this socket, distinguished by ALPN
     * @return a stage that fails when the address cannot be bound
     * @throws IllegalArgumentException when an ALPN name is registered twice
     */
    public static CompletionStage<SharedTlsListener> bind(
            ClassicActorSystemProvider system,
            String host,
            int port,
            List<TlsServerProtocol> protocols,
            ListenerLimits limits) {
        return bind(system, host, port, protocols, limits, RefusalLog.to(LOG));
    }

    /**
     * Binds the socket.
     *
     * @param refusals receives every connection that is refused before its protocol starts. It must limit its own
     *     output
     */
    public static CompletionStage<SharedTlsListener> bind(
            ClassicActorSystemProvider system,
            String host,
            int port,
            List<TlsServerProtocol> protocols,
            ListenerLimits limits,
            RefusalSink refusals) {
        PekkoHooks.check(system.classicSystem());
        SharedTlsListener listener = new SharedTlsListener(system, protocols, limits, refusals);
        List<SocketOption> options =
                List.of(TcpSO.tcpNoDelay(true), KeepAlive.OPTION, TcpSO.reuseAddress(true), listener.lastBytes);
        return Tcp.get(system)
                .bind(host, port, BACKLOG, options, true, Optional.<Duration>empty())
                .to(Sink.foreach(listener::accept))
                .withAttributes(ON_EVENT_LOOP)
                .run(system)
                .handle((binding, failure) -> {
                    if (failure != null) {
                        throw new TlsException(
                                "cannot listen on " + host + ":" + port + ": " + Explanation.of(failure), failure);
                    }
                    listener.binding = binding;
                    return listener;
                });
    }

    private void accept(Tcp.IncomingConnection connection) {
        InetSocketAddress remote = connection.remoteAddress();
        Socket socket = lastBytes.socketOf(remote, connection.localAddress());
        if (!quota.tryEnter(remote.getAddress())) {
            refusals.refused(remote, "connection", "too many connections or unfinished handshakes");
            connection.handleWith(Flow.fromSinkAndSource(Sink.cancelled(), Source.empty()), system);
            return;
        }
        Accepted accepted = new Accepted(remote, connection.localAddress());
        TlsLifecycle lifecycle = connection
                .flow()
                .via(connections.flow())
                .joinMat(
                        TlsStage.server(accepted, limits.handshakeTimeout(), limits.lastBytesTimeout())
                                .reversed()
                                .join(Flow.completionStageFlow(accepted.handler), Keep.left()),
                        Keep.right())
                .withAttributes(ON_EVENT_LOOP)
                .run(system);
        accepted.follow(lifecycle, socket);
    }

    /** The bound address, with the chosen port if 0 was requested. */
    public InetSocketAddress localAddress() {
        return bound().localAddress();
    }

    /** Number of open connections, unfinished handshakes included. */
    public int openConnections() {
        return quota.connections();
    }

    /** Stops accepting and resets every connection. Completes when all have ended. May be called again. */
    public CompletionStage<Done> close() {
        return bound().unbind().thenCompose(unbound -> {
            connections.abort(new TlsException("listener was closed"));
            return CompletableFuture.allOf(
                            open.stream().map(accepted -> accepted.ended).toArray(CompletableFuture<?>[]::new))
                    .thenApply(all -> Done.getInstance());
        });
    }

    private Tcp.ServerBinding bound() {
        Tcp.ServerBinding bound = binding;
        if (bound == null) {
            throw new IllegalStateException("listener is not bound");
        }
        return bound;
    }

    /** One accepted connection with the protocol that its ClientHello selected. */
    private final class Accepted implements EngineChoice {
        private final InetSocketAddress remote;
        private final InetSocketAddress local;
        private final CompletableFuture<Flow<ByteString, ByteString, org.apache.pekko.NotUsed>> handler =
                new CompletableFuture<>();
        private final CompletableFuture<Done> ended = new CompletableFuture<>();
        /** Set before the handshake and read after it, both on the connection's stream. */
        private ProtocolChoice.@Nullable Chosen chosen;

        Accepted(InetSocketAddress remote, InetSocketAddress local) {
            this.remote = remote;
            this.local = local;
        }

        @Override
        public SSLEngine choose(ClientHello hello) throws RefusedClientHelloException {
            ProtocolChoice.Chosen chosen = protocols.choose(hello);
            Identity identity = chosen.protocol().identity().get();
            List<ServerChain> chains = identity.serverChains();
            if (chains.isEmpty()) {
                throw new RefusedClientHelloException(
                        TlsAlert.INTERNAL_ERROR, "identity " + identity.token() + " has no server certificate");
            }
            this.chosen = chosen;
            return SslEngines.server(
                    chosen.protocol(), chosen.alpn(), ServerChainChoice.choose(chains, hello), hello.tls13());
        }

        void follow(TlsLifecycle lifecycle, @Nullable Socket socket) {
            open.add(this);
            lifecycle.handshake().whenComplete((handshake, failure) -> {
                quota.handshakeEnded(remote.getAddress());
                if (failure == null) {
                    attach(handshake);
                } else {
                    if (!(failure instanceof TlsException tls && tls.isOfSilentPeer())) {
                        refusals.refused(remote, "TLS handshake", Explanation.of(failure));
                    }
                    handler.completeExceptionally(failure);
                }
            });
            lifecycle.terminated().whenComplete((holdsMuch, failure) -> {
                if (holdsMuch && socket != null) {
                    lastBytes.whenSent(socket, () -> quota.connectionEnded(remote.getAddress()));
                } else {
                    quota.connectionEnded(remote.getAddress());
                }
                open.remove(this);
                ended.complete(Done.getInstance());
            });
        }

        private void attach(TlsHandshake handshake) {
            ProtocolChoice.Chosen chosen = this.chosen;
            if (chosen == null) {
                handler.completeExceptionally(new IllegalStateException("handshake without a chosen protocol"));
                return;
            }
            try {
                handler.complete(chosen.protocol().handler().apply(TlsPeer.of(remote, local, handshake)));
            } catch (RuntimeException e) {
                LOG.error("the handler of protocol '{}' refused a new connection", chosen.alpn(), e);
                handler.completeExceptionally(e);
            }
        }
    }
}
