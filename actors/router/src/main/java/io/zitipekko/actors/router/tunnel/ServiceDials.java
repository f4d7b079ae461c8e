package io.zitipekko.actors.router.tunnel;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.router.ControllerPreference;
import io.zitipekko.actors.router.circuit.TcpEnd;
import io.zitipekko.actors.router.datamodel.RouterDataModel;
import io.zitipekko.actors.router.datamodel.RouterDataModel.ServiceEntry;
import io.zitipekko.actors.tunneler.overlay.Circuit;
import io.zitipekko.actors.tunneler.overlay.Client;
import io.zitipekko.actors.tunneler.overlay.Dial;
import io.zitipekko.actors.tunneler.overlay.Protocol;
import io.zitipekko.transport.address.AddressText;
import io.zitipekko.transport.channel.Lane;
import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.channel.message.Headers;
import io.zitipekko.transport.control.ControlContentType;
import io.zitipekko.transport.control.ControlHeader;
import io.zitipekko.transport.control.EdgeError;
import io.zitipekko.transport.control.PeerData;
import io.zitipekko.transport.control.proto.edge.CreateTunnelCircuitV2Request;
import io.zitipekko.transport.control.proto.edge.CreateTunnelCircuitV2Response;
import io.zitipekko.transport.edge.EdgeHeader;
import io.zitipekko.transport.resume.DialedResumes;
import io.zitipekko.transport.resume.ResumeTerms;
import io.zitipekko.transport.secret.SessionKeys;
import io.zitipekko.transport.text.Cause;
import io.zitipekko.transport.verified.DialTerms;
import io.zitipekko.transport.verified.DialingEnd;
import io.zitipekko.transport.verified.LocalEnd;
import io.zitipekko.transport.verified.Verification;
import io.zitipekko.transport.verified.VerificationException;
import io.zitipekko.transport.xgress.CircuitId;
import io.zitipekko.transport.xgress.XgressAddress;
import io.zitipekko.transport.xgress.end.CircuitEnd;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.javadsl.Flow;
import org.jspecify.annotations.Nullable;

/** Dials services with the router's own identity (protocol/03 section 8.7). */
final class ServiceDials {
    private static final String TRACE_TYPE = "xgress/tunnel";
    private static final Duration HANDSHAKE_TIMEOUT = Duration.ofSeconds(15);

    /** @param end close it if nobody starts the flow */
    private record Opened(
            Flow<org.apache.pekko.util.ByteString, org.apache.pekko.util.ByteString, NotUsed> flow,
            TcpEnd end,
            CompletionStage<?> ended) {}

    private final TunnelParts parts;
    private final DialingEnd exchanges;

    ServiceDials(TunnelParts parts, LocalEnd local) {
        this.exchanges = new DialingEnd(local);
        this.parts = parts;
    }

    /** See {@link io.zitipekko.actors.tunneler.overlay.Overlay#dial}. */
    Flow<org.apache.pekko.util.ByteString, org.apache.pekko.util.ByteString, Circuit> dial(Dial dial) {
        CompletionStage<Opened> dialed = open(dial, DialingEnd.ATTEMPTS);
        return Flow.completionStageFlow(dialed.thenApply(Opened::flow)).watchTermination((_, stream) -> {
            // The client may have gone before the circuit was open.
            stream.whenComplete(
                    (_, _) -> dialed.thenAccept(opened -> opened.end().abandonUnused("the client disconnected")));
            return new Circuit(
                    dialed,
                    dialed.thenCompose(Opened::ended).handle((_, _) -> Done.done()),
                    reason -> dialed.thenAccept(opened -> opened.end().abandon(reason)));
        });
    }

    /** The service, if the policies let this router dial it now. */
    private Optional<ServiceEntry> dialable(String service) {
        return parts.isEnabled()
                ? parts.model()
                        .serviceByName(service)
                        .filter(known -> parts.model().access(parts.identity(), known.id(), PolicyType.DIAL, null)
                                instanceof RouterDataModel.Access.Granted)
                : Optional.empty();
    }

    /** Opens a circuit to the service. The failure has the reason for the log. */
    private CompletionStage<Opened> open(Dial dial, int attempts) {
        // The engine's catalog may be a moment behind the model.
        Optional<ServiceEntry> known = dialable(dial.service().name())
                .filter(service -> service.id().value().equals(dial.service().id()));
        if (known.isEmpty()) {
            return CompletableFuture.failedFuture(new IllegalStateException("no policy lets this router dial it"));
        }
        ServiceEntry service = known.get();
        Verification verification = verification(service, dial);
        if (verification == Verification.OFF && !service.encryptionRequired()) {
            return open(service, dial, null);
        }
        return exchanges
                .begin(new DialTerms(service.id().value(), dial.instance(), dial.appData()), verification)
                .thenCompose(keys -> open(service, dial, keys).whenComplete((_, _) -> keys.close()))
                .exceptionallyCompose(failure -> attempts > 1
                                && Cause.of(failure) instanceof VerificationException refusal
                                && refusal.isWorthAnotherDial()
                        ? open(dial, attempts - 1)
                        : CompletableFuture.failedStage(failure));
    }

