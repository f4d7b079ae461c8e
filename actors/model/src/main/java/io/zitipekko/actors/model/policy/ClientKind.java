package io.zitipekko.actors.model.policy;

import io.zitipekko.actors.model.Entities;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.EdgeRouter;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.RouterId;
import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.actors.model.type.EdgeRouters;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.Services;
import io.zitipekko.actors.model.type.people.BrowserDevices;
import io.zitipekko.actors.model.type.web.WebApps;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What the policies give to each kind of client. Both the code that admits a client and the reports ask here, because a policy that selects
 * an identity does not always give it the service.
 */
public enum ClientKind {
    /** An SDK or a tunneler. It may pass posture checks. */
    DEVICE,
    /** A router's tunneler. It reports no posture, and uses only its own router. */
    ROUTER,
    /** The gateway dials for it, and only web apps. It reports no posture. */
    BROWSER;

    /** An imagined browser is not known as one. */
    public static ClientKind of(Entities entities, Identity identity) {
        if (identity.type().equals(Identities.TYPE_ROUTER)) {
            return ROUTER;
        }
        return BrowserDevices.isOne(entities, identity.id()) ? BROWSER : DEVICE;
    }

    /** Whether a policy with posture checks can count for it. */
    public boolean reportsPosture() {
        return this == DEVICE;
    }

    /** Whether it can use the service in this way at all. */
    public boolean canUse(Entities entities, ServiceId service, PolicyType type) {
        return this != BROWSER
                || (type == PolicyType.DIAL
                        && entities.get(Services.TYPE, service)
                                .flatMap(known -> WebApps.of(entities, known))
                                .isPresent());
    }

    /** Empty if it can use any router. A router's tunneler has the router's id. */
    public Optional<RouterId> onlyRouter(IdentityId identity) {
        return this == ROUTER ? Optional.of(new RouterId(identity.value())) : Optional.empty();
    }

    /** Whether a service policy counts for it. A device must still pass that policy's posture checks. */
    public boolean hasPolicy(ModelView view, IdentityId identity, ServiceId service, PolicyType type) {
        return reportsPosture()
                ? view.policies().allows(identity, service, type)
                : view.policies().allowsUnchecked(identity, service, type);
    }

    /** Whether it has such a policy, and can use the service. */
    public boolean permits(ModelView view, IdentityId identity, ServiceId service, PolicyType type) {
        return hasPolicy(view, identity, service, type) && canUse(view, service, type);
    }

    /** The same for an identity of any kind. */
    public static boolean permits(ModelView view, Identity identity, ServiceId service, PolicyType type) {
        return of(view, identity).permits(view, identity.id(), service, type);
    }

    /** The routers over which the policies let the identity use the service, as long as they are online. */
    public static Stream<EdgeRouter> routers(ModelView view, Identity identity, ServiceId service, PolicyType type) {
        return usable(
                view,
                Vouching.ownRouters(view, identity.id(), service, type),
                of(view, identity).onlyRouter(identity.id()));
    }

    /** Those of the routers that take a client with this {@link #onlyRouter}. */
    public static Stream<EdgeRouter> usable(Entities entities, Set<RouterId> routers, Optional<RouterId> only) {
        return only.map(own -> Stream.of(own).filter(routers::contains))
                .orElseGet(routers::stream)
                .flatMap(id -> entities.get(EdgeRouters.TYPE, id).stream())
                .filter(ClientKind::takesClients);
    }

    public static boolean takesClients(EdgeRouter router) {
        return !router.transit() && !router.disabled();
    }

    /** The identities that the policies give the service to. */
    public static Stream<Identity> permitted(ModelView view, ServiceId service, PolicyType type) {
        return view.policies().identities(service, type).stream()
                .flatMap(id -> view.get(Identities.TYPE, id).stream())
                .filter(identity -> permits(view, identity, service, type));
    }

    /** The services that the policies give to the identity. */
    public static Stream<ServiceId> services(ModelView view, Identity identity, PolicyType type) {
        ClientKind kind = of(view, identity);
        return view.policies().services(identity.id(), type).stream()
                .filter(service -> kind.permits(view, identity.id(), service, type));
    }
}
