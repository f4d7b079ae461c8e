package io.zitipekko.pekkohttp;

import io.zitipekko.sdk.host.IncomingConnection;
import io.zitipekko.sdk.host.ServiceBinding;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.http.impl.engine.HttpConnectionIdleTimeoutBidi;
import org.apache.pekko.http.impl.engine.http2.Http2Blueprint;
import org.apache.pekko.http.impl.engine.http2.NoOpTelemetry$;
import org.apache.pekko.http.impl.engine.http2.ProtocolSwitch;
import org.apache.pekko.http.impl.engine.server.GracefulTerminatorStage;
import org.apache.pekko.http.impl.engine.server.MasterServerTerminator;
import org.apache.pekko.http.impl.engine.server.ServerTerminator;
import org.apache.pekko.http.javadsl.ServerBinding;
import org.apache.pekko.http.scaladsl.Http;
import org.apache.pekko.http.scaladsl.Http$;
import org.apache.pekko.http.scaladsl.HttpExt;
import org.apache.pekko.http.scaladsl.model.HttpRequest;
import org.apache.pekko.http.scaladsl.model.HttpResponse;
import org.apache.pekko.http.scaladsl.settings.ServerSettings;
import org.apache.pekko.japi.function.Function;
import org.apache.pekko.stream.TLSProtocol.SessionBytes;
import org.apache.pekko.stream.TLSProtocol.SslTlsInbound;
import org.apache.pekko.stream.TLSProtocol.SslTlsOutbound;
import org.apache.pekko.stream.javadsl.BidiFlow;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Keep;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.stream.javadsl.TLSPlacebo;
import org.apache.pekko.util.ByteString;
import scala.Option;
import scala.jdk.javaapi.FutureConverters;

/**
 * Runs Pekko HTTP's server on each connection of a service. Its public API offers HTTP/2 and graceful termination only on a TCP port, so
 * this class puts the same internal stages together.
 *
 * <pre>
 *   connection &lt;~&gt; idle timeout &lt;~&gt; switch by the first bytes &lt;~&gt; HTTP/1.1 or HTTP/2 &lt;~&gt; handler
 * </pre>
 */
final class ServiceServer {
    /** The network encrypts the connection. */
    private static final BidiFlow<SslTlsOutbound, ByteString, ByteString, SslTlsInbound, NotUsed> PLAIN =
            BidiFlow.fromFunctions((SslTlsOutbound out) -> out, (SessionBytes in) -> (SslTlsInbound) in)
                    .atop(TLSPlacebo.getInstance());

    private final ActorSystem system;
    private final HttpExt http;
    private final Function<
                    org.apache.pekko.http.javadsl.model.HttpRequest,
                    CompletionStage<org.apache.pekko.http.javadsl.model.HttpResponse>>
            handler;
    private final ServerSettings settings;
    private final MasterServerTerminator terminator;
    private final BidiFlow<HttpResponse, SslTlsOutbound, SslTlsInbound, HttpRequest, ServerTerminator> http1;

    ServiceServer(
            ActorSystem system,
            Function<
                            org.apache.pekko.http.javadsl.model.HttpRequest,
                            CompletionStage<org.apache.pekko.http.javadsl.model.HttpResponse>>
                    handler,
            org.apache.pekko.http.javadsl.settings.ServerSettings settings) {
        this.system = system;
        this.http = (HttpExt) Http.get(system);
        this.handler = handler;
        this.settings = (ServerSettings) settings;
        this.terminator = new MasterServerTerminator(system.log());
        this.http1 = GracefulTerminatorStage.apply(system, this.settings)
                .atop(http.serverLayer(this.settings, Option.empty(), system.log(), false))
                .asJava();
    }

    CompletionStage<ServerBinding> run(Source<IncomingConnection, CompletionStage<ServiceBinding>> connections) {
        return connections
                .mapAsyncUnordered(settings.maxConnections(), this::serve)
                .to(Sink.ignore())
                .run(system)
                .thenApply(hosted -> new ServerBinding(new Http.ServerBinding(
                        ServiceTransport.NO_PORT,
                        () -> FutureConverters.asScala(hosted.unbind().thenApply(_ -> scala.runtime.BoxedUnit.UNIT)),
                        deadline -> terminator.terminate(deadline, system.dispatcher()))));
    }

    /** Completes with the connection, and never fails, because that would end the hosting. */
    private CompletionStage<Done> serve(IncomingConnection connection) {
        var running = Flow.fromGraph(ProtocolSwitch.byPreface(
                        http1(connection).asScala(), http2(connection).asScala()))
                .watchTermination(Keep.both())
                .join(PLAIN)
                .join(HttpConnectionIdleTimeoutBidi.apply(settings.timeouts().idleTimeout(), Option.empty()))
                .join(connection.flow())
                .addAttributes(Http$.MODULE$.cancellationStrategyAttributeForDelay(settings.streamCancellationDelay()))
                .run(system);
        CompletionStage<Done> ended = running.second().exceptionally(_ -> Done.done());
        FutureConverters.asJava(running.first()).thenAccept(own -> {
            terminator.registerConnection(own, system.dispatcher());
            ended.thenRun(() -> terminator.removeConnection(own));
        });
        return ended;
    }

    private Flow<SslTlsInbound, SslTlsOutbound, ServerTerminator> http1(IncomingConnection connection) {
        return Flow.of(HttpRequest.class)
                .mapAsync(settings.pipeliningLimit(), request -> handle(request, connection))
                .joinMat(http1, Keep.right());
    }

    private Flow<SslTlsInbound, SslTlsOutbound, ServerTerminator> http2(IncomingConnection connection) {
        return Http2Blueprint.handleWithStreamIdHeader(
                        settings.http2Settings().maxConcurrentStreams(),
                        request -> FutureConverters.asScala(handle(request, connection)),
                        system.dispatcher())
                .<HttpRequest>asJava()
                .joinMat(
                        Http2Blueprint.serverStackTls(
                                settings, system.log(), NoOpTelemetry$.MODULE$, http.dateHeaderRendering()),
                        Keep.right());
    }

    private CompletionStage<HttpResponse> handle(HttpRequest request, IncomingConnection connection) {
        try {
            return handler.apply((HttpRequest) request.addAttribute(ZitiHttp.CALLER, connection.caller()))
                    .thenApply(HttpResponse.class::cast);
        } catch (Exception e) {
            return CompletableFuture.failedFuture(e);
        }
    }
}
