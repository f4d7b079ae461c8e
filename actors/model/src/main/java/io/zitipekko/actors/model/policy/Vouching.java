package io.zitipekko.actors.model.policy;

import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.EntityType;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.EdgeRouter;
import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.entity.Terminator;
import io.zitipekko.actors.model.entity.TrustedRouter;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.RouterId;
import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.actors.model.type.EdgeRouterPolicies;
import io.zitipekko.actors.model.type.EdgeRouters;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.ServiceEdgeRouterPolicies;
import io.zitipekko.actors.model.type.Services;
import io.zitipekko.actors.model.type.Terminators;
import io.zitipekko.actors.model.type.people.Devices;
import io.zitipekko.actors.model.type.trust.TrustedRouters;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Which routers may carry the keys of a connection in which an end gives no proof. The keys pass only through the first router, a
 * controller and the last router, so those two must be {@link TrustedRouters}. An end whose policies give it none may use its other
 * routers, and {@link AutoVerification#lifters} reports that. Pure.
 */
public final class Vouching {
    private Vouching() {}

    /** Whether the identity's program is likely to give no proof. Our SDK gives it without the mark, too. */
    public static boolean givesNoProof(ModelView view, IdentityId id) {
        if (AutoVerification.isOwn(view, id)) {
            return false;
        }
        return new AutoVerification(view)
                .cause(id)
                .filter(cause -> cause == AutoVerification.Cause.LOGIN
                        || Devices.owner(view, id).isPresent()
                        || view.get(Identities.TYPE, id)
                                .filter(UnprovenDevices::hasProvingSdk)
                                .isEmpty())
                .isPresent();
    }

    /** Whether the keys of the identity's connections to the service are safe at this router, or the policies give it no better one. */
    public static boolean mayCarry(
            ModelView view, IdentityId identity, ServiceId service, PolicyType type, RouterId router) {
        return isSafe(view, identity, router)
                || trusted(view, view.policies().routers(identity, service, type))
                        .findAny()
                        .isEmpty();
    }

    /** The same for the host of a terminator. Without an identity, the router is the host. */
    public static boolean mayCarry(ModelView view, Terminator terminator) {
        IdentityId host = terminator.hostId();
        return host == null || mayCarry(view, host, terminator.serviceId(), PolicyType.BIND, terminator.routerId());
    }

    /** A router's own tunneler is safe with that router, which sees its plain text anyway. */
    public static boolean isSafe(ModelView view, IdentityId identity, RouterId router) {
        return TrustedRouters.has(view, router)
                || identity.value().equals(router.value()) && isTunneler(view, identity);
    }

    /** Whether the policies give the dialer a router at which its keys are safe. */
    public static boolean hasSafeRouter(ModelView view, IdentityId dialer, ServiceId service) {
        return isTunneler(view, dialer)
                || !areUntrusted(view, view.policies().routers(dialer, service, PolicyType.DIAL));
    }

    static boolean isTunneler(ModelView view, IdentityId identity) {
        return view.get(Identities.TYPE, identity)
                .filter(own -> own.type().equals(Identities.TYPE_ROUTER))
                .isPresent();
    }

    /** Whether the host gives no proof, and must bind at a trusted router instead. */
    public static boolean isMisplaced(ModelView view, Terminator terminator) {
        IdentityId host = terminator.hostId();
        return host != null
                && !mayCarry(view, terminator)
                && givesNoProof(view, host)
                && isOn(view, terminator.serviceId());
    }

    /** Whether the change can give a host a trusted router, or turn the rule on. {@link LostAccess} has the changes of identities. */
    public static boolean mayMisplace(Change change, ModelView before) {
        EntityType<?> type = change.type();
        return type == TrustedRouters.TYPE
                || type == EdgeRouters.TYPE
                || type == EdgeRouterPolicies.TYPE
                || type == ServiceEdgeRouterPolicies.TYPE
                || type == Services.TYPE && before.get(type, change.id()).isPresent();
    }

    /**
     * The routers that the identity is told for a service. They are only the trusted ones if it gives no proof, because any other
     * could play its peer, and no controller would learn of it.
     */
    public static Set<RouterId> ownRouters(ModelView view, IdentityId identity, ServiceId service, PolicyType type) {
        return routers(view, identity, service, type, () -> givesNoProof(view, identity));
    }

    /** The same, and also only the trusted ones for a dialer whose host may give no proof. This reads all hosts of the service. */
    public static Set<RouterId> routers(ModelView view, IdentityId identity, ServiceId service, PolicyType type) {
        return routers(
                view,
                identity,
                service,
                type,
                () -> givesNoProof(view, identity) || type == PolicyType.DIAL && hasHostWithoutProof(view, service));
    }

    private static Set<RouterId> routers(
            ModelView view, IdentityId identity, ServiceId service, PolicyType type, BooleanSupplier needsTrust) {
        Set<RouterId> allowed = view.policies().routers(identity, service, type);
        Set<RouterId> trusted = trusted(view, allowed).collect(Collectors.toSet());
        return !trusted.isEmpty()
                        && trusted.size() < allowed.size()
                        && !isTunneler(view, identity)
                        && isOn(view, service)
                        && needsTrust.getAsBoolean()
                ? trusted
                : allowed;
    }

    private static boolean hasHostWithoutProof(ModelView view, ServiceId service) {
        return view.findAll(Terminators.TYPE, Terminators.BY_SERVICE, service).stream()
                        .anyMatch(terminator -> terminator.hostId() == null)
                || view.policies().identities(service, PolicyType.BIND).stream()
                        .anyMatch(host -> givesNoProof(view, host));
    }

    private static boolean isOn(ModelView view, ServiceId service) {
        return view.get(Services.TYPE, service)
                .filter(known -> AutoVerification.isOn(view, known))
                .isPresent();
    }

    /** Whether there are routers, and none of them is trusted. */
    static boolean areUntrusted(ModelView view, Set<RouterId> routers) {
        return !routers.isEmpty() && trusted(view, routers).findAny().isEmpty();
    }

    /** One that is only offline counts, or else an attack on it would open the way through the others. */
    private static Stream<RouterId> trusted(ModelView view, Set<RouterId> routers) {
        return view.all(TrustedRouters.TYPE).stream()
                .map(TrustedRouter::id)
                .filter(router -> routers.contains(router)
                        && view.get(EdgeRouters.TYPE, router)
                                .filter(EdgeRouter::active)
                                .isPresent());
    }
}
