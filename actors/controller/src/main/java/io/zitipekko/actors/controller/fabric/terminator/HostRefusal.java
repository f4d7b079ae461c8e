package io.zitipekko.actors.controller.fabric.terminator;

import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.RouterId;
import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.actors.model.policy.RouterRefusal;
import io.zitipekko.actors.model.policy.verdict.EndCause;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.Services;

/** The text for people about a terminator that {@link SoftTerminators#mayServe} refuses. It names the missing policy. */
final class HostRefusal {
    private HostRefusal() {}

    static String text(ModelView view, IdentityId host, ServiceId service, RouterId router, EndCause cause) {
        String name = "identity '"
                + view.get(Identities.TYPE, host).map(Identity::name).orElse(host.value()) + "'";
        return switch (cause) {
            case ROUTER_NOT_PERMITTED -> RouterRefusal.text(view, host, service, router);
            case NOT_PERMITTED ->
                "no service policy without posture checks allows " + name + " to host service '"
                        + view.get(Services.TYPE, service).map(s -> s.name()).orElse(service.value()) + "'";
            default -> name + " is disabled or deleted";
        };
    }
}
