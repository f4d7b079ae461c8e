package io.zitipekko.actors.router.tunnel.host;

import io.zitipekko.actors.router.circuit.TcpEnd;
import io.zitipekko.actors.router.dial.EgressDial;
import io.zitipekko.actors.router.dial.EgressDialer;
import io.zitipekko.actors.router.dial.ServerConnection;
import io.zitipekko.actors.router.dial.TerminatorState;
import io.zitipekko.actors.router.forwarder.RouteException;
import io.zitipekko.actors.router.tunnel.TunnelParts;
import io.zitipekko.actors.router.tunnel.config.AppData;
import io.zitipekko.transport.address.TransportAddress;
import io.zitipekko.transport.control.PeerData;
import io.zitipekko.transport.control.RouteErrorCode;
import io.zitipekko.transport.dial.TcpConnection;
import io.zitipekko.transport.dial.TcpDialer;
import io.zitipekko.transport.dial.UdpSocket;
import io.zitipekko.transport.edge.EdgeHeader;
import io.zitipekko.transport.secret.KeyExchange;
import io.zitipekko.transport.secret.SecretStreamException;
import io.zitipekko.transport.secret.SessionKeys;
import io.zitipekko.transport.xgress.end.CircuitEnd;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.ClassicActorSystemProvider;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/** Connects the clients of hosted services to their servers (binding {@code tunnel}). */
public final class TunnelDialer implements EgressDialer {
    private static final String TRACE_TYPE = "xgress/tunnel";

    private final ClassicActorSystemProvider system;
    private final TunnelParts parts;
    private final TunnelTerminators terminators;

    public TunnelDialer(ClassicActorSystemProvider system, TunnelParts parts, TunnelTerminators terminators) {
        this.system = system;
        this.parts = parts;
        this.terminators = terminators;
    }

    @Override
    public String binding() {
        return "tunnel";
    }

    /** @param own our key pair's public key; null without encryption */
    private record Secrets(@Nullable SessionKeys keys, byte @Nullable [] own) {}

    @Override
    public CompletionStage<PeerData> dial(EgressDial dial) {
        try {
            TunnelTerminator terminator = terminators
                    .find(dial.destination())
                    .orElseThrow(() -> new RouteException(
                            RouteErrorCode.INVALID_TERMINATOR,
                            "terminator " + dial.destination() + " is not hosted by this router"));
            AppData client = AppData.read(dial.peerData().bytes(EdgeHeader.APP_DATA));
            TransportAddress server = terminator.config().target().server(client);
            if (terminator.config().proxy().isPresent() && !server.type().equals("tcp")) {
                throw new RouteException(
                        RouteErrorCode.GENERIC, server + " cannot be reached through a proxy (expected: tcp)");
            }
            Duration left = dial.left(parts.clock().instant());
            Duration limit = terminator.config().connectTimeout();
            Duration timeout = limit.isZero() || left.compareTo(limit) < 0 ? left : limit;
            if (timeout.isZero()) {
                throw new RouteException(RouteErrorCode.DIAL_TIMED_OUT, "no time left to dial " + server);
            }
            return connect(terminator, server, terminator.config().source(client), timeout, dial);
        } catch (RouteException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private CompletionStage<PeerData> connect(
            TunnelTerminator terminator,
            TransportAddress server,
            Optional<InetSocketAddress> source,
            Duration timeout,
            EgressDial dial) {
        boolean datagrams = server.type().equals("udp");
        Secrets secrets = secrets(terminator, dial.peerData().bytes(EdgeHeader.PUBLIC_KEY));
        TcpEnd local = new TcpEnd(ended -> terminators.circuits().ended(terminator.service(), ended));
        terminators.circuits().opened(terminator.service(), local);
        try {
            CircuitEnd end = parts.ends()
                    .egress(dial.circuit(), dial.address(), parts.settings().xgress(), TRACE_TYPE, local);
            end.start();
            if (terminators.find(terminator.id()).isEmpty()) {
                // The right may have been lost before this circuit could be closed with the others.
                end.close("the service is no longer hosted");
                throw new RouteException(
                        RouteErrorCode.INVALID_TERMINATOR, terminator + " is no longer hosted by this router");
            }
        } catch (RouteException e) {
            terminators.circuits().ended(terminator.service(), local);
            if (secrets.keys() != null) {
                secrets.keys().close();
            }
            throw e;
        }
        Flow<ByteString, ByteString, NotUsed> circuit = circuit(local, secrets.keys(), datagrams);
        TcpDialer dialer = TcpDialer.get(system);
        CompletionStage<PeerData> connected = datagrams
                ? dialer.addresses(server.host())
                        .handle((addresses, unknown) -> unknown == null
                                ? UdpSocket.to(system.classicSystem(), addresses, server.port(), source)
                                : UdpSocket.<ByteString, TcpConnection>failed(unknown))
                        .thenCompose(flow -> ServerConnection.join(system, server, flow, local, circuit))
                : ServerConnection.join(
                        system,
                        server,
                        terminator
                                .config()
                                .proxy()
                                .map(proxy -> proxy.to(system, server.host(), server.port(), timeout))
                                .orElseGet(() -> source.map(
                                                own -> dialer.dialFrom(own, server.host(), server.port(), timeout))
                                        .orElseGet(() -> dialer.dial(server.host(), server.port(), timeout))),
                        local,
                        circuit);
        return connected.thenApply(
                peerData -> secrets.own() == null ? peerData : peerData.with(EdgeHeader.PUBLIC_KEY, secrets.own()));
    }

    private static Flow<ByteString, ByteString, NotUsed> circuit(
            TcpEnd local, @Nullable SessionKeys keys, boolean datagrams) {
        if (keys == null) {
            return datagrams ? local.messages() : local.flow();
        }
        return datagrams ? local.encryptedMessages(keys) : local.encrypted(keys);
    }

    private static Secrets secrets(TunnelTerminator terminator, Optional<byte[]> dialersKey) {
        if (dialersKey.isEmpty()) {
            if (terminator.encrypted()) {
                throw new RouteException(
                        RouteErrorCode.GENERIC,
                        "service " + terminator.serviceName() + " requires encryption, but the client sent no key");
            }
            return new Secrets(null, null);
        }
        try (KeyExchange own = KeyExchange.generate()) {
            return new Secrets(own.asHost(dialersKey.get()), own.publicKey());
        } catch (SecretStreamException e) {
            throw new RouteException(RouteErrorCode.GENERIC, String.valueOf(e.getMessage()), e);
        }
    }

    @Override
    public CompletionStage<TerminatorState> validate(String terminatorId, String destination) {
        return CompletableFuture.completedFuture(terminators
                .find(terminatorId)
                .<TerminatorState>map(terminator -> new TerminatorState.Valid(terminator.toString()))
                .orElseGet(() -> new TerminatorState.Invalid(
                        TerminatorState.Reason.UNKNOWN_TERMINATOR,
                        "terminator " + terminatorId + " is not hosted by this router")));
    }
}
