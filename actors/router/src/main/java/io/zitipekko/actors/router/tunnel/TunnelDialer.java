package io.zitipekko.actors.router.tunnel;

import io.zitipekko.actors.router.RefusalReporter;
import io.zitipekko.actors.router.circuit.TcpEnd;
import io.zitipekko.actors.router.dial.EgressDial;
import io.zitipekko.actors.router.dial.EgressDialer;
import io.zitipekko.actors.router.dial.HostedEnds;
import io.zitipekko.actors.router.dial.ServerConnection;
import io.zitipekko.actors.router.dial.TerminatorState;
import io.zitipekko.actors.tunneler.overlay.Binding;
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
import io.zitipekko.transport.verified.Admission;
import io.zitipekko.transport.verified.DialTerms;
import io.zitipekko.transport.verified.HostingEnd;
import io.zitipekko.transport.verified.Verification;
import io.zitipekko.transport.verified.Wire;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.ClassicActorSystemProvider;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/** Hands the clients of hosted services to the engine, and joins their circuits with its servers (binding {@code tunnel}). */
final class TunnelDialer implements EgressDialer {
    private static final String TRACE_TYPE = "xgress/tunnel";
    /** The time to reach a server once the dialer waits in place of the controller. */
    private static final Duration AFTER_HANDSHAKE = Duration.ofSeconds(4);

    private final ClassicActorSystemProvider system;
    private final TunnelParts parts;
    private final TunnelTerminators terminators;
    private final HostingEnd dialers;

    TunnelDialer(ClassicActorSystemProvider system, TunnelParts parts, TunnelTerminators terminators) {
        this.system = system;
        this.parts = parts;
        this.terminators = terminators;
        this.dialers = new HostingEnd(parts.localEnd(system));
    }

    @Override
    public String binding() {
        return "tunnel";
    }

    /** @param own for the dialer's header {@code PUBLIC_KEY}; null without encryption */
    private record Secrets(@Nullable SessionKeys keys, byte @Nullable [] own) {}

    @Override
    public CompletionStage<PeerData> dial(EgressDial dial) {
        CompletableFuture<PeerData> answer = new CompletableFuture<>();
        terminators
                .find(dial.destination())
                .ifPresentOrElse(
                        terminator -> new Incoming(terminator, dial, answer).admit(),
                        () -> answer.completeExceptionally(new RouteException(
                                RouteErrorCode.INVALID_TERMINATOR,
                                "terminator " + dial.destination() + " is not hosted by this router")));
        return answer;
    }

    private final class Incoming implements IncomingDial {
        private final TunnelTerminator terminator;
        private final EgressDial dial;
        private final CompletableFuture<PeerData> answer;
        private final CompletableFuture<TcpEnd> ended = new CompletableFuture<>();
        private final TcpEnd local = new TcpEnd(ended::complete);
        private final HostedEnds hosted;
        private volatile @Nullable Admission admission;
        private volatile @Nullable Function<Verification, CompletionStage<?>> admitAgain;
        /** Whether the controller was answered early, for a handshake. */
        private volatile boolean early;

        Incoming(TunnelTerminator terminator, EgressDial dial, CompletableFuture<PeerData> answer) {
            this.terminator = terminator;
            this.dial = dial;
            this.answer = answer;
            this.hosted = new HostedEnds(parts.ends(), dial);
        }

        /** The engine sees the dial only after its verification, if it has one. */
        void admit() {
            Binding binding = terminator.binding();
            Optional<CompletionStage<PeerData>> resumed = hosted.resumed(verification(binding.service()));
            if (resumed.isPresent()) {
                resumed.get().thenAccept(answer::complete).exceptionally(failure -> {
                    fail(failure);
                    return null;
                });
                return;
            }
            HostingEnd.Request request = new HostingEnd.Request(
                    new DialTerms(binding.service().id(), binding.instance(), appData())
                            .spelledAs(dial.peerData().string(EdgeHeader.TERMINATOR_IDENTITY)),
                    dial.peerData().bytes(EdgeHeader.PUBLIC_KEY),
                    dial.peerData().string(EdgeHeader.CONNECTION_MARKER),
                    parts.router().value());
            dialers.admit(request, verification(binding.service()), hello -> {
                        attach();
                        Wire wire = local.wire();
                        early = true;
                        answer.complete(hosted.answer(PeerData.EMPTY.with(EdgeHeader.PUBLIC_KEY, hello.toArray())));
                        return wire;
                    })
                    .thenAccept(admitted -> {
                        if (early && admitted instanceof Admission.Classic) {
                            // This router's answer is the only key that the dialer can have got.
                            local.abandon("the host's key was replaced");
                            return;
                        }
                        admitAgain = dialers.again(request, admitted);
                        admission = admitted;
                        terminator.serve(this);
                    })
                    .exceptionally(failure -> {
                        fail(failure);
                        return null;
                    });
        }

