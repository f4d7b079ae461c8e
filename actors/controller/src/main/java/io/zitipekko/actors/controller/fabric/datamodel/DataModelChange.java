package io.zitipekko.actors.controller.fabric.datamodel;

import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.EntityType;
import io.zitipekko.actors.model.Model;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.Ca;
import io.zitipekko.actors.model.entity.Config;
import io.zitipekko.actors.model.entity.Controller;
import io.zitipekko.actors.model.entity.EdgeRouter;
import io.zitipekko.actors.model.entity.Entity;
import io.zitipekko.actors.model.id.ConfigId;
import io.zitipekko.actors.model.id.EntityId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.PostureCheckId;
import io.zitipekko.actors.model.id.RouterId;
import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.actors.model.id.ServicePolicyId;
import io.zitipekko.actors.model.policy.index.MemberSet;
import io.zitipekko.actors.model.type.Cas;
import io.zitipekko.actors.model.type.ConfigTypes;
import io.zitipekko.actors.model.type.Configs;
import io.zitipekko.actors.model.type.Controllers;
import io.zitipekko.actors.model.type.EdgeRouters;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.PostureChecks;
import io.zitipekko.actors.model.type.Revocations;
import io.zitipekko.actors.model.type.ServicePolicies;
import io.zitipekko.actors.model.type.Services;
import io.zitipekko.actors.model.type.trust.RetiredKeys;
import io.zitipekko.transport.control.proto.edge.DataState;
import io.zitipekko.transport.control.proto.edge.DataState.Action;
import io.zitipekko.transport.control.proto.edge.DataState.Event;
import io.zitipekko.transport.control.proto.edge.DataState.ServicePolicyRelatedEntityType;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.pekko.util.ByteString;

/**
 * A commit in its form for routers: a change set with its indexes, even if it is empty. It is built once. All routers
 * share the bytes, except the few whose configs it changes. Lost rights come first and new rights last: a policy gets
 * its posture checks before its members, and loses them at the very end.
 */
final class DataModelChange {
    /** Estimated bytes of an entry besides its content. */
    private static final int OVERHEAD = 256;

    /** A change names each pair of a policy and a member. This many are about 50 MB, and far more than our routers' snapshot. */
    private static final long MAX_PAIRS = 2_000_000;

    private final long index;
    private final ByteString body;
    /** Changed configs for routers, by id. Only routers that list a config get it. */
    private final Map<ConfigId, Event> routerConfigs;
    /** For routers whose own record changed: the configs that they now list. They are sent before the record. */
    private final Map<RouterId, List<Event>> ahead;

    private final Map<RouterId, Set<ConfigId>> listing;
    private final long bytes;

    /** @param body a change set without the parts for single routers */
    DataModelChange(
            long index,
            ByteString body,
            Map<ConfigId, Event> routerConfigs,
            Map<RouterId, List<Event>> ahead,
            Map<RouterId, Set<ConfigId>> listing) {
        this.index = index;
        this.routerConfigs = routerConfigs;
        this.ahead = ahead;
        this.listing = listing;
        this.body = body;
        this.bytes = OVERHEAD
                + body.size()
                + bytes(routerConfigs.values())
                + ahead.values().stream().mapToLong(DataModelChange::bytes).sum()
                + (long) OVERHEAD * listing.size();
    }

    private static long bytes(Collection<Event> events) {
        return events.stream().mapToLong(Event::getSerializedSize).sum();
    }

    private static ByteString encoded(DataState.ChangeSet.Builder set) {
        return ByteString.fromArrayUnsafe(set.build().toByteArray());
    }

    long index() {
        return index;
    }

    /** Estimated size in memory. */
    long bytes() {
        return bytes;
    }

    /** The encoded change set for one router. */
    ByteString bodyFor(RouterId router) {
        List<Event> first = ahead.getOrDefault(router, List.of());
        Set<ConfigId> listed = listing.getOrDefault(router, Set.of());
        List<Event> configs = routerConfigs.entrySet().stream()
                .filter(e -> e.getValue().getAction() == Action.DELETE || listed.contains(e.getKey()))
                .map(Map.Entry::getValue)
                .toList();
        if (first.isEmpty() && configs.isEmpty()) {
            return body;
        }
        // The concatenation of two encoded messages is a message with both lists.
        return encoded(DataState.ChangeSet.newBuilder().addAllChanges(configs).addAllChanges(first))
                .concat(body);
    }

    /** The commit concerns too many members of policies for a change set, as a network file can. Routers need a snapshot. */
    static final class TooLarge extends RuntimeException {
        private static final long serialVersionUID = 1L;

        TooLarge() {
            super("it concerns more than " + MAX_PAIRS + " members of policies", null, false, false);
        }
    }

