package io.zitipekko.actors.model.policy;

import io.zitipekko.actors.model.Entities;
import io.zitipekko.actors.model.EntityType;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.RoleExpression;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.entity.ServiceEdgeRouterPolicy;
import io.zitipekko.actors.model.type.DirectModes;
import io.zitipekko.actors.model.type.ExposedParts;
import io.zitipekko.actors.model.type.ServiceEdgeRouterPolicies;
import io.zitipekko.actors.model.type.Services;
import io.zitipekko.actors.model.type.StrictModes;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Whether the model allows direct paths. Each refusal is a clause for people, which the ends of a connection show. */
public final class DirectRule {
    /** A service's tag. Any value but {@code true} refuses direct paths. */
    public static final String TAG = "ziti-pekko-direct";

    /** The types whose changes can change a result. */
    public static final Set<EntityType<?>> TYPES =
            Set.of(DirectModes.TYPE, StrictModes.TYPE, Services.TYPE, ServiceEdgeRouterPolicies.TYPE);

    private DirectRule() {}

    /** Empty if the network allows them. */
    public static Optional<String> refusal(Entities entities) {
        if (StrictModes.isOn(entities) && !DirectModes.isOnDespiteStrict(entities)) {
            return Optional.of("a strict network has no direct paths (an administrator runs: ziti-pekko direct on)");
        }
        return DirectModes.isOn(entities)
                ? Optional.empty()
                : Optional.of("the network has direct paths off (an administrator runs: ziti-pekko direct on)");
    }

    /** Empty if the network and the service allow them. */
    public static Optional<String> refusal(ModelView view, Service service) {
        return refusal(view).or(() -> {
            if (isOff(service)) {
                return Optional.of("the service refuses direct paths (--no-direct)");
            }
            return mayUseAnyRouter(view, service)
                    ? Optional.empty()
                    : Optional.of("the service must pass certain routers (direct paths need --via '#all')");
        });
    }

    public static boolean isOff(Service service) {
        return !"true".equals(String.valueOf(service.meta().tags().getOrDefault(TAG, "true")));
    }

    /** A list of all present routers is still a promise to pass them. The service's own {@code via} wins over wider policies. */
    private static boolean mayUseAnyRouter(ModelView view, Service service) {
        return view
                .find(
                        ServiceEdgeRouterPolicies.TYPE,
                        ServiceEdgeRouterPolicies.BY_NAME,
                        service.name() + ExposedParts.ROUTERS)
                .<Collection<ServiceEdgeRouterPolicy>>map(List::of)
                .orElseGet(() -> view.all(ServiceEdgeRouterPolicies.TYPE))
                .stream()
                .anyMatch(policy -> policy.edgeRouterRoles().contains(RoleExpression.ALL)
                        && view.policies().selectedServices(policy.id()).contains(service.id()));
    }
}
