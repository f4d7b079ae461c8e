package io.zitipekko.sdk.session;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.sdk.ZitiException;
import io.zitipekko.sdk.auth.ApiException;
import io.zitipekko.sdk.auth.ServiceDetail;
import io.zitipekko.transport.text.FilterText;
import io.zitipekko.transport.text.TypedText;
import io.zitipekko.transport.thread.Timers;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Finds services by name. Sends one request at a time, and a further one after 1 s without an answer. Names that wait
 * meanwhile share the next request, so a host of hundreds of services does not send hundreds of requests. Thread-safe.
 */
final class ServiceNames {
    static final int MAX_TOGETHER = 32;
    /**
     * Highest number of characters in the names of a request with several names. The URL then stays below 10 KiB, even
     * when each character is escaped.
     */
    private static final int MAX_CHARACTERS = 1000;

    /** Starts the next request after 1 s, so that a request without an answer does not delay the others. */
    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    private record Wanted(String name, CompletableFuture<Optional<ServiceDetail>> found) {}

    /** Guarded by this. */
    private final ArrayDeque<Wanted> waiting = new ArrayDeque<>();
    /** Guarded by this. */
    private boolean asking;

    private final Function<String, CompletionStage<JsonNode>> services;
    private final Function<JsonNode, ServiceDetail> read;
    private final Timers timers;

    /** @param services returns the services that match a filter and that this identity may use */
    ServiceNames(
            Function<String, CompletionStage<JsonNode>> services,
            Function<JsonNode, ServiceDetail> read,
            Timers timers) {
        this.timers = timers;
        this.read = read;
        this.services = services;
    }

    /** The service of this name; empty when there is none that this identity may use. */
    CompletionStage<Optional<ServiceDetail>> find(String name) {
        Wanted wanted = new Wanted(name, new CompletableFuture<>());
        List<Wanted> first;
        synchronized (this) {
            waiting.add(wanted);
            first = nextUnlessAsking();
        }
        ask(first);
        return wanted.found();
    }

    private void ask(List<Wanted> together) {
        if (together.isEmpty()) {
            return;
        }
        AtomicBoolean passedOn = new AtomicBoolean();
        Runnable nextOnce = () -> {
            if (passedOn.compareAndSet(false, true)) {
                askNext();
            }
        };
        Timers.Timer impatient = timers.once(TIMEOUT, nextOnce);
        listed(together).whenComplete((byName, failure) -> {
            impatient.cancel();
            nextOnce.run();
            if (failure != null && together.size() > 1 && isRefusal(failure)) {
                // The controller may have refused only one of the names. Ask for each name alone, so that the others
                // are found.
                for (Wanted one : together) {
                    listed(List.of(one)).whenComplete((alone, refusal) -> answer(one, alone, refusal));
                }
            } else {
                together.forEach(one -> answer(one, byName, failure));
            }
        });
    }

    private void askNext() {
        List<Wanted> next;
        synchronized (this) {
            asking = false;
            next = nextUnlessAsking();
        }
        ask(next);
    }

    private CompletionStage<Map<String, ServiceDetail>> listed(List<Wanted> together) {
        return CompletableFuture.completedStage(filter(together))
                .thenCompose(services)
                .thenApply(data -> {
                    Map<String, ServiceDetail> byName = new HashMap<>();
                    data.forEach(item -> byName.put(item.path("name").asText(), read.apply(item)));
                    return byName;
                });
    }

    private List<Wanted> nextUnlessAsking() {
        List<Wanted> next = new ArrayList<>();
        if (asking) {
            return next;
        }
        int characters = 0;
        while (next.size() < MAX_TOGETHER && !waiting.isEmpty()) {
            characters += waiting.peek().name().length();
            if (!next.isEmpty() && characters > MAX_CHARACTERS) {
                break;
            }
            next.add(waiting.remove());
        }
        asking = !next.isEmpty();
        return next;
    }

    private static boolean isRefusal(Throwable failure) {
        return ZitiException.unwrapped(failure) instanceof ApiException api && api.status() == 400;
    }

    private static void answer(
            Wanted wanted, @Nullable Map<String, ServiceDetail> byName, @Nullable Throwable failure) {
        if (byName == null) {
            wanted.found().completeExceptionally(ZitiException.unwrapped(Objects.requireNonNull(failure)));
        } else {
            wanted.found().complete(TypedText.find(wanted.name(), name -> Optional.ofNullable(byName.get(name))));
        }
    }

    private static String filter(List<Wanted> together) {
        return together.size() == 1
                ? "name=" + FilterText.quoted(together.getFirst().name())
                : together.stream()
                        .map(wanted -> FilterText.quoted(wanted.name()))
                        .distinct()
                        .collect(Collectors.joining(",", "name in [", "]"));
    }
}
