package io.zitipekko.actors.controller.history.store;

import io.zitipekko.actors.controller.history.fact.Fact;
import io.zitipekko.actors.controller.history.fact.Values;
import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.EntityType;
import io.zitipekko.actors.model.Model;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.Entity;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.OwnEnd;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.entity.ServiceEdgeRouterPolicy;
import io.zitipekko.actors.model.entity.ServicePolicy;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.actors.model.policy.AutoVerification;
import io.zitipekko.actors.model.policy.VerifiedServices;
import io.zitipekko.actors.model.type.AuthPolicies;
import io.zitipekko.actors.model.type.Authenticators;
import io.zitipekko.actors.model.type.EdgeRouterPolicies;
import io.zitipekko.actors.model.type.EdgeRouters;
import io.zitipekko.actors.model.type.ExternalJwtSigners;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.ServiceEdgeRouterPolicies;
import io.zitipekko.actors.model.type.ServicePolicies;
import io.zitipekko.actors.model.type.Services;
import io.zitipekko.actors.model.type.people.Devices;
import io.zitipekko.actors.model.type.people.People;
import io.zitipekko.actors.model.type.people.SsoProviders;
import io.zitipekko.actors.model.type.trust.OwnEnds;
import io.zitipekko.actors.model.type.trust.TrustedRouters;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What one commit does to {@code verified: auto}. It looks only at the identities and services that the commit touches, so
 * an enrollment costs no more in a large network.
 */
final class Liftings {
    private static final List<EntityType<?>> OF_IDENTITIES =
            List.of(Identities.TYPE, Authenticators.TYPE, OwnEnds.TYPE, EdgeRouters.TYPE, Devices.TYPE, People.TYPE);
    private static final List<EntityType<?>> OF_SERVICES =
            List.of(Services.TYPE, ServicePolicies.TYPE, ServiceEdgeRouterPolicies.TYPE);
    private static final List<EntityType<?>> OF_ALL = List.of(
            ExternalJwtSigners.TYPE,
            AuthPolicies.TYPE,
            SsoProviders.TYPE,
            TrustedRouters.TYPE,
            EdgeRouterPolicies.TYPE);
    private static final Set<String> KINDS = Stream.of(OF_IDENTITIES, OF_SERVICES, OF_ALL)
            .flatMap(List::stream)
            .map(EntityType::name)
            .collect(Collectors.toSet());

    /**
     * @param service null if it is about several
     * @param lifter the first identity that it names; null if verification is required again
     * @param what its text without the lifters
     */
    record Lifting(@Nullable Service service, @Nullable Identity lifter, String what, Fact.Verification fact) {
        String text() {
            return fact.lifters().count() == 0 ? what : what + " for " + fact.lifters();
        }
    }

    /** The clients or the hosts of a service. */
    private record Side(ServiceId service, PolicyType type) {}

    private record Lifters(PolicyType type, List<String> names) {}

    private final ModelView before;
    private final ModelView after;
    private final AutoVerification was;
    private final AutoVerification is;
    private final Set<IdentityId> identities = new LinkedHashSet<>();
    private final Set<ServiceId> services = new LinkedHashSet<>();
    /** Each side that may have changed, with the names of its new lifters. */
    private final Map<Side, List<String>> sides = new LinkedHashMap<>();
    /** By identity: services with the same roles share their lists, which may be long. */
    private final Map<List<String>, Map<List<String>, List<String>>> differences = new IdentityHashMap<>();

    private Liftings(Model.Commit commit) {
        // A grant counts until its deletion, so that each controller records its end once, and at the same commit.
        this.before = commit.before().withExpired(Map.of());
        this.after = commit.after().withExpired(Map.of());
        this.was = new AutoVerification(before);
        this.is = new AutoVerification(after);
    }

    /** @param kinds the storage names of what a commit has changed */
    static boolean mayFollow(Set<String> kinds) {
        return !Collections.disjoint(kinds, KINDS);
    }

    static List<Lifting> of(Model.Commit commit) {
        Liftings liftings = new Liftings(commit);
        for (Change change : commit.changeSet().changes()) {
            liftings.touch(change, commit.before());
            liftings.touch(change, commit.after());
        }
        if (commit.changeSet().changes().stream().anyMatch(change -> OF_ALL.contains(change.type()))) {
            commit.after().all(Services.TYPE).forEach(service -> liftings.services.add(service.id()));
        }
        for (PolicyType type : List.of(PolicyType.BIND, PolicyType.DIAL)) {
            liftings.services.forEach(service -> liftings.compare(new Side(service, type)));
            liftings.identities.forEach(identity -> liftings.compare(identity, type));
        }
        return liftings.describe();
    }

