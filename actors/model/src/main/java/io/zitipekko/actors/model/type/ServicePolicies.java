package io.zitipekko.actors.model.type;

import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Entities;
import io.zitipekko.actors.model.EntityType;
import io.zitipekko.actors.model.EntityType.Key;
import io.zitipekko.actors.model.FeatureRules;
import io.zitipekko.actors.model.Reference;
import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.entity.ServicePolicy;
import io.zitipekko.actors.model.id.EntityId;
import io.zitipekko.actors.model.id.ServicePolicyId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The entity type of service policies (protocol/06 section 6.3). */
public final class ServicePolicies {
    public static final Key<ServicePolicy> BY_NAME = new Key<>("name", policy -> FieldRules.optional(policy.name()));
    /** Finds the policies that name an identity with {@code @id}. */
    public static final Key<ServicePolicy> BY_NAMED_IDENTITY =
            new Key<>("identityRoles", policy -> PolicyRules.ids(policy.identityRoles()));
    /** Finds the policies that name a service with {@code @id}. */
    public static final Key<ServicePolicy> BY_NAMED_SERVICE =
            new Key<>("serviceRoles", policy -> PolicyRules.ids(policy.serviceRoles()));
    /** Finds the policies that name a posture check with {@code @id}. */
    public static final Key<ServicePolicy> BY_NAMED_POSTURE_CHECK =
            new Key<>("postureCheckRoles", policy -> PolicyRules.ids(policy.postureCheckRoles()));

    static final Key<ServicePolicy> BY_PERSON =
            new Key<>("person", policy -> PersonRoles.attributes(policy.identityRoles()));

    /** Finds the ordinary Dial policies with posture checks, by each of their service roles. */
    public static final Key<ServicePolicy> BY_GUARDED_ROLE =
            new Key<>("guardedRoles", policy -> guards(policy) ? policy.serviceRoles() : List.of());

    public static final EntityType<ServicePolicy> TYPE = EntityType.named(
                    "service-policies", ServicePolicy.class, ServicePolicyId::new)
            .unique(BY_NAME)
            .key(BY_PERSON)
            .key(BY_GUARDED_ROLE)
            .reference(Reference.clean(BY_NAMED_IDENTITY, () -> Identities.TYPE, ServicePolicies::withoutIdentity)
                    .missingIsInvalid())
            .reference(Reference.clean(BY_NAMED_SERVICE, () -> Services.TYPE, ServicePolicies::withoutService)
                    .missingIsInvalid())
            .reference(Reference.clean(
                            BY_NAMED_POSTURE_CHECK, () -> PostureChecks.TYPE, ServicePolicies::withoutPostureCheck)
                    .missingIsInvalid())
            .sized("identityRoles", policy -> policy.identityRoles().size())
            .sized("serviceRoles", policy -> policy.serviceRoles().size())
            .sized("postureCheckRoles", policy -> policy.postureCheckRoles().size())
            .rulesWith(features -> new ServicePolicyRules(features))
            .build();

    private ServicePolicies() {}

    /** Whether the writer has made this policy for a grant. */
    public static boolean isOfGrant(ServicePolicy policy) {
        return policy.meta().system() && policy.name().equals("grant-" + policy.id());
    }

    private static boolean guards(ServicePolicy policy) {
        return policy.type() == PolicyType.DIAL && !policy.postureCheckRoles().isEmpty() && !isOfGrant(policy);
    }

    private static void check(ServicePolicy policy, Entities entities) {
        PolicyRules.check(policy.name(), policy.semantic());
        if (policy.type() == null) {
            throw FieldRules.invalid("type", null, "expected Dial or Bind");
        }
        PolicyRules.checkRoles("identityRoles", policy.identityRoles());
        PolicyRules.checkRoles("serviceRoles", policy.serviceRoles());
        PolicyRules.checkServices(policy.serviceRoles(), entities);
        PolicyRules.checkRoles("postureCheckRoles", policy.postureCheckRoles());
    }

    private record ServicePolicyRules(FeatureRules features) implements EntityType.Rules<ServicePolicy> {
        @Override
        public void check(ServicePolicy policy, @Nullable ServicePolicy before, Entities entities) {
            ServicePolicies.check(policy, entities);
        }

        @Override
        public void checkAllowed(ServicePolicy policy, @Nullable ServicePolicy after, Entities entities) {
            features.checkPolicyChange(policy, entities);
            EntityType.Rules.super.checkAllowed(policy, after, entities);
        }

        @Override
        public List<Change> onPut(ServicePolicy policy, @Nullable ServicePolicy before, Entities entities) {
            return features.onPolicyPut(policy, before, entities);
        }

        @Override
        public List<Change> onDelete(ServicePolicy policy, Entities entities) {
            return features.onPolicyDelete(policy, entities);
        }
    }

    private static ServicePolicy withoutIdentity(ServicePolicy policy, EntityId id) {
        return with(
                policy,
                PolicyRules.without(policy.identityRoles(), id),
                policy.serviceRoles(),
                policy.postureCheckRoles());
    }

    private static ServicePolicy withoutService(ServicePolicy policy, EntityId id) {
        return with(
                policy,
                policy.identityRoles(),
                PolicyRules.without(policy.serviceRoles(), id),
                policy.postureCheckRoles());
    }

    private static ServicePolicy withoutPostureCheck(ServicePolicy policy, EntityId id) {
        return with(
                policy,
                policy.identityRoles(),
                policy.serviceRoles(),
                PolicyRules.without(policy.postureCheckRoles(), id));
    }

    static ServicePolicy with(
            ServicePolicy policy,
            List<String> identityRoles,
            List<String> serviceRoles,
            List<String> postureCheckRoles) {
        return new ServicePolicy(
                policy.id(),
                policy.meta(),
                policy.name(),
                policy.type(),
                policy.semantic(),
                identityRoles,
                serviceRoles,
                postureCheckRoles);
    }
}
