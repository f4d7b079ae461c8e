package io.zitipekko.actors.model.type;

import io.zitipekko.actors.model.Entities;
import io.zitipekko.actors.model.ModelException;
import io.zitipekko.actors.model.entity.EdgeRouter;
import io.zitipekko.actors.model.entity.RoleExpression;
import io.zitipekko.actors.model.entity.Semantic;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.id.EntityId;
import io.zitipekko.actors.model.id.RouterId;
import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.transport.text.Explanation;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Rules that all three types of policies share. */
public final class PolicyRules {
    private PolicyRules() {}

    static void check(@Nullable String name, @Nullable Semantic semantic) {
        FieldRules.name(name);
        if (semantic == null) {
            throw FieldRules.invalid("semantic", null, "expected AllOf or AnyOf");
        }
    }

    /**
     * Checks that {@code roles} is a list of role expressions. The references check whether the named entities exist.
     */
    public static void checkRoles(String field, List<String> roles) {
        for (String role : roles) {
            RoleExpression expression;
            try {
                expression = RoleExpression.parse(role);
            } catch (IllegalArgumentException e) {
                throw new ModelException(ModelException.Kind.INVALID, Explanation.of(e), field, role);
            }
            if (expression instanceof RoleExpression.Id named && !EntityId.isPossible(named.id())) {
                throw FieldRules.invalid(field, role, "expected an id of 1 to " + EntityId.MAX_LENGTH + " characters");
            }
            if (expression instanceof RoleExpression.All && roles.size() > 1) {
                throw FieldRules.invalid(field, role, "must be the only entry in its list");
            }
        }
    }

    /** Checks that {@code roles} name no router without an edge. */
    static void checkEdgeRouters(List<String> roles, Entities entities) {
        for (String id : ids(roles)) {
            if (entities.get(EdgeRouters.TYPE, new RouterId(id))
                    .filter(EdgeRouter::transit)
                    .isPresent()) {
                throw FieldRules.invalid(
                        "edgeRouterRoles", "@" + id, "this is not an edge router: specify an edge router");
            }
        }
    }

    /** Checks that {@code roles} name no fabric-only service. */
    public static void checkServices(List<String> roles, Entities entities) {
        for (String id : ids(roles)) {
            if (entities.get(Services.TYPE, new ServiceId(id))
                    .filter(Service::fabricOnly)
                    .isPresent()) {
                throw FieldRules.invalid("serviceRoles", "@" + id, "this service is fabric-only: specify another one");
            }
        }
    }

    /** The ids in {@code roles}. */
    public static List<String> ids(List<String> roles) {
        return roles.stream()
                .filter(role -> role.startsWith("@"))
                .map(role -> role.substring(1))
                .filter(EntityId::isPossible)
                .toList();
    }

    public static List<String> without(List<String> roles, EntityId id) {
        return roles.stream().filter(role -> !role.equals("@" + id.value())).toList();
    }
}
