package io.zitipekko.actors.controller.diagnosis;

import io.zitipekko.actors.controller.event.AlertEvent;
import io.zitipekko.actors.controller.event.Event;
import io.zitipekko.actors.controller.event.access.AccessRefused;
import io.zitipekko.actors.controller.event.access.AuthenticationEvent;
import io.zitipekko.actors.controller.event.fabric.CircuitEvent;
import io.zitipekko.actors.model.Model;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.id.EntityId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.Services;
import io.zitipekko.transport.refusal.PlainText;
import io.zitipekko.transport.text.RefusalCode;
import io.zitipekko.transport.text.RefusalText;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The latest refused dials and logins that this controller has heard of. Each pair of identity and service has one
 * entry, so a client that retries does not push the others out. Thread-safe.
 */
public final class RecentRefusals {

    static final int MAX_COUNT = 200;

    /**
     * @param serviceId empty for a login; {@code service} is empty then, too
     * @param code of the reason; empty for none
     * @param cause the reason alone, as its peer has sent it; empty if the code says all
     */
    public record Refusal(
            Instant at,
            String identityId,
            String identity,
            String serviceId,
            String service,
            String reason,
            String code,
            String cause) {}

    private final Model model;

    /** The oldest first. */
    private final Map<List<String>, Refusal> latest = new LinkedHashMap<>();

    RecentRefusals(Model model) {
        this.model = model;
    }

    /** The newest first. */
    public synchronized List<Refusal> all() {
        List<Refusal> all = new ArrayList<>(latest.values());
        Collections.reverse(all);
        return all;
    }

    void on(Event event) {
        if (event instanceof AccessRefused refused && !refused.serviceId().isEmpty()) {
            add(
                    refused.at(),
                    refused.identityId(),
                    refused.serviceId(),
                    refused.reason(),
                    code(refused.reason()),
                    refused.reason());
        } else if (event instanceof CircuitEvent circuit && circuit.failureCause() != null && !circuit.triedAgain()) {
            String addressed = circuit.serviceId();
            add(
                    circuit.at(),
                    circuit.tags().getOrDefault("clientId", ""),
                    addressed.substring(addressed.lastIndexOf('@') + 1),
                    circuit.failureText().isEmpty() ? DialResults.words(circuit.failureCause()) : circuit.failureText(),
                    circuit.failureCause(),
                    circuit.failureText());
        } else if (event instanceof AlertEvent alert && alert.relatedEntities().containsKey("service")) {
            Map<String, String> related = alert.relatedEntities();
            RefusalText.ofAlert(alert.message())
                    .ifPresent(cause -> add(
                            alert.at(),
                            related.getOrDefault("identity", ""),
                            related.getOrDefault("service", ""),
                            alert.message(),
                            code(cause),
                            cause));
        } else if (event instanceof AuthenticationEvent login && !login.success() && login.identityId() != null) {
            add(
                    login.at(),
                    login.identityId().value(),
                    "",
                    "login refused: " + login.reason(),
                    login.code(),
                    login.reason());
        }
    }

    private static String code(String sent) {
        return RefusalCode.of(sent).map(Enum::name).orElse("");
    }

    /** Ignores unknown ids, because a client can make up any number of them. */
    private void add(Instant at, String identityId, String serviceId, String reason, String code, String cause) {
        ModelView view = model.view();
        Optional<String> service = serviceId.isEmpty()
                ? Optional.of("")
                : Optional.of(serviceId)
                        .filter(EntityId::isPossible)
                        .flatMap(id -> view.get(Services.TYPE, new ServiceId(id)))
                        .map(Service::name);
        if (service.isPresent() && EntityId.isPossible(identityId)) {
            view.get(Identities.TYPE, new IdentityId(identityId))
                    .ifPresent(identity -> keep(new Refusal(
                            at,
                            identityId,
                            identity.name(),
                            serviceId,
                            service.get(),
                            PlainText.of(reason),
                            code,
                            PlainText.of(cause))));
        }
    }

    private synchronized void keep(Refusal refusal) {
        List<String> pair = List.of(refusal.identityId(), refusal.serviceId());
        latest.remove(pair);
        latest.put(pair, refusal);
        if (latest.size() > MAX_COUNT) {
            latest.remove(latest.keySet().iterator().next());
        }
    }
}
