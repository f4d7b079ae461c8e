package io.zitipekko.sdk.socket;

import io.zitipekko.transport.text.Cause;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketException;
import java.net.SocketImpl;
import java.net.SocketOption;
import java.net.SocketTimeoutException;
import java.net.StandardSocketOptions;
import java.nio.channels.SocketChannel;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * A socket whose connection goes through the overlay network. Of the options of TCP, only SO_LINGER has an effect. It never uses the network
 * of the machine itself: an address that no service intercepts is refused.
 */
class ZitiSocket extends Socket {
    /** Dials for a socket. */
    interface Dial {
        /**
         * Begins to dial. Does not wait.
         *
         * @param end end of the connection; closing it gives the dial up
         * @param timeoutMillis 0 for the default
         * @return completes when the host has accepted; fails with {@link IOException} when no service has this address
         */
        CompletionStage<?> to(InetSocketAddress address, BlockingEnd end, int timeoutMillis);
    }

    private final BlockingEnd end;
    private final Dial dial;
    private final CompletableFuture<Void> closing = new CompletableFuture<>();
    private volatile @Nullable InetSocketAddress remote;
    private final ChannelOptions options = ChannelOptions.ofSocket();
    private volatile boolean urgentInline;
    private volatile boolean connected;
    private volatile boolean bound;
    private volatile boolean inputShut;
    private volatile boolean outputShut;
    private volatile int timeout;

    /** A socket that dials with {@link #connect}. */
    ZitiSocket(Dial dial) throws SocketException {
        super((SocketImpl) null);
        this.dial = dial;
        this.end = new BlockingEnd();
    }

    /** A socket for a connection that is established already. */
    ZitiSocket(BlockingEnd end, InetSocketAddress peer) throws SocketException {
        super((SocketImpl) null);
        this.dial = (_, _, _) -> CompletableFuture.failedStage(new SocketException("already connected"));
        this.end = end;
        this.remote = OverlayAddress.resolved(peer);
        this.connected = true;
    }

    @Override
    public void connect(SocketAddress endpoint) throws IOException {
        connect(endpoint, 0);
    }

    @Override
    public void connect(SocketAddress endpoint, int timeoutMillis) throws IOException {
        if (timeoutMillis < 0) {
            throw new IllegalArgumentException("connect: timeout can't be negative");
        }
        if (!(endpoint instanceof InetSocketAddress address)) {
            throw new IllegalArgumentException("unsupported address type: " + endpoint);
        }
        demandOpen();
        if (connected) {
            throw new SocketException("already connected");
        }
        CompletableFuture<?> dialed =
                dial(address, timeoutMillis).toCompletableFuture().thenApply(_ -> null);
        try {
            SocketWait.await(CompletableFuture.anyOf(dialed, closing), timeoutMillis);
        } catch (TimeoutException _) {
            close();
            throw new SocketTimeoutException("connect to " + address.getHostString() + ":" + address.getPort()
                    + " timed out after " + timeoutMillis + " ms");
        } catch (ExecutionException e) {
            close();
            throw failed(e.getCause());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            close();
            throw new SocketException("Closed by interrupt");
        }
        demandOpen();
        onConnected(address);
    }

    final CompletionStage<?> dial(InetSocketAddress address, int timeoutMillis) {
        return dial.to(address, end, timeoutMillis);
    }

    final void onConnected(InetSocketAddress address) {
        remote = OverlayAddress.resolved(address);
        connected = true;
    }

    final BlockingEnd end() {
        return end;
    }

    /** The exception of {@code java.net} for a dial that failed for this reason. */
    static IOException failed(@Nullable Throwable cause) {
        if (cause instanceof IOException known) {
            return known;
        }
        Throwable last = cause;
        while (last != null && !(last instanceof TimeoutException)) {
            last = last.getCause();
        }
        String text = cause == null ? "the dial failed" : Cause.text(cause);
        IOException failure = last == null ? new ConnectException(text) : new SocketTimeoutException(text);
        failure.initCause(cause);
        return failure;
    }

