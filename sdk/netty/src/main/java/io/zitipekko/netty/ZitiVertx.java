package io.zitipekko.netty;

import io.netty.channel.Channel;
import io.netty.channel.ChannelFactory;
import io.netty.channel.ServerChannel;
import io.vertx.core.impl.transports.NioTransport;
import io.vertx.core.net.AddressResolver;
import io.vertx.core.net.SocketAddress;
import io.vertx.core.net.impl.SocketAddressImpl;
import io.vertx.core.transport.Transport;
import io.zitipekko.sdk.host.Caller;
import io.zitipekko.sdk.socket.ZitiSockets;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Vert.x over services. Vert.x has one transport for each instance, so an application that also uses plain TCP needs a second one. */
public final class ZitiVertx {
    private ZitiVertx() {}

    /** For {@code Vertx.builder().withTransport}. All TCP clients of that instance dial services, and all its servers host one. */
    public static Transport transport(ZitiSockets ziti) {
        return new ServiceTransport(ziti);
    }

    /** For {@code httpClientBuilder().withAddressResolver}. Without it, that client would look a service's name up in DNS. */
    public static AddressResolver<SocketAddress> resolver() {
        return AddressResolver.mappingResolver(List::of);
    }

    /** For a server's {@code listen}, which then hosts this service. */
    public static SocketAddress address(String service) {
        return SocketAddress.inetSocketAddress(ZitiNetty.address(service));
    }

    /** Like {@link Caller#of}, for the remote address of a request or a socket. */
    public static Optional<Caller> caller(SocketAddress remoteAddress) {
        return remoteAddress instanceof Remote remote ? Caller.of(remote.original) : Optional.empty();
    }

    private static final class Remote extends SocketAddressImpl {
        private final InetSocketAddress original;

        Remote(InetSocketAddress original) {
            super(original);
            this.original = original;
        }
    }

    private static final class ServiceTransport extends NioTransport implements Transport {
        private final ZitiSockets ziti;

        ServiceTransport(ZitiSockets ziti) {
            this.ziti = ziti;
        }

        @Override
        public ChannelFactory<? extends Channel> channelFactory(boolean domainSocket) {
            return domainSocket ? super.channelFactory(true) : ZitiNetty.channels(ziti);
        }

        @Override
        public ChannelFactory<? extends ServerChannel> serverChannelFactory(boolean domainSocket) {
            return domainSocket ? super.serverChannelFactory(true) : ZitiNetty.serverChannels(ziti);
        }

        @Override
        public java.net.SocketAddress convert(SocketAddress address) {
            return address.isInetSocket() ? ZitiNetty.address(address.host(), address.port()) : super.convert(address);
        }

        @Override
        public SocketAddress convert(java.net.SocketAddress address) {
            return address instanceof InetSocketAddress inet ? new Remote(inet) : super.convert(address);
        }

        @Override
        public String name() {
            return "ziti";
        }

        @Override
        public boolean available() {
            return true;
        }

        @Override
        public @Nullable Throwable unavailabilityCause() {
            return null;
        }

        @Override
        public io.vertx.core.spi.transport.Transport implementation() {
            return this;
        }
    }
}
