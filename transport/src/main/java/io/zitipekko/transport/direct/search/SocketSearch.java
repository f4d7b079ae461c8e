package io.zitipekko.transport.direct.search;

import io.zitipekko.transport.address.TransportAddress;
import io.zitipekko.transport.channel.Channel;
import io.zitipekko.transport.channel.ChannelHandlerFactory;
import io.zitipekko.transport.direct.PathSearch;
import io.zitipekko.transport.identity.Identity;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.actor.ActorSystem;

/** Finds direct paths over TCP: on attached networks, by IPv6, and through NATs. */
public final class SocketSearch implements PathSearch {
    /** How a channel to a router was dialed. */
    public record Router(TransportAddress address, Identity identity) {}

    private final ActorSystem system;
    private final Function<Channel, Optional<Router>> routers;

    /** @param routers empty for a channel that has closed */
    public SocketSearch(ActorSystem system, Function<Channel, Optional<Router>> routers) {
        this.system = system;
        this.routers = routers;
    }

    @Override
    public CompletionStage<Channel> search(boolean dialer, Notes notes, ChannelHandlerFactory handler) {
        return routers.apply(notes.router())
                .map(router -> new Attempt(system, dialer, notes, router, handler).start())
                .orElseGet(
                        () -> CompletableFuture.failedStage(new IOException("the channel to the router has closed")));
    }
}