    private Verification verification(ServiceEntry service, Dial dial) {
        if (dial.service().requiresVerification()) {
            return Verification.REQUIRED;
        }
        return service.encryptionRequired() && parts.controllers().areAllOurs()
                ? Verification.PREFERRED
                : Verification.OFF;
    }

    private CompletionStage<Opened> open(ServiceEntry service, Dial dial, DialingEnd.@Nullable Exchange keys) {
        Optional<ResumeTerms> offer = resumes().offer();
        CreateTunnelCircuitV2Request.Builder request = request(service, dial, keys);
        offer.ifPresent(terms -> request.putPeerData(EdgeHeader.RESUME, ByteString.copyFrom(terms.bytes())));
        return ask(request, dial.timeout()).thenCompose(response -> start(service, dial, keys, offer, response));
    }

    private DialedResumes resumes() {
        return parts.ends().resumes().dialed();
    }

    private CompletionStage<CreateTunnelCircuitV2Response> ask(
            CreateTunnelCircuitV2Request.Builder request, Optional<Duration> timeout) {
        Duration longest = parts.circuitTimeout();
        return parts.controllers()
                .request(
                        ControllerPreference.MAX_RESPONSIVE,
                        Lane.HIGH,
                        Message.of(
                                ControlContentType.CREATE_TUNNEL_CIRCUIT_V2_REQUEST,
                                Headers.EMPTY,
                                request.build().toByteArray()),
                        timeout.filter(wanted -> wanted.compareTo(longest) < 0).orElse(longest),
                        this::endUnused)
                .thenApply(ServiceDials::response);
    }

    private static CreateTunnelCircuitV2Request.Builder request(
            ServiceEntry service, Dial dial, DialingEnd.@Nullable Exchange keys) {
        Client client = dial.client();
        CreateTunnelCircuitV2Request.Builder request = CreateTunnelCircuitV2Request.newBuilder()
                .setServiceName(service.name())
                .setTerminatorInstanceId(dial.instance())
                .putPeerData(
                        EdgeHeader.APP_DATA, ByteString.copyFrom(dial.appData().asByteBuffer()))
                .putPeerData(
                        ControlHeader.INITIATOR_LOCAL_ADDRESS,
                        ByteString.copyFromUtf8(AddressText.of(client.destination())))
                .putPeerData(
                        ControlHeader.INITIATOR_REMOTE_ADDRESS,
                        ByteString.copyFromUtf8(AddressText.of(client.source())));
        if (keys != null) {
            request.putPeerData(EdgeHeader.PUBLIC_KEY, ByteString.copyFrom(keys.publicKey()));
            keys.offer()
                    .ifPresent(
                            offer -> request.putPeerData(EdgeHeader.CONNECTION_MARKER, ByteString.copyFromUtf8(offer)));
        }
        return request;
    }

    private static CreateTunnelCircuitV2Response response(Message answer) {
        if (answer.contentType() == ControlContentType.ERROR) {
            throw new IllegalStateException(EdgeError.from(answer).text());
        }
        try {
            if (answer.contentType() == ControlContentType.CREATE_TUNNEL_CIRCUIT_V2_RESPONSE) {
                return CreateTunnelCircuitV2Response.parseFrom(answer.bodyBytes());
            }
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException("the controller's response cannot be read", e);
        }
        throw new IllegalStateException("the controller responded with type " + answer.contentType());
    }