    private void touch(Change change, ModelView view) {
        Entity entity = view.get(change.type(), change.id()).orElse(null);
        if (entity instanceof Service service) {
            services.add(service.id());
        } else if (entity instanceof ServicePolicy policy && ServicePolicies.isOfGrant(policy)) {
            identities.addAll(view.policies().selectedIdentities(policy.id()));
        } else if (entity instanceof ServicePolicy policy) {
            services.addAll(view.policies().selectedServices(policy.id()));
        } else if (entity instanceof ServiceEdgeRouterPolicy policy) {
            services.addAll(view.policies().selectedServices(policy.id()));
        } else if (entity instanceof Person person) {
            Devices.of(view, person.id()).forEach(device -> identities.add(device.id()));
        } else if (entity != null && OF_IDENTITIES.contains(change.type())) {
            // A mark has the id of its authenticator.
            Optional<? extends Entity> marked =
                    entity instanceof OwnEnd ? view.get(Authenticators.TYPE, change.id()) : Optional.empty();
            Changes.subject(marked.isPresent() ? marked.get() : entity)
                    .ifPresent(id -> identities.add(new IdentityId(id.value())));
        }
    }

    private void compare(Side side) {
        List<String> then = lifters(before, was, side);
        List<String> now = lifters(after, is, side);
        if (!then.isEmpty() || !now.isEmpty()) {
            sides.put(
                    side,
                    differences
                            .computeIfAbsent(now, _ -> new IdentityHashMap<>())
                            .computeIfAbsent(then, _ -> Changes.without(now, then)));
        }
    }

    private static List<String> lifters(ModelView view, AutoVerification rule, Side side) {
        return automatic(view, side)
                .map(service -> rule.lifters(service, side.type()))
                .orElse(List.of());
    }

    private void compare(IdentityId identity, PolicyType type) {
        Set<ServiceId> then = was.liftedBy(identity, type);
        Set<ServiceId> now = is.liftedBy(identity, type);
        Stream.concat(then.stream(), now.stream())
                .filter(service -> then.contains(service) != now.contains(service) && !services.contains(service))
                .forEach(service -> {
                    List<String> names = sides.computeIfAbsent(new Side(service, type), _ -> new ArrayList<>());
                    if (now.contains(service)) {
                        after.get(Identities.TYPE, identity).ifPresent(lifter -> names.add(lifter.name()));
                    }
                });
    }

    /** Further lifters get one record for all services, or else each client of OpenZiti would cause thousands. */
    private List<Lifting> describe() {
        List<Lifting> liftings = new ArrayList<>();
        Map<Lifters, List<Service>> further = new LinkedHashMap<>();
        sides.forEach((side, added) -> after.get(Services.TYPE, side.service()).ifPresent(service -> {
            if (!AutoVerification.isOn(after, service) && !VerifiedServices.requires(after, service)) {
                return;
            }
            boolean wasLifted = automatic(before, side)
                    .filter(old -> was.isLifted(old, side.type()))
                    .isPresent();
            if (added.isEmpty() || !AutoVerification.isOn(after, service)) {
                if (wasLifted && !(AutoVerification.isOn(after, service) && is.isLifted(service, side.type()))) {
                    liftings.add(lifted(service, side.type(), " is required again", List.of()));
                }
            } else if (wasLifted) {
                further.computeIfAbsent(new Lifters(side.type(), added), _ -> new ArrayList<>())
                        .add(service);
            } else {
                liftings.add(lifted(service, side.type(), " is optional", added));
            }
        }));
        further.forEach((lifters, all) -> {
            String which = all.size() == 1
                    ? ""
                    : " of " + names(all.stream().map(Service::name).sorted());
            liftings.add(lifted(
                    all.size() == 1 ? all.getFirst() : null,
                    lifters.type(),
                    which + " is also optional",
                    lifters.names()));
        });
        return liftings;
    }

    private Lifting lifted(@Nullable Service service, PolicyType side, String how, List<String> lifters) {
        boolean ofHosts = side == PolicyType.BIND;
        return new Lifting(
                service,
                lifters.stream()
                        .findFirst()
                        .flatMap(name -> after.find(Identities.TYPE, Identities.BY_NAME, name))
                        .orElse(null),
                "verification of " + (ofHosts ? "hosts" : "clients") + how,
                new Fact.Verification(ofHosts, names(lifters.stream())));
    }

    private static Values names(Stream<String> names) {
        return Changes.list(names.map(Changes::name));
    }

    private static Optional<Service> automatic(ModelView view, Side side) {
        return view.get(Services.TYPE, side.service()).filter(service -> AutoVerification.isOn(view, service));
    }
}
