package io.zitipekko.sdk.host;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.sdk.Internal;
import io.zitipekko.transport.retry.LogOnce;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.thread.Timers;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The roles of the identities that are connected to this host, as controllers tell them. Only the first dial of an identity waits for an
 * answer. Afterwards one request for each service refreshes all its callers, so that a pooled connection does not keep a role that its
 * identity has lost. While no controller answers, the last answer stands. Thread-safe; nothing blocks.
 */
@Internal
public final class Callers {
    private static final Logger LOG = LoggerFactory.getLogger(Callers.class);

    static final Duration REFRESH_INTERVAL = Duration.ofSeconds(10);

    /** A router waits 5 s for the answer to a dial. */
    private static final Duration FIRST_ANSWER_TIMEOUT = Duration.ofSeconds(3);

    /** An application may take 30 s to materialize a connection. */
    static final int MAX_IDLE_REFRESHES = 4;

    /** The controller's limit. */
    private static final int MAX_BATCH = 500;

    private record Key(String serviceId, String identityId) {}

    private final Timers timers;
    private final BiFunction<String, JsonNode, CompletionStage<JsonNode>> post;
    private final LogOnce failing = new LogOnce();

    // Guarded by this.
    private final Map<Key, Entry> entries = new HashMap<>();
    private Timers.@Nullable Timer refreshes;
    private long requests;
    private boolean closed;

    /** One identity as a caller of one service. */
    final class Entry {
        private final CompletableFuture<Void> asked = new CompletableFuture<>();
        private volatile @Nullable Caller known;

        // Guarded by the outer object.
        private long answeredRequest;
        private int connections;
        private int idleRefreshes;

        /** Completes when a controller has answered, or has had its time. */
        CompletionStage<Void> ready() {
            return asked;
        }

        /** Adds what a controller has told to what the connection has shown. */
        Caller describe(Caller named) {
            Caller now = known;
            return now == null
                    ? named
                    : new Caller(
                            named.identityId(),
                            now.identityName(),
                            now.roles(),
                            now.person(),
                            now.groups(),
                            named.verified());
        }

        void keepUntil(CompletionStage<?> connectionClosed) {
            addConnections(1);
            connectionClosed.whenComplete((_, _) -> addConnections(-1));
        }

        private void addConnections(int count) {
            synchronized (Callers.this) {
                connections += count;
            }
        }
    }

    /** @param post sends a request to a controller's client API */
    public Callers(Timers timers, BiFunction<String, JsonNode, CompletionStage<JsonNode>> post) {
        this.timers = timers;
        this.post = post;
    }

    Entry find(String serviceId, String identityId) {
        Key key = new Key(serviceId, identityId);
        Entry entry;
        synchronized (this) {
            entry = entries.get(key);
            if (entry != null) {
                entry.idleRefreshes = 0;
                return entry;
            }
            entry = new Entry();
            entries.put(key, entry);
            if (refreshes == null && !closed) {
                refreshes = timers.every(REFRESH_INTERVAL, REFRESH_INTERVAL, this::refresh);
            }
        }
        CompletableFuture<Void> asked = entry.asked;
        Timers.Timer timeout = timers.once(FIRST_ANSWER_TIMEOUT, () -> asked.complete(null));
        ask(serviceId, List.of(identityId)).thenRun(() -> {
            timeout.cancel();
            asked.complete(null);
        });
        return entry;
    }

    void refresh() {
        Map<String, List<String>> byService;
        synchronized (this) {
            entries.values().removeIf(entry -> entry.connections == 0 && ++entry.idleRefreshes > MAX_IDLE_REFRESHES);
            byService = entries.keySet().stream()
                    .collect(Collectors.groupingBy(
                            Key::serviceId, Collectors.mapping(Key::identityId, Collectors.toList())));
            if (entries.isEmpty()) {
                stopRefreshes();
            }
        }
        byService.forEach((service, identities) ->
                identities.stream().gather(Gatherers.windowFixed(MAX_BATCH)).forEach(batch -> ask(service, batch)));
    }

    /** The result never fails. */
    private CompletionStage<Void> ask(String serviceId, List<String> identityIds) {
        long request;
        synchronized (this) {
            request = ++requests;
        }
        ObjectNode body = JsonNodeFactory.instance.objectNode();
        identityIds.forEach(body.putArray("identityIds")::add);
        return post.apply("services/" + serviceId + "/callers", body).handle((answer, failure) -> {
            if (failure == null) {
                failing.clear();
                onAnswer(request, serviceId, identityIds, answer);
            } else {
                failing.log(
                        LOG::warn, "callers keep their last roles, and new ones have none: " + Explanation.of(failure));
            }
            return null;
        });
    }

    /** An identity that the answer lacks may no longer dial the service, and loses its roles. */
    private synchronized void onAnswer(long request, String serviceId, List<String> identityIds, JsonNode answer) {
        Map<String, Caller> callers = new HashMap<>();
        answer.path("callers")
                .forEach(each -> callers.put(each.path("identityId").asText(), caller(each)));
        for (String identityId : identityIds) {
            Entry entry = entries.get(new Key(serviceId, identityId));
            // A slow answer must not bring back a role that a later one has taken away.
            if (entry != null && request > entry.answeredRequest) {
                entry.answeredRequest = request;
                entry.known = callers.get(identityId);
            }
        }
    }

    private static Caller caller(JsonNode json) {
        return new Caller(
                json.path("identityId").asText(),
                json.path("identityName").asText(),
                texts(json.path("roleAttributes")),
                Optional.ofNullable(json.path("person").textValue()),
                texts(json.path("groups")),
                false);
    }

    private static Set<String> texts(JsonNode array) {
        Set<String> texts = new HashSet<>();
        array.forEach(each -> texts.add(each.asText()));
        return texts;
    }

    private void stopRefreshes() {
        if (refreshes != null) {
            refreshes.cancel();
            refreshes = null;
        }
    }

    public synchronized void close() {
        closed = true;
        stopRefreshes();
    }
}
