package io.zitipekko.actors.controller.raft.artery;

import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import org.apache.pekko.actor.ActorCell$;
import org.apache.pekko.actor.ActorContext;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.stream.impl.FanIn;
import org.apache.pekko.stream.impl.io.TLSActor;
import scala.jdk.javaapi.CollectionConverters;

/**
 * Ends a connection to another controller whose TLS handshake gets no answer. A machine may accept a connection for a
 * process that hangs, and then lose its power. This side waits and sends nothing, so TCP never notices. Pekko would keep
 * that connection for ever, and open no other one.
 *
 * <p>Pekko has neither a time limit nor a public way to such a connection. But its actor for TLS makes the engine in its
 * constructor, and can be found at that moment.
 */
final class HandshakeLimit {
    private static final Duration LIMIT = Duration.ofSeconds(20);

    private HandshakeLimit() {}

    /**
     * Call it while Pekko asks for the connection's engine. Does nothing for other callers.
     *
     * @param unfinished whether the handshake is still under way; any thread calls it
     */
    static void start(BooleanSupplier unfinished) {
        CollectionConverters.asJava(ActorCell$.MODULE$.contextStack().get()).stream()
                .filter(Objects::nonNull)
                .filter(actor -> actor.props().actorClass() == TLSActor.class)
                .findFirst()
                .ifPresent(actor -> start(actor, unfinished));
    }

    private static void start(ActorContext actor, BooleanSupplier unfinished) {
        ActorRef connection = actor.self();
        Runnable look = () -> {
            if (unfinished.getAsBoolean()) {
                // As if the socket had failed. If the actor only stopped, its stream would not notice.
                connection.tell(
                        new FanIn.OnError(
                                TLSActor.TransportIn(),
                                new TimeoutException("no TLS handshake within " + LIMIT.toSeconds() + " s")),
                        ActorRef.noSender());
            }
        };
        actor.system().scheduler().scheduleOnce(LIMIT, look, actor.system().dispatcher());
    }
}
