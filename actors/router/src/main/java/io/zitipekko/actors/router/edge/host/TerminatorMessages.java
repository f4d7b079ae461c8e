package io.zitipekko.actors.router.edge.host;

import com.google.protobuf.ByteString;
import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.channel.message.Headers;
import io.zitipekko.transport.control.ControlContentType;
import io.zitipekko.transport.control.proto.RemoveTerminatorsRequest;
import io.zitipekko.transport.control.proto.edge.CreateTerminatorV2Request;
import io.zitipekko.transport.control.proto.edge.TerminatorPrecedence;
import io.zitipekko.transport.control.proto.edge.UpdateTerminatorRequest;
import io.zitipekko.transport.edge.EdgeContentType;
import io.zitipekko.transport.edge.EdgeHeader;
import java.util.List;

/**
 * Builds the messages of hosting: to controllers (protocol/03 section 10) and to listeners (protocol/02 section 9.2).
 */
public final class TerminatorMessages {
    private TerminatorMessages() {}

    /** 20216. */
    static Message create(HostedTerminator t) {
        CreateTerminatorV2Request.Builder request = CreateTerminatorV2Request.newBuilder()
                .setAddress(t.id())
                .setSessionToken(t.grant().token())
                .addFingerprints(t.owner().fingerprint().hex())
                .setCost(t.cost())
                .setPrecedence(TerminatorPrecedence.forNumber(t.precedence().ordinal()))
                .setInstanceId(t.instanceId())
                .setInstanceSecret(ByteString.copyFrom(t.instanceSecret().toArrayUnsafe()))
                .setApiSessionToken(t.apiSessionToken())
                .setServiceId(serviceWithoutSession(t));
        if (!t.resumeMark().isEmpty()) {
            request.putPeerData(EdgeHeader.RESUME_MARK, ByteString.copyFromUtf8(t.resumeMark()));
        }
        if (t.publicKey() != null) {
            request.putPeerData(
                    EdgeHeader.PUBLIC_KEY, ByteString.copyFrom(t.publicKey().toArrayUnsafe()));
        }
        return Message.of(
                ControlContentType.CREATE_TERMINATOR_V2_REQUEST,
                Headers.EMPTY,
                request.build().toByteArray());
    }

    /** 20209. */
    static Message update(HostedTerminator t, boolean cost, boolean precedence) {
        return Message.of(
                ControlContentType.EDGE_UPDATE_TERMINATOR_REQUEST,
                Headers.EMPTY,
                UpdateTerminatorRequest.newBuilder()
                        .setSessionToken(t.grant().token())
                        .addFingerprints(t.owner().fingerprint().hex())
                        .setTerminatorId(t.id())
                        .setCost(t.cost())
                        .setPrecedence(
                                TerminatorPrecedence.forNumber(t.precedence().ordinal()))
                        .setUpdateCost(cost)
                        .setUpdatePrecedence(precedence)
                        .setApiSessionToken(t.apiSessionToken())
                        .setServiceId(serviceWithoutSession(t))
                        .build()
                        .toByteArray());
    }

    /** 1038. */
    static Message remove(List<String> ids) {
        return Message.of(
                ControlContentType.REMOVE_TERMINATORS,
                Headers.EMPTY,
                RemoveTerminatorsRequest.newBuilder()
                        .addAllTerminatorIds(ids)
                        .build()
                        .toByteArray());
    }

    private static String serviceWithoutSession(HostedTerminator t) {
        return t.grant().isOfSession() ? "" : t.grant().service().value();
    }

    /** The answer to a bind. The listener is registered, and its terminator follows. */
    static Message bound(HostedTerminator t) {
        Headers.Builder headers = Headers.builder().int32(EdgeHeader.CONN_ID, t.connId());
        if (t.routerProvidedIds()) {
            headers.bool(EdgeHeader.ROUTER_PROVIDED_CONN_ID, true);
        }
        return Message.of(
                EdgeContentType.STATE_CONNECTED, headers.build(), org.apache.pekko.util.ByteString.emptyByteString());
    }

    /** The terminator exists. */
    static Message bindSuccess(HostedTerminator t) {
        return Message.of(
                EdgeContentType.BIND_SUCCESS,
                Headers.builder().int32(EdgeHeader.CONN_ID, t.connId()).build(),
                org.apache.pekko.util.ByteString.emptyByteString());
    }
}
