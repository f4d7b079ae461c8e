package io.zitipekko.actors.controller.diagnosis;

import io.zitipekko.actors.controller.diagnosis.Gaps.Gap;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.policy.AutoVerification;
import io.zitipekko.actors.model.policy.VerifiedServices;
import io.zitipekko.actors.model.type.Services;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The services on which a router can swap the keys of some connections. */
final class VerificationGaps {
    /** More than {@link Names#some} lists, because each of them needs a decision. */
    private static final int MOST_IDENTITIES = 100;

    private VerificationGaps() {}

    static Optional<Gap> lifted(ModelView view) {
        AutoVerification rule = new AutoVerification(view);
        // Services with the same roles share their list.
        Set<List<String>> lists = Collections.newSetFromMap(new IdentityHashMap<>());
        List<String> services = new ArrayList<>();
        for (Service service : view.all(Services.TYPE)) {
            if (AutoVerification.isOn(view, service)) {
                for (PolicyType type : PolicyType.values()) {
                    List<String> lifters = rule.lifters(service, type);
                    if (!lifters.isEmpty()) {
                        lists.add(lifters);
                        services.add(service.name());
                    }
                }
            }
        }
        return services.isEmpty()
                ? Optional.empty()
                : Optional.of(new Gap(
                        "verification",
                        "of " + Names.some(services.stream()) + " is lifted by "
                                + Names.some(lists.stream().flatMap(List::stream), MOST_IDENTITIES)
                                + ": invite each with --re-enroll and run 'up', or take its access away"));
    }

    static Optional<Gap> optional(ModelView view) {
        String services = Names.some(view.all(Services.TYPE).stream()
                .filter(service -> !service.fabricOnly()
                        && !AutoVerification.isOn(view, service)
                        && !VerifiedServices.requires(view, service))
                .map(Service::name));
        return services.isEmpty()
                ? Optional.empty()
                : Optional.of(new Gap(
                        "unverified",
                        "connections are accepted by " + services + ": expose with --verified=auto, or add the tag "
                                + AutoVerification.TAG + "=" + AutoVerification.AUTO));
    }
}
