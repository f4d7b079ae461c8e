package io.zitipekko.actors.controller.fabric.control.request;

import io.zitipekko.actors.controller.fabric.router.ConnectedRouter;
import io.zitipekko.actors.controller.fleet.Invitation;
import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.channel.message.Results;
import io.zitipekko.transport.control.ControlContentType;
import java.util.Optional;

/** Tells routers where the fleet's cluster is. Only this project's routers ask. */
public record FleetRequests(Invitation invitation) implements ControlRequests.Subject {

    @Override
    public void register(ControlRequests handlers) {
        handlers.on(ControlContentType.FIND_FLEET, this::answer);
    }

    /** A success has the address in its text. A failure has the reason, or no text while there is no cluster yet. */
    private void answer(ConnectedRouter router, Message message) {
        Optional<Invitation.Answer> answer = invitation.answer();
        Message result = answer.filter(found -> !found.address().isEmpty())
                .map(found -> Results.success(found.address()))
                .orElseGet(() ->
                        Results.failure(answer.map(Invitation.Answer::refusal).orElse("")));
        router.reply(message, result);
    }
}
