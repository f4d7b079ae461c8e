package io.zitipekko.stacks;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.ConnectTimeoutException;
import io.netty.channel.DefaultFileRegion;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.channel.socket.SocketChannel;
import io.zitipekko.netty.ZitiNetty;
import io.zitipekko.sdk.host.BindOptions;
import java.lang.management.ManagementFactory;
import java.net.BindException;
import java.net.ConnectException;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.nio.channels.AlreadyConnectedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.pekko.stream.javadsl.Sink;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
final class NettyChannelsIT extends InMemory {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final EventLoopGroup loops = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    private final BlockingQueue<Object> events = new LinkedBlockingQueue<>();
    private final AtomicLong received = new AtomicLong();

    @ChannelHandler.Sharable
    private final class Recorder extends SimpleChannelInboundHandler<ByteBuf> {
        @Override
        protected void channelRead0(ChannelHandlerContext context, ByteBuf bytes) {
            received.addAndGet(bytes.readableBytes());
        }

        @Override
        public void userEventTriggered(ChannelHandlerContext context, Object event) {
            events.add(event);
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            events.add(cause);
        }
    }

    @AfterEach
    void stopLoops() throws InterruptedException {
        loops.shutdownGracefully(0, 10, TimeUnit.SECONDS).sync();
    }

    private Bootstrap client() {
        return new Bootstrap()
                .group(loops)
                .channelFactory(ZitiNetty.channels(alice.sockets()))
                .handler(new Recorder());
    }

    private ServerBootstrap server() {
        return new ServerBootstrap()
                .group(loops)
                .channelFactory(ZitiNetty.serverChannels(host.sockets()))
                .childHandler(new Recorder());
    }

    private static SocketChannel connect(Bootstrap client) throws InterruptedException {
        return (SocketChannel)
                client.connect(ZitiNetty.address("shop.ziti", 80)).sync().channel();
    }

    @Test
    void aSecondConnectFailsAsOnASocket() throws Exception {
        server().bind(ZitiNetty.address("shop")).sync();
        SocketChannel channel = connect(client());

        assertThat(channel.connect(ZitiNetty.address("shop.ziti", 80)).await().cause())
                .isInstanceOf(AlreadyConnectedException.class);
    }

    @Test
    void aChannelThatDoesNotReadHoldsUpTheWriterUntilItDoes() throws Exception {
        CompletableFuture<Channel> accepted = new CompletableFuture<>();
        server().childOption(ChannelOption.AUTO_READ, false)
                .childHandler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        accepted.complete(
                                channel.pipeline().addLast(new Recorder()).channel());
                    }
                })
                .bind(ZitiNetty.address("shop"))
                .sync();
        SocketChannel writer = connect(client());
        int size = 32 << 20;

        ChannelFuture written = writer.writeAndFlush(Unpooled.wrappedBuffer(new byte[size]));
        Channel reader = Stack.await(accepted).read();
        await().atMost(TIMEOUT).until(() -> received.get() > 0 && !writer.isWritable());
        assertThat(written.await(300, TimeUnit.MILLISECONDS)).isFalse();
        assertThat(received).hasValueLessThan(1 << 20);

        reader.config().setAutoRead(true);
        written.sync();
        await().atMost(TIMEOUT).until(() -> received.get() == size && writer.isWritable());
    }

    @Test
    void eachDirectionEndsByItself() throws Exception {
        try (ServerSocket server = host.sockets().listen("shop")) {
            SocketChannel channel = connect(client().option(ChannelOption.ALLOW_HALF_CLOSURE, true));
            try (Socket peer = server.accept()) {
                peer.shutdownOutput();
                assertThat(events.take()).isSameAs(ChannelInputShutdownEvent.INSTANCE);
                channel.writeAndFlush(Unpooled.copiedBuffer("late", UTF_8)).sync();
                channel.shutdownOutput().sync();

                assertThat(peer.getInputStream().readAllBytes()).asString(UTF_8).isEqualTo("late");
                assertThat(channel.isShutdown()).isTrue();
            }
        }
    }

    @Test
    void aFileAndEmptyBuffersAreSent(@TempDir Path folder) throws Exception {
        byte[] content = new byte[3 << 20];
        new Random(1).nextBytes(content);
        Path file = Files.write(folder.resolve("file"), content);
        try (ServerSocket server = host.sockets().listen("shop")) {
            SocketChannel channel = connect(client());
            var _ = channel.write(Unpooled.EMPTY_BUFFER);
            var _ = channel.write(new DefaultFileRegion(file.toFile(), 0, content.length));
            var _ = channel.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(ChannelFutureListener.CLOSE);

            assertThat(server.accept().getInputStream().readAllBytes()).isEqualTo(content);
        }
    }

    @Test
    void lostAccessIsAnErrorAndClosesTheChannel() throws Exception {
        try (ServerSocket _ = host.sockets().listen("shop")) {
            SocketChannel channel = connect(client());

            alice.revoke();

            assertThat(events.take()).isInstanceOf(SocketException.class);
            channel.closeFuture().sync();
        }
    }

    @Test
    void aRefusedDialOrBindFailsItsFutureAndClosesTheChannel() throws Exception {
        ChannelFuture noHost = client().connect(ZitiNetty.address("shop")).await();
        ChannelFuture noService =
                client().connect(ZitiNetty.address("localhost", 80)).await();
        ChannelFuture port = server().bind(8080).await();

        assertThat(noHost.cause()).isInstanceOf(ConnectException.class).hasMessageContaining("no host");
        assertThat(noService.cause()).isInstanceOf(UnknownHostException.class);
        assertThat(port.cause()).isInstanceOf(BindException.class);
        for (ChannelFuture failed : List.of(noHost, noService, port)) {
            failed.channel().closeFuture().sync();
        }
    }

    @Test
    void aHostThatDoesNotAnswerEndsInNettysTimeout() throws Exception {
        Stack.await(host.context()
                .bind("shop", BindOptions.DEFAULTS.withDecidesItself(true))
                .to(Sink.ignore())
                .run(ends.system()));

        assertThatThrownBy(() -> connect(client().option(ChannelOption.CONNECT_TIMEOUT_MILLIS, 50)))
                .isInstanceOf(ConnectTimeoutException.class);
    }

    @Test
    void connectionsNeedNoThreadsAndEndWithTheirEventLoop() throws Exception {
        Channel server = server().bind(ZitiNetty.address("shop")).sync().channel();
        int threads = ManagementFactory.getThreadMXBean().getThreadCount();
        List<Channel> channels = new ArrayList<>(List.of(server));
        for (int i = 0; i < 500; i++) {
            channels.add(connect(client())
                    .writeAndFlush(Unpooled.wrappedBuffer(new byte[1]))
                    .sync()
                    .channel());
        }
        await().atMost(TIMEOUT).until(() -> received.get() == 500);
        assertThat(ManagementFactory.getThreadMXBean().getThreadCount() - threads)
                .isLessThan(25);

        stopLoops();

        assertThat(channels).noneMatch(Channel::isOpen);
        await().atMost(TIMEOUT).until(() -> host.sockets().hosted().isEmpty());
    }
}
