package io.zitipekko.sdk.socket;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.SocketException;
import java.net.SocketOption;
import java.nio.channels.AcceptPendingException;
import java.nio.channels.AlreadyBoundException;
import java.nio.channels.AsynchronousCloseException;
import java.nio.channels.AsynchronousServerSocketChannel;
import java.nio.channels.AsynchronousSocketChannel;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.CompletionHandler;
import java.nio.channels.NotYetBoundException;
import java.nio.channels.UnsupportedAddressTypeException;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** A server channel that hosts a service. Opens no port of this machine. */
final class ZitiServerChannel extends AsynchronousServerSocketChannel {
    private final String service;
    private final Arrivals arrivals;
    private final ChannelOptions options = new ChannelOptions();
    private final AtomicBoolean accepting = new AtomicBoolean();

    ZitiServerChannel(String service, Arrivals arrivals) {
        // These channels do not come from a provider of the JDK.
        super(null);
        this.service = service;
        this.arrivals = arrivals;
    }

    /** Begins to host the service. The address has no meaning. Returns when the first router offers the service. */
    @Override
    public AsynchronousServerSocketChannel bind(@Nullable SocketAddress local, int backlog) throws IOException {
        demandOpen();
        if (local != null && !(local instanceof InetSocketAddress)) {
            throw new UnsupportedAddressTypeException();
        }
        if (!arrivals.reserve()) {
            throw new AlreadyBoundException();
        }
        try {
            arrivals.host();
        } catch (SocketException e) {
            throw e instanceof BindException || isOpen() ? e : new AsynchronousCloseException();
        }
        return this;
    }

    @Override
    public <A> void accept(@Nullable A attachment, CompletionHandler<AsynchronousSocketChannel, ? super A> handler) {
        Handlers.tell(this::accepted, attachment, handler);
    }

    @Override
    public Future<AsynchronousSocketChannel> accept() {
        return accepted();
    }

    private CompletableFuture<AsynchronousSocketChannel> accepted() {
        if (arrivals.wasClosed()) {
            return CompletableFuture.failedFuture(new ClosedChannelException());
        }
        if (!arrivals.isBound()) {
            throw new NotYetBoundException();
        }
        if (!accepting.compareAndSet(false, true)) {
            throw new AcceptPendingException();
        }
        CompletableFuture<AsynchronousSocketChannel> accepted = new CompletableFuture<>();
        CompletableFuture<Arrivals.Arrival> next = arrivals.next();
        Handlers.atEnd(next, (arrival, failure) -> {
            accepting.set(false);
            if (failure != null) {
                accepted.completeExceptionally(arrivals.wasClosed() ? new AsynchronousCloseException() : failure);
            } else if (!accepted.complete(new ZitiChannel(arrival.end(), arrival.peer()))) {
                arrival.end().close();
            }
        });
        Handlers.atEnd(accepted, (_, _) -> {
            if (accepted.isCancelled()) {
                next.cancel(false);
            }
        });
        return accepted;
    }

    /** Stops hosting, or trying to. Accepted connections continue. */
    @Override
    public void close() {
        arrivals.close();
    }

    /** False after {@link #close}, and when the service is no longer hosted, for example after the log-out. */
    @Override
    public boolean isOpen() {
        return !arrivals.isClosed();
    }

    private void demandOpen() throws ClosedChannelException {
        if (!isOpen()) {
            throw new ClosedChannelException();
        }
    }

    /** Loopback and port 0, because the service uses no port of this machine. */
    @Override
    public @Nullable SocketAddress getLocalAddress() throws IOException {
        demandOpen();
        return arrivals.isBound() ? new InetSocketAddress(InetAddress.getLoopbackAddress(), 0) : null;
    }

    @Override
    public <T> AsynchronousServerSocketChannel setOption(SocketOption<T> name, T value) throws IOException {
        demandOpen();
        options.set(name, value);
        return this;
    }

    @Override
    public <T> T getOption(SocketOption<T> name) throws IOException {
        demandOpen();
        return options.get(name);
    }

    @Override
    public Set<SocketOption<?>> supportedOptions() {
        return options.supported();
    }

    @Override
    public String toString() {
        return "ZitiServerChannel[" + service + "]";
    }
}
