package io.zitipekko.actors.model.type.registry;

import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Entities;
import io.zitipekko.actors.model.FeatureRules;
import io.zitipekko.actors.model.entity.EdgeRouter;
import io.zitipekko.actors.model.entity.Enrollment;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.ServicePolicy;
import io.zitipekko.actors.model.type.access.GrantPolicies;
import io.zitipekko.actors.model.type.access.Grants;
import io.zitipekko.actors.model.type.people.DeviceInvitations;
import io.zitipekko.actors.model.type.people.Devices;
import io.zitipekko.actors.model.type.people.FreshLogins;
import io.zitipekko.actors.model.type.people.ProviderPolicies;
import io.zitipekko.actors.model.type.people.ReservedAttributes;
import io.zitipekko.actors.model.type.people.TotpApps;
import io.zitipekko.actors.model.type.trust.AllowedNames;
import io.zitipekko.actors.model.type.trust.RetiredKeys;
import io.zitipekko.actors.model.type.trust.RetiredRouters;
import io.zitipekko.actors.model.type.trust.RouterExclusions;
import io.zitipekko.actors.model.type.trust.TrustedRouters;
import io.zitipekko.actors.model.type.web.WebApps;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Attaches the rules of each feature to the base types. */
public final class AllFeatures implements FeatureRules {
    @Override
    public void checkGivenAttributes(String field, Collection<String> attributes, Entities entities) {
        ReservedAttributes.checkNone(field, attributes, entities);
    }

    @Override
    public void checkAllowedNames(List<String> names, List<String> before, Entities entities) {
        AllowedNames.check(names, before, entities);
    }

    @Override
    public void checkCertificate(@Nullable String pem, @Nullable String before, Entities entities) {
        RetiredKeys.checkCertificate(pem, before, entities);
    }

    @Override
    public void checkEnrollment(Enrollment enrollment, @Nullable Enrollment before, Entities entities) {
        DeviceInvitations.check(enrollment, before, entities);
    }

    /** A device keeps its person's attributes when a client replaces the whole list. */
    @Override
    public Identity completed(Identity identity, Entities entities) {
        ReservedAttributes.checkOwn(identity, entities);
        return Devices.owner(entities, identity.id())
                .map(person -> Devices.following(identity, person))
                .orElse(identity);
    }

    @Override
    public void checkIdentityChange(Identity identity, Identity after, Entities entities) {
        Devices.checkStaysDisabled(after, entities);
        ProviderPolicies.checkOwn(identity, after, entities);
    }

    @Override
    public List<Change> onIdentityDisabled(Identity identity, Identity before, Entities entities) {
        List<Change> changes = new ArrayList<>(TotpApps.onDisabled(identity, before, entities));
        changes.addAll(FreshLogins.onDisabled(identity, entities));
        return changes;
    }

    @Override
    public List<Change> onIdentityDelete(Identity identity, Entities entities) {
        return TotpApps.onDelete(identity, entities);
    }

    @Override
    public void checkPolicyChange(ServicePolicy policy, Entities entities) {
        GrantPolicies.checkOrdinary(policy, entities);
    }

    @Override
    public void checkServices(List<Change> outcomes, Entities before, Entities after) {
        WebApps.refusal(outcomes, before, after).ifPresent(refusal -> {
            throw refusal;
        });
    }

    @Override
    public List<Change> onRouterPut(EdgeRouter router, @Nullable EdgeRouter before, Entities entities) {
        List<Change> changes = new ArrayList<>(RouterExclusions.following(before, router, entities));
        changes.addAll(RetiredRouters.ofCreated(router, entities));
        changes.addAll(TrustedRouters.following(router, entities));
        return changes;
    }

    @Override
    public List<Change> onRouterDelete(EdgeRouter router, Entities entities) {
        List<Change> changes = new ArrayList<>(RouterExclusions.following(router, null, entities));
        changes.addAll(RetiredRouters.ofDeleted(router, entities));
        return changes;
    }

    @Override
    public List<Change> onPolicyPut(ServicePolicy policy, @Nullable ServicePolicy before, Entities entities) {
        return GrantPolicies.afterPut(policy, before, entities);
    }

    @Override
    public List<Change> onPolicyDelete(ServicePolicy policy, Entities entities) {
        return GrantPolicies.beforeDelete(policy, entities);
    }

    @Override
    public List<Change> onSelectionChange(String serviceRole, Entities entities) {
        return GrantPolicies.inStep(List.of(serviceRole), null, entities);
    }

    @Override
    public Duration longestGrant() {
        return Grants.MAX_DURATION;
    }
}