    private void demandOpen() throws SocketException {
        if (wasClosed()) {
            throw new SocketException("Socket is closed");
        }
    }

    private void demandConnected() throws SocketException {
        demandOpen();
        if (!connected) {
            throw new SocketException("Socket is not connected");
        }
    }

    @Override
    public InputStream getInputStream() throws IOException {
        demandConnected();
        if (inputShut) {
            throw new SocketException("Socket input is shutdown");
        }
        return new InputStream() {
            @Override
            public int read() throws IOException {
                byte[] one = new byte[1];
                return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
            }

            @Override
            public int read(byte[] bytes, int offset, int length) throws IOException {
                Objects.checkFromIndexSize(offset, length, bytes.length);
                return end.read(bytes, offset, length, timeout);
            }

            @Override
            public int available() throws IOException {
                return end.available();
            }

            @Override
            public void close() {
                ZitiSocket.this.close();
            }
        };
    }

    @Override
    public OutputStream getOutputStream() throws IOException {
        demandConnected();
        if (outputShut) {
            throw new SocketException("Socket output is shutdown");
        }
        return new OutputStream() {
            @Override
            public void write(int one) throws IOException {
                write(new byte[] {(byte) one}, 0, 1);
            }

            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                Objects.checkFromIndexSize(offset, length, bytes.length);
                end.write(bytes, offset, length);
            }

            @Override
            public void close() {
                ZitiSocket.this.close();
            }
        };
    }

    @Override
    public void shutdownInput() throws IOException {
        demandConnected();
        if (inputShut) {
            throw new SocketException("Socket input is already shutdown");
        }
        inputShut = true;
        end.shutdownInput();
    }

    @Override
    public void shutdownOutput() throws IOException {
        demandConnected();
        if (outputShut) {
            throw new SocketException("Socket output is already shutdown");
        }
        outputShut = true;
        end.shutdownOutput();
    }

    @Override
    public void close() {
        closeWithoutWaiting();
        int linger = linger();
        if (linger > 0) {
            end.stopped()
                    .toCompletableFuture()
                    .copy()
                    .completeOnTimeout(null, linger, TimeUnit.SECONDS)
                    .join();
        }
    }

    final void closeWithoutWaiting() {
        closing.completeExceptionally(new SocketException("Socket closed"));
        if (linger() == 0) {
            end.abort();
        } else {
            end.close();
        }
    }

    private int linger() {
        return connected ? options.get(StandardSocketOptions.SO_LINGER) : -1;
    }

    /** Also true after an interrupt that closed the socket, and after the log-out. */
    @Override
    public boolean isClosed() {
        return wasClosed();
    }

    private boolean wasClosed() {
        return closing.isDone() || end.isClosed();
    }

    /** Whether the peer answers nothing more. */
    final boolean isSpent() {
        return end.isSpent();
    }

    @Override
    public boolean isConnected() {
        return connected;
    }

    @Override
    public boolean isBound() {
        return connected || bound;
    }

    @Override
    public boolean isInputShutdown() {
        return inputShut;
    }

    @Override
    public boolean isOutputShutdown() {
        return outputShut;
    }

    // ---- addresses

    /** Has no effect, because the connection uses no port of this machine. */
    @Override
    public void bind(@Nullable SocketAddress local) throws IOException {
        demandOpen();
        if (isBound()) {
            throw new SocketException("Already bound");
        }
        if (local != null && !(local instanceof InetSocketAddress)) {
            throw new IllegalArgumentException("Unsupported address type");
        }
        bound = true;
    }

    @Override
    public @Nullable InetAddress getInetAddress() {
        InetSocketAddress peer = remote;
        return peer == null ? null : peer.getAddress();
    }

    @Override
    public InetAddress getLocalAddress() {
        return InetAddress.getLoopbackAddress();
    }

    @Override
    public int getPort() {
        InetSocketAddress peer = remote;
        return peer == null ? 0 : peer.getPort();
    }

    @Override
    public int getLocalPort() {
        return isBound() ? 0 : -1;
    }

    @Override
    public @Nullable SocketAddress getRemoteSocketAddress() {
        return remote;
    }

    @Override
    public @Nullable SocketAddress getLocalSocketAddress() {
        return isBound() ? new InetSocketAddress(getLocalAddress(), 0) : null;
    }

    /** Null: these sockets have no channel. */
    @Override
    public @Nullable SocketChannel getChannel() {
        return null;
    }

    // ---- options

    @Override
    public void setSoTimeout(int millis) throws SocketException {
        demandOpen();
        if (millis < 0) {
            throw new IllegalArgumentException("timeout can't be negative");
        }
        timeout = millis;
    }

    @Override
    public int getSoTimeout() throws SocketException {
        demandOpen();
        return timeout;
    }

    @Override
    public void setTcpNoDelay(boolean on) throws SocketException {
        demandOpen();
        options.set(StandardSocketOptions.TCP_NODELAY, on);
    }

    @Override
    public boolean getTcpNoDelay() throws SocketException {
        demandOpen();
        return options.get(StandardSocketOptions.TCP_NODELAY);
    }

    @Override
    public void setSoLinger(boolean on, int linger) throws SocketException {
        demandOpen();
        if (on && linger < 0) {
            throw new IllegalArgumentException("invalid value for SO_LINGER");
        }
        options.set(StandardSocketOptions.SO_LINGER, on ? Math.min(linger, 65_535) : -1);
    }

    @Override
    public int getSoLinger() throws SocketException {
        demandOpen();
        return Math.max(-1, options.get(StandardSocketOptions.SO_LINGER));
    }

    @Override
    public void sendUrgentData(int data) throws IOException {
        throw new SocketException("Urgent data not supported");
    }

    @Override
    public void setOOBInline(boolean on) throws SocketException {
        demandOpen();
        urgentInline = on;
    }

    @Override
    public boolean getOOBInline() throws SocketException {
        demandOpen();
        return urgentInline;
    }

    @Override
    public void setSendBufferSize(int size) throws SocketException {
        if (size <= 0) {
            throw new IllegalArgumentException("negative send size");
        }
        demandOpen();
        options.set(StandardSocketOptions.SO_SNDBUF, size);
    }

    @Override
    public int getSendBufferSize() throws SocketException {
        demandOpen();
        return options.get(StandardSocketOptions.SO_SNDBUF);
    }

    @Override
    public void setReceiveBufferSize(int size) throws SocketException {
        if (size <= 0) {
            throw new IllegalArgumentException("invalid receive size");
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
    public void setKeepAlive(boolean on) throws SocketException {
        demandOpen();
        options.set(StandardSocketOptions.SO_KEEPALIVE, on);
    }

    @Override
    public boolean getKeepAlive() throws SocketException {
        demandOpen();
        return options.get(StandardSocketOptions.SO_KEEPALIVE);
    }

    @Override
    public void setTrafficClass(int trafficClass) throws SocketException {
        if (trafficClass < 0 || trafficClass > 255) {
            throw new IllegalArgumentException("tc is not in range 0 -- 255");
        }
        demandOpen();
        options.set(StandardSocketOptions.IP_TOS, trafficClass);
    }

    @Override
    public int getTrafficClass() throws SocketException {
        demandOpen();
        return options.get(StandardSocketOptions.IP_TOS);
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
    public <T> Socket setOption(SocketOption<T> option, T value) throws IOException {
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
        InetSocketAddress peer = remote;
        return peer == null
                ? "ZitiSocket[unconnected]"
                : "ZitiSocket[" + peer.getHostString() + ":" + peer.getPort() + "]";
    }
}
