package io.zitipekko.actors.model.type.access;

import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Entities;
import io.zitipekko.actors.model.EntityType;
import io.zitipekko.actors.model.entity.Grant;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.entity.RequestPolicy;
import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.RequestPolicies;
import io.zitipekko.actors.model.type.Services;
import io.zitipekko.actors.model.type.people.People;
import io.zitipekko.actors.model.type.people.ReservedAttributes;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Ends the grant of an approved request when its holder may no longer ask for the service, or for so long. */
public final class RequestedGrants {
    private RequestedGrants() {}

    /** Looks only at the grants that the changes concern. The state already has the changes. */
    static List<Change> endedBy(List<Change> changes, Entities entities) {
        if (changes.stream().anyMatch(change -> change.type() == RequestPolicies.TYPE)) {
            return ended(entities);
        }
        return ended(
                changes.stream()
                        .map(change -> new EntityType.Place(change.type(), change.id()))
                        .distinct()
                        .flatMap(changed -> concerning(changed, entities).stream())
                        .distinct(),
                entities);
    }

    /** Looks at all grants. */
    static List<Change> ended(Entities entities) {
        return ended(entities.all(Grants.TYPE).stream(), entities);
    }

    /** Whether the holder may no longer ask for the service, while both are still there. */
    public static boolean ends(Grant grant, Entities entities) {
        return entities.get(Services.TYPE, grant.serviceId()).isPresent()
                && (grant.personId() == null
                                ? entities.get(Identities.TYPE, grant.holder())
                                : entities.get(People.TYPE, grant.holder()))
                        .isPresent()
                && grant.requestId() != null
                && allowing(grant, policies(grant.serviceId(), entities), entities)
                        .findAny()
                        .isEmpty();
    }

    private static List<Grant> concerning(EntityType.Place changed, Entities entities) {
        if (changed.type() == People.TYPE) {
            return entities.findAll(Grants.TYPE, Grants.BY_PERSON, changed.id());
        }
        if (changed.type() == Identities.TYPE) {
            return entities.findAll(Grants.TYPE, Grants.BY_IDENTITY, changed.id());
        }
        return changed.type() == Services.TYPE
                ? entities.findAll(Grants.TYPE, Grants.BY_SERVICE, changed.id())
                : List.of();
    }

    private static List<Change> ended(Stream<Grant> grants, Entities entities) {
        Map<ServiceId, List<RequestPolicy>> policies = new HashMap<>();
        return grants.filter(grant -> grant.requestId() != null)
                .flatMap(grant -> limited(
                        grant,
                        allowing(
                                grant,
                                policies.computeIfAbsent(grant.serviceId(), id -> policies(id, entities)),
                                entities))
                        .stream())
                .toList();
    }

    private static List<RequestPolicy> policies(ServiceId service, Entities entities) {
        return RequestPolicies.of(entities, entities.get(Services.TYPE, service).orElseThrow());
    }

    private static Optional<Change> limited(Grant grant, Stream<RequestPolicy> allowing) {
        RequestPolicy longest = allowing.max(Comparator.comparingLong(RequestPolicy::maxDurationSeconds))
                .orElse(null);
        if (longest == null) {
            return Optional.of(new Change.Delete(Grants.TYPE, grant.id()));
        }
        Instant end = grant.meta().createdAt().plusSeconds(longest.maxDurationSeconds());
        // An administrator may extend a grant beyond the limit. Nothing else changes its metadata.
        if (!grant.expiresAt().isAfter(end)
                || !grant.meta().updatedAt().equals(grant.meta().createdAt())) {
            return Optional.empty();
        }
        return Optional.of(
                end.isAfter(longest.meta().updatedAt())
                        ? new Change.Put<>(Grants.TYPE, grant.withExpiresAt(end), grant)
                        : new Change.Delete(Grants.TYPE, grant.id()));
    }

    /** A lockout for a time does not count, because a stranger's wrong passwords can cause one. */
    private static Stream<RequestPolicy> allowing(Grant grant, List<RequestPolicy> policies, Entities entities) {
        if (grant.personId() != null) {
            Person person = entities.get(People.TYPE, grant.holder()).orElseThrow();
            return policies.stream()
                    .filter(policy -> !person.blocked()
                            && RequestPolicies.selects(policy.requesterRoles(), ReservedAttributes.of(person)));
        }
        Identity identity = entities.get(Identities.TYPE, grant.holder()).orElseThrow();
        return policies.stream()
                .filter(policy ->
                        !identity.disabled(Instant.MAX) && RequestPolicies.selects(policy.requesterRoles(), identity));
    }
}
