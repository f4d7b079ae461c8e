package io.zitipekko.api.http.server;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.zitipekko.api.http.ApiContext;
import io.zitipekko.api.http.ApiRoutes;
import io.zitipekko.api.http.ApiSettings;
import io.zitipekko.api.http.RequestPipeline;
import io.zitipekko.api.http.RouteTable;
import io.zitipekko.transport.tls.TlsPeer;
import io.zitipekko.transport.tls.listener.ListenerLimits;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.http.javadsl.Http;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.settings.ServerSettings;
import org.apache.pekko.stream.javadsl.BidiFlow;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.util.ByteString;

/**
 * Serves HTTP/1.1 on connections that TLS has already decrypted. Has the routes of all APIs of one listener. Runs on the default dispatcher, separate
 * from the event loops of the data streams. Answers the requests of a connection one after the other.
 */
public final class ApiServer {
    private static final String DISPATCHER = "pekko.actor.default-dispatcher";
    private static final int SWITCHING_PROTOCOLS = 101;
    private static final int UNAUTHORIZED = 401;

    private final RequestPipeline pipeline;
    private final HttpLimits limits;
    /** One blueprint serves all connections. Building it fills a table of headers, which costs more than a request. */
    private final BidiFlow<ByteString, HttpRequest, HttpResponse, ByteString, NotUsed> http;
    /**
     * The places for connections that stay open while idle. Their clients also have a channel each, perhaps at this
     * port, and both together leave room for those who arrive.
     */
    private final Semaphore kept = new Semaphore(ListenerLimits.DEFAULT.maxConnections() / 3);

    private ApiServer(ApiContext context, List<ApiRoutes> apis) {
        this.pipeline = new RequestPipeline(context, RouteTable.of(apis));
        this.limits = context.settings().limits();
        ServerSettings settings = ServerSettings.create(overrides(context.settings())
                .withFallback(context.system().settings().config()));
        this.http = Http.get(context.system())
                .serverLayer(settings)
                .atop(DecryptedHttp.plain())
                .reversed();
    }

    /**
     * The handler that a {@code TlsServerProtocol} attaches to each connection.
     *
     * @param apis routes of all APIs of this listener
     */
    public static Function<TlsPeer, Flow<ByteString, ByteString, NotUsed>> handler(
            ApiContext context, List<ApiRoutes> apis) {
        return new ApiServer(context, apis)::connection;
    }

    /** Initializes Pekko HTTP, which the first server and its first connection would do otherwise. Blocks. */
    public static void prepare(ActorSystem<?> system) {
        ServerSettings settings = ServerSettings.create(system.classicSystem());
        Http.get(system).serverLayer(settings);
    }

    private Flow<ByteString, ByteString, NotUsed> connection(TlsPeer peer) {
        ConnectionGuard.Exchange exchange = new ConnectionGuard.Exchange(kept);
        Flow<HttpRequest, HttpResponse, NotUsed> answers = Flow.<HttpRequest>create()
                .map(request -> {
                    exchange.begun();
                    return request;
                })
                .mapAsync(1, request -> pipeline.answer(request, peer, exchange))
                .map(response -> {
                    if (response.status().intValue() == SWITCHING_PROTOCOLS) {
                        exchange.switched();
                    } else {
                        exchange.ended(response.status().intValue() == UNAUTHORIZED);
                    }
                    return response;
                });
        return BidiFlow.fromGraph(ConnectionGuard.of(limits, exchange))
                .atop(http)
                .join(answers)
                .async(DISPATCHER);
    }

    /**
     * Limits the request line and the headers. Turns off Pekko's timeouts, so that {@link RequestPipeline} answers a late request in the API's
     * envelope.
     */
    private static Config overrides(ApiSettings settings) {
        Map<String, Object> server = Map.ofEntries(
                Map.entry("server-header", "ziti-controller/" + settings.version()),
                Map.entry("request-timeout", "infinite"),
                Map.entry("idle-timeout", "infinite"),
                Map.entry("pipelining-limit", 1),
                Map.entry("transparent-head-requests", "on"),
                Map.entry("default-host-header", "localhost"),
                // Shorter than ConnectionGuard.MAX_SILENCE, so that a quiet websocket stays open.
                Map.entry("websocket.periodic-keep-alive-max-idle", "20s"),
                Map.entry("parsing.max-content-length", "infinite"),
                Map.entry("parsing.max-uri-length", "16k"),
                Map.entry("parsing.max-header-value-length", "64k"),
                Map.entry("parsing.max-header-count", 64),
                Map.entry("parsing.uri-parsing-mode", "relaxed"),
                Map.entry("parsing.modeled-header-parsing", "off"),
                Map.entry("parsing.illegal-header-warnings", "off"),
                Map.entry("parsing.error-logging-verbosity", "off"));
        return ConfigFactory.parseMap(server).atPath("pekko.http.server");
    }
}
