package io.zitipekko.actors.model.type.access;

import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Entities;
import io.zitipekko.actors.model.EntityType;
import io.zitipekko.actors.model.EntityType.Key;
import io.zitipekko.actors.model.ModelException;
import io.zitipekko.actors.model.Proposal;
import io.zitipekko.actors.model.Reference;
import io.zitipekko.actors.model.entity.Grant;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.id.EntityId;
import io.zitipekko.actors.model.id.GrantId;
import io.zitipekko.actors.model.id.ServicePolicyId;
import io.zitipekko.actors.model.type.FieldRules;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.ServicePolicies;
import io.zitipekko.actors.model.type.Services;
import io.zitipekko.actors.model.type.people.People;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The entity type of grants. OpenZiti has none. */
public final class Grants {
    /** From the start to the end, with all extensions. */
    public static final Duration MAX_DURATION = Duration.ofDays(90);

    public static final int MAX_REASON_LENGTH = 500;
    public static final int MAX_PER_HOLDER = 1_000;

    /** One proposal must be able to delete them all with their service. */
    public static final int MAX = 20_000;

    /** Deletes the grants whose time is over. With any other author, a grant was ended early. */
    public static final Proposal.Author EXPIRY = new Proposal.Author("controller", "expiry", "expiry of grants");

    public static final Key<Grant> BY_PERSON = new Key<>("personId", grant -> ids(grant.personId()));
    public static final Key<Grant> BY_IDENTITY = new Key<>("identityId", grant -> ids(grant.identityId()));
    public static final Key<Grant> BY_SERVICE = new Key<>("serviceId", grant -> ids(grant.serviceId()));

    public static final EntityType<Grant> TYPE = EntityType.named("grants", Grant.class, GrantId::new)
            .reference(Reference.cascade(BY_PERSON, () -> People.TYPE))
            .reference(Reference.cascade(BY_IDENTITY, () -> Identities.TYPE))
            .reference(Reference.cascade(BY_SERVICE, () -> Services.TYPE))
            .crowded(BY_PERSON, MAX_PER_HOLDER)
            .crowded(BY_IDENTITY, MAX_PER_HOLDER)
            .rules(new GrantRules())
            .build();

    private Grants() {}

    /** The changes that create a grant. The writer adds its policy. */
    public static List<Change> create(Grant grant) {
        return List.of(new Change.Put<>(TYPE, grant, null));
    }

    /** Empty for an ordinary policy. */
    public static Optional<Grant> ofPolicy(Entities entities, ServicePolicyId policy) {
        return entities.count(TYPE) == 0 ? Optional.empty() : entities.get(TYPE, new GrantId(policy.value()));
    }

    /** The name of the grant's person or identity. */
    public static String holderName(Entities entities, Grant grant) {
        return (grant.personId() != null
                        ? entities.get(People.TYPE, grant.holder()).map(Person::name)
                        : entities.get(Identities.TYPE, grant.holder()).map(Identity::name))
                .orElse(grant.holder().value());
    }

    public static String serviceName(Entities entities, Grant grant) {
        return entities.get(Services.TYPE, grant.serviceId())
                .map(Service::name)
                .orElse(grant.serviceId().value());
    }

    /** @throws ModelException if a grant cannot have this reason */
    public static void checkReason(@Nullable String reason) {
        if (reason == null || reason.isBlank() || reason.length() > MAX_REASON_LENGTH) {
            throw new ModelException(
                    ModelException.Kind.INVALID,
                    reason == null || reason.isBlank()
                            ? "the reason is empty: say what the access is for"
                            : "the reason has " + reason.length() + " characters: shorten it to " + MAX_REASON_LENGTH,
                    "reason",
                    null);
        }
    }

    static List<String> ids(@Nullable EntityId id) {
        return id == null ? List.of() : List.of(id.value());
    }

    private static final class GrantRules implements EntityType.Rules<Grant> {
        @Override
        public void check(Grant grant, @Nullable Grant before, Entities entities) {
            if (grant.equals(before)) {
                // Only a condition of the proposal.
                return;
            }
            if ((grant.personId() == null) == (grant.identityId() == null)) {
                throw FieldRules.invalid("personId", grant.personId(), "expected either a person or an identity");
            }
            checkReason(grant.reason());
            Duration duration = Duration.between(grant.meta().createdAt(), grant.expiresAt());
            if (duration.isNegative() || duration.isZero() || duration.compareTo(MAX_DURATION) > 0) {
                throw FieldRules.invalid(
                        "expiresAt",
                        grant.expiresAt(),
                        "expected a time within " + MAX_DURATION.toDays() + " days after the grant's start. For longer"
                                + " access, use a policy");
            }
            if (grant.personId() != null
                    && entities.get(People.TYPE, grant.holder())
                            .filter(Person::blocked)
                            .isPresent()) {
                throw FieldRules.invalid(
                        "person", holderName(entities, grant), "is revoked or deactivated, and can get no access");
            }
        }

        @Override
        public void checkCreation(Grant grant, Entities entities) {
            if (entities.count(TYPE) >= MAX) {
                throw new ModelException(
                        ModelException.Kind.OVERLOADED,
                        "the network already has " + MAX + " grants: end some of them, or wait until they expire");
            }
            if (entities.get(ServicePolicies.TYPE, grant.policyId()).isPresent()) {
                throw FieldRules.invalid("id", grant.id(), "a service policy has this id");
            }
        }

        @Override
        public void checkAllowed(Grant grant, @Nullable Grant after, Entities entities) {
            if (after != null
                    && !(after.withMeta(grant.meta())
                                    .withExpiresAt(grant.expiresAt())
                                    .equals(grant)
                            && after.meta().createdAt().equals(grant.meta().createdAt()))) {
                throw new ModelException(
                        ModelException.Kind.PROTECTED,
                        "only the end of a grant can be changed: end it, and create another one",
                        "id",
                        grant.id().value());
            }
        }

        @Override
        public List<Change> onPut(Grant grant, @Nullable Grant before, Entities entities) {
            return grant.equals(before) ? List.of() : List.of(GrantPolicies.of(grant, entities));
        }

        @Override
        public List<Change> onDelete(Grant grant, Entities entities) {
            return List.of(new Change.Delete(ServicePolicies.TYPE, grant.policyId()));
        }

        @Override
        public List<Change> afterProposal(List<Change> outcomes, Entities entities) {
            return RequestedGrants.endedBy(outcomes, entities);
        }
    }
}
