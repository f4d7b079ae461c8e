package io.zitipekko.actors.model.policy;

import io.zitipekko.actors.model.Entities;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.Authenticator;
import io.zitipekko.actors.model.entity.EdgeRouter;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.entity.Semantic;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.entity.Terminator;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.RouterId;
import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.actors.model.policy.verdict.EndCause;
import io.zitipekko.actors.model.policy.verdict.Verdict;
import io.zitipekko.actors.model.policy.verdict.Verdicts;
import io.zitipekko.actors.model.type.Authenticators;
import io.zitipekko.actors.model.type.EdgeRouters;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.ServicePolicies;
import io.zitipekko.actors.model.type.Services;
import io.zitipekko.actors.model.type.Terminators;
import io.zitipekko.actors.model.type.access.Grants;
import io.zitipekko.actors.model.type.people.Apps;
import io.zitipekko.actors.model.type.people.LoginPeriods;
import io.zitipekko.actors.model.type.trust.OwnEnds;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The rule of {@code verified: auto} in one state of the model: each end proves itself, unless it {@linkplain #lacksProof cannot}.
 * {@link Vouching} then keeps the keys to trusted routers. An identity without proof lifts the rule for its own connections if the
 * policies give it, or one of its peers, no trusted router. An instance keeps its results, for a report on many services. Not
 * thread-safe.
 */
public final class AutoVerification {
    /** A service's tag: {@code false} turns the rule off for it. */
    public static final String TAG = "ziti-pekko-verified";

    public static final String OFF = "false";

    /** Why an identity may lack a proof. */
    public enum Cause {
        /** It has a certificate without the mark. */
        CERTIFICATE,
        /** The same for a device that its owner has enrolled by an SSO login. */
        SELF_ENROLLED,
        /** It is the tunneler of a router without the mark. */
        ROUTER,
        /** It can log in by a password, an external ID or a signer's token. */
        LOGIN
    }

    private record Selection(Semantic semantic, List<String> identityRoles) {}

    /** The dialers or the hosts of a service, with its routers. Thousands of services may have the same thousands of identities. */
    private record Side(Set<Selection> selections, Set<RouterId> routers) {}

    private record Lifters(Side side, boolean byPeers) {}

    private final ModelView view;
    private final PolicyIndex standing;
    private final Map<Lifters, List<String>> lifters = new HashMap<>();
    private final Map<Lifters, Boolean> lifted = new HashMap<>();
    private final Map<Set<Selection>, Boolean> unproven = new HashMap<>();
    private final Map<Side, Boolean> untrusted = new HashMap<>();
    private final Map<IdentityId, Boolean> lacking = new HashMap<>();
    private @Nullable List<IdentityId> allLacking;
    private long read;

    public AutoVerification(ModelView view) {
        this.view = view;
        this.standing = view.policies().withoutGrants();
    }

    /** Whether the rule is on for the service. It is not for one that always requires verification. */
    public static boolean isOn(Entities entities, Service service) {
        return service.encryptionRequired() && !isOff(service) && !VerifiedServices.requires(entities, service);
    }

    public static boolean isOff(Service service) {
        return OFF.equals(String.valueOf(service.meta().tags().get(TAG)));
    }

    /** Whether the identity has a certificate with the mark of {@link OwnEnds}. */
    public static boolean isOwn(Entities entities, IdentityId identity) {
        return OwnEnds.has(entities, new RouterId(identity.value()))
                || entities.findAll(Authenticators.TYPE, Authenticators.BY_IDENTITY, identity).stream()
                        .anyMatch(authenticator -> OwnEnds.has(entities, authenticator.id()));
    }

    /**
     * Whether a dial of the service may get a host that cannot prove itself.
     *
     * @param instance that the dialer has named; may be empty
     */
    public boolean hasUnprovenHost(Service service, String instance) {
        Optional<IdentityId> only = Instances.owner(view, service.id(), instance);
        return only.map(this::lacksProof)
                .orElseGet(() -> plainHosts(service).findAny().isPresent() || hasUnproven(service, PolicyType.BIND));
    }

    /** The routers that an administrator has made hosts by a terminator alone. Such a host has no identity to prove. */
    private Stream<RouterId> plainHosts(Service service) {
        return view.findAll(Terminators.TYPE, Terminators.BY_SERVICE, service.id()).stream()
                .filter(terminator -> terminator.hostId() == null)
                .map(Terminator::routerId);
    }

    private boolean hasUnproven(Service service, PolicyType type) {
        return unproven.computeIfAbsent(
                selections(service, type),
                _ -> unproven(service, type).findAny().isPresent());
    }

    /** The sorted names of the identities that may use the service in this way, and lift the rule. */
    public List<String> lifters(Service service, PolicyType type) {
        List<String> byPolicy = liftersByPolicy(service, type);
        List<String> byGrant = liftersByGrant(service, type);
        return byGrant.isEmpty()
                ? byPolicy
                : Stream.concat(byPolicy.stream(), byGrant.stream()).sorted().toList();
    }

    /** Whether there are {@link #lifters}. It stops at the first. */
    public boolean isLifted(Service service, PolicyType type) {
        return hasUnproven(service, type)
                        && lifted.computeIfAbsent(
                                key(service, type),
                                _ -> unproven(service, type).anyMatch(id -> lacksTrust(id, service, type)))
                || !liftersByGrant(service, type).isEmpty()
                || !liftingRouters(service, type).isEmpty();
    }

    /** Those of the {@link #lifters} that only a grant allows. */
    public List<String> liftersByGrant(Service service, PolicyType type) {
        return type != PolicyType.DIAL
                ? List.of()
                : names(view.findAll(Grants.TYPE, Grants.BY_SERVICE, service.id()).stream()
                        .filter(grant -> !view.expiredGrants().containsKey(grant.id()))
                        .flatMap(grant -> view.policies().selectedIdentities(grant.policyId()).stream())
                        .distinct()
                        .filter(id -> !standing.allows(id, service.id(), type)
                                && lacksProof(id)
                                && grantLacksTrust(service)));
    }

    /** Whether a grant of the service lifts the rule for a holder without proof. The holder may use all of the service's routers. */
    public boolean grantLacksTrust(Service service) {
        return Vouching.areUntrusted(view, standing.routers(service.id())) || someLackTrust(service, PolicyType.BIND);
    }

    /** Those of the {@link #lifters} that a policy allows. Services with the same roles and routers share one list. */
    public List<String> liftersByPolicy(Service service, PolicyType type) {
        List<String> identities = !hasUnproven(service, type)
                ? List.of()
                : lifters.computeIfAbsent(
                        key(service, type),
                        _ -> names(unproven(service, type).filter(id -> lacksTrust(id, service, type))));
        List<String> routers = liftingRouters(service, type);
        return routers.isEmpty()
                ? identities
                : Stream.concat(identities.stream(), routers.stream())
                        .distinct()
                        .sorted()
                        .toList();
    }

    private List<String> liftingRouters(Service service, PolicyType type) {
        return type != PolicyType.BIND
                ? List.of()
                : plainHosts(service)
                        .filter(_ -> someLackTrust(service, PolicyType.DIAL))
                        .flatMap(router -> view.get(EdgeRouters.TYPE, router).stream())
                        .map(EdgeRouter::name)
                        .toList();
    }

    /** The services for which the identity is one of the {@link #lifters}, if the rule is on for them. */
    public Set<ServiceId> liftedBy(IdentityId id, PolicyType type) {
        return !lacksProof(id)
                ? Set.of()
                : view.policies().services(id, type).stream()
                        .filter(each -> view.get(Services.TYPE, each)
                                .filter(service -> standing.allows(id, each, type)
                                        ? lacksTrust(id, service, type)
                                        : grantLacksTrust(service))
                                .isPresent())
                        .collect(Collectors.toSet());
    }

    private boolean lacksTrust(IdentityId id, Service service, PolicyType type) {
        return hasOnlyUntrusted(id, service) || someLackTrust(service, opposite(type));
    }

    private boolean someLackTrust(Service service, PolicyType type) {
        return untrusted.computeIfAbsent(
                side(service, type),
                _ -> standing.identities(service.id(), type).stream().anyMatch(id -> hasOnlyUntrusted(id, service)));
    }

    private boolean hasOnlyUntrusted(IdentityId id, Service service) {
        return !Vouching.isTunneler(view, id) && Vouching.areUntrusted(view, standing.routers(id, service.id()));
    }

    private static PolicyType opposite(PolicyType type) {
        return type == PolicyType.DIAL ? PolicyType.BIND : PolicyType.DIAL;
    }

    private Lifters key(Service service, PolicyType type) {
        return new Lifters(side(service, type), someLackTrust(service, opposite(type)));
    }

    private Side side(Service service, PolicyType type) {
        return new Side(selections(service, type), standing.routers(service.id()));
    }

    private Set<Selection> selections(Service service, PolicyType type) {
        return view.policies().policiesOf(service.id()).stream()
                .flatMap(id -> view.get(ServicePolicies.TYPE, id).stream())
                .filter(policy -> policy.type() == type && !ServicePolicies.isOfGrant(policy))
                .map(policy -> new Selection(policy.semantic(), policy.identityRoles()))
                .collect(Collectors.toSet());
    }

    /** Once it has read more identities than the network has, it is cheaper to start from those without proof. */
    private Stream<IdentityId> unproven(Service service, PolicyType type) {
        Set<IdentityId> allowed = standing.identities(service.id(), type);
        if (allLacking == null && read > view.count(Identities.TYPE)) {
            allLacking = view.all(Identities.TYPE).stream()
                    .map(Identity::id)
                    .filter(this::lacksProof)
                    .toList();
        }
        return allLacking != null && allLacking.size() <= allowed.size()
                ? allLacking.stream().filter(allowed::contains)
                : allowed.stream().filter(id -> {
                    read++;
                    return lacksProof(id);
                });
    }

    private List<String> names(Stream<IdentityId> identities) {
        return identities
                .flatMap(id -> view.get(Identities.TYPE, id).stream())
                .map(Identity::name)
                .sorted()
                .toList();
    }

    /** Whether a program that cannot prove itself may log in as the identity. */
    public boolean lacksProof(IdentityId id) {
        return lacking.computeIfAbsent(id, _ -> cause(id).isPresent());
    }

    /** Empty for an identity that always has a proof, and for one that is only invited, disabled, or a forbidden app. */
    public Optional<Cause> cause(IdentityId id) {
        Identity identity = view.get(Identities.TYPE, id).orElse(null);
        Verdict inTheLongRun = Verdicts.ofNextLogin(view, id, Instant.MAX);
        if (identity == null || inTheLongRun.isDisabled() || inTheLongRun.endedBy(EndCause.APPS_FORBIDDEN)) {
            return Optional.empty();
        }
        if (identity.type().equals(Identities.TYPE_ROUTER)) {
            RouterId router = new RouterId(id.value());
            return view.get(EdgeRouters.TYPE, router)
                    .filter(known -> known.active() && !OwnEnds.has(view, router))
                    .map(_ -> Cause.ROUTER);
        }
        List<Authenticator> authenticators = view.findAll(Authenticators.TYPE, Authenticators.BY_IDENTITY, id);
        boolean ofProvider = LoginPeriods.provider(view, id).isPresent();
        // Most administrators log in this way only to manage the network, and each service that allows #all selects
        // them.
        if ((!identity.admin() || identity.sdkInfo().containsKey("type") && !UnprovenDevices.hasOurSdk(identity))
                && (identity.externalId() != null
                        || authenticators.stream().anyMatch(each -> !isCertificate(each))
                        || (authenticators.isEmpty()
                                && SignerLogins.of(view, identity).findAny().isPresent()))) {
            return Optional.of(Cause.LOGIN);
        }
        return Apps.isOne(view, id)
                ? Optional.of(ofProvider ? Cause.SELF_ENROLLED : Cause.CERTIFICATE)
                : Optional.empty();
    }

    private static boolean isCertificate(Authenticator authenticator) {
        return authenticator.credential() instanceof Authenticator.Certificate;
    }
}
