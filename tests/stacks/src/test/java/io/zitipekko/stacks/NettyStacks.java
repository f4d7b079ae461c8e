package io.zitipekko.stacks;

import static io.zitipekko.stacks.Stack.await;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.StringValue;
import io.grpc.CallOptions;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.InsecureServerCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerServiceDefinition;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.protobuf.ProtoUtils;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.ServerCalls;
import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.codec.LineBasedFrameDecoder;
import io.netty.handler.codec.string.StringDecoder;
import io.netty.handler.codec.string.StringEncoder;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.RequestOptions;
import io.zitipekko.netty.ZitiNetty;
import io.zitipekko.netty.ZitiVertx;
import io.zitipekko.sdk.host.Caller;
import io.zitipekko.sdk.socket.ZitiSockets;
import java.io.IOException;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;

/** Netty itself, and the frameworks on it that are not Spring's. */
final class NettyStacks {
    static final MethodDescriptor<StringValue, StringValue> ECHO = MethodDescriptor.newBuilder(
                    ProtoUtils.marshaller(StringValue.getDefaultInstance()),
                    ProtoUtils.marshaller(StringValue.getDefaultInstance()))
            .setType(MethodDescriptor.MethodType.UNARY)
            .setFullMethodName("test.Echo/Echo")
            .build();

    private NettyStacks() {}

    private static EventLoopGroup loops(Stack.Ends ends) {
        EventLoopGroup loops = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
        ends.closeLater(() -> loops.shutdownGracefully(0, 10, TimeUnit.SECONDS).sync());
        return loops;
    }

    static Stack.Call lines(Stack.Ends ends) throws InterruptedException {
        EventLoopGroup loops = loops(ends);
        new ServerBootstrap()
                .group(loops)
                .channelFactory(ZitiNetty.serverChannels(ends.host()))
                .childHandler(onLine((channel, line) -> {
                    var _ = channel.writeAndFlush(
                            Stack.answer(Caller.of(channel.remoteAddress()).orElseThrow(), line) + "\n");
                }))
                .bind(ZitiNetty.address(ends.service()))
                .sync();
        BlockingQueue<String> answers = new LinkedBlockingQueue<>();
        Channel client = new Bootstrap()
                .group(loops)
                .channelFactory(ZitiNetty.channels(ends.client()))
                .handler(onLine((_, line) -> answers.add(line)))
                .connect(ZitiNetty.address(ends.service()))
                .sync()
                .channel();
        return text -> {
            client.writeAndFlush(text + "\n").sync();
            return answers.poll(60, TimeUnit.SECONDS);
        };
    }

    private static ChannelHandler onLine(BiConsumer<Channel, String> reader) {
        return new ChannelInitializer<SocketChannel>() {
            @Override
            protected void initChannel(SocketChannel channel) {
                channel.pipeline()
                        .addLast(new LineBasedFrameDecoder(4 << 20), new StringDecoder(UTF_8), new StringEncoder(UTF_8))
                        .addLast(new SimpleChannelInboundHandler<String>() {
                            @Override
                            protected void channelRead0(ChannelHandlerContext context, String line) {
                                reader.accept(channel, line);
                            }
                        });
            }
        };
    }

    static Stack.Call grpc(Stack.Ends ends) throws IOException {
        EventLoopGroup loops = loops(ends);
        ServerServiceDefinition echo = ServerServiceDefinition.builder("test.Echo")
                .addMethod(ECHO, NettyStacks::echo)
                .build();
        Server server = NettyServerBuilder.forAddress(
                        ZitiNetty.address(ends.service()), InsecureServerCredentials.create())
                .channelFactory(ZitiNetty.serverChannels(ends.host()))
                .bossEventLoopGroup(loops)
                .workerEventLoopGroup(loops)
                .addService(echo)
                .build()
                .start();
        ends.closeLater(() -> server.shutdownNow().awaitTermination());
        ManagedChannel channel = grpcChannel(ends);
        return text -> ClientCalls.blockingUnaryCall(channel, ECHO, CallOptions.DEFAULT, StringValue.of(text))
                .getValue();
    }

    private static ServerCall.Listener<StringValue> echo(ServerCall<StringValue, StringValue> call, Metadata headers) {
        Caller caller = Caller.of(call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR))
                .orElseThrow();
        return ServerCalls.<StringValue, StringValue>asyncUnaryCall((request, response) -> {
                    response.onNext(StringValue.of(Stack.answer(caller, request.getValue())));
                    response.onCompleted();
                })
                .startCall(call, headers);
    }

    static ManagedChannel grpcChannel(Stack.Ends ends) {
        ManagedChannel channel = NettyChannelBuilder.forAddress(
                        ZitiNetty.address(ends.service()), InsecureChannelCredentials.create())
                .channelFactory(ZitiNetty.channels(ends.client()))
                .eventLoopGroup(loops(ends))
                .build();
        ends.closeLater(() -> channel.shutdownNow().awaitTermination(10, TimeUnit.SECONDS));
        return channel;
    }

    static Stack.Call vertx(Stack.Ends ends) throws Exception {
        await(vertxOf(ends, ends.host())
                .createHttpServer()
                .requestHandler(request -> request.body()
                        .onSuccess(body -> request.response()
                                .end(Stack.answer(
                                        ZitiVertx.caller(request.remoteAddress())
                                                .orElseThrow(),
                                        body.toString()))))
                .listen(ZitiVertx.address(ends.service()))
                .toCompletionStage());
        Vertx vertx = vertxOf(ends, ends.client());
        HttpClient client = vertx.httpClientBuilder()
                .withAddressResolver(ZitiVertx.resolver())
                .build();
        RequestOptions post =
                new RequestOptions().setMethod(HttpMethod.POST).setAbsoluteURI("http://" + ends.service() + "/");
        return text -> {
            CompletableFuture<String> answer = new CompletableFuture<>();
            // Outside a context, the body may arrive before it is asked for.
            vertx.runOnContext(_ -> client.request(post)
                    .compose(request -> request.send(text).compose(HttpClientResponse::body))
                    .onComplete(body -> answer.complete(body.toString()), answer::completeExceptionally));
            return await(answer);
        };
    }

    private static Vertx vertxOf(Stack.Ends ends, ZitiSockets ziti) {
        Vertx vertx = Vertx.builder().withTransport(ZitiVertx.transport(ziti)).build();
        ends.closeLater(() -> await(vertx.close().toCompletionStage()));
        return vertx;
    }
}
