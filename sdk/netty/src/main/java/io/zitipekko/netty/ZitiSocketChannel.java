package io.zitipekko.netty;

import io.netty.buffer.ByteBuf;
import io.netty.channel.AbstractChannel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelMetadata;
import io.netty.channel.ChannelOption;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.ChannelPromise;
import io.netty.channel.ConnectTimeoutException;
import io.netty.channel.EventLoop;
import io.netty.channel.FileRegion;
import io.netty.channel.RecvByteBufAllocator;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.channel.socket.ChannelInputShutdownReadComplete;
import io.netty.channel.socket.DefaultSocketChannelConfig;
import io.netty.channel.socket.ServerSocketChannel;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.SocketChannelConfig;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.PromiseCombiner;
import io.zitipekko.sdk.ZitiException;
import io.zitipekko.sdk.socket.NonBlockingSocket;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.AlreadyConnectedException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.ConnectionPendingException;
import java.nio.channels.UnsupportedAddressTypeException;
import java.nio.channels.WritableByteChannel;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * A connection of the SDK as a channel. It behaves like Netty's own: it reads only on demand, and a full connection leaves writes in
 * the outbound buffer. The SDK's threads only read the volatile flags and wake the event loop, which owns all other state.
 */
final class ZitiSocketChannel extends AbstractChannel implements SocketChannel {
    private static final ChannelMetadata METADATA = new ChannelMetadata(false, 16);
    private static final int MAX_GATHERED = 64;

    private final NonBlockingSocket socket;
    private final SocketChannelConfig config;
    private final LoopBinding loop = new LoopBinding(this);
    private final AtomicBoolean wakeScheduled = new AtomicBoolean();

    private volatile boolean open = true;
    private volatile boolean readPending;
    private volatile boolean writeBlocked;
    private boolean reading;
    private @Nullable ChannelPromise connecting;

    ZitiSocketChannel(@Nullable ServerSocketChannel parent, NonBlockingSocket socket) {
        super(parent);
        this.socket = socket;
        this.config = new DefaultSocketChannelConfig(this, socket.socket()) {
            /** Frameworks set options of their native transports, which mean nothing here. */
            @Override
            public <T> boolean setOption(ChannelOption<T> option, T value) {
                super.setOption(option, value);
                return true;
            }

            @Override
            protected void autoReadCleared() {
                readPending = false;
            }
        };
        socket.watch(this::wakeIfReady);
    }

    private void wakeIfReady() {
        if ((writeBlocked || (readPending && !isInputShutdown() && socket.isReadable()))
                && wakeScheduled.compareAndSet(false, true)) {
            loop.execute(() -> {
                wakeScheduled.set(false);
                ((SocketUnsafe) unsafe()).resumeWriting();
                readAvailable();
            });
        }
    }

    // ---- reading

    @Override
    protected void doBeginRead() {
        readPending = true;
        if (!reading) {
            wakeIfReady();
        }
    }

    private void readAvailable() {
        if (!readPending || !isActive() || isInputShutdown() || !socket.isReadable()) {
            return;
        }
        reading = true;
        try {
            if (readBuffers()) {
                onEndOfInput();
            }
        } catch (IOException e) {
            pipeline().fireExceptionCaught(e);
            unsafe().close(unsafe().voidPromise());
        } finally {
            reading = false;
        }
        wakeIfReady();
    }

    /** Returns whether the peer has ended its direction. */
    @SuppressWarnings("deprecation") // Netty's own channels use this handle, and it has no successor.
    private boolean readBuffers() throws IOException {
        RecvByteBufAllocator.Handle handle = unsafe().recvBufAllocHandle();
        handle.reset(config);
        try {
            do {
                ByteBuf buffer = handle.allocate(config.getAllocator());
                int count = readInto(buffer, handle);
                if (count <= 0) {
                    return count < 0;
                }
                handle.incMessagesRead(1);
                readPending = false;
                pipeline().fireChannelRead(buffer);
            } while (open && handle.continueReading() && socket.isReadable());
            return false;
        } finally {
            handle.readComplete();
            pipeline().fireChannelReadComplete();
        }
    }