    /** @throws TooLarge before it has taken much time or memory */
    static DataModelChange of(Model.Commit commit, DataModelKeys keys, RelationEncoder relations, Instant now) {
        return new Builder(commit, keys, relations, now).build();
    }

    private static final class Builder {
        private static final Comparator<ServicePolicyId> BY_VALUE = Comparator.comparing(ServicePolicyId::value);

        private final Model.Commit commit;
        private final ModelView before;
        private final ModelView after;
        private final DataModelKeys keys;
        private final RelationEncoder encoder;
        private final Instant now;
        private final List<Event> removedKeys = new ArrayList<>();
        private final List<Event> revocations = new ArrayList<>();
        private final List<Event> removedRelations = new ArrayList<>();
        /** The removed relations with very many entities, encoded. */
        private ByteString manyRemoved = ByteString.emptyByteString();

        private final List<Event> deletes = new ArrayList<>();
        private final List<Event> puts = new ArrayList<>();
        private final List<Event> addedChecks = new ArrayList<>();
        private final List<Event> addedRelations = new ArrayList<>();
        /** The added relations with very many entities, encoded. */
        private ByteString manyAdded = ByteString.emptyByteString();

        private final List<Event> removedChecks = new ArrayList<>();
        private final Map<ConfigId, Event> routerConfigs = new HashMap<>();
        private final Map<RouterId, List<Event>> ahead = new HashMap<>();
        private final Set<ServicePolicyId> changedPolicies = new LinkedHashSet<>();
        private final Set<IdentityId> changedIdentities = new LinkedHashSet<>();
        private final Set<ServiceId> changedServices = new LinkedHashSet<>();
        private final Set<PostureCheckId> changedChecks = new LinkedHashSet<>();
        /** Several changes of an entity in one commit are sent once, with the final state. */
        private final Set<String> told = new HashSet<>();

        private long pairs;

        Builder(Model.Commit commit, DataModelKeys keys, RelationEncoder encoder, Instant now) {
            this.encoder = encoder;
            this.commit = commit;
            this.before = commit.before();
            this.after = commit.after();
            this.keys = keys;
            this.now = now;
        }

        DataModelChange build() {
            commit.changeSet().changes().forEach(this::changed);
            relations();
            // The concatenation of encoded messages is a message with all their changes, in this order.
            ByteString body = encoded(DataState.ChangeSet.newBuilder()
                            .setIndex(after.index())
                            .setPreviousIndex(after.index() - 1)
                            .addAllChanges(removedKeys)
                            .addAllChanges(revocations)
                            .addAllChanges(removedRelations))
                    .concat(manyRemoved)
                    .concat(encoded(DataState.ChangeSet.newBuilder()
                            .addAllChanges(deletes)
                            .addAllChanges(puts)
                            .addAllChanges(addedChecks)
                            .addAllChanges(addedRelations)))
                    .concat(manyAdded)
                    .concat(encoded(DataState.ChangeSet.newBuilder().addAllChanges(removedChecks)));
            Map<RouterId, Set<ConfigId>> listing = new HashMap<>();
            if (!routerConfigs.isEmpty()) {
                after.all(EdgeRouters.TYPE).forEach(r -> listing.put(r.id(), Set.copyOf(r.configs())));
            }
            return new DataModelChange(after.index(), body, routerConfigs, ahead, listing);
        }

        private void changed(Change change) {
            if (!told.add(change.type().name() + "/" + change.id().value())) {
                return;
            }
            if (change.type() == Identities.TYPE) {
                changedIdentities.add((IdentityId) change.id());
                entityChanged(
                        Identities.TYPE,
                        change,
                        (action, identity) -> DataModelEvents.identity(action, identity, after, now),
                        puts::add);
            } else if (change.type() == Services.TYPE) {
                changedServices.add((ServiceId) change.id());
                before.get(Services.TYPE, change.id())
                        .filter(s -> !s.fabricOnly()
                                && after.get(Services.TYPE, s.id()).isEmpty())
                        .ifPresent(s -> deletes.add(DataModelEvents.service(Action.DELETE, s)));
                after.get(Services.TYPE, change.id())
                        .filter(s -> !s.fabricOnly())
                        .ifPresent(s -> puts.add(DataModelEvents.service(action(change), s)));
            } else if (change.type() == PostureChecks.TYPE) {
                changedChecks.add((PostureCheckId) change.id());
                entityChanged(PostureChecks.TYPE, change, DataModelEvents::postureCheck, puts::add);
            } else if (change.type() == ServicePolicies.TYPE) {
                changedPolicies.add((ServicePolicyId) change.id());
                entityChanged(
                        ServicePolicies.TYPE,
                        change,
                        (action, policy) -> DataModelEvents.servicePolicy(action, policy, after),
                        puts::add);
            } else if (change.type() == ConfigTypes.TYPE) {
                entityChanged(ConfigTypes.TYPE, change, DataModelEvents::configType, event -> puts.add(0, event));
            } else if (change.type() == Configs.TYPE) {
                configChanged(change);
            } else if (change.type() == EdgeRouters.TYPE) {
                routerChanged(change);
            } else if (change.type() == Cas.TYPE) {
                authorityChanged(change);
            } else if (change.type() == Controllers.TYPE) {
                controllerChanged(change);
            } else if (change.type() == RetiredKeys.TYPE) {
                removedKeys.addAll(keys.retired(before, after));
            } else if (change.type() == Revocations.TYPE) {
                entityChanged(Revocations.TYPE, change, DataModelEvents::revocation, revocations::add);
            }
        }

