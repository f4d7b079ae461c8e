package io.zitipekko.netty;

import io.netty.channel.ChannelException;
import io.netty.channel.ChannelFactory;
import io.netty.channel.socket.ServerSocketChannel;
import io.netty.channel.socket.SocketChannel;
import io.zitipekko.sdk.host.BindOptions;
import io.zitipekko.sdk.socket.NonBlockingSocket;
import io.zitipekko.sdk.socket.OverlayAddress;
import io.zitipekko.sdk.socket.ZitiSockets;
import java.io.IOException;
import java.net.InetSocketAddress;

/**
 * Channel factories for Netty's bootstraps. The channels run on any event loop, need no thread of their own, and never use the network of
 * this machine. {@link io.zitipekko.sdk.host.Caller#of} takes the remote address of an accepted channel.
 */
public final class ZitiNetty {
    private ZitiNetty() {}

    /** Channels that dial as the sockets of {@link ZitiSockets#socketFactory()} do. Connect them to an {@link #address}. */
    public static ChannelFactory<SocketChannel> channels(ZitiSockets ziti) {
        return () -> {
            try {
                return new ZitiSocketChannel(null, NonBlockingSocket.of(ziti));
            } catch (IOException e) {
                throw new ChannelException(e);
            }
        };
    }

    /** Server channels that host the service which their {@link #address} names. Its port has no meaning. */
    public static ChannelFactory<ServerSocketChannel> serverChannels(ZitiSockets ziti) {
        return serverChannels(ziti, BindOptions.DEFAULTS);
    }

    /** Like {@link #serverChannels(ZitiSockets)}, with these options. */
    public static ChannelFactory<ServerSocketChannel> serverChannels(ZitiSockets ziti, BindOptions options) {
        return () -> {
            try {
                return new ZitiServerSocketChannel(ziti, options);
            } catch (IOException e) {
                throw new ChannelException(e);
            }
        };
    }

    /** The address of a service by its name. It counts as resolved, so Netty asks no name server. */
    public static InetSocketAddress address(String service) {
        return address(service, 0);
    }

    /** Like {@link #address(String)}, for an address that a service intercepts. */
    public static InetSocketAddress address(String host, int port) {
        return new InetSocketAddress(OverlayAddress.of(host), port);
    }
}
