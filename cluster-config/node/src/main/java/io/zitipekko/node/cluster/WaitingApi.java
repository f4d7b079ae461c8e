package io.zitipekko.node.cluster;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.api.health.HealthRoutes;
import io.zitipekko.api.http.server.DecryptedHttp;
import io.zitipekko.config.ControllerConfig;
import io.zitipekko.transport.text.Reason;
import io.zitipekko.transport.tls.listener.TlsServerProtocol;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.apache.pekko.http.javadsl.model.HttpEntities;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;

/**
 * Answers HTTP requests while a controller has no model yet. Health checks get the reason, in the form of a running
 * controller. All other requests are refused, so that clients try another controller.
 */
public final class WaitingApi {
    private static final String HEALTH = "/health-checks";
    private static final int NOT_THE_LEADER = 429;
    private static final int UNAVAILABLE = 503;

    private final ActorSystem<?> system;
    private final Supplier<String> reason;

    /** @param reason why there is no model yet */
    public WaitingApi(ActorSystem<?> system, Supplier<String> reason) {
        this.system = system;
        this.reason = reason;
    }

    public TlsServerProtocol serving(ControllerConfig.WebServer web) {
        return TlsServerProtocol.https(
                web.identity(),
                web.tlsVersions(),
                _ -> DecryptedHttp.answering(
                        system, request -> answer(request, web.bindings().contains("health-checks"))));
    }

    private HttpResponse answer(HttpRequest request, boolean health) {
        String path = request.getUri().path();
        if (health && (path.equals(HEALTH) || path.startsWith(HEALTH + "/"))) {
            if (path.endsWith("/live")) {
                return json(200, HealthRoutes.alive());
            }
            return health(path.endsWith("/controller/raft"), path.endsWith("/ready"));
        }
        return refusal(reason.get());
    }

    static HttpResponse refusal(String reason) {
        ObjectNode body = CallLine.object();
        body.putObject("meta");
        Reason why = Reason.Code.NOTHING_CHANGED.with("This controller is not ready yet: " + reason);
        ObjectNode error =
                body.putObject("error").put("code", "CLUSTER_NO_LEADER").put("message", why.text());
        why.values()
                .forEach(
                        error.putObject("reason").put("code", why.code().name()).putObject("values")::put);
        return json(UNAVAILABLE, body).addHeader(RawHeader.create("Retry-After", "5"));
    }

    private HttpResponse health(boolean leadership, boolean readiness) {
        ObjectNode body = CallLine.object();
        body.putObject("meta");
        ObjectNode data = body.putObject("data").put("healthy", false);
        data.putArray("checks")
                .addObject()
                .put("id", "bolt.read")
                .put("healthy", false)
                .putObject("err")
                .put("message", reason.get());
        if (leadership) {
            body.putObject("raft").put("isRaftEnabled", true).put("isLeader", false);
        }
        return json(leadership ? NOT_THE_LEADER : readiness ? UNAVAILABLE : 200, body);
    }

    private static HttpResponse json(int status, ObjectNode body) {
        return HttpResponse.create()
                .withStatus(status)
                .withEntity(HttpEntities.create(ContentTypes.APPLICATION_JSON, body.toString()));
    }
}
