package io.zitipekko.actors.controller.session.store;

import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.DeviceState;
import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.id.ApiSessionId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.PostureCheckId;
import io.zitipekko.actors.model.id.RouterId;
import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.actors.model.id.ServicePolicyId;
import io.zitipekko.actors.model.policy.PostureAccess;
import io.zitipekko.actors.model.policy.Vouching;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Finds the rights of an identity for a service in a state of the model. Pure. */
public final class ServicePermissions {
    private ServicePermissions() {}

    /** The posture checks of each policy that grants the use. */
    static Map<ServicePolicyId, Set<PostureCheckId>> checks(
            ModelView view, IdentityId identity, ServiceId service, PolicyType type) {
        Map<ServicePolicyId, Set<PostureCheckId>> checks = new LinkedHashMap<>();
        for (ServicePolicyId policy : view.policies().grants(identity, service, type)) {
            checks.put(policy, view.policies().selectedPostureChecks(policy));
        }
        return checks;
    }

    /** The checks that the device fails at this moment, by policy. Omits policies whose checks all pass. */
    static Map<ServicePolicyId, Set<PostureCheckId>> failing(
            ModelView view,
            ApiSessionId apiSession,
            IdentityId identity,
            ServiceId service,
            PolicyType type,
            Instant now) {
        DeviceState device = PostureAccess.device(view, apiSession);
        Map<ServicePolicyId, Set<PostureCheckId>> failing = new LinkedHashMap<>();
        checks(view, identity, service, type).forEach((policy, checks) -> {
            Set<PostureCheckId> failed = checks.stream()
                    .filter(check -> !now.isBefore(PostureAccess.passesUntil(view, check, device)))
                    .collect(Collectors.toCollection(LinkedHashSet::new));
            if (!failed.isEmpty()) {
                failing.put(policy, failed);
            }
        });
        return failing;
    }

    /** The routers that both the identity and the service may use, online or not, ordered by id. */
    static Set<RouterId> sharedRouters(ModelView view, IdentityId identity, ServiceId service, PolicyType type) {
        Set<RouterId> shared = new TreeSet<>(java.util.Comparator.comparing(RouterId::value));
        shared.addAll(Vouching.ownRouters(view, identity, service, type));
        return shared;
    }
}