        private Verification verification(Service service) {
            if (service.requiresVerification()) {
                return Verification.REQUIRED;
            }
            // If this router cannot answer an offer, the controller decides whether the dialer gets its key.
            boolean unable = Verification.isOffered(dial.peerData()) && !dialers.canVerify();
            return Verification.isAuto(dial.peerData()) && !unable ? Verification.AUTO : Verification.PREFERRED;
        }

        private void attach() {
            parts.ends()
                    .egress(dial.circuit(), dial.address(), parts.settings().xgress(), TRACE_TYPE, local)
                    .start();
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
            return early ? AFTER_HANDSHAKE : dial.left(parts.clock().instant());
        }

        @Override
        public void refuse(RouteException reason) {
            fail(reason);
        }

        private void fail(Throwable failure) {
            Throwable cause = Cause.of(failure);
            String reason = Cause.text(cause);
            if (early) {
                RefusalReporter.refusedByHost(
                        parts.controllers(), dial.circuit().value(), reason);
            }
            if (admission instanceof Admission.Proved proved) {
                proved.refuse(reason);
            }
            if (!early) {
                local.abandon(reason);
                answer.completeExceptionally(
                        cause instanceof RouteException
                                ? cause
                                : new RouteException(RouteErrorCode.GENERIC, reason, cause));
            }
        }

        @Override
        public Circuit connect(
                TransportAddress address, Flow<ByteString, ByteString, CompletionStage<TcpConnection>> server) {
            CompletionStage<PeerData> joined = CompletableFuture.completedStage(server)
                    .thenCompose(flow -> early ? joinAnswered(address, flow) : join(address, flow))
                    .whenComplete((peerData, failure) -> {
                        if (failure == null) {
                            answer.complete(hosted.answer(peerData));
                        } else {
                            fail(failure);
                        }
                    });
            return new Circuit(early ? joined : answer, ended, local::abandon);
        }

        private CompletionStage<PeerData> join(
                TransportAddress address, Flow<ByteString, ByteString, CompletionStage<TcpConnection>> server) {
            Secrets secrets = secrets();
            try {
                attach();
                checkHosted();
            } catch (RouteException e) {
                if (secrets.keys() != null) {
                    secrets.keys().close();
                }
                throw e;
            }
            return ServerConnection.join(system, address, server, local::abandon, accept(secrets.keys(), address))
                    .thenApply(peerData ->
                            secrets.own() == null ? peerData : peerData.with(EdgeHeader.PUBLIC_KEY, secrets.own()));
        }

        /** The dialer waits for our verdict in the circuit, so the stream may begin only after it. */
        private CompletionStage<PeerData> joinAnswered(
                TransportAddress address, Flow<ByteString, ByteString, CompletionStage<TcpConnection>> server) {
            checkHosted();
            CompletableFuture<Flow<ByteString, ByteString, NotUsed>> accepted = new CompletableFuture<>();
            Flow<ByteString, ByteString, NotUsed> later = Flow.completionStageFlow(accepted)
                    .watchTermination((_, stream) -> {
                        // The server may have gone before the circuit's flow has started.
                        stream.whenComplete((_, _) -> accepted.minimalCompletionStage()
                                .thenRun(() -> local.abandonUnused("the server disconnected")));
                        return NotUsed.getInstance();
                    });
            return ServerConnection.join(system, address, server, _ -> {}, later)
                    .thenApply(peerData -> {
                        accepted.complete(accept(secrets().keys(), address));
                        return peerData;
                    })
                    .whenComplete((_, failure) -> {
                        if (failure != null) {
                            accepted.completeExceptionally(failure);
                        }
                    });
        }

        private Flow<ByteString, ByteString, NotUsed> accept(@Nullable SessionKeys keys, TransportAddress address) {
            hosted.accepted(
                    local.boundEnd(), keys, terminator.binding().service().name(), Objects.requireNonNull(admitAgain));
            return circuit(local, keys, address.type().equals("udp"));
        }

        private void checkHosted() {
            if (terminators.find(terminator.id()).isEmpty()) {
                throw new RouteException(
                        RouteErrorCode.INVALID_TERMINATOR, terminator + " is no longer hosted by this router");
            }
        }

        private Secrets secrets() {
            if (admission instanceof Admission.Proved proved) {
                Admission.Proved.Acceptance accepted = proved.accept();
                return new Secrets(accepted.keys(), accepted.answer().toArray());
            }
            return classicSecrets(
                    terminator.binding().service(), dial.peerData().bytes(EdgeHeader.PUBLIC_KEY));
        }
    }

    static Flow<ByteString, ByteString, NotUsed> circuit(TcpEnd local, @Nullable SessionKeys keys, boolean datagrams) {
        if (keys == null) {
            return datagrams ? local.messages() : local.flow();
        }
        return datagrams ? local.encryptedMessages(keys) : local.encrypted(keys);
    }

    private static Secrets classicSecrets(Service service, Optional<byte[]> dialersKey) {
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
