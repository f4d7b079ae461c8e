package io.zitipekko.actors.router.datamodel;

import io.vavr.collection.HashMap;
import io.zitipekko.actors.model.entity.DeviceState;
import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.id.PostureCheckId;
import io.zitipekko.actors.model.posture.PostureRule;
import io.zitipekko.actors.router.datamodel.RouterDataModel.Access;
import io.zitipekko.actors.router.datamodel.RouterDataModel.Posture;
import io.zitipekko.actors.router.datamodel.policy.Policies;
import io.zitipekko.actors.router.datamodel.policy.PolicyNumbers;
import io.zitipekko.actors.router.datamodel.posture.KnownPostureCheck;
import io.zitipekko.transport.control.proto.edge.DataState;
import io.zitipekko.transport.control.proto.edge.DataState.Action;
import io.zitipekko.transport.control.proto.edge.DataState.Event;
import io.zitipekko.transport.control.proto.edge.DataState.ServicePolicyChange;
import io.zitipekko.transport.control.proto.edge.DataState.ServicePolicyRelatedEntityType;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.roaringbitmap.RoaringBitmap;

/**
 * One immutable state of the data model. It shares structure with earlier states. A {@link DataModelDraft} makes the
 * next one.
 *
 * @param identities by id
 * @param services by id
 * @param serviceIds by name
 * @param postureChecks by id; a check that a policy requires and that is missing here does not pass
 * @param policies the service policies with their members
 * @param keys by kid
 * @param revocations by type and id, see {@link #revocationKey}
 * @param configTypes by id
 * @param configs by id
 * @param routers by id
 */
record DataModelState(
        Roster<DataState.Identity> identities,
        Roster<DataState.Service> services,
        HashMap<String, String> serviceIds,
        Roster<KnownPostureCheck> postureChecks,
        Policies policies,
        HashMap<String, DataState.PublicKey> keys,
        HashMap<String, DataState.Revocation> revocations,
        HashMap<String, DataState.ConfigType> configTypes,
        HashMap<String, DataState.Config> configs,
        HashMap<String, DataState.Router> routers) {
    static final String REVOKED_API_SESSION = "API_SESSION";
    static final String REVOKED_IDENTITY = "IDENTITY";
    static final String REVOKED_CREDENTIAL = "CREDENTIAL";

    static final DataModelState EMPTY = new DataModelState(
            Roster.empty(),
            Roster.empty(),
            HashMap.empty(),
            Roster.empty(),
            Policies.NONE,
            HashMap.empty(),
            HashMap.empty(),
            HashMap.empty(),
            HashMap.empty(),
            HashMap.empty());

    static String revocationKey(String type, String id) {
        return type + '\n' + id;
    }

    /** Applies policies and posture checks to an identity and a service, both given by number. */
    Access access(int identity, int service, PolicyType type, @Nullable Posture posture) {
        PolicyNumbers joining = policies.joining(identity, service, type);
        if (joining.isEmpty()) {
            return new Access.Denied(Access.Reason.NO_POLICY);
        }
        if (posture == null || !joining.andNot(policies.guarded()).isEmpty()) {
            return Access.GRANTED;
        }
        // Many policies may require the same checks, so evaluate each check once.
        Map<Integer, Instant> ends = new TreeMap<>();
        for (int policy : joining) {
            Instant until = passesUntil(policy, posture.device(), ends);
            if (posture.now().isBefore(until)) {
                // Another policy may grant access for longer. The next check, at this time, finds it.
                return new Access.Granted(until);
            }
        }
        return new Access.PostureFailed(ends.entrySet().stream()
                .filter(check -> !posture.now().isBefore(check.getValue()))
                .map(check -> new PostureCheckId(check(check.getKey()).id()))
                .sorted(Comparator.comparing(PostureCheckId::value))
                .toList());
    }

    /** @param ends the time until which the device passes each check, by the check's number; this method adds missing ones */
    private Instant passesUntil(int policy, DeviceState device, Map<Integer, Instant> ends) {
        Instant shortest = PostureRule.FOR_EVER;
        for (int check : policies.postureChecks().of(policy)) {
            Instant until = ends.get(check);
            if (until == null) {
                KnownPostureCheck known = check(check).entity();
                until = (known == null ? PostureRule.UNKNOWN : known.rule()).passesUntil(device);
                ends.put(check, until);
            }
            shortest = until.isBefore(shortest) ? until : shortest;
        }
        return shortest;
    }

    private Roster.Entry<KnownPostureCheck> check(int number) {
        return Objects.requireNonNull(postureChecks.at(number));
    }

    /** The whole state as events, in the order of protocol/03 section 12.3. */
    DataState toSnapshot(long index, String timelineId) {
        List<Event> events = new ArrayList<>();
        configTypes.values().forEach(v -> events.add(create().setConfigType(v).build()));
        configs.values().forEach(v -> events.add(create().setConfig(v).build()));
        identities.forEach(v -> events.add(create().setIdentity(v).build()));
        services.forEach(v -> events.add(create().setService(v).build()));
        routers.values().forEach(v -> events.add(create().setRouter(v).build()));
        postureChecks.forEach(v -> events.add(create().setPostureCheck(v.wire()).build()));
        for (int policy = 0; policy < policies.all().numbers(); policy++) {
            relations(policy, events);
        }
        keys.values()
                .forEach(v ->
                        events.add(create().setPublicKey(v).setIsSynthetic(true).build()));
        revocations.values().forEach(v -> events.add(create().setRevocation(v).build()));
        return DataState.newBuilder()
                .addAllEvents(events)
                .setEndIndex(index)
                .setTimelineId(timelineId)
                .build();
    }

    private void relations(int policy, List<Event> events) {
        Roster.Entry<DataState.ServicePolicy> entry = policies.all().at(policy);
        if (entry == null) {
            return;
        }
        if (entry.entity() != null) {
            events.add(create().setServicePolicy(entry.entity()).build());
        }
        relation(
                events,
                entry.id(),
                ServicePolicyRelatedEntityType.RELATED_SERVICE,
                services,
                policies.services().of(policy));
        relation(
                events,
                entry.id(),
                ServicePolicyRelatedEntityType.RELATED_POSTURE_CHECK,
                postureChecks,
                policies.postureChecks().of(policy));
        relation(
                events,
                entry.id(),
                ServicePolicyRelatedEntityType.RELATED_IDENTITY,
                identities,
                policies.identities().of(policy));
    }

    private static void relation(
            List<Event> events,
            String policy,
            ServicePolicyRelatedEntityType type,
            Roster<?> roster,
            RoaringBitmap numbers) {
        if (numbers.isEmpty()) {
            return;
        }
        List<String> ids = new ArrayList<>();
        for (int number : numbers) {
            ids.add(Objects.requireNonNull(roster.at(number)).id());
        }
        // Sort, because the numbers only reflect the order of arrival.
        ids.sort(null);
        events.add(create().setServicePolicyChange(ServicePolicyChange.newBuilder()
                        .setPolicyId(policy)
                        .setRelatedEntityType(type)
                        .addAllRelatedEntityIds(ids)
                        .setAdd(true))
                .build());
    }

    private static Event.Builder create() {
        return Event.newBuilder().setAction(Action.CREATE);
    }
}