    /** Releases the buffer unless it has got bytes. */
    @SuppressWarnings("deprecation")
    private int readInto(ByteBuf buffer, RecvByteBufAllocator.Handle handle) throws IOException {
        int count = 0;
        try {
            handle.attemptedBytesRead(buffer.writableBytes());
            count = socket.read(buffer.internalNioBuffer(buffer.writerIndex(), buffer.writableBytes()));
            handle.lastBytesRead(count);
            return count;
        } finally {
            if (count > 0) {
                buffer.writerIndex(buffer.writerIndex() + count);
            } else {
                buffer.release();
            }
        }
    }

    private void onEndOfInput() throws IOException {
        if (open && config.isAllowHalfClosure()) {
            socket.socket().shutdownInput();
            pipeline().fireUserEventTriggered(ChannelInputShutdownEvent.INSTANCE);
            pipeline().fireUserEventTriggered(ChannelInputShutdownReadComplete.INSTANCE);
        } else {
            unsafe().close(unsafe().voidPromise());
        }
    }

    // ---- writing

    @Override
    protected Object filterOutboundMessage(Object message) {
        if (message instanceof ByteBuf || message instanceof FileRegion) {
            return message;
        }
        throw new UnsupportedOperationException(
                "unsupported message type: " + message.getClass().getName() + " (expected: ByteBuf or FileRegion)");
    }

    @Override
    protected void doWrite(ChannelOutboundBuffer outbound) throws IOException {
        while (!outbound.isEmpty()) {
            if (writeSome(outbound)) {
                writeBlocked = false;
            } else if (writeBlocked) {
                return;
            } else {
                // Room that was freed before the flag was set has woken nobody, so the loop tries once more.
                writeBlocked = true;
            }
        }
    }

    /** Returns false if the connection has no room. */
    private boolean writeSome(ChannelOutboundBuffer outbound) throws IOException {
        if (outbound.current() instanceof FileRegion region) {
            long count = region.transferred() < region.count()
                    ? region.transferTo(new RegionTarget(), region.transferred())
                    : 0;
            outbound.progress(count);
            return region.transferred() >= region.count() ? outbound.remove() : count > 0;
        }
        ByteBuffer[] shared = outbound.nioBuffers(MAX_GATHERED, Integer.MAX_VALUE);
        int pieces = outbound.nioBufferCount();
        int count = socket.write(Arrays.copyOf(shared, pieces));
        // This also removes empty buffers.
        outbound.removeBytes(count);
        return count > 0 || pieces == 0;
    }

    private final class RegionTarget implements WritableByteChannel {
        @Override
        public int write(ByteBuffer source) throws IOException {
            return socket.write(source);
        }

        @Override
        public boolean isOpen() {
            return open;
        }

        @Override
        public void close() {}
    }

    // ---- connecting and closing

    @Override
    protected AbstractUnsafe newUnsafe() {
        return new SocketUnsafe();
    }

    private final class SocketUnsafe extends AbstractUnsafe {
        @Override
        public void connect(SocketAddress remote, @Nullable SocketAddress local, ChannelPromise promise) {
            if (promise.isDone() || !ensureOpen(promise)) {
                return;
            }
            if (connecting != null || isActive()) {
                promise.tryFailure(isActive() ? new AlreadyConnectedException() : new ConnectionPendingException());
                return;
            }
            if (!(remote instanceof InetSocketAddress address)) {
                promise.tryFailure(new UnsupportedAddressTypeException());
                return;
            }
            connecting = promise;
            int timeout = config.getConnectTimeoutMillis();
            Future<?> timer = timeout <= 0
                    ? eventLoop().newPromise()
                    : eventLoop()
                            .schedule(
                                    () -> promise.tryFailure(new ConnectTimeoutException(
                                            "connection timed out after " + timeout + " ms: " + address)),
                                    timeout,
                                    TimeUnit.MILLISECONDS);
            promise.addListener(done -> {
                timer.cancel(false);
                if (!done.isSuccess()) {
                    close(voidPromise());
                }
            });
            socket.connect(address, 0)
                    .whenComplete((_, failure) -> loop.execute(() -> {
                        connecting = null;
                        if (failure != null) {
                            promise.tryFailure(ZitiException.unwrapped(failure));
                        } else if (promise.trySuccess()) {
                            pipeline().fireChannelActive();
                        }
                    }));
        }

