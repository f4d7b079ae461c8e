package io.zitipekko.sdk;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.sdk.auth.ApiSession;
import io.zitipekko.sdk.auth.EdgeRouterDetail;
import io.zitipekko.sdk.auth.ServiceDetail;
import io.zitipekko.sdk.dial.DialOptions;
import io.zitipekko.sdk.dial.OutgoingConnection;
import io.zitipekko.sdk.dial.RouteTrace;
import io.zitipekko.sdk.edge.Framing;
import io.zitipekko.sdk.host.AcceptedDial;
import io.zitipekko.sdk.host.BindOptions;
import io.zitipekko.sdk.host.ServiceBinding;
import io.zitipekko.sdk.traffic.Traffic;
import io.zitipekko.sdk.watch.ServiceChanges;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/** What is behind a {@link ZitiContext}, which documents these methods: a real network, or the in-memory one of a test. */
@Internal
public interface NetworkAccess {
    static NetworkAccess of(ZitiContext context) {
        return context.access();
    }

    static Traffic traffic(ZitiContext context) {
        return context.traffic();
    }

    default ZitiContext newContext() {
        return new ZitiContext(this);
    }

    CompletionStage<ApiSession> apiSession();

    CompletionStage<String> identityName();

    /** Empty while the identity has no certificate. */
    Optional<Instant> certificateExpiry();

    CompletionStage<List<ServiceDetail>> services();

    CompletionStage<List<ServiceDetail>> services(Collection<String> configTypes);

    Source<ServiceChanges, NotUsed> serviceChanges(Collection<String> configTypes);

    CompletionStage<Optional<ServiceDetail>> service(String name);

    CompletionStage<ServiceDetail> knownService(String name);

    CompletionStage<List<EdgeRouterDetail>> edgeRouters();

    Flow<ByteString, ByteString, CompletionStage<OutgoingConnection>> dial(
            String service, DialOptions options, Framing framing);

    CompletionStage<RouteTrace> trace(String service, DialOptions options);

    CompletionStage<JsonNode> get(String path);

    CompletionStage<JsonNode> post(String path, JsonNode body);

    Source<AcceptedDial, CompletionStage<ServiceBinding>> bind(String service, BindOptions options);

    long undelivered();

    CompletionStage<Done> close();
}
