package io.zitipekko.pekkohttp;

import io.zitipekko.sdk.ZitiContext;
import io.zitipekko.sdk.host.BindOptions;
import io.zitipekko.sdk.host.Caller;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.ClassicActorSystemProvider;
import org.apache.pekko.http.javadsl.ClientTransport;
import org.apache.pekko.http.javadsl.HandlerProvider;
import org.apache.pekko.http.javadsl.Http;
import org.apache.pekko.http.javadsl.ServerBinding;
import org.apache.pekko.http.javadsl.model.AttributeKey;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.settings.ClientConnectionSettings;
import org.apache.pekko.http.javadsl.settings.ConnectionPoolSettings;
import org.apache.pekko.http.javadsl.settings.ServerSettings;
import org.apache.pekko.japi.function.Function;

/** Serves and calls HTTP over services, in the application's actor system and with its settings of Pekko HTTP. Thread-safe. */
public final class ZitiHttp {
    /** Each request of a hosted service has this attribute. */
    public static final AttributeKey<Caller> CALLER = AttributeKey.create("ziti-caller", Caller.class);

    private final ActorSystem system;
    private final ZitiContext ziti;
    private final ClientTransport transport;
    private final ConnectionPoolSettings poolSettings;

    private ZitiHttp(ActorSystem system, ZitiContext ziti) {
        this.system = system;
        this.ziti = ziti;
        this.transport = new ServiceTransport(ziti);
        this.poolSettings = ConnectionPoolSettings.create(system).withTransport(transport);
    }

    /** Keep the result, because each has its own connection pools. */
    public static ZitiHttp of(ClassicActorSystemProvider system, ZitiContext ziti) {
        return new ZitiHttp(system.classicSystem(), ziti);
    }

    /**
     * Hosts a service with a route. It speaks HTTP/1.1 with WebSocket, and HTTP/2 to a client that begins with that, as gRPC does.
     *
     * @return completes when the first router offers the service, and fails as {@link ZitiContext#bind(String)} does
     */
    public CompletionStage<ServerBinding> bind(String service, HandlerProvider route) {
        return bind(service, route.handler(system));
    }

    /** Like {@link #bind(String, HandlerProvider)}, for a handler such as that of Pekko gRPC. */
    public CompletionStage<ServerBinding> bind(
            String service, Function<HttpRequest, CompletionStage<HttpResponse>> handler) {
        return bind(service, handler, BindOptions.DEFAULTS, ServerSettings.create(system));
    }

    /** Like {@link #bind(String, Function)}, with these options and settings. */
    public CompletionStage<ServerBinding> bind(
            String service,
            Function<HttpRequest, CompletionStage<HttpResponse>> handler,
            BindOptions options,
            ServerSettings settings) {
        return new ServiceServer(system, handler, settings).run(ziti.bind(service, options));
    }

    /** Like {@link Http#singleRequest(HttpRequest)}. The host is an address that a service intercepts, or a service's name. */
    public CompletionStage<HttpResponse> singleRequest(HttpRequest request) {
        Http http = Http.get(system);
        return http.singleRequest(request, http.defaultClientHttpsContext(), poolSettings, system.log());
    }

    /** Dials such hosts, and never uses the network of this machine. */
    public ClientTransport transport() {
        return transport;
    }

    /** The system's settings with {@link #transport}, for Pekko HTTP's pools. */
    public ConnectionPoolSettings poolSettings() {
        return poolSettings;
    }

    /** The same for single connections, HTTP/2 and WebSocket. */
    public ClientConnectionSettings connectionSettings() {
        return ClientConnectionSettings.create(system).withTransport(transport);
    }
}
