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
import io.zitipekko.transport.control.proto.edge.CreateTunnelCircuitV2Request;
import io.zitipekko.transport.control.proto.edge.CreateTunnelCircuitV2Response;
import io.zitipekko.transport.edge.EdgeHeader;
import io.zitipekko.transport.secret.KeyExchange;
import io.zitipekko.transport.secret.SessionKeys;
import io.zitipekko.transport.xgress.CircuitId;
import io.zitipekko.transport.xgress.XgressAddress;
import io.zitipekko.transport.xgress.end.CircuitEnd;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.javadsl.Flow;
import org.jspecify.annotations.Nullable;

/** Dials services with the router's own identity (protocol/03 section 8.7). */
final class ServiceDials {
    private static final String TRACE_TYPE = "xgress/tunnel";

    /** @param end close it if nobody starts the flow */
    private record Opened(
            Flow<org.apache.pekko.util.ByteString, org.apache.pekko.util.ByteString, NotUsed> flow, TcpEnd end) {}

    private final TunnelParts parts;

    ServiceDials(TunnelParts parts) {
        this.parts = parts;
    }

    /** See {@link io.zitipekko.actors.tunneler.overlay.Overlay#dial}. */
    Flow<org.apache.pekko.util.ByteString, org.apache.pekko.util.ByteString, Circuit> dial(Dial dial) {
        CompletableFuture<TcpEnd> ended = new CompletableFuture<>();
        CompletionStage<Opened> dialed = open(dial, new TcpEnd(ended::complete));
        return Flow.completionStageFlow(dialed.thenApply(Opened::flow)).watchTermination((started, stream) -> {
            // The client may have gone before the circuit was open.
            stream.whenComplete((done, failure) ->
                    dialed.thenAccept(opened -> opened.end().abandonUnused("the client disconnected")));
            return new Circuit(
                    dialed,
                    ended,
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
    private CompletionStage<Opened> open(Dial dial, TcpEnd local) {
        // The engine's catalog may be a moment behind the model.
        Optional<ServiceEntry> known = dialable(dial.service().name())
                .filter(service -> service.id().value().equals(dial.service().id()));
        if (known.isEmpty()) {
            return CompletableFuture.failedFuture(new IllegalStateException("no policy lets this router dial it"));
        }
        ServiceEntry service = known.get();
        KeyExchange keys = service.encryptionRequired() ? KeyExchange.generate() : null;
        Duration longest = parts.circuitTimeout();
        return parts.controllers()
                .request(
                        ControllerPreference.MOST_RESPONSIVE,
                        Lane.HIGH,
                        request(service, dial, keys),
                        dial.timeout()
                                .filter(wanted -> wanted.compareTo(longest) < 0)
                                .orElse(longest),
                        this::endUnused)
                .thenApply(answer -> start(service, dial.client(), local, keys, response(answer)))
                .whenComplete((opened, failure) -> {
                    if (keys != null) {
                        keys.close();
                    }
                });
    }

    private static Message request(ServiceEntry service, Dial dial, @Nullable KeyExchange keys) {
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
        }
        return Message.of(
                ControlContentType.CREATE_TUNNEL_CIRCUIT_V2_REQUEST,
                Headers.EMPTY,
                request.build().toByteArray());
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

    private Opened start(
            ServiceEntry service,
            Client client,
            TcpEnd local,
            @Nullable KeyExchange keys,
            CreateTunnelCircuitV2Response response) {
        CircuitEnd end = attach(response, local).orElse(null);
        if (end == null) {
            throw new IllegalStateException("the circuit was removed before it was used");
        }
        try {
            end.start();
            if (dialable(service.name()).isEmpty()) {
                // The right was lost while the controller opened the circuit.
                throw new IllegalStateException("dial access lost");
            }
            boolean datagrams = client.protocol() == Protocol.UDP;
            if (keys == null) {
                return new Opened(datagrams ? local.messages() : local.flow(), local);
            }
            ByteString hostsKey = response.getPeerDataOrDefault(EdgeHeader.PUBLIC_KEY, ByteString.EMPTY);
            if (hostsKey.isEmpty()) {
                throw new IllegalStateException("the service requires encryption, but its host sent no key");
            }
            SessionKeys secrets = keys.asDialer(hostsKey.toByteArray());
            return new Opened(datagrams ? local.encryptedMessages(secrets) : local.encrypted(secrets), local);
        } catch (RuntimeException e) {
            local.abandon(String.valueOf(e.getMessage()));
            throw e;
        }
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
            attach(response(late), new TcpEnd()).ifPresent(end -> end.close("the circuit is no longer needed"));
        }
    }
}
