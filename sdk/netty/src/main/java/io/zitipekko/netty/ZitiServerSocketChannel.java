package io.zitipekko.netty;

import io.netty.channel.AbstractServerChannel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.EventLoop;
import io.netty.channel.socket.DefaultServerSocketChannelConfig;
import io.netty.channel.socket.ServerSocketChannel;
import io.netty.channel.socket.ServerSocketChannelConfig;
import io.zitipekko.sdk.ZitiException;
import io.zitipekko.sdk.host.BindOptions;
import io.zitipekko.sdk.socket.NonBlockingServerSocket;
import io.zitipekko.sdk.socket.NonBlockingSocket;
import io.zitipekko.sdk.socket.ZitiSockets;
import io.zitipekko.transport.text.Explanation;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.channels.AlreadyBoundException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.UnsupportedAddressTypeException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Hosts the service that the address of its bind names. It closes when the service is no longer hosted. The event loop owns its state. */
final class ZitiServerSocketChannel extends AbstractServerChannel implements ServerSocketChannel {
    private static final Logger LOG = LoggerFactory.getLogger(ZitiServerSocketChannel.class);

    /** Frameworks log and compare it, and a service has no port. */
    private static final InetSocketAddress NO_PORT = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);

    private final ZitiSockets ziti;
    private final BindOptions options;
    private final ServerSocketChannelConfig config;
    private final LoopBinding loop = new LoopBinding(this);

    private volatile boolean open = true;
    private volatile boolean bound;
    private @Nullable NonBlockingServerSocket server;
    private boolean accepting;

    ZitiServerSocketChannel(ZitiSockets ziti, BindOptions options) throws IOException {
        this.ziti = ziti;
        this.options = options;
        // This socket is never bound, and only keeps the options.
        this.config = new DefaultServerSocketChannelConfig(
                this, ziti.serverSocketFactory("").createServerSocket()) {
            @Override
            public <T> boolean setOption(ChannelOption<T> option, T value) {
                super.setOption(option, value);
                return true;
            }
        };
        pipeline().addFirst(new HostBeforeBind());
    }

    /** Netty's own step of binding cannot wait for a router without blocking the event loop. */
    private final class HostBeforeBind extends ChannelOutboundHandlerAdapter {
        @Override
        public void bind(ChannelHandlerContext context, SocketAddress local, ChannelPromise promise)
                throws IOException {
            if (!open) {
                throw new ClosedChannelException();
            }
            if (server != null) {
                throw new AlreadyBoundException();
            }
            if (!(local instanceof InetSocketAddress address)) {
                throw new UnsupportedAddressTypeException();
            }
            String service = address.getHostString();
            server = new NonBlockingServerSocket(ziti, service, options);
            if (options.keepsTrying()) {
                server.bind().whenComplete((_, failure) -> loop.execute(() -> closeAfter(failure)));
                var _ = context.bind(local, promise);
                return;
            }
            server.bind()
                    .whenComplete((_, failure) -> loop.execute(() -> {
                        if (failure == null) {
                            var _ = context.bind(local, promise);
                        } else {
                            promise.tryFailure(ZitiException.unwrapped(failure));
                            unsafe().close(unsafe().voidPromise());
                        }
                    }));
        }
    }

    private void closeAfter(@Nullable Throwable failure) {
        if (failure != null && open) {
            LOG.error("a server channel has closed: {}", Explanation.of(failure));
            unsafe().close(unsafe().voidPromise());
        }
    }

    @Override
    protected void doBind(SocketAddress local) {
        bound = true;
    }

    @Override
    protected void doBeginRead() {
        if (accepting || server == null || !isActive()) {
            return;
        }
        accepting = true;
        server.accept().whenComplete((socket, failure) -> {
            if (failure != null) {
                loop.execute(() -> closeAfter(failure));
            } else if (!loop.execute(() -> onAccepted(socket))) {
                socket.close();
            }
        });
    }

    private void onAccepted(NonBlockingSocket socket) {
        accepting = false;
        if (open) {
            pipeline().fireChannelRead(new ZitiSocketChannel(this, socket)).fireChannelReadComplete();
        } else {
            socket.close();
        }
    }

    @Override
    protected void doRegister(ChannelPromise promise) {
        loop.register();
        promise.setSuccess();
    }

    @Override
    protected void doDeregister() {
        loop.deregister();
    }

    @Override
    protected void doClose() {
        open = false;
        if (server != null) {
            server.close();
        }
    }

    @Override
    public boolean isOpen() {
        return open;
    }

    @Override
    public boolean isActive() {
        return open && bound;
    }

    @Override
    protected boolean isCompatible(EventLoop any) {
        return true;
    }

    @Override
    public ServerSocketChannelConfig config() {
        return config;
    }

    @Override
    public InetSocketAddress localAddress() {
        return (InetSocketAddress) super.localAddress();
    }

    @Override
    public @Nullable InetSocketAddress remoteAddress() {
        return null;
    }

    @Override
    protected @Nullable SocketAddress localAddress0() {
        return bound ? NO_PORT : null;
    }
}
