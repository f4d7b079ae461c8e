package io.zitipekko.stacks;

import static io.zitipekko.stacks.Stack.await;
import static org.apache.pekko.http.javadsl.server.Directives.attribute;
import static org.apache.pekko.http.javadsl.server.Directives.complete;
import static org.apache.pekko.http.javadsl.server.Directives.concat;
import static org.apache.pekko.http.javadsl.server.Directives.entity;
import static org.apache.pekko.http.javadsl.server.Directives.handleWebSocketMessages;
import static org.apache.pekko.http.javadsl.server.Directives.post;
import static org.assertj.core.api.Assertions.assertThat;

import grpc.reflection.v1alpha.reflection.ServerReflectionClient;
import grpc.reflection.v1alpha.reflection.ServerReflectionClient$;
import grpc.reflection.v1alpha.reflection.ServerReflectionRequest;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.MethodDescriptor;
import io.zitipekko.pekkohttp.ZitiHttp;
import io.zitipekko.sdk.host.Caller;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.pekko.NotUsed;
import org.apache.pekko.grpc.GrpcClientSettings;
import org.apache.pekko.grpc.javadsl.ServerReflection;
import org.apache.pekko.http.javadsl.Http;
import org.apache.pekko.http.javadsl.ServerBinding;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.ws.Message;
import org.apache.pekko.http.javadsl.model.ws.TextMessage;
import org.apache.pekko.http.javadsl.model.ws.WebSocketRequest;
import org.apache.pekko.http.javadsl.server.Route;
import org.apache.pekko.http.javadsl.unmarshalling.Unmarshaller;
import org.apache.pekko.stream.Materializer;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Keep;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;

/** Pekko HTTP at both ends. */
final class PekkoStacks {
    private static final long TIMEOUT_MILLIS = 60_000;

    private PekkoStacks() {}

    private static ZitiHttp serve(Stack.Ends ends) throws Exception {
        Route route = attribute(
                ZitiHttp.CALLER,
                caller -> concat(
                        post(() -> entity(Unmarshaller.entityToString(), text -> complete(Stack.answer(caller, text)))),
                        handleWebSocketMessages(
                                texts(ends).map(text -> TextMessage.create(Stack.answer(caller, text))))));
        return clientOf(ends, ZitiHttp.of(ends.system(), ends.host().context()).bind(ends.service(), route));
    }

    private static ZitiHttp clientOf(Stack.Ends ends, CompletionStage<ServerBinding> server) throws Exception {
        ServerBinding binding = await(server);
        ends.closeLater(() -> await(binding.terminate(Duration.ofMillis(100))));
        return ZitiHttp.of(ends.system(), ends.client().context());
    }

    private static Flow<Message, String, NotUsed> texts(Stack.Ends ends) {
        return Flow.of(Message.class)
                .mapAsync(
                        1,
                        message -> message.asTextMessage()
                                .toStrict(TIMEOUT_MILLIS, Materializer.matFromSystem(ends.system())))
                .map(TextMessage::getStrictText);
    }

    private static HttpRequest request(Stack.Ends ends, String text) {
        return HttpRequest.POST("http://" + ends.service() + "/").withEntity(text);
    }

    private static CompletionStage<String> body(Stack.Ends ends, HttpResponse response) {
        return response.entity()
                .toStrict(TIMEOUT_MILLIS, ends.system())
                .thenApply(entity -> entity.getData().utf8String());
    }

    static Stack.Call http1(Stack.Ends ends) throws Exception {
        ZitiHttp http = serve(ends);
        return text -> await(http.singleRequest(request(ends, text)).thenCompose(response -> body(ends, response)));
    }

    static Stack.Call http2(Stack.Ends ends) throws Exception {
        var connection = Http.get(ends.system())
                .connectionTo(ends.service())
                .withClientConnectionSettings(serve(ends).connectionSettings())
                .http2WithPriorKnowledge();
        return inTurn(
                ends,
                Flow.of(String.class)
                        .map(text -> request(ends, text))
                        .via(connection)
                        .mapAsync(1, response -> body(ends, response)));
    }

    static Stack.Call webSocket(Stack.Ends ends) throws Exception {
        Http http = Http.get(ends.system());
        var connection = http.webSocketClientFlow(
                WebSocketRequest.create("ws://" + ends.service() + "/"),
                http.defaultClientHttpsContext(),
                Optional.empty(),
                serve(ends).connectionSettings(),
                ends.system().log());
        return inTurn(
                ends,
                Flow.of(String.class)
                        .<Message>map(TextMessage::create)
                        .via(connection)
                        .via(texts(ends)));
    }

    /** All calls use one connection. */
    private static Stack.Call inTurn(Stack.Ends ends, Flow<String, String, ?> connection) {
        var queues = Source.<String>queue(1)
                .via(connection)
                .toMat(Sink.queue(), Keep.both())
                .run(ends.system());
        ends.closeLater(queues.second()::cancel);
        return text -> {
            assertThat(queues.first().offer(text).isEnqueued()).isTrue();
            return await(queues.second().pull()).orElseThrow();
        };
    }

    /** Pekko gRPC brings the generated server and client of the reflection service, which repeats the request in its response. */
    static Stack.Call grpc(Stack.Ends ends) throws Exception {
        var reflection = ServerReflection.create(List.of(), ends.system());
        AtomicReference<Caller> caller = new AtomicReference<>();
        clientOf(ends, ZitiHttp.of(ends.system(), ends.host().context()).bind(ends.service(), (HttpRequest request) -> {
            caller.set(request.getAttribute(ZitiHttp.CALLER).orElseThrow());
            return reflection.apply(request);
        }));
        Channel channel = NettyStacks.grpcChannel(ends);
        GrpcClientSettings settings = GrpcClientSettings.connectToServiceAt(ends.service(), 80, ends.system())
                .withTls(false)
                .withChannelBuilderOverrides(builder -> builder.intercept(new ClientInterceptor() {
                    @Override
                    public <Q, R> ClientCall<Q, R> interceptCall(
                            MethodDescriptor<Q, R> method, CallOptions options, Channel unused) {
                        return channel.newCall(method, options);
                    }
                }));
        ServerReflectionClient client = ServerReflectionClient$.MODULE$.apply(settings, ends.system());
        ends.closeLater(client::close);
        return text -> {
            var request =
                    ServerReflectionRequest.defaultInstance().withHost(text).withListServices("*");
            var response =
                    await(client.serverReflectionInfo(Source.single(request).asScala())
                            .asJava()
                            .runWith(Sink.head(), ends.system()));
            return Stack.answer(caller.get(), response.getOriginalRequest().host());
        };
    }
}
