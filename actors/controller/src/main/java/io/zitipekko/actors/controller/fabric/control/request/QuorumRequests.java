package io.zitipekko.actors.controller.fabric.control.request;

import io.zitipekko.actors.controller.cluster.QuorumRounds;
import io.zitipekko.actors.controller.fabric.router.ConnectedRouter;
import io.zitipekko.actors.model.Model;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.channel.message.Results;
import io.zitipekko.transport.control.ControlContentType;
import io.zitipekko.transport.control.ControlHeader;

/**
 * Tells a router with {@code maxStaleness} which index its data model must reach to have every change that was committed before
 * it asked. This needs no setting at the controller.
 */
public record QuorumRequests(Model model, QuorumRounds quorum) implements ControlRequests.Subject {
    @Override
    public void register(ControlRequests handlers) {
        handlers.on(ControlContentType.QUORUM_INDEX, this::answer);
    }

    private void answer(ConnectedRouter router, Message request) {
        router.lease(
                request.headers().bool(ControlHeader.ROUTER_STALE)
                        ? ConnectedRouter.Lease.EXPIRED
                        : ConnectedRouter.Lease.VALID);
        quorum.confirmCurrent()
                .thenAccept(current -> router.reply(request, current ? position() : Results.failure("no quorum")));
    }

    private Message position() {
        ModelView view = model.view();
        Message success = Results.success(view.timelineId());
        return success.withHeaders(success.headers().toBuilder()
                .uint64(ControlHeader.DATA_MODEL_INDEX, view.index())
                .build());
    }
}
