package io.zitipekko.actors.router.control;

import io.zitipekko.actors.router.ControllerId;
import io.zitipekko.transport.channel.Channel;
import io.zitipekko.transport.channel.ChannelDial;
import io.zitipekko.transport.channel.ChannelDialer;
import io.zitipekko.transport.channel.ChannelHandlerFactory;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.ClassicActorSystemProvider;

/** The way in which control channels are opened. */
@FunctionalInterface
public interface ControlDialer {
    /**
     * Dials once, as {@link ChannelDialer} does.
     *
     * @param known the controller that was last found at this address
     */
    CompletionStage<Channel> dial(Optional<ControllerId> known, ChannelDial dial, ChannelHandlerFactory factory);

    /** A TLS connection to the controller's address. */
    static ControlDialer direct(ClassicActorSystemProvider system) {
        return (known, dial, factory) -> ChannelDialer.dial(system, dial, factory);
    }
}