        void resumeWriting() {
            if (writeBlocked) {
                writeBlocked = false;
                flush0();
            }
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

    /** A local address has no meaning. */
    @Override
    protected void doBind(SocketAddress local) {}

    @Override
    protected void doDisconnect() {
        doClose();
    }

    @Override
    protected void doClose() {
        open = false;
        readPending = false;
        writeBlocked = false;
        socket.close();
        if (connecting != null) {
            connecting.tryFailure(new ClosedChannelException());
        }
    }

    @Override
    protected void doShutdownOutput() throws IOException {
        socket.socket().shutdownOutput();
    }

    @Override
    public ChannelFuture shutdownOutput() {
        return shutdownOutput(newPromise());
    }

    @Override
    public ChannelFuture shutdownOutput(ChannelPromise promise) {
        return inLoop(promise, () -> ((AbstractUnsafe) unsafe()).shutdownOutput(promise));
    }

    @Override
    public ChannelFuture shutdownInput() {
        return shutdownInput(newPromise());
    }

    @Override
    public ChannelFuture shutdownInput(ChannelPromise promise) {
        return inLoop(promise, () -> {
            try {
                if (!socket.socket().isInputShutdown()) {
                    socket.socket().shutdownInput();
                }
                promise.setSuccess();
            } catch (IOException e) {
                promise.setFailure(e);
            }
        });
    }

    @Override
    public ChannelFuture shutdown() {
        return shutdown(newPromise());
    }

    @Override
    public ChannelFuture shutdown(ChannelPromise promise) {
        return inLoop(promise, () -> {
            PromiseCombiner both = new PromiseCombiner(eventLoop());
            both.addAll(shutdownOutput(), shutdownInput());
            both.finish(promise);
        });
    }

    private ChannelFuture inLoop(ChannelPromise promise, Runnable step) {
        if (eventLoop().inEventLoop()) {
            step.run();
        } else {
            eventLoop().execute(step);
        }
        return promise;
    }

    // ---- state

    @Override
    public boolean isOpen() {
        return open;
    }

    @Override
    public boolean isActive() {
        return open && socket.socket().isConnected();
    }

    @Override
    public boolean isInputShutdown() {
        return !isActive() || socket.socket().isInputShutdown();
    }

    @Override
    public boolean isOutputShutdown() {
        return !isActive() || socket.socket().isOutputShutdown();
    }

    @Override
    public boolean isShutdown() {
        return isInputShutdown() && isOutputShutdown();
    }

    @Override
    protected boolean isCompatible(EventLoop any) {
        return true;
    }

    @Override
    public SocketChannelConfig config() {
        return config;
    }

    @Override
    public ChannelMetadata metadata() {
        return METADATA;
    }

    @Override
    public ServerSocketChannel parent() {
        return (ServerSocketChannel) super.parent();
    }

    @Override
    public InetSocketAddress localAddress() {
        return (InetSocketAddress) super.localAddress();
    }

    @Override
    public InetSocketAddress remoteAddress() {
        return (InetSocketAddress) super.remoteAddress();
    }

    @Override
    protected @Nullable SocketAddress localAddress0() {
        return socket.socket().getLocalSocketAddress();
    }

    @Override
    protected @Nullable SocketAddress remoteAddress0() {
        return socket.socket().getRemoteSocketAddress();
    }
}
