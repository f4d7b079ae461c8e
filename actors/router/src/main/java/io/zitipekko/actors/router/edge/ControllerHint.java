package io.zitipekko.actors.router.edge;

import io.zitipekko.actors.router.ControllerClient;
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

    static void send(Channel sdk, ControllerClient controllers) {
        if (!sdk.handshake().headers().bool(EdgeHeader.WANTS_CONTROLLERS) || sdk.isClosed()) {
            return;
        }
        Message hint = Message.of(EdgeContentType.CONTROLLERS, Headers.EMPTY, String.join("\n", controllers.members()));
        if (!sdk.offer(Lane.HIGH, hint)) {
            sdk.whenWritable(Lane.HIGH, () -> send(sdk, controllers));
        }
    }
}
