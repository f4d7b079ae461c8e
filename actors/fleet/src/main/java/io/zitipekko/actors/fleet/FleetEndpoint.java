package io.zitipekko.actors.fleet;

import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.internal.receptionist.DefaultServiceKey;
import org.apache.pekko.actor.typed.receptionist.ServiceKey;
import org.apache.pekko.stream.SinkRef;
import org.apache.pekko.stream.SourceRef;
import org.apache.pekko.util.ByteString;

/** The messages at a controller's door. Routers find the doors of all controllers by {@link #KEY}. */
public final class FleetEndpoint {
    /** Members compare both texts. {@code ServiceKey.create} would take the second one from the name of the class. */
    public static final ServiceKey<Command> KEY =
            new DefaultServiceKey<>("ziti-fleet-door", "io.zitipekko.actors.fleet.FleetDoor$Command");

    private FleetEndpoint() {}

    /** Messages to a door. */
    public sealed interface Command extends FleetMessage {}

    /** A router asks whose door this is, and whether it may enter. */
    public record Knock(ActorRef<Answer> replyTo) implements Command {}

    /**
     * A router opens a control channel. Inside the two streams is TLS, by which both sides prove their keys.
     *
     * @param from address of the router, for people
     * @param sent the bytes that the router sends
     * @param received takes the bytes for the router
     */
    public record Enter(String from, SourceRef<ByteString> sent, SinkRef<ByteString> received) implements Command {}

    /**
     * The answer to a {@link Knock}.
     *
     * @param controller node id of the controller
     * @param open whether the router may enter now
     * @param refusal reason why there is no place for it; empty if it may enter now or soon
     */
    public record Answer(String controller, boolean open, String refusal) implements FleetMessage {}
}
