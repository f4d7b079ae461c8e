package io.zitipekko.actors.controller.diagnosis;

import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.policy.AutoVerification;
import io.zitipekko.actors.model.policy.VerifiedServices;
import io.zitipekko.actors.model.type.Services;
import io.zitipekko.bodies.GapsBody.Gap;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The services on which a router can swap the keys of some connections. */
final class VerificationGaps {
    /** More than {@link Names#some} lists, because each of them needs a decision. */
    private static final int MAX_IDENTITIES = 100;

    private VerificationGaps() {}

    static Optional<Gap> lifted(ModelView view) {
        AutoVerification rule = new AutoVerification(view);
        // Services with the same roles share their list.
        Set<List<String>> lifters = Collections.newSetFromMap(new IdentityHashMap<>());
        Set<String> services = new HashSet<>();
        for (Service service : view.all(Services.TYPE)) {
            for (PolicyType type : PolicyType.values()) {
                if (AutoVerification.isOn(view, service) && rule.isLifted(service, type)) {
                    services.add(service.name());
                    lifters.add(rule.liftersByPolicy(service, type));
                    lifters.add(rule.liftersByGrant(service, type));
                }
            }
        }
        return services.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        Gaps.Kind.VERIFICATION.gap(
                                "of " + Names.some(services.stream()) + " is optional for "
                                        + Names.some(
                                                lifters.stream()
                                                        .flatMap(List::stream)
                                                        .distinct(),
                                                MAX_IDENTITIES)
                                        + ": OpenZiti's programs may use each, and it or its peer has no trusted router. If all ends use our client or SDK,"
                                        + " run 'expose SERVICE --verified'. Otherwise name the routers that you trust with 'trusted-routers --add ROUTER', or allow one in the router policies"));
    }

    static Optional<Gap> optional(ModelView view) {
        String services = Names.some(view.all(Services.TYPE).stream()
                .filter(service -> !service.fabricOnly()
                        && !AutoVerification.isOn(view, service)
                        && !VerifiedServices.requires(view, service))
                .map(Service::name));
        return services.isEmpty()
                ? Optional.empty()
                : Optional.of(Gaps.Kind.UNVERIFIED.gap("connections are accepted by " + services
                        + ": expose with --verified=auto, or require encryption and remove the tag "
                        + AutoVerification.TAG));
    }
}
