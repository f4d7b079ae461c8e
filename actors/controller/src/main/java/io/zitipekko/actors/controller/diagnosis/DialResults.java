package io.zitipekko.actors.controller.diagnosis;

import io.zitipekko.actors.controller.event.fabric.CircuitEvent;
import io.zitipekko.actors.model.Model;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.id.EntityId;
import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.actors.model.type.Services;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** How the latest dials that this controller has routed to the hosts of each service have ended. Thread-safe. */
final class DialResults {
    /** An older result says nothing about the present. */
    private static final Duration RECENT = Duration.ofMinutes(15);

    /** @param failures since the last success */
    private record Last(Instant succeeded, Instant failed, long failures, String reason) {}

    private final InstantSource clock;
    private final Model model;
    private final Map<String, Last> byService = new ConcurrentHashMap<>();

    DialResults(Model model, InstantSource clock) {
        this.model = model;
        this.clock = clock;
    }

    void on(CircuitEvent event) {
        String service = event.serviceId().substring(event.serviceId().lastIndexOf('@') + 1);
        String cause = event.failureCause();
        if (event.eventType().equals("created")) {
            succeeded(service);
        } else if (cause != null && !event.triedAgain() && event.terminatorId() != null) {
            failed(service, words(cause));
        }
    }

    /** Events have only OpenZiti's name of the cause. */
    private static String words(String cause) {
        return cause.replace("ROUTER_ERR_", "")
                .replace("CONN_", "CONNECTION_")
                .replace("GENERIC", "refused by its host")
                .replace('_', ' ')
                .toLowerCase(Locale.ROOT);
    }

    void succeeded(String service) {
        byService.put(service, new Last(clock.instant(), Instant.MIN, 0, ""));
        forgetDeleted();
    }

    void failed(String service, String reason) {
        byService.merge(
                service,
                new Last(Instant.MIN, clock.instant(), 1, reason),
                (before, now) -> new Last(before.succeeded(), now.failed(), before.failures() + 1, reason));
        forgetDeleted();
    }

    private void forgetDeleted() {
        ModelView view = model.view();
        if (byService.size() > 2 * view.count(Services.TYPE)) {
            byService
                    .keySet()
                    .removeIf(id -> !EntityId.isPossible(id)
                            || view.get(Services.TYPE, new ServiceId(id)).isEmpty());
        }
    }

    Optional<String> problem(ModelView view, Service service) {
        Instant since = clock.instant().minus(RECENT);
        return Optional.ofNullable(byService.get(service.id().value()))
                .filter(last -> last.failed().isAfter(since))
                .filter(last -> last.succeeded().isBefore(since) || !DialTarget.isChosenByClients(view, service))
                .map(last -> "has a host, but its last " + (last.failures() == 1 ? "dial" : last.failures() + " dials")
                        + " failed: " + last.reason());
    }
}
