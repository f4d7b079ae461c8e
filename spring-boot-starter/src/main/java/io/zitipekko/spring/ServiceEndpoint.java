package io.zitipekko.spring;

import io.zitipekko.sdk.host.BindOptions;
import io.zitipekko.sdk.socket.ZitiSockets;
import io.zitipekko.transport.text.Cause;
import io.zitipekko.transport.text.Explanation;
import jakarta.servlet.ServletConnection;
import java.io.IOException;
import java.net.SocketAddress;
import java.nio.channels.AsynchronousServerSocketChannel;
import java.nio.channels.AsynchronousSocketChannel;
import java.nio.channels.NetworkChannel;
import java.util.List;
import java.util.concurrent.ExecutionException;
import org.apache.tomcat.util.net.Acceptor;
import org.apache.tomcat.util.net.Nio2Channel;
import org.apache.tomcat.util.net.Nio2Endpoint;
import org.apache.tomcat.util.net.SocketBufferHandler;
import org.apache.tomcat.util.net.SocketEvent;
import org.apache.tomcat.util.net.SocketWrapperBase;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tomcat's asynchronous endpoint with the server channel of a service. One thread accepts connections. Tomcat's
 * executor runs the requests, as for other endpoints.
 */
final class ServiceEndpoint extends Nio2Endpoint {
    private static final Logger LOG = LoggerFactory.getLogger(ServiceEndpoint.class);

    private volatile @Nullable ZitiSockets sockets;
    private volatile String service = "";
    private volatile boolean keepsTrying;
    private volatile @Nullable AsynchronousServerSocketChannel server;

    void host(ZitiSockets newSockets, String newService, boolean newKeepsTrying) {
        keepsTrying = newKeepsTrying;
        sockets = newSockets;
        service = newService;
    }

    @Override
    public void bind() throws Exception {
        ZitiSockets used = sockets;
        if (used == null) {
            throw new IllegalStateException("this endpoint has no service (expected: ziti.id and ziti.service-name)");
        }
        if (getExecutor() == null) {
            createExecutor();
        }
        AsynchronousServerSocketChannel opened =
                used.openServerChannel(service, BindOptions.DEFAULTS.withKeepsTrying(keepsTrying));
        server = opened;
        if (!keepsTrying) {
            bind(opened);
        }
        initialiseSsl();
    }

    private void bind(AsynchronousServerSocketChannel opened) throws IOException {
        try {
            opened.bind(null);
        } catch (IOException e) {
            if (opened == server) { // Spring's own message only names a port.
                LOG.error("The web server cannot host the service: {}", Cause.text(e));
            }
            throw e;
        }
        LOG.info("The web server hosts service '{}' and opens no port", service);
    }

    @Override
    protected @Nullable NetworkChannel getServerSocket() {
        return server;
    }

    /** Accepts until the server channel is closed or the service is no longer hosted. So it needs no other signal to stop, and Tomcat need not wait for it. */
    private final class ChannelAcceptor extends Acceptor<AsynchronousSocketChannel> {
        ChannelAcceptor() {
            super(ServiceEndpoint.this);
        }

        @Override
        public void run() {
            accept();
        }

        @Override
        public void stopMillis(int patience) {}
    }

    @Override
    protected void startAcceptorThread() {
        acceptor = new ChannelAcceptor();
        Thread thread = new Thread(acceptor, getName() + "-Acceptor");
        thread.setDaemon(getDaemon());
        thread.start();
    }

    private void accept() {
        AsynchronousServerSocketChannel open = server;
        try {
            if (open != null && open.getLocalAddress() == null) {
                bind(open);
            }
        } catch (IOException stoppedOrLogged) {
            return;
        }
        while (open != null && open == server) {
            try {
                countUpOrAwaitConnection();
                AsynchronousSocketChannel socket = open.accept().get();
                if (isPaused()) {
                    destroySocket(socket);
                } else if (!serve(socket)) {
                    closeSocket(socket);
                }
            } catch (ExecutionException e) {
                countDownConnection();
                if (open == server) {
                    LOG.error("Service '{}' is no longer hosted: {}", service, Explanation.of(e));
                }
                return;
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
                return;
            }
        }
    }

    /** As {@link #setSocketOptions}, but with a wrapper that tells requests their caller. */
    private boolean serve(AsynchronousSocketChannel socket) {
        Nio2Channel channel = createChannel(new SocketBufferHandler(
                socketProperties.getAppReadBufSize(),
                socketProperties.getAppWriteBufSize(),
                socketProperties.getDirectBuffer()));
        SocketWrapperBase<Nio2Channel> wrapper;
        try {
            SocketAddress remote = socket.getRemoteAddress();
            wrapper = new Nio2SocketWrapper(channel, this) {
                @Override
                public ServletConnection getServletConnection(String protocol, String protocolConnectionId) {
                    return new CallerConnection(super.getServletConnection(protocol, protocolConnectionId), remote);
                }
            };
            channel.reset(socket, wrapper);
        } catch (IOException e) {
            LOG.debug("a connection has closed before its first request", e);
            destroySocket(socket);
            return true;
        }
        connections.put(socket, wrapper);
        wrapper.setReadTimeout(getConnectionTimeout());
        wrapper.setWriteTimeout(getConnectionTimeout());
        wrapper.setKeepAliveLeft(getMaxKeepAliveRequests());
        return processSocket(wrapper, SocketEvent.OPEN_READ, true);
    }

    @Override
    public void resume() {
        if (running) {
            paused = false;
        }
    }

    /** The channel's own threads only move bytes. */
    @Override
    public boolean processSocket(SocketWrapperBase<Nio2Channel> socket, SocketEvent event, boolean dispatch) {
        return super.processSocket(socket, event, true);
    }

    @Override
    public void stopInternal() {
        super.stopInternal();
        List.copyOf(getConnections()).forEach(SocketWrapperBase::close);
    }

    /** Tomcat would connect to the server channel to wake its acceptor. A close of the channel does the same here. */
    @Override
    protected void unlockAccept() {}

    @Override
    protected void doCloseServerSocket() throws IOException {
        AsynchronousServerSocketChannel open = server;
        server = null;
        if (open != null) {
            open.close();
        }
    }
}
