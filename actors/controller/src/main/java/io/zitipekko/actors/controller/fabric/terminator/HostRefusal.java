package io.zitipekko.actors.controller.fabric.terminator;

import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.RouterId;
import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.actors.model.policy.RouterRefusal;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.Services;
import java.time.Instant;
import java.util.Optional;

/** The text for people about a terminator that {@link SoftTerminators#mayServe} refuses. It names the missing policy. */
final class HostRefusal {
    private HostRefusal() {}

    static String text(ModelView view, IdentityId host, ServiceId service, RouterId router, Instant now) {
        Optional<Identity> known = view.get(Identities.TYPE, host);
        String name = "identity '" + known.map(Identity::name).orElse(host.value()) + "'";
        if (known.filter(identity -> !identity.disabled(now)).isEmpty()) {
            return name + " is disabled or deleted";
        }
        return view.policies().allowsUnchecked(host, service, PolicyType.BIND)
                ? RouterRefusal.text(view, host, service, router)
                : "no service policy without posture checks allows " + name + " to host service '"
                        + view.get(Services.TYPE, service).map(s -> s.name()).orElse(service.value()) + "'";
    }
}
