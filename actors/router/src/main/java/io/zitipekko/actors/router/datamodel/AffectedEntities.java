package io.zitipekko.actors.router.datamodel;

import io.zitipekko.actors.model.id.ApiSessionId;
import io.zitipekko.actors.model.id.EntityId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.RouterId;
import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.actors.router.datamodel.RouterDataModel.Change;
import io.zitipekko.actors.router.datamodel.policy.Memberships;
import io.zitipekko.actors.router.datamodel.policy.Policies;
import io.zitipekko.transport.control.proto.edge.DataState;
import io.zitipekko.transport.control.proto.edge.DataState.Event;
import io.zitipekko.transport.control.proto.edge.DataState.ServicePolicyChange;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.roaringbitmap.RoaringBitmap;

/** Finds the identities and services whose rights a change set may affect. */
final class AffectedEntities {
    private final DataModelState before;
    private final DataModelState after;
    private final NumberedIds<IdentityId> identities;
    private final NumberedIds<ServiceId> services;
    private final Set<RouterId> routers = new HashSet<>();
    private final Set<ApiSessionId> apiSessions = new HashSet<>();
    private final Set<String> configs = new HashSet<>();
    private final Set<String> credentials = new HashSet<>();
    /** Members of policies that are compared already: those before the change, and those after it. */
    private final Map<RoaringBitmap, RoaringBitmap> movedIdentities = new IdentityHashMap<>();

    private final Map<RoaringBitmap, RoaringBitmap> movedServices = new IdentityHashMap<>();
    private boolean everything;

    private AffectedEntities(DataModelState before, DataModelState after) {
        this.before = before;
        this.after = after;
        this.identities = new NumberedIds<>(before.identities(), after.identities(), IdentityId.class, IdentityId::new);
        this.services = new NumberedIds<>(before.services(), after.services(), ServiceId.class, ServiceId::new);
    }

    static Change by(List<Event> events, DataModelState before, DataModelState after) {
        AffectedEntities touched = new AffectedEntities(before, after);
        events.forEach(touched::look);
        return touched.everything
                ? Change.EVERYTHING
                : new Change(
                        false,
                        touched.identities,
                        touched.services,
                        touched.routers,
                        touched.apiSessions,
                        touched.configs,
                        touched.credentials);
    }

    private void look(Event event) {
        switch (event.getModelCase()) {
            case IDENTITY -> identities.include(event.getIdentity().getId());
            case SERVICE -> services.include(event.getService().getId());
            case SERVICE_POLICY -> {
                String policy = event.getServicePolicy().getId();
                if (!grantsTheSame(policy)) {
                    identities.include(selected(before, policy, Policies::identities));
                    identities.include(selected(after, policy, Policies::identities));
                }
            }
            case SERVICE_POLICY_CHANGE -> related(event.getServicePolicyChange());
            case POSTURE_CHECK -> {
                Roster.Entry<?> check =
                        after.postureChecks().entry(event.getPostureCheck().getId());
                if (check != null) {
                    for (int policy : after.policies().postureChecks().policiesOf(check.number())) {
                        identities.include(after.policies().identities().of(policy));
                    }
                }
            }
            case REVOCATION -> revoked(event.getRevocation());
            case PUBLIC_KEY -> {
                // A new key takes no right away. A removed or replaced one may have been anybody's.
                String kid = event.getPublicKey().getKid();
                everything |= before.keys().containsKey(kid)
                        && !before.keys().get(kid).equals(after.keys().get(kid));
            }
            case ROUTER -> {
                if (EntityId.isPossible(event.getRouter().getId())) {
                    routers.add(new RouterId(event.getRouter().getId()));
                }
            }
            case CONFIG -> configs.add(event.getConfig().getId());
            case CONFIG_TYPE -> {
                // SDKs know configs by the name of their type.
                String type = event.getConfigType().getId();
                after.configs()
                        .values()
                        .filter(config -> config.getTypeId().equals(type))
                        .forEach(config -> configs.add(config.getId()));
            }
            case MODEL_NOT_SET -> {
                // An event of a later release, which the model ignores.
            }
        }
    }

    /** Whether only the name of the policy has changed. Its identities may be all of the network. */
    private boolean grantsTheSame(String policy) {
        Roster.Entry<DataState.ServicePolicy> was = before.policies().all().entry(policy);
        Roster.Entry<DataState.ServicePolicy> is = after.policies().all().entry(policy);
        return was != null
                && is != null
                && was.entity() != null
                && is.entity() != null
                && was.entity().getPolicyType() == is.entity().getPolicyType()
                && before.policies().grants().expired().contains(was.number())
                        == after.policies().grants().expired().contains(is.number())
                && selectsTheSame(policy, Policies::identities)
                && selectsTheSame(policy, Policies::services)
                && selectsTheSame(policy, Policies::postureChecks);
    }

    private boolean selectsTheSame(String policy, Function<Policies, Memberships> members) {
        return selected(before, policy, members).equals(selected(after, policy, members));
    }

    private void related(ServicePolicyChange change) {
        String policy = change.getPolicyId();
        switch (change.getRelatedEntityType()) {
            case RELATED_IDENTITY -> moved(identities, movedIdentities, policy, Policies::identities);
            case RELATED_SERVICE -> moved(services, movedServices, policy, Policies::services);
            default -> identities.include(selected(after, policy, Policies::identities));
        }
    }

    private void moved(
            NumberedIds<?> ids,
            Map<RoaringBitmap, RoaringBitmap> compared,
            String policy,
            Function<Policies, Memberships> members) {
        RoaringBitmap was = selected(before, policy, members);
        RoaringBitmap is = selected(after, policy, members);
        if (compared.put(was, is) != is) {
            ids.include(RoaringBitmap.xor(was, is));
        }
    }

    private static RoaringBitmap selected(
            DataModelState state, String policy, Function<Policies, Memberships> members) {
        Roster.Entry<?> entry = state.policies().all().entry(policy);
        return entry == null
                ? new RoaringBitmap()
                : members.apply(state.policies()).of(entry.number());
    }

    private void revoked(DataState.Revocation revocation) {
        switch (revocation.getType()) {
            case DataModelState.REVOKED_API_SESSION -> {
                if (EntityId.isPossible(revocation.getId())) {
                    apiSessions.add(new ApiSessionId(revocation.getId()));
                }
            }
            case DataModelState.REVOKED_IDENTITY -> identities.include(revocation.getId());
            case DataModelState.REVOKED_CREDENTIAL -> credentials.add(revocation.getId());
            default -> {
                // Revocations of single tokens and of older kinds concern only controllers.
            }
        }
    }
}
