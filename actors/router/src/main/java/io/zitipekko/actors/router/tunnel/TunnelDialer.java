package io.zitipekko.actors.router.tunnel;

import io.zitipekko.actors.router.circuit.TcpEnd;
import io.zitipekko.actors.router.dial.EgressDial;
import io.zitipekko.actors.router.dial.EgressDialer;
import io.zitipekko.actors.router.dial.ServerConnection;
import io.zitipekko.actors.router.dial.TerminatorState;
import io.zitipekko.actors.tunneler.overlay.Circuit;
import io.zitipekko.actors.tunneler.overlay.IncomingDial;
import io.zitipekko.actors.tunneler.overlay.Service;
import io.zitipekko.transport.address.TransportAddress;
import io.zitipekko.transport.control.PeerData;
import io.zitipekko.transport.control.RouteErrorCode;
import io.zitipekko.transport.control.RouteException;
import io.zitipekko.transport.dial.TcpConnection;
import io.zitipekko.transport.edge.EdgeHeader;
import io.zitipekko.transport.secret.KeyExchange;
import io.zitipekko.transport.secret.SecretStreamException;
import io.zitipekko.transport.secret.SessionKeys;
import io.zitipekko.transport.text.Cause;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.ClassicActorSystemProvider;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/** Hands the clients of hosted services to the engine, and joins their circuits with its servers (binding {@code tunnel}). */
final class TunnelDialer implements EgressDialer {
    private static final String TRACE_TYPE = "xgress/tunnel";

    private final ClassicActorSystemProvider system;
    private final TunnelParts parts;
    private final TunnelTerminators terminators;

    TunnelDialer(ClassicActorSystemProvider system, TunnelParts parts, TunnelTerminators terminators) {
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
        CompletableFuture<PeerData> answer = new CompletableFuture<>();
        terminators
                .find(dial.destination())
                .ifPresentOrElse(
                        terminator -> terminator.serve(new Incoming(terminator, dial, answer)),
                        () -> answer.completeExceptionally(new RouteException(
                                RouteErrorCode.INVALID_TERMINATOR,
                                "terminator " + dial.destination() + " is not hosted by this router")));
        return answer;
    }

    private final class Incoming implements IncomingDial {
        private final TunnelTerminator terminator;
        private final EgressDial dial;
        private final CompletableFuture<PeerData> answer;

        Incoming(TunnelTerminator terminator, EgressDial dial, CompletableFuture<PeerData> answer) {
            this.terminator = terminator;
            this.dial = dial;
            this.answer = answer;
        }

        @Override
        public ByteString appData() {
            return dial.peerData()
                    .bytes(EdgeHeader.APP_DATA)
                    .map(ByteString::fromArray)
                    .orElse(ByteString.emptyByteString());
        }

        @Override
        public Duration timeLeft() {
            return dial.left(parts.clock().instant());
        }

        @Override
        public void refuse(RouteException reason) {
            answer.completeExceptionally(reason);
        }

        @Override
        public Circuit connect(
                TransportAddress address, Flow<ByteString, ByteString, CompletionStage<TcpConnection>> server) {
            CompletableFuture<TcpEnd> ended = new CompletableFuture<>();
            TcpEnd local = new TcpEnd(ended::complete);
            try {
                join(terminator, dial, local, address, server).whenComplete((peerData, failure) -> {
                    if (failure == null) {
                        answer.complete(peerData);
                    } else {
                        answer.completeExceptionally(Cause.of(failure));
                    }
                });
            } catch (RuntimeException e) {
                local.abandon(String.valueOf(e.getMessage()));
                answer.completeExceptionally(e);
            }
            return new Circuit(answer, ended, local::abandon);
        }
    }

    private CompletionStage<PeerData> join(
            TunnelTerminator terminator,
            EgressDial dial,
            TcpEnd local,
            TransportAddress address,
            Flow<ByteString, ByteString, CompletionStage<TcpConnection>> server) {
        Secrets secrets =
                secrets(terminator.binding().service(), dial.peerData().bytes(EdgeHeader.PUBLIC_KEY));
        try {
            parts.ends()
                    .egress(dial.circuit(), dial.address(), parts.settings().xgress(), TRACE_TYPE, local)
                    .start();
            if (terminators.find(terminator.id()).isEmpty()) {
                throw new RouteException(
                        RouteErrorCode.INVALID_TERMINATOR, terminator + " is no longer hosted by this router");
            }
        } catch (RouteException e) {
            if (secrets.keys() != null) {
                secrets.keys().close();
            }
            throw e;
        }
        return ServerConnection.join(
                        system,
                        address,
                        server,
                        local,
                        circuit(local, secrets.keys(), address.type().equals("udp")))
                .thenApply(peerData ->
                        secrets.own() == null ? peerData : peerData.with(EdgeHeader.PUBLIC_KEY, secrets.own()));
    }

    private static Flow<ByteString, ByteString, NotUsed> circuit(
            TcpEnd local, @Nullable SessionKeys keys, boolean datagrams) {
        if (keys == null) {
            return datagrams ? local.messages() : local.flow();
        }
        return datagrams ? local.encryptedMessages(keys) : local.encrypted(keys);
    }

    private static Secrets secrets(Service service, Optional<byte[]> dialersKey) {
        if (dialersKey.isEmpty()) {
            if (service.encrypted()) {
                throw new RouteException(
                        RouteErrorCode.GENERIC,
                        "service " + service.name() + " requires encryption, but the client sent no key");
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