        private <E extends Entity> void entityChanged(
                EntityType<E> type, Change change, BiFunction<Action, E, Event> event, Consumer<Event> put) {
            Optional<E> is = after.get(type, change.id());
            if (is.isPresent()) {
                put.accept(event.apply(action(change), is.get()));
            } else {
                before.get(type, change.id()).ifPresent(was -> deletes.add(event.apply(Action.DELETE, was)));
            }
        }

        private Action action(Change change) {
            return before.get(change.type(), change.id()).isPresent() ? Action.UPDATE : Action.CREATE;
        }

        /** An authority's certificate never changes, so only its permission for log-ins matters. */
        private void authorityChanged(Change change) {
            Optional<Ca> was = before.get(Cas.TYPE, change.id()).filter(Ca::admitsLogIn);
            Optional<Ca> is = after.get(Cas.TYPE, change.id()).filter(Ca::admitsLogIn);
            if (was.isPresent() && is.isEmpty()) {
                keys.event(Action.DELETE, was.get()).ifPresent(removedKeys::add);
            } else if (was.isEmpty() && is.isPresent()) {
                keys.event(Action.CREATE, is.get()).ifPresent(puts::add);
            }
        }

        /** Controllers may share a certificate, so a key leaves with the last controller that lists it. */
        private void controllerChanged(Change change) {
            for (Controller.SigningCertificate certificate : certificates(before, change)) {
                if (!lists(after, certificate)) {
                    keys.event(Action.DELETE, certificate).ifPresent(removedKeys::add);
                }
            }
            for (Controller.SigningCertificate certificate : certificates(after, change)) {
                if (!lists(before, certificate)) {
                    keys.event(Action.CREATE, certificate).ifPresent(puts::add);
                }
            }
        }

        private static boolean lists(ModelView view, Controller.SigningCertificate certificate) {
            String kid = certificate.fingerprint().hex();
            return view.count(Controllers.TYPE, Controllers.BY_KEY, kid) > 0;
        }

        private static List<Controller.SigningCertificate> certificates(ModelView view, Change change) {
            return view.get(Controllers.TYPE, change.id())
                    .map(Controller::certificates)
                    .orElse(List.of());
        }

        private void configChanged(Change change) {
            Optional<Config> was = before.get(Configs.TYPE, change.id());
            Optional<Config> is = after.get(Configs.TYPE, change.id());
            if (is.isPresent()) {
                Event event = DataModelEvents.config(action(change), is.get());
                if (DataModelSnapshot.targetsRouters(after, is.get())) {
                    routerConfigs.put(is.get().id(), event);
                } else {
                    puts.add(event);
                }
            } else if (was.isPresent()) {
                Event event = DataModelEvents.config(Action.DELETE, was.get());
                if (DataModelSnapshot.targetsRouters(before, was.get())) {
                    routerConfigs.put(was.get().id(), event);
                } else {
                    deletes.add(event);
                }
            }
        }

        private void routerChanged(Change change) {
            Optional<EdgeRouter> was = before.get(EdgeRouters.TYPE, change.id());
            Optional<EdgeRouter> is = after.get(EdgeRouters.TYPE, change.id());
            if (is.isEmpty()) {
                was.ifPresent(r -> deletes.add(DataModelEvents.router(Action.DELETE, r)));
                return;
            }
            EdgeRouter router = is.get();
            puts.add(DataModelEvents.router(action(change), router));
            if (was.map(r -> !r.configs().equals(router.configs())).orElse(true)) {
                List<Event> configs = new ArrayList<>();
                router.configs()
                        .forEach(id -> after.get(Configs.TYPE, id)
                                .ifPresent(c -> configs.add(DataModelEvents.config(Action.CREATE, c).toBuilder()
                                        .setIsSynthetic(true)
                                        .build())));
                if (!configs.isEmpty()) {
                    ahead.put(router.id(), configs);
                }
            }
        }

