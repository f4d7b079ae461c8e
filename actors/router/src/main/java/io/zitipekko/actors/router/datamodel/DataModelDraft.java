package io.zitipekko.actors.router.datamodel;

import io.vavr.collection.HashMap;
import io.zitipekko.actors.model.id.EntityId;
import io.zitipekko.actors.router.datamodel.policy.Policies;
import io.zitipekko.actors.router.datamodel.policy.SharedSets;
import io.zitipekko.actors.router.datamodel.posture.KnownPostureCheck;
import io.zitipekko.transport.control.proto.edge.DataState;
import io.zitipekko.transport.control.proto.edge.DataState.Action;
import io.zitipekko.transport.control.proto.edge.DataState.Event;
import io.zitipekko.transport.control.proto.edge.DataState.ServicePolicyChange;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntFunction;
import org.roaringbitmap.RoaringBitmap;

/**
 * Builds the next {@link DataModelState}, event by event. Accepts references to unknown entities, because snapshots and
 * change sets may come in any order (protocol/03 section 12.3). Ignores entities whose id is impossible. Not
 * thread-safe.
 */
final class DataModelDraft {
    /** Number of members that are added one by one to a bitmap. */
    private static final int FEW = 100;

    private final SharedSets sets;
    private Roster<DataState.Identity> identities;
    private Roster<DataState.Service> services;
    private HashMap<String, String> serviceIds;
    private Roster<KnownPostureCheck> postureChecks;
    private Policies policies;
    private HashMap<String, DataState.PublicKey> keys;
    private HashMap<String, DataState.Revocation> revocations;
    private HashMap<String, DataState.ConfigType> configTypes;
    private HashMap<String, DataState.Config> configs;
    private HashMap<String, DataState.Router> routers;

    /** @param from the state to start with */
    DataModelDraft(DataModelState from) {
        identities = from.identities().settled();
        services = from.services().settled();
        serviceIds = from.serviceIds();
        postureChecks = from.postureChecks().settled();
        policies = from.policies().settled();
        sets = new SharedSets(policies);
        keys = from.keys();
        revocations = from.revocations();
        configTypes = from.configTypes();
        configs = from.configs();
        routers = from.routers();
    }

    DataModelState state() {
        return new DataModelState(
                identities,
                services,
                serviceIds,
                postureChecks,
                policies,
                keys,
                revocations,
                configTypes,
                configs,
                routers);
    }

    void apply(Event event) {
        boolean delete = event.getAction() == Action.DELETE;
        switch (event.getModelCase()) {
            case IDENTITY -> identity(event.getIdentity(), delete);
            case SERVICE -> service(event.getService(), delete);
            case POSTURE_CHECK -> postureCheck(event.getPostureCheck(), delete);
            case SERVICE_POLICY -> {
                String id = event.getServicePolicy().getId();
                if (EntityId.isPossible(id)) {
                    policies = delete ? policies.remove(id) : policies.put(event.getServicePolicy());
                }
            }
            case SERVICE_POLICY_CHANGE -> related(event.getServicePolicyChange());
            case PUBLIC_KEY -> keys = changed(keys, event.getPublicKey().getKid(), event.getPublicKey(), delete);
            case REVOCATION -> {
                DataState.Revocation revocation = event.getRevocation();
                revocations = changed(
                        revocations,
                        DataModelState.revocationKey(revocation.getType(), revocation.getId()),
                        revocation,
                        delete);
            }
            case CONFIG_TYPE ->
                configTypes = changed(configTypes, event.getConfigType().getId(), event.getConfigType(), delete);
            case CONFIG -> configs = changed(configs, event.getConfig().getId(), event.getConfig(), delete);
            case ROUTER -> routers = changed(routers, event.getRouter().getId(), event.getRouter(), delete);
            case MODEL_NOT_SET -> {
                // A newer controller sent a kind of event that this version does not know.
            }
        }
    }

    void expire(int policy) {
        policies = policies.expire(policy);
    }

    private static <T> HashMap<String, T> changed(HashMap<String, T> map, String key, T value, boolean delete) {
        return delete ? map.remove(key) : map.put(key, value);
    }

