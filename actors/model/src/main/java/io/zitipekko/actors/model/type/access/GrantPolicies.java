package io.zitipekko.actors.model.type.access;

import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Entities;
import io.zitipekko.actors.model.ModelException;
import io.zitipekko.actors.model.entity.Entity;
import io.zitipekko.actors.model.entity.Grant;
import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.entity.RoleExpression;
import io.zitipekko.actors.model.entity.Semantic;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.entity.ServicePolicy;
import io.zitipekko.actors.model.id.EntityId;
import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.actors.model.id.ServicePolicyId;
import io.zitipekko.actors.model.type.PolicyRules;
import io.zitipekko.actors.model.type.PostureChecks;
import io.zitipekko.actors.model.type.ServicePolicies;
import io.zitipekko.actors.model.type.Services;
import io.zitipekko.actors.model.type.people.ReservedAttributes;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The Dial policies that grants own. They are system entities, so only the writer changes them. Each requires all posture
 * checks that the ordinary Dial policies of its service require, so that a grant is never the easier way in.
 */
public final class GrantPolicies {
    private GrantPolicies() {}

    static Change of(Grant grant, Entities entities) {
        return put(grant, checks(grant.serviceId(), null, entities));
    }

    private static Change put(Grant grant, List<String> checks) {
        ServicePolicy policy = new ServicePolicy(
                grant.policyId(),
                new Entity.Meta(grant.meta().createdAt(), grant.meta().updatedAt(), Map.of(), true),
                "grant-" + grant.id(),
                PolicyType.DIAL,
                Semantic.ANY_OF,
                List.of((grant.personId() == null ? "@" : "#" + ReservedAttributes.PERSON)
                        + grant.holder().value()),
                List.of("@" + grant.serviceId()),
                checks);
        return new Change.Put<>(ServicePolicies.TYPE, policy, null);
    }

    /** Refuses a proposal that changes or deletes the policy of a grant. */
    public static void checkOrdinary(ServicePolicy policy, Entities entities) {
        if (Grants.ofPolicy(entities, policy.id()).isPresent()) {
            throw new ModelException(
                    ModelException.Kind.PROTECTED,
                    "policy '" + policy.name() + "' belongs to a grant: extend or end grant " + policy.id()
                            + " instead",
                    "id",
                    policy.id().value());
        }
    }

    /** The changes that follow a stored policy. */
    public static List<Change> afterPut(ServicePolicy policy, @Nullable ServicePolicy before, Entities entities) {
        Set<String> roles = new TreeSet<>(ServicePolicies.BY_GUARDED_ROLE.of().apply(policy));
        if (before != null) {
            roles.addAll(ServicePolicies.BY_GUARDED_ROLE.of().apply(before));
        }
        return inStep(roles, null, entities);
    }

    public static List<Change> beforeDelete(ServicePolicy policy, Entities entities) {
        return inStep(ServicePolicies.BY_GUARDED_ROLE.of().apply(policy), policy.id(), entities);
    }

    /**
     * Updates the posture checks of the grants for some services.
     *
     * @param serviceRoles select at least these services
     * @param leaving a policy that is being deleted
     */
    public static List<Change> inStep(
            Collection<String> serviceRoles, @Nullable ServicePolicyId leaving, Entities entities) {
        if (entities.count(Grants.TYPE) == 0) {
            return List.of();
        }
        List<ServiceId> services = serviceRoles.stream().allMatch(role -> role.startsWith("@"))
                ? PolicyRules.ids(List.copyOf(serviceRoles)).stream()
                        .map(ServiceId::new)
                        .toList()
                : entities.all(Grants.TYPE).stream()
                        .map(Grant::serviceId)
                        .distinct()
                        .toList();
        List<Change> changes = new ArrayList<>();
        for (ServiceId service : services) {
            List<Grant> grants = entities.findAll(Grants.TYPE, Grants.BY_SERVICE, service);
            List<String> checks = grants.isEmpty() ? List.of() : checks(service, leaving, entities);
            grants.stream()
                    .filter(grant -> entities.get(ServicePolicies.TYPE, grant.policyId())
                            .filter(policy -> !policy.postureCheckRoles().equals(checks))
                            .isPresent())
                    .forEach(grant -> changes.add(put(grant, checks)));
        }
        return changes;
    }

    /** As roles, sorted. */
    private static List<String> checks(ServiceId id, @Nullable ServicePolicyId leaving, Entities entities) {
        Service service = entities.get(Services.TYPE, id).orElseThrow(AssertionError::new);
        return Stream.concat(
                        Stream.of(RoleExpression.ALL, "@" + id),
                        service.roleAttributes().stream().map(attribute -> "#" + attribute))
                .flatMap(role -> entities.findAll(ServicePolicies.TYPE, ServicePolicies.BY_GUARDED_ROLE, role).stream())
                .filter(policy -> !policy.id().equals(leaving)
                        && selects(policy.serviceRoles(), policy.semantic(), id, service.roleAttributes()))
                .flatMap(policy -> entities.all(PostureChecks.TYPE).stream()
                        .filter(check -> selects(
                                policy.postureCheckRoles(), policy.semantic(), check.id(), check.roleAttributes())))
                .map(check -> "@" + check.id().value())
                .distinct()
                .sorted()
                .toList();
    }

    /** The writer has no policy index. */
    private static boolean selects(List<String> roles, Semantic semantic, EntityId id, Set<String> attributes) {
        return roles.contains("@" + id.value()) || RoleExpression.selects(roles, semantic, attributes);
    }
}
