package io.zitipekko.transport.dial;

import io.zitipekko.transport.eventloop.EventLoopConfigurator;
import io.zitipekko.transport.eventloop.PekkoHooks;
import org.apache.pekko.actor.AbstractActor;
import org.apache.pekko.actor.OneForOneStrategy;
import org.apache.pekko.actor.Props;
import org.apache.pekko.actor.SupervisorStrategy;
import org.apache.pekko.io.Tcp;
import org.apache.pekko.japi.pf.DeciderBuilder;

/**
 * Takes the place of Pekko's TCP manager for outgoing streams and starts a {@link ConnectRace} for each requested
 * connection. It is a classic actor, like Pekko's TCP, because the sender of a message identifies the connection. A
 * race that fails is stopped; its stream then ends by its own time-out.
 */
final class ConnectRaces extends AbstractActor {
    private final NameLookUps names;

    private ConnectRaces(NameLookUps names) {
        this.names = names;
    }

    static Props props(NameLookUps names) {
        return Props.create(ConnectRaces.class, () -> new ConnectRaces(names))
                .withDispatcher(EventLoopConfigurator.DISPATCHER);
    }

    @Override
    public SupervisorStrategy supervisorStrategy() {
        return new OneForOneStrategy(
                DeciderBuilder.matchAny(failure -> SupervisorStrategy.stop()).build());
    }

    @Override
    public Receive createReceive() {
        return receiveBuilder()
                .match(Tcp.Connect.class, wanted -> getContext().actorOf(ConnectRace.props(names, wanted, getSender())))
                .matchAny(unknown -> PekkoHooks.missing(
                        "the TCP stage sends the dialer an unknown message, so outgoing connections may hang"))
                .build();
    }
}
