package io.zitipekko.actors.router.control;

import io.zitipekko.transport.channel.Channel;
import io.zitipekko.transport.channel.ChannelDial;
import io.zitipekko.transport.channel.ChannelDialer;
import io.zitipekko.transport.channel.ChannelHandlerFactory;
import io.zitipekko.transport.tls.SameProcess;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.ClassicActorSystemProvider;

/** Opens control channels. */
@FunctionalInterface
public interface ControlDialer {
    /** Dials once, as {@link ChannelDialer} does. */
    CompletionStage<Channel> dial(ChannelDial dial, ChannelHandlerFactory factory);

    /** A TLS connection to the controller's address. The router of a server then exchanges its frames in memory. */
    static ControlDialer direct(ClassicActorSystemProvider system) {
        return (dial, factory) -> ChannelDialer.dial(
                system,
                dial,
                () -> SameProcess.dialing(
                        ChannelDialer.tls(system, dial).open(),
                        () -> dial.identity().get().clientChain().getFirst()),
                factory);
    }
}
