package io.zitipekko.actors.model.policy;

import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.RouterId;
import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.actors.model.type.EdgeRouters;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.Services;
import java.util.ArrayList;
import java.util.List;

/** The text for people when {@link PolicyIndex#mayUse} refuses. It names the kinds of policies that are missing. */
public final class RouterRefusal {
    private RouterRefusal() {}

    public static String text(ModelView view, IdentityId identity, ServiceId service, RouterId router) {
        List<String> missing = new ArrayList<>();
        if (!view.policies().routers(identity).contains(router)) {
            missing.add("no edge-router policy allows the identity to use the router");
        }
        if (!view.policies().routers(service).contains(router)) {
            missing.add("no service-edge-router policy allows the router to carry the service");
        }
        return "router '"
                + view.get(EdgeRouters.TYPE, router).map(r -> r.name()).orElse(router.value())
                + "' may not be used for service '"
                + view.get(Services.TYPE, service).map(s -> s.name()).orElse(service.value())
                + "' by identity '"
                + view.get(Identities.TYPE, identity).map(i -> i.name()).orElse(identity.value())
                + "': " + String.join(", and ", missing);
    }
}
