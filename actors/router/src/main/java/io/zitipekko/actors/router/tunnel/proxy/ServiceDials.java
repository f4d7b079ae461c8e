package io.zitipekko.actors.router.tunnel.proxy;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.actors.router.ControllerPreference;
import io.zitipekko.actors.router.circuit.TcpEnd;
import io.zitipekko.actors.router.datamodel.HostingAdvice;
import io.zitipekko.actors.router.datamodel.RouterDataModel;
import io.zitipekko.actors.router.datamodel.RouterDataModel.ServiceEntry;
import io.zitipekko.actors.router.tunnel.OpenCircuits;
import io.zitipekko.actors.router.tunnel.TunnelParts;
import io.zitipekko.actors.router.tunnel.config.AppData;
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
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.javadsl.Flow;
import org.jspecify.annotations.Nullable;

/** Dials services with the router's own identity (protocol/03 section 8.7). */
final class ServiceDials {
    private static final String TRACE_TYPE = "xgress/tunnel";

    /**
     * An open circuit.
     *
     * @param end close it if nobody starts the flow
     */
    record Opened(Flow<org.apache.pekko.util.ByteString, org.apache.pekko.util.ByteString, NotUsed> flow, TcpEnd end) {}

    private final TunnelParts parts;
    private final OpenCircuits circuits;
    private volatile Map<ServiceId, DialOptions> options = Map.of();

    /** @param circuits gets the open circuits */
    ServiceDials(TunnelParts parts, OpenCircuits circuits) {
        this.parts = parts;
        this.circuits = circuits;
    }

    /** @param wanted the options of all services that the router may dial */
    void follow(Map<ServiceId, DialOptions> wanted) {
        options = Map.copyOf(wanted);
    }

    /** The service, if the policies let this router dial it now. */
    Optional<ServiceEntry> dialable(String service) {
        return parts.isEnabled()
                ? parts.model()
                        .serviceByName(service)
                        .filter(known -> parts.model().access(parts.identity(), known.id(), PolicyType.DIAL, null)
                                instanceof RouterDataModel.Access.Granted)
                : Optional.empty();
    }

    /** Opens a circuit to the service. The failure has the reason for the log. */
    CompletionStage<Opened> dial(String name, Client client) {
        Optional<ServiceEntry> known = dialable(name);
        if (known.isEmpty()) {
            return CompletableFuture.failedFuture(new IllegalStateException("no policy lets this router dial it"));
        }
        ServiceEntry service = known.get();
        DialOptions wanted = options.getOrDefault(service.id(), DialOptions.NONE);
        KeyExchange keys = service.encryptionRequired() ? KeyExchange.generate() : null;
        return parts.controllers()
                .request(
                        ControllerPreference.MOST_RESPONSIVE,
                        Lane.HIGH,
                        request(service, instance(wanted, client), client, keys),
                        wanted.timeout(parts.circuitTimeout()),
                        this::endUnused)
                .thenApply(answer -> open(service, client, keys, response(answer)))
                .whenComplete((opened, failure) -> {
                    if (keys != null) {
                        keys.close();
                    }
                });
    }

    private String instance(DialOptions wanted, Client client) {
        return wanted.instance(
                parts.model()
                        .identity(parts.identity())
                        .map(RouterDataModel.IdentityEntry::name)
                        .orElse(""),
                parts.model()
                        .hostingAdvice(parts.identity())
                        .map(HostingAdvice::appData)
                        .orElse(""),
                client);
    }

    private static Message request(ServiceEntry service, String instance, Client client, @Nullable KeyExchange keys) {
        CreateTunnelCircuitV2Request.Builder request = CreateTunnelCircuitV2Request.newBuilder()
                .setServiceName(service.name())
                .setTerminatorInstanceId(instance)
                .putPeerData(
                        EdgeHeader.APP_DATA,
                        ByteString.copyFrom(AppData.write(
                                client.protocol(),
                                client.port().getAddress().getHostAddress(),
                                client.port().getPort())))
                .putPeerData(
                        ControlHeader.INITIATOR_LOCAL_ADDRESS, ByteString.copyFromUtf8(AddressText.of(client.port())))
                .putPeerData(
                        ControlHeader.INITIATOR_REMOTE_ADDRESS,
                        ByteString.copyFromUtf8(AddressText.of(client.address())));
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

    private Opened open(
            ServiceEntry service, Client client, @Nullable KeyExchange keys, CreateTunnelCircuitV2Response response) {
        TcpEnd local = new TcpEnd(ended -> circuits.ended(service.id(), ended));
        circuits.opened(service.id(), local);
        CircuitEnd end = attach(response, local).orElse(null);
        if (end == null) {
            circuits.ended(service.id(), local);
            throw new IllegalStateException("the circuit was removed before it was used");
        }
        try {
            end.start();
            if (dialable(service.name()).isEmpty()) {
                // The right was lost while the controller opened the circuit.
                throw new IllegalStateException("dial access lost");
            }
            boolean datagrams = client.protocol().equals("udp");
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
