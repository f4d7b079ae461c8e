package io.zitipekko.sdk.host;

import io.zitipekko.sdk.auth.ServiceDetail;
import io.zitipekko.sdk.edge.ConnId;
import io.zitipekko.sdk.edge.EdgeChannel;
import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.channel.message.Headers;
import io.zitipekko.transport.edge.EdgeHeader;
import io.zitipekko.transport.verified.DialTerms;
import io.zitipekko.transport.verified.HostingEnd;
import java.util.Optional;
import org.apache.pekko.util.ByteString;

/**
 * A dial that waits for an answer (protocol/02 section 10).
 *
 */
record DialRequest(ServiceDetail detail, EdgeChannel channel, Message message) {
    String service() {
        return detail.name();
    }

    /** @param instance the listener's own */
    HostingEnd.Request toVerify(String instance) {
        return new HostingEnd.Request(
                new DialTerms(detail.id(), instance, appData())
                        .spelledAs(message.headers().string(EdgeHeader.TERMINATOR_IDENTITY)),
                dialerKey(),
                message.headers().string(EdgeHeader.CONNECTION_MARKER),
                channel.router());
    }

    /**
     * The connection id that the router chose. Empty when the router leaves the choice to us, which is not supported.
     */
    Optional<ConnId> connId() {
        Headers headers = message.headers();
        return headers.int32(EdgeHeader.ROUTER_PROVIDED_CONN_ID).isPresent()
                ? Optional.of(new ConnId(
                        headers.int32(EdgeHeader.ROUTER_PROVIDED_CONN_ID).getAsInt()))
                : Optional.empty();
    }

    Optional<byte[]> dialerKey() {
        return message.headers().bytes(EdgeHeader.PUBLIC_KEY);
    }

    /** Whether the connection must be the end of its circuit, as the listener requested. */
    boolean endsCircuit() {
        return message.headers().bool(EdgeHeader.USE_XGRESS_TO_SDK);
    }

    String circuitId() {
        return message.headers().string(EdgeHeader.CIRCUIT_ID).orElse("");
    }

    String callerId() {
        return message.headers().string(EdgeHeader.CALLER_ID).orElse("");
    }

    Optional<String> dialerIdentityId() {
        return message.headers().string(EdgeHeader.DIALER_IDENTITY_ID);
    }

    Optional<String> dialerIdentityName() {
        return message.headers().string(EdgeHeader.DIALER_IDENTITY_NAME);
    }

    ByteString appData() {
        return message.headers()
                .bytes(EdgeHeader.APP_DATA)
                .map(ByteString::fromArrayUnsafe)
                .orElse(ByteString.emptyByteString());
    }
}
