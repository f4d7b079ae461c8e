package io.zitipekko.actors.router.edge;

import io.zitipekko.transport.channel.Channel;
import io.zitipekko.transport.channel.Lane;
import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.channel.message.Headers;
import io.zitipekko.transport.edge.EdgeContentType;
import io.zitipekko.transport.edge.EdgeHeader;

/**
 * Tells our SDKs which controllers there are, so that they need not poll. They get only ids, and ask a controller for the
 * addresses, because a router must not choose where they log in.
 */
final class ControllerHint {
    private ControllerHint() {}

    static void send(Channel sdk, EdgeParts parts) {
        if (!sdk.handshake().headers().bool(EdgeHeader.WANTS_CONTROLLERS) || sdk.isClosed()) {
            return;
        }
        String retirements = parts.retirements().get().digest();
        Message hint = Message.of(
                EdgeContentType.CONTROLLERS,
                retirements.isEmpty()
                        ? Headers.EMPTY
                        : Headers.builder()
                                .string(EdgeHeader.RETIREMENTS, retirements)
                                .build(),
                String.join("\n", parts.controllers().members()));
        if (!sdk.offer(Lane.HIGH, hint)) {
            sdk.whenWritable(Lane.HIGH, () -> send(sdk, parts));
        }
    }
}
