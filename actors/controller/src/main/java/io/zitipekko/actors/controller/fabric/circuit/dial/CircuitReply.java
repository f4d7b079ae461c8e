package io.zitipekko.actors.controller.fabric.circuit.dial;

import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.channel.message.Headers;
import io.zitipekko.transport.control.ControlContentType;
import io.zitipekko.transport.control.ControlHeader;
import io.zitipekko.transport.control.CreateCircuitResponse;
import io.zitipekko.transport.control.EdgeError;
import io.zitipekko.transport.control.PeerData;
import io.zitipekko.transport.control.proto.edge.CreateTunnelCircuitV2Response;
import io.zitipekko.transport.edge.EdgeErrorCode;
import io.zitipekko.transport.edge.RetryHint;
import java.util.Map;

/** Builds the answers to the different requests for circuits (protocol/03 section 8.1). */
public final class CircuitReply {
    private CircuitReply() {}

    /**
     * The answer for an open circuit.
     *
     * @throws IllegalArgumentException if peer data or tags exceed the limits of a header
     */
    public static Message success(
            Message request, String circuitId, String address, PeerData peerData, Map<String, String> tags) {
        CreateCircuitResponse response = new CreateCircuitResponse(circuitId, address, peerData, tags);
        return switch (request.contentType()) {
            case ControlContentType.CREATE_CIRCUIT_V2_REQUEST -> response.toV2Message();
            case ControlContentType.CREATE_CIRCUIT_V3_REQUEST -> response.toV3Message();
            case ControlContentType.CREATE_CIRCUIT_REQUEST ->
                Message.of(
                        ControlContentType.CREATE_CIRCUIT_RESPONSE,
                        Headers.EMPTY,
                        io.zitipekko.transport.control.proto.edge.CreateCircuitResponse.newBuilder()
                                .setCircuitId(circuitId)
                                .setAddress(address)
                                .putAllPeerData(peerData.values())
                                .putAllTags(tags)
                                .build()
                                .toByteArray());
            case ControlContentType.CREATE_TUNNEL_CIRCUIT_V2_REQUEST ->
                Message.of(
                        ControlContentType.CREATE_TUNNEL_CIRCUIT_V2_RESPONSE,
                        Headers.EMPTY,
                        CreateTunnelCircuitV2Response.newBuilder()
                                .setCircuitId(circuitId)
                                .setAddress(address)
                                .putAllPeerData(peerData.values())
                                .putAllTags(tags)
                                .build()
                                .toByteArray());
            case ControlContentType.CIRCUIT_REQUEST -> {
                Headers.Builder headers = Headers.builder();
                peerData.toBytes().forEach(headers::bytes);
                yield Message.of(
                        ControlContentType.CIRCUIT_SUCCESS,
                        headers.string(ControlHeader.CIRCUIT_ADDRESS, address).build(),
                        circuitId);
            }
            default ->
                throw new IllegalArgumentException(
                        "content type " + request.contentType() + " is not a circuit request");
        };
    }

    /**
     * Tells a router of ours whether to ask another controller, too. OpenZiti's routers never do.
     *
     * @param last whether no other controller can open the circuit either
     */
    static Message last(Message failure, boolean last) {
        return last
                ? failure
                : failure.withHeaders(failure.headers().toBuilder()
                        .bool(ControlHeader.ASK_ANOTHER_CONTROLLER, true)
                        .build());
    }

    /**
     * The answer for a circuit that could not be opened.
     *
     * @param circuitId empty if the circuit has no id yet
     */
    static Message failure(Message request, EdgeErrorCode code, RetryHint hint, String text, String circuitId) {
        return request.contentType() == ControlContentType.CIRCUIT_REQUEST
                ? Message.of(ControlContentType.CIRCUIT_FAILED, Headers.EMPTY, text)
                : new EdgeError(code, hint, text, circuitId).toMessage();
    }
}
