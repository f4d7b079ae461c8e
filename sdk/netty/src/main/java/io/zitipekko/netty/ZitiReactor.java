package io.zitipekko.netty;

import io.netty.channel.Channel;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.socket.ServerSocketChannel;
import io.netty.channel.socket.SocketChannel;
import io.netty.resolver.NoopAddressResolverGroup;
import io.zitipekko.sdk.host.BindOptions;
import io.zitipekko.sdk.socket.ZitiSockets;
import reactor.netty.http.HttpResources;
import reactor.netty.http.client.HttpClient;
import reactor.netty.http.server.HttpServer;
import reactor.netty.resources.LoopResources;

/** Reactor Netty over services, on its usual event loops. */
public final class ZitiReactor {
    private ZitiReactor() {}

    /** A client for the addresses of {@link ZitiSockets#socketFactory()}. Spring's {@code ReactorClientHttpConnector} takes it. */
    public static HttpClient client(ZitiSockets ziti) {
        return HttpClient.create()
                .resolver(NoopAddressResolverGroup.INSTANCE)
                .runOn(new Loops(ziti, BindOptions.DEFAULTS));
    }

    /** Makes the server host this service instead of a port. */
    public static HttpServer host(HttpServer server, ZitiSockets ziti, String service, BindOptions options) {
        return server.runOn(new Loops(ziti, options)).bindAddress(() -> ZitiNetty.address(service));
    }

    /** Reactor Netty asks its loops for channels. It also keeps a connection pool for each, so equal ones must share a login. */
    private record Loops(ZitiSockets ziti, BindOptions options) implements LoopResources {
        @Override
        public <C extends Channel> C onChannel(Class<C> type, EventLoopGroup group) {
            if (type == SocketChannel.class) {
                return type.cast(ZitiNetty.channels(ziti).newChannel());
            }
            if (type == ServerSocketChannel.class) {
                return type.cast(ZitiNetty.serverChannels(ziti, options).newChannel());
            }
            throw new IllegalArgumentException(
                    "a service has no " + type.getSimpleName() + " (expected: HTTP/1.1 or HTTP/2)");
        }

        @Override
        public EventLoopGroup onServer(boolean useNative) {
            return HttpResources.get().onServer(useNative);
        }

        @Override
        public EventLoopGroup onServerSelect(boolean useNative) {
            return HttpResources.get().onServerSelect(useNative);
        }

        @Override
        public EventLoopGroup onClient(boolean useNative) {
            return HttpResources.get().onClient(useNative);
        }
    }
}