        /** The differences between the old and the new members of policies. */
        private void relations() {
            for (ServicePolicyId policy : changedPolicies) {
                if (after.get(ServicePolicies.TYPE, policy).isEmpty()) {
                    // Deleting a policy removes its relations at the router.
                    continue;
                }
                compare(
                        policy,
                        ServicePolicyRelatedEntityType.RELATED_SERVICE,
                        changedServices,
                        before.policies().selectedServices(policy),
                        after.policies().selectedServices(policy));
                compare(
                        policy,
                        ServicePolicyRelatedEntityType.RELATED_IDENTITY,
                        changedIdentities,
                        before.policies().selectedIdentities(policy),
                        after.policies().selectedIdentities(policy));
                compare(
                        policy,
                        ServicePolicyRelatedEntityType.RELATED_POSTURE_CHECK,
                        changedChecks,
                        before.policies().selectedPostureChecks(policy),
                        after.policies().selectedPostureChecks(policy));
            }
            // Unchanged policies can differ only if they select a changed entity before or after.
            moved(
                    changedIdentities,
                    ServicePolicyRelatedEntityType.RELATED_IDENTITY,
                    id -> before.policies().policiesOf(id),
                    id -> after.policies().policiesOf(id));
            moved(
                    changedServices,
                    ServicePolicyRelatedEntityType.RELATED_SERVICE,
                    id -> before.policies().policiesOf(id),
                    id -> after.policies().policiesOf(id));
            moved(
                    changedChecks,
                    ServicePolicyRelatedEntityType.RELATED_POSTURE_CHECK,
                    id -> before.policies().policiesOf(id),
                    id -> after.policies().policiesOf(id));
        }

        private <I extends EntityId> void moved(
                Set<I> changed,
                ServicePolicyRelatedEntityType type,
                Function<I, List<ServicePolicyId>> were,
                Function<I, List<ServicePolicyId>> are) {
            Map<ServicePolicyId, Set<I>> gone = new TreeMap<>(BY_VALUE);
            Map<ServicePolicyId, Set<I>> fresh = new TreeMap<>(BY_VALUE);
            for (I id : changed) {
                Set<ServicePolicyId> was = new LinkedHashSet<>(were.apply(id));
                Set<ServicePolicyId> is = new LinkedHashSet<>(are.apply(id));
                count(Math.max(was.size(), is.size()));
                collect(id, was, is, gone);
                collect(id, is, was, fresh);
            }
            gone.forEach((policy, ids) -> tell(policy, type, ids, false));
            fresh.forEach((policy, ids) -> tell(policy, type, ids, true));
        }

        /** Adds the policies of {@code some} that are missing in {@code others} to {@code out}. */
        private <I extends EntityId> void collect(
                I id, Set<ServicePolicyId> some, Set<ServicePolicyId> others, Map<ServicePolicyId, Set<I>> out) {
            for (ServicePolicyId policy : some) {
                if (!others.contains(policy) && !changedPolicies.contains(policy)) {
                    out.computeIfAbsent(policy, _ -> new LinkedHashSet<>()).add(id);
                }
            }
        }

        private <I extends EntityId> void compare(
                ServicePolicyId policy, ServicePolicyRelatedEntityType type, Set<I> changed, Set<I> was, Set<I> is) {
            Set<I> gone = MemberSet.difference(was, is, changed);
            Set<I> fresh = MemberSet.difference(is, was, changed);
            count((long) gone.size() + fresh.size());
            tell(policy, type, gone, false);
            tell(policy, type, fresh, true);
        }

        private void count(long more) {
            pairs += more;
            if (pairs > MAX_PAIRS) {
                throw new TooLarge();
            }
        }

        private <I extends EntityId> void tell(
                ServicePolicyId policy, ServicePolicyRelatedEntityType type, Set<I> ids, boolean add) {
            if (ids.isEmpty()) {
                return;
            }
            boolean checks = type == ServicePolicyRelatedEntityType.RELATED_POSTURE_CHECK;
            if (ids.size() > RelationEncoder.MANY && !checks) {
                ByteString encoded = encoder.encode(policy, type, ids, add);
                manyAdded = add ? manyAdded.concat(encoded) : manyAdded;
                manyRemoved = add ? manyRemoved : manyRemoved.concat(encoded);
                return;
            }
            List<Event> events =
                    add ? checks ? addedChecks : addedRelations : checks ? removedChecks : removedRelations;
            events.add(DataModelEvents.relation(policy, type, ids, add));
        }
    }
}
