package io.zitipekko.actors.tunneler;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.actors.tunneler.dial.DialedService;
import io.zitipekko.actors.tunneler.network.Name;
import io.zitipekko.actors.tunneler.overlay.ServedIdentity;
import io.zitipekko.actors.tunneler.overlay.Service;
import io.zitipekko.transport.text.Explanation;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Asks the networks which services this machine may request, so that no other network takes their names before a grant. */
final class RequestableNames {
    private static final Logger LOG = LoggerFactory.getLogger(RequestableNames.class);

    /** New names wait for the answers. */
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    private RequestableNames() {}

    /** Never fails. A network that does not answer keeps the names that it has. */
    static CompletableFuture<Void> refresh(EngineState state, List<ServedIdentity> identities) {
        return CompletableFuture.allOf(identities.stream()
                .filter(identity -> identity.catalog().problem().isEmpty())
                .map(identity -> refresh(state, identity))
                .toArray(CompletableFuture<?>[]::new));
    }

    private static CompletableFuture<Void> refresh(EngineState state, ServedIdentity identity) {
        return identity.overlay()
                .call("diagnosis/requestable", Optional.empty())
                .thenAccept(
                        rows -> state.networks.offerOnRequest(identity.key(), names(rows, identity, state.settings)))
                .toCompletableFuture()
                .orTimeout(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                .exceptionally(failure -> {
                    LOG.debug("{} has not learned what it may request: {}", identity.key(), Explanation.of(failure));
                    return null;
                });
    }

    /** Those that the services would have after a grant, within the machine's limits. */
    private static List<Name> names(JsonNode rows, ServedIdentity identity, EngineSettings settings) {
        return rows.valueStream()
                .flatMap(row -> DialedService.of(identity, service(row), settings.intercepts(), settings.allowed())
                        .names())
                .toList();
    }

    /** A name belongs to its network at all ports, so these do not matter. */
    private static Service service(JsonNode row) {
        ObjectNode intercept = JsonNodeFactory.instance.objectNode();
        intercept
                .putArray("addresses")
                .addAll(row.path("addresses").valueStream().toList());
        intercept.putArray("protocols").add("tcp").add("udp");
        intercept.putArray("portRanges").addObject().put("low", 1).put("high", 65_535);
        return new Service(
                row.path("id").asText(),
                row.path("name").asText(),
                true,
                true,
                false,
                Map.of("intercept.v1", intercept.toString()),
                OptionalInt.empty(),
                Optional.empty());
    }
}
