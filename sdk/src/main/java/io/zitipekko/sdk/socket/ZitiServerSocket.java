package io.zitipekko.sdk.socket;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketException;
import java.net.SocketOption;
import java.net.SocketTimeoutException;
import java.net.StandardSocketOptions;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** A server socket that hosts a service. Opens no port of this machine. */
final class ZitiServerSocket extends ServerSocket {
    private final String service;
    private final Arrivals arrivals;
    private final ChannelOptions options = new ChannelOptions();
    private volatile int timeout;

    ZitiServerSocket(String service, Arrivals arrivals) throws IOException {
        this.service = service;
        this.arrivals = arrivals;
    }

    @Override
    public void bind(@Nullable SocketAddress endpoint) throws IOException {
        bind(endpoint, 0);
    }

    /** Begins to host the service. The address has no meaning. Returns when the first router offers the service. */
    @Override
    public void bind(@Nullable SocketAddress endpoint, int backlog) throws IOException {
        demandOpen();
        if (endpoint != null && !(endpoint instanceof InetSocketAddress)) {
            throw new IllegalArgumentException("Unsupported address type");
        }
        if (!arrivals.reserve()) {
            throw new SocketException("Already bound");
        }
        arrivals.host();
    }

    @Override
    public Socket accept() throws IOException {
        CompletableFuture<Arrivals.Arrival> next = arrivals.next();
        try {
            Arrivals.Arrival arrival = awaited(next, timeout);
            return new ZitiSocket(arrival.end(), arrival.peer());
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IOException cause ? cause : new IOException(e.getCause());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            close();
            throw new SocketException("Closed by interrupt");
        }
    }

    private static Arrivals.Arrival awaited(CompletableFuture<Arrivals.Arrival> next, int limit)
            throws ExecutionException, InterruptedException {
        if (limit > 0) {
            try {
                return next.get(limit, TimeUnit.MILLISECONDS);
            } catch (TimeoutException _) {
                // A connection that arrives at this moment wins.
                next.completeExceptionally(new SocketTimeoutException("Accept timed out"));
            }
        }
        return next.get();
    }

    /** Stops hosting, or trying to. Accepted connections continue. */
    @Override
    public void close() throws IOException {
        arrivals.close();
        super.close();
    }

    /** Also true when the service is no longer hosted, for example after the log-out. */
    @Override
    public boolean isClosed() {
        return arrivals.isClosed();
    }

    @Override
    public boolean isBound() {
        return arrivals.isBound();
    }

    private void demandOpen() throws SocketException {
        if (isClosed()) {
            throw new SocketException("Socket is closed");
        }
    }

    @Override
    public void setSoTimeout(int millis) throws SocketException {
        demandOpen();
        if (millis < 0) {
            throw new IllegalArgumentException("timeout < 0");
        }
        timeout = millis;
    }

    @Override
    public int getSoTimeout() throws SocketException {
        demandOpen();
        return timeout;
    }

    @Override
    public @Nullable InetAddress getInetAddress() {
        return isBound() ? InetAddress.getLoopbackAddress() : null;
    }

    /** 0, because the service uses no port of this machine. */
    @Override
    public int getLocalPort() {
        return isBound() ? 0 : -1;
    }

    @Override
    public @Nullable SocketAddress getLocalSocketAddress() {
        return isBound() ? new InetSocketAddress(InetAddress.getLoopbackAddress(), 0) : null;
    }

    @Override
    public void setReuseAddress(boolean on) throws SocketException {
        demandOpen();
        options.set(StandardSocketOptions.SO_REUSEADDR, on);
    }

    @Override
    public boolean getReuseAddress() throws SocketException {
        demandOpen();
        return options.get(StandardSocketOptions.SO_REUSEADDR);
    }

    @Override
    public void setReceiveBufferSize(int size) throws SocketException {
        if (size <= 0) {
            throw new IllegalArgumentException("negative receive size");
        }
        demandOpen();
        options.set(StandardSocketOptions.SO_RCVBUF, size);
    }

    @Override
    public int getReceiveBufferSize() throws SocketException {
        demandOpen();
        return options.get(StandardSocketOptions.SO_RCVBUF);
    }

    @Override
    public <T> ServerSocket setOption(SocketOption<T> option, T value) throws IOException {
        demandOpen();
        options.set(option, value);
        return this;
    }

    @Override
    public <T> T getOption(SocketOption<T> option) throws IOException {
        demandOpen();
        return options.get(option);
    }

    @Override
    public Set<SocketOption<?>> supportedOptions() {
        return options.supported();
    }

    @Override
    public String toString() {
        return "ZitiServerSocket[" + service + "]";
    }
}
