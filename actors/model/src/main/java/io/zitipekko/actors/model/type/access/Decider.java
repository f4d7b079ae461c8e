package io.zitipekko.actors.model.type.access;

import io.zitipekko.actors.model.Entities;
import io.zitipekko.actors.model.entity.AccessRequest;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.entity.RequestPolicy;
import io.zitipekko.actors.model.id.EntityId;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.people.Devices;
import io.zitipekko.actors.model.type.people.People;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Someone who wants to decide access requests, as one state has them: an identity, a person in a browser, or a device and its person. */
public final class Decider {
    private final @Nullable Person person;
    private final @Nullable Identity identity;

    private Decider(@Nullable Person person, @Nullable Identity identity) {
        this.person = person;
        this.identity = identity;
    }

    /** Without a device, only the person's own name and groups count, and no administrator's rights. */
    public static Decider of(Person person) {
        return new Decider(person, null);
    }

    public static Decider of(Entities entities, Identity identity) {
        return new Decider(Devices.owner(entities, identity.id()).orElse(null), identity);
    }

    /** Empty if they no longer exist. */
    static Optional<Decider> of(Entities entities, AccessRequest.Decision decision) {
        if (decision.identityId() != null) {
            return entities.get(Identities.TYPE, decision.identityId()).map(identity -> of(entities, identity));
        }
        return Optional.ofNullable(decision.personId())
                .flatMap(id -> entities.get(People.TYPE, id))
                .map(Decider::of);
    }

    /** Whether the request is theirs, from whichever device. */
    public boolean made(AccessRequest request) {
        return (identity != null && identity.id().equals(request.identityId()))
                || (person != null && person.id().equals(request.personId()));
    }

    /** The person, or else the identity. */
    EntityId id() {
        return person != null ? person.id() : Objects.requireNonNull(identity).id();
    }

    boolean isEnabled(Instant now) {
        return (person == null || !person.blocked()) && (identity == null || !identity.disabled(now));
    }

    boolean isAdministrator() {
        return identity != null && identity.admin();
    }

    boolean approvesFor(RequestPolicy policy) {
        return identity != null
                ? RequestPolicies.selects(policy.approverRoles(), identity)
                : RequestPolicies.selects(policy.approverRoles(), Objects.requireNonNull(person));
    }

    AccessRequest.Decision decision(String comment) {
        return new AccessRequest.Decision(
                person == null ? null : person.id(),
                person == null ? "" : person.name(),
                identity == null ? null : identity.id(),
                identity == null ? "" : identity.name(),
                comment);
    }
}
