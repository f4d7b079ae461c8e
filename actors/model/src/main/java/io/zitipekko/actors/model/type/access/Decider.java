package io.zitipekko.actors.model.type.access;

import io.zitipekko.actors.model.Entities;
import io.zitipekko.actors.model.entity.AccessRequest;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.entity.RequestPolicy;
import io.zitipekko.actors.model.id.EntityId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.PersonId;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.RequestPolicies;
import io.zitipekko.actors.model.type.people.Devices;
import io.zitipekko.actors.model.type.people.People;
import io.zitipekko.actors.model.type.people.ReservedAttributes;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Someone who makes or decides access requests, as one state has them: an identity, a person in a browser, or a device and its person. */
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
        return of(entities, decision.identityId(), decision.personId());
    }

    /** Who has made the request. Empty if they no longer exist. */
    static Optional<Decider> requesterOf(Entities entities, AccessRequest request) {
        return of(entities, request.identityId(), request.personId())
                .filter(found -> Objects.equals(found.personId(), request.personId()));
    }

    private static Optional<Decider> of(Entities entities, @Nullable IdentityId identity, @Nullable PersonId person) {
        return identity != null
                ? entities.get(Identities.TYPE, identity).map(found -> of(entities, found))
                : Optional.ofNullable(person)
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

    @Nullable
    PersonId personId() {
        return person == null ? null : person.id();
    }

    @Nullable
    IdentityId identityId() {
        return identity == null ? null : identity.id();
    }

    String name() {
        return identity != null
                ? identity.name()
                : Objects.requireNonNull(person).name();
    }

    boolean approvesFor(RequestPolicy policy) {
        return isAmong(policy.approverRoles());
    }

    /** Whether they may ask, at least for the device that they use. */
    boolean asksUnder(RequestPolicy policy) {
        return isAmong(policy.requesterRoles());
    }

    /** Whether they may ask for all their devices. */
    boolean personAsksUnder(RequestPolicy policy) {
        return person != null && RequestPolicies.selects(policy.requesterRoles(), ReservedAttributes.of(person));
    }

    private boolean isAmong(List<String> roles) {
        return identity != null
                ? RequestPolicies.selects(roles, identity)
                : RequestPolicies.selects(roles, ReservedAttributes.of(Objects.requireNonNull(person)));
    }

    AccessRequest.Decision decision(String comment) {
        return new AccessRequest.Decision(
                personId(),
                person == null ? "" : person.name(),
                identityId(),
                identity == null ? "" : identity.name(),
                comment);
    }
}
