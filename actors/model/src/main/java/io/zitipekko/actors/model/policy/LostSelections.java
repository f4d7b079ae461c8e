package io.zitipekko.actors.model.policy;

import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.EntityType;
import io.zitipekko.actors.model.Model;
import io.zitipekko.actors.model.id.EdgeRouterPolicyId;
import io.zitipekko.actors.model.id.EntityId;
import io.zitipekko.actors.model.id.ServiceEdgeRouterPolicyId;
import io.zitipekko.actors.model.id.ServicePolicyId;
import io.zitipekko.actors.model.policy.index.MemberSet;
import io.zitipekko.actors.model.type.EdgeRouters;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.Services;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The entities that a commit has taken out of policies. A policy often names thousands of identities, and loses one of
 * them. Then only this one is concerned.
 */
final class LostSelections {
    private final List<Change> changes;
    private final PolicyIndex before;
    private final PolicyIndex after;
    private final Set<EntityId> concerned;
    private final Map<EntityType<?>, Set<EntityId>> changed = new HashMap<>();

    /** @param concerned receives the entities */
    LostSelections(Model.Commit commit, Set<EntityId> concerned) {
        this.changes = commit.changeSet().changes();
        this.before = commit.before().policies();
        this.after = commit.after().policies();
        this.concerned = concerned;
    }

    void add(ServicePolicyId policy) {
        lost(
                before.selectedIdentities(policy),
                gone(Identities.TYPE, before.selectedIdentities(policy), after.selectedIdentities(policy)),
                before.selectedServices(policy),
                gone(Services.TYPE, before.selectedServices(policy), after.selectedServices(policy)));
    }

    void add(EdgeRouterPolicyId policy) {
        lost(
                before.selectedIdentities(policy),
                gone(Identities.TYPE, before.selectedIdentities(policy), after.selectedIdentities(policy)),
                before.selectedRouters(policy),
                gone(EdgeRouters.TYPE, before.selectedRouters(policy), after.selectedRouters(policy)));
    }

    void add(ServiceEdgeRouterPolicyId policy) {
        lost(
                before.selectedServices(policy),
                gone(Services.TYPE, before.selectedServices(policy), after.selectedServices(policy)),
                before.selectedRouters(policy),
                gone(EdgeRouters.TYPE, before.selectedRouters(policy), after.selectedRouters(policy)));
    }

    /** Adds everything that the policy selected, because it grants other rights to all of them. */
    void addAll(ServicePolicyId policy) {
        smaller(before.selectedIdentities(policy), before.selectedServices(policy));
    }

    private void lost(
            Set<? extends EntityId> left,
            Set<? extends EntityId> leftGone,
            Set<? extends EntityId> right,
            Set<? extends EntityId> rightGone) {
        if (leftGone.size() == left.size() || rightGone.size() == right.size()) {
            smaller(left, right);
        } else {
            concerned.addAll(leftGone);
            concerned.addAll(rightGone);
        }
    }

    /** A right from a policy needs an entity on each side. So it is enough to check the entities of the smaller side. */
    private void smaller(Set<? extends EntityId> left, Set<? extends EntityId> right) {
        concerned.addAll(left.size() <= right.size() ? left : right);
    }

    private <I extends EntityId> Set<I> gone(EntityType<?> type, Set<I> were, Set<I> are) {
        return MemberSet.difference(were, are, changed(type));
    }

    /** The entities of a type that the commit has changed. */
    @SuppressWarnings("unchecked")
    private <I extends EntityId> Set<I> changed(EntityType<?> type) {
        return (Set<I>) changed.computeIfAbsent(type, this::collect);
    }

    private Set<EntityId> collect(EntityType<?> type) {
        Set<EntityId> ids = new LinkedHashSet<>();
        for (Change change : changes) {
            if (change.type() == type) {
                ids.add(change.id());
            }
        }
        return ids;
    }
}
