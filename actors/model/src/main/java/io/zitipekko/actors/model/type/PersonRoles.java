package io.zitipekko.actors.model.type;

import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Entities;
import io.zitipekko.actors.model.entity.EdgeRouterPolicy;
import io.zitipekko.actors.model.entity.RequestPolicy;
import io.zitipekko.actors.model.entity.Semantic;
import io.zitipekko.actors.model.entity.ServicePolicy;
import io.zitipekko.actors.model.id.PersonId;
import io.zitipekko.actors.model.type.access.RequestPolicies;
import io.zitipekko.actors.model.type.people.ReservedAttributes;
import java.util.ArrayList;
import java.util.List;

/** The roles by which policies select a person. */
public final class PersonRoles {

    private static final String START = "#" + ReservedAttributes.PERSON;

    private PersonRoles() {}

    /** The ids of the people in a list of roles. They need not exist, because earlier releases allowed any attribute. */
    public static List<String> ids(List<String> roles) {
        return roles.stream()
                .filter(role -> role.startsWith(START))
                .map(role -> role.substring(START.length()))
                .toList();
    }

    /** Removes a person who is being deleted from all policies. */
    public static List<Change> removal(PersonId person, Entities entities) {
        List<Change> changes = new ArrayList<>();
        for (ServicePolicy policy : entities.findAll(ServicePolicies.TYPE, ServicePolicies.BY_PERSON, person)) {
            List<String> rest = without(policy.identityRoles(), policy.semantic(), person);
            changes.add(new Change.Put<>(
                    ServicePolicies.TYPE,
                    ServicePolicies.with(policy, rest, policy.serviceRoles(), policy.postureCheckRoles()),
                    policy));
        }
        for (EdgeRouterPolicy policy :
                entities.findAll(EdgeRouterPolicies.TYPE, EdgeRouterPolicies.BY_PERSON, person)) {
            List<String> rest = without(policy.identityRoles(), policy.semantic(), person);
            changes.add(new Change.Put<>(
                    EdgeRouterPolicies.TYPE, EdgeRouterPolicies.with(policy, rest, policy.edgeRouterRoles()), policy));
        }
        for (RequestPolicy policy : entities.findAll(RequestPolicies.TYPE, RequestPolicies.BY_PERSON, person)) {
            changes.add(new Change.Put<>(
                    RequestPolicies.TYPE,
                    RequestPolicies.withIdentityRoles(policy, roles -> without(roles, Semantic.ANY_OF, person)),
                    policy));
        }
        return changes;
    }

    /** With AllOf, the other attributes go too. Without the person's they would select more. */
    private static List<String> without(List<String> roles, Semantic semantic, PersonId person) {
        return roles.stream()
                .filter(role ->
                        semantic == Semantic.ALL_OF ? !role.startsWith("#") : !role.equals(START + person.value()))
                .toList();
    }
}
