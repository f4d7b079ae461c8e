package io.zitipekko.transport.tls;

import io.zitipekko.transport.retry.LogOnce;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import org.apache.pekko.actor.ActorCell$;
import org.apache.pekko.actor.ActorContext;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.stream.impl.FanIn;
import org.apache.pekko.stream.impl.io.TLSActor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import scala.jdk.javaapi.CollectionConverters;

/**
 * Ends a connection of a cluster port or fleet port whose TLS handshake does not finish. A stranger could otherwise hold all places of {@link UnprovedPeers}. A machine may accept a connection for a
 * process that hangs, and then lose its power. This side waits and sends nothing, so TCP never notices. Pekko would keep
 * that connection for ever, and open no other one.
 *
 * <p>Pekko has neither a time limit nor a public way to such a connection. But its actor for TLS makes the engine in its
 * constructor, and can be found at that moment.
 */
public final class HandshakeLimit {
    public static final Duration DEFAULT = Duration.ofSeconds(20);

    private static final Logger LOG = LoggerFactory.getLogger(HandshakeLimit.class);

    private final Duration limit;
    private final LogOnce missing = new LogOnce();

    public HandshakeLimit(Duration limit) {
        this.limit = limit;
    }

    /**
     * Call it while Pekko asks for the connection's engine. Logs a warning if it finds no TLS actor.
     *
     * @param unfinished whether the handshake is still under way; any thread calls it
     */
    public void start(BooleanSupplier unfinished) {
        CollectionConverters.asJava(ActorCell$.MODULE$.contextStack().get()).stream()
                .filter(Objects::nonNull)
                .filter(actor -> actor.props().actorClass() == TLSActor.class)
                .findFirst()
                .ifPresentOrElse(
                        actor -> start(actor, unfinished),
                        () -> missing.log(
                                LOG::warn,
                                "Pekko's TLS actor not found: handshakes with other members have no"
                                        + " timeout, so a hung one can block a connection until restart."
                                        + " Please report this bug"));
    }

    private void start(ActorContext actor, BooleanSupplier unfinished) {
        ActorRef connection = actor.self();
        Runnable check = () -> {
            if (unfinished.getAsBoolean()) {
                // As if the socket had failed. If the actor only stopped, its stream would not notice.
                connection.tell(
                        new FanIn.OnError(
                                TLSActor.TransportIn(),
                                new TimeoutException("no TLS handshake within " + limit.toSeconds() + " s")),
                        ActorRef.noSender());
            }
        };
        actor.system().scheduler().scheduleOnce(limit, check, actor.system().dispatcher());
    }
}
