package io.zitipekko.actors.controller.diagnosis;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.destination.ServiceTargets;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.id.PersonId;
import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.actors.model.type.ServicePolicies;
import io.zitipekko.actors.model.type.Services;
import io.zitipekko.actors.model.type.people.Subject;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds services that a tunneler never dials, because another one has the same protocol, address and ports, and comes first
 * by name. A more exact address or a smaller range wins on purpose, and is not reported.
 */
final class HiddenServices {
    /** Limit on the services that one is compared with, because each comparison may look at many identities. */
    private static final int MAX_RIVALS = 8;

    record Rival(Service service, String address) {
        String text() {
            return "is hidden by " + Names.quoted(service.name()) + ": both use " + address;
        }
    }

    private record Claim(String address, JsonNode sources) {}

    private final ModelView view;
    /** By the id of the later service. */
    private final Map<ServiceId, List<Rival>> rivals = new HashMap<>();

    /** @param dialer counts only the services and configs of this identity; empty for all */
    HiddenServices(ModelView view, Optional<Identity> dialer) {
        this.view = view;
        Map<Claim, List<Service>> claims = new HashMap<>();
        view.all(Services.TYPE).stream()
                .filter(service -> dialer.map(
                                identity -> view.policies().allows(identity.id(), service.id(), PolicyType.DIAL))
                        .orElse(true))
                .sorted(Comparator.comparing(Service::name))
                .forEach(service -> ServiceTargets.config(view, service, dialer, "intercept.v1").stream()
                        .flatMap(HiddenServices::claims)
                        .forEach(claim -> add(service, claim, claims.computeIfAbsent(claim, _ -> new ArrayList<>(1)))));
    }

    private void add(Service service, Claim claim, List<Service> earlier) {
        for (Service other : earlier) {
            List<Rival> known = rivals.computeIfAbsent(service.id(), _ -> new ArrayList<>(1));
            if (known.size() < MAX_RIVALS
                    && known.stream().noneMatch(rival -> rival.service().id().equals(other.id()))) {
                known.add(new Rival(other, claim.address()));
            }
        }
        if (earlier.size() < MAX_RIVALS) {
            earlier.add(service);
        }
    }

    /** The first thousand, because a config may have 100,000. */
    private static Stream<Claim> claims(JsonNode config) {
        return config.path("protocols")
                .valueStream()
                .flatMap(protocol -> config.path("addresses")
                        .valueStream()
                        .flatMap(address -> config.path("portRanges")
                                .valueStream()
                                .limit(100)
                                .map(ports -> protocol.asText() + ":"
                                        + address.asText().toLowerCase(Locale.ROOT) + ":" + ports(ports)))
                        .limit(500))
                .distinct()
                .map(address -> new Claim(address, config.path("allowedSourceAddresses")));
    }

    private static String ports(JsonNode range) {
        int low = range.path("low").asInt();
        int high = range.path("high").asInt();
        return low == high ? Integer.toString(low) : low + "-" + high;
    }

    /** The service that hides this one from somebody who may dial both. */
    Optional<Rival> of(Service service) {
        return rivals.getOrDefault(service.id(), List.of()).stream()
                .filter(rival -> view.policies().identities(service.id(), PolicyType.DIAL).stream()
                                .anyMatch(identity -> view.policies()
                                        .allows(identity, rival.service().id(), PolicyType.DIAL))
                        || !Collections.disjoint(newDevices(service), newDevices(rival.service())))
                .findFirst();
    }

    /** The people whose next device may dial it. */
    private Set<PersonId> newDevices(Service service) {
        return view.policies().policiesOf(service.id()).stream()
                .flatMap(id -> view.get(ServicePolicies.TYPE, id).stream())
                .filter(policy -> policy.type() == PolicyType.DIAL)
                .flatMap(policy -> Subject.newDevicesOf(view, policy))
                .map(Person::id)
                .collect(Collectors.toSet());
    }
}