    private void identity(DataState.Identity identity, boolean delete) {
        if (!EntityId.isPossible(identity.getId())) {
            return;
        }
        if (!delete) {
            identities = identities.put(identity.getId(), identity);
            return;
        }
        Roster.Entry<DataState.Identity> entry = identities.entry(identity.getId());
        if (entry != null) {
            policies = policies.withIdentities(policies.identities().withoutMember(entry.number(), sets));
            identities = identities.remove(identity.getId());
        }
    }

    private void service(DataState.Service service, boolean delete) {
        String id = service.getId();
        if (!EntityId.isPossible(id)) {
            return;
        }
        Roster.Entry<DataState.Service> before = services.entry(id);
        if (before != null && before.entity() != null) {
            // If another service has taken the name already, it keeps it.
            String name = before.entity().getName();
            serviceIds = serviceIds.get(name).contains(id) ? serviceIds.remove(name) : serviceIds;
        }
        if (!delete) {
            services = services.put(id, service);
            serviceIds = serviceIds.put(service.getName(), id);
        } else if (before != null) {
            policies = policies.withServices(policies.services().withoutMember(before.number(), sets));
            services = services.remove(id);
        }
    }

    /** A policy with a deleted check still requires it, and a missing check does not pass. */
    private void postureCheck(DataState.PostureCheck check, boolean delete) {
        if (EntityId.isPossible(check.getId())) {
            postureChecks = delete
                    ? postureChecks.unknown(check.getId())
                    : postureChecks.put(check.getId(), new KnownPostureCheck(check));
        }
    }

    private void related(ServicePolicyChange change) {
        List<String> ids = change.getRelatedEntityIdsList();
        boolean add = change.getAdd();
        switch (change.getRelatedEntityType()) {
            case RELATED_IDENTITY -> {
                identities = add ? named(identities, ids) : identities;
                selectIdentities(change.getPolicyId(), numbers(identities, ids), add);
            }
            case RELATED_SERVICE -> {
                services = add ? named(services, ids) : services;
                selectServices(change.getPolicyId(), numbers(services, ids), add);
            }
            case RELATED_POSTURE_CHECK -> {
                postureChecks = add ? named(postureChecks, ids) : postureChecks;
                RoaringBitmap numbers = numbers(postureChecks, ids);
                select(
                        change.getPolicyId(),
                        add,
                        policy -> policies.withPostureChecks(
                                policy, policies.postureChecks().changed(policy, numbers, add, sets)));
            }
            case RELATED_INVALID, UNRECOGNIZED -> {
                // A newer controller sent a kind of entity that this version does not know.
            }
        }
    }

    /** @param numbers numbers of identities, known or only named */
    void selectIdentities(String policyId, RoaringBitmap numbers, boolean add) {
        select(
                policyId,
                add,
                policy -> policies.withIdentities(policies.identities().changed(policy, numbers, add, sets)));
    }

    /** @param numbers numbers of services, known or only named */
    void selectServices(String policyId, RoaringBitmap numbers, boolean add) {
        select(
                policyId,
                add,
                policy -> policies.withServices(policies.services().changed(policy, numbers, add, sets)));
    }

    private void select(String policyId, boolean add, IntFunction<Policies> change) {
        if (add && EntityId.isPossible(policyId)) {
            policies = policies.name(policyId);
        }
        Roster.Entry<DataState.ServicePolicy> policy = policies.all().entry(policyId);
        if (policy != null) {
            policies = change.apply(policy.number());
        }
    }

    /** One more than the highest number of an identity. */
    int identityNumbers() {
        return identities.numbers();
    }

    /** One more than the highest number of a service. */
    int serviceNumbers() {
        return services.numbers();
    }

    private static <T> Roster<T> named(Roster<T> roster, List<String> ids) {
        Roster<T> all = roster;
        for (String id : ids) {
            if (all.entry(id) == null && EntityId.isPossible(id)) {
                all = all.name(id);
            }
        }
        return all;
    }

    private static RoaringBitmap numbers(Roster<?> roster, List<String> ids) {
        int[] numbers = new int[ids.size()];
        int count = 0;
        for (String id : ids) {
            Roster.Entry<?> entry = roster.entry(id);
            if (entry != null) {
                numbers[count++] = entry.number();
            }
        }
        int[] found = Arrays.copyOf(numbers, count);
        // The sorting writer is faster for many numbers, but takes 8 KiB for itself.
        return count < FEW ? RoaringBitmap.bitmapOf(found) : RoaringBitmap.bitmapOfUnordered(found);
    }
}