    private CompletionStage<Opened> start(
            ServiceEntry service,
            Dial dial,
            DialingEnd.@Nullable Exchange keys,
            Optional<ResumeTerms> offer,
            CreateTunnelCircuitV2Response response) {
        CompletableFuture<TcpEnd> ended = new CompletableFuture<>();
        TcpEnd local = new TcpEnd(ended::complete);
        CircuitEnd end = attach(response, local)
                .orElseThrow(() -> new IllegalStateException("the circuit was removed before it was used"));
        return CompletableFuture.completedStage(end)
                .thenCompose(attached -> {
                    attached.start();
                    return agree(dial, local, keys, response);
                })
                .thenApply(agreed -> {
                    if (dialable(service.name()).isEmpty()) {
                        // The right was lost while the controller opened the circuit.
                        throw new IllegalStateException("dial access lost");
                    }
                    PeerData answer = new PeerData(response.getPeerDataMap());
                    offer.flatMap(own -> DialedResumes.Agreement.of(
                                    own, answer.bytes(EdgeHeader.RESUME), answer.string(EdgeHeader.RESUME_TARGET)))
                            .ifPresent(terms -> resumes()
                                    .opened(
                                            end,
                                            terms,
                                            agreed.orElse(null),
                                            service.id().value(),
                                            service.name(),
                                            new Resuming(service, keys == null ? DialingEnd.NO_CHECK : keys.again())));
                    return new Opened(
                            TunnelDialer.circuit(
                                    local, agreed.orElse(null), dial.client().protocol() == Protocol.UDP),
                            local,
                            ended);
                })
                .whenComplete((_, failure) -> {
                    if (failure != null) {
                        local.abandon(Cause.text(failure));
                    }
                });
    }

    /** The session keys; empty without encryption. */
    private static CompletionStage<Optional<SessionKeys>> agree(
            Dial dial, TcpEnd local, DialingEnd.@Nullable Exchange keys, CreateTunnelCircuitV2Response response) {
        if (keys == null) {
            return CompletableFuture.completedStage(Optional.empty());
        }
        ByteString answer = response.getPeerDataOrDefault(EdgeHeader.PUBLIC_KEY, ByteString.EMPTY);
        if (answer.isEmpty()) {
            throw new IllegalStateException("the service requires encryption, but its host sent no key");
        }
        if (Verification.isAuto(new PeerData(response.getPeerDataMap()))) {
            keys.raiseToAuto();
        }
        return keys.finish(answer.toByteArray(), local::wire, dial.timeout().orElse(HANDSHAKE_TIMEOUT))
                .thenApply(agreed -> Optional.of(agreed.keys()));
    }

    private Optional<CircuitEnd> attach(CreateTunnelCircuitV2Response response, TcpEnd local) {
        return parts.ends()
                .ingress(
                        new CircuitId(response.getCircuitId()),
                        new XgressAddress(response.getAddress()),
                        parts.settings().xgress(),
                        TRACE_TYPE,
                        local);
    }

    /** Ends the circuit of a controller that answered after another one. */
    private void endUnused(Message late) {
        if (late.contentType() == ControlContentType.CREATE_TUNNEL_CIRCUIT_V2_RESPONSE) {
            endUnused(response(late));
        }
    }

    private void endUnused(CreateTunnelCircuitV2Response unused) {
        attach(unused, new TcpEnd()).ifPresent(end -> end.close("the circuit is no longer needed"));
    }

    /** Dials one connection's host again. The engine closes the connection if this router loses access. */
    private final class Resuming implements DialedResumes.Redialer {
        private final ServiceEntry service;
        private final Supplier<? extends CompletionStage<?>> checkHost;

        Resuming(ServiceEntry service, Supplier<? extends CompletionStage<?>> checkHost) {
            this.service = service;
            this.checkHost = checkHost;
        }

        @Override
        public CompletionStage<?> dial(DialedResumes.Attempt attempt) {
            return checkHost
                    .get()
                    .thenCompose(_ -> attempt.request(parts.controllers())
                            .map(request -> ask(
                                            CreateTunnelCircuitV2Request.newBuilder()
                                                    .setServiceName(service.name())
                                                    .setTerminatorInstanceId(attempt.instance())
                                                    .putPeerData(
                                                            EdgeHeader.CONNECTION_MARKER,
                                                            ByteString.copyFromUtf8(request)),
                                            Optional.empty())
                                    .thenAccept(response -> take(attempt, response)))
                            .orElseGet(() -> CompletableFuture.completedStage(null)));
        }

        private void take(DialedResumes.Attempt attempt, CreateTunnelCircuitV2Response response) {
            try {
                attempt.answered(new PeerData(response.getPeerDataMap()).bytes(EdgeHeader.RESUME), end -> {
                    if (!parts.ends()
                            .resumeIngress(
                                    new CircuitId(response.getCircuitId()),
                                    new XgressAddress(response.getAddress()),
                                    end)) {
                        throw new IllegalStateException("the circuit was removed before it was used");
                    }
                });
            } catch (IllegalStateException e) {
                endUnused(response);
                throw e;
            }
        }

        @Override
        public boolean isDenial(Throwable failure) {
            return dialable(service.name())
                    .filter(now -> now.id().equals(service.id()))
                    .isEmpty();
        }
    }
}
