package io.zitipekko.actors.model.type.people;

import io.zitipekko.actors.model.Entities;
import io.zitipekko.actors.model.entity.Entity;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.entity.RoleExpression;
import io.zitipekko.actors.model.entity.Semantic;
import io.zitipekko.actors.model.entity.ServicePolicy;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.type.Identities;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Somebody whom a report about access counts: a person with their devices, or an identity that has no person. Policies select
 * identities, but a person needs none before their first login. So every report takes its subjects from here, and also asks about
 * the {@link #newDevice} that a person would get. Pure.
 *
 * @param id the person's or the identity's
 * @param identities sorted by name, and without an administrator's SSO login
 */
public record Subject(String id, String name, @Nullable Person person, List<Identity> identities) {
    /** The id of each imagined identity. No stored one has it. */
    public static final IdentityId IMAGINED = new IdentityId("stand-in for people");

    /** In no order. */
    public static Stream<Subject> all(Entities entities) {
        return Stream.concat(
                entities.all(People.TYPE).stream().map(person -> of(entities, person)),
                entities.all(Identities.TYPE).stream()
                        .filter(identity ->
                                entities.get(Devices.TYPE, identity.id()).isEmpty())
                        .map(Subject::alone));
    }

    public static Subject of(Entities entities, Person person) {
        return new Subject(
                person.id().value(),
                person.name(),
                person,
                Devices.ends(entities, person.id()).stream()
                        .flatMap(device -> entities.get(Identities.TYPE, device.id()).stream())
                        .sorted(Comparator.comparing(Identity::name))
                        .toList());
    }

    /** The identity's person, if it has one. */
    public static Subject of(Entities entities, Identity identity) {
        return Devices.owner(entities, identity.id())
                .map(person -> of(entities, person))
                .orElseGet(() -> alone(identity));
    }

    private static Subject alone(Identity identity) {
        return new Subject(identity.id().value(), identity.name(), null, List.of(identity));
    }

    /** Those whom a policy's role selects. A device that it selects by its id or its own attribute stands for itself. */
    public static Stream<Subject> withRole(Entities entities, String role) {
        if (role.equals(RoleExpression.ALL)) {
            return all(entities);
        }
        String name = role.substring(1);
        if (role.startsWith("@")) {
            return entities.get(Identities.TYPE, new IdentityId(name)).stream().map(Subject::alone);
        }
        return ReservedAttributes.isReserved(name) && ReservedAttributes.inUse(entities)
                ? people(entities, role).map(person -> of(entities, person))
                : entities.findAll(Identities.TYPE, Identities.BY_ROLE_ATTRIBUTE, name).stream()
                        .filter(identity -> !SsoAdministrators.isOne(identity))
                        .map(Subject::alone);
    }

    /** The people whose {@link #newDevice} the policy selects. One whom it selects by several roles comes several times. */
    public static Stream<Person> newDevicesOf(Entities entities, ServicePolicy policy) {
        return policy.identityRoles().stream()
                .flatMap(role -> people(entities, role))
                .filter(person -> !person.blocked()
                        && (policy.semantic() == Semantic.ANY_OF
                                || RoleExpression.selects(
                                        policy.identityRoles(), policy.semantic(), ReservedAttributes.of(person))));
    }

    /** The people whom a role selects by their name or a group, or as everybody. */
    public static Stream<Person> people(Entities entities, String role) {
        String name = role.substring(role.indexOf(':') + 1);
        if (role.startsWith("#" + ReservedAttributes.GROUP)) {
            return entities.findAll(People.TYPE, People.BY_GROUP, name).stream();
        }
        if (role.startsWith("#" + ReservedAttributes.PERSON)) {
            return People.byId(entities, name).stream();
        }
        return role.equals(RoleExpression.ALL) ? entities.all(People.TYPE).stream() : Stream.empty();
    }

    /** An identity that exists only for a report. */
    public static Identity imagined(String name, Set<String> attributes) {
        return Identities.unconfigured(
                IMAGINED,
                Entity.Meta.created(Instant.EPOCH, Map.of()),
                name,
                Identities.TYPE_DEFAULT,
                attributes,
                null);
    }

    /** The device that this person would get if they were not blocked. It has only their name and groups. */
    public static Identity newDevice(Person person) {
        return imagined("a new device of " + person.name(), ReservedAttributes.of(person));
    }

    /** Empty for an identity, and for a blocked person. */
    public Optional<Identity> newDevice() {
        return Optional.ofNullable(person).filter(_ -> !blocked()).map(Subject::newDevice);
    }

    /** The same, and also empty if their login is sure to be refused. */
    public Optional<Identity> newDevice(Entities entities) {
        return newDevice().filter(_ -> !isKeptOut(entities));
    }

    /** Whether the person is in no group that may join, or of a domain that may not. All their devices are logged out then. */
    public boolean isKeptOut(Entities entities) {
        return person != null && (SsoProviders.keepsOut(entities, person) || Leavers.isOfOtherDomain(entities, person));
    }

    /** Whether only their first login will show their groups. */
    public boolean hasUnknownGroups() {
        return person != null && person.isPrepared() && !blocked();
    }

    public boolean blocked() {
        return person != null && person.blocked();
    }

    /**
     * The identities that can connect, apart from the browser. A device whose login has expired is one, because its owner can
     * renew it.
     *
     * @param at {@link Instant#MAX} to count an identity that is disabled only for a while
     */
    public List<Identity> usable(Entities entities, Instant at) {
        return identities.stream()
                .filter(identity -> !identity.disabled(at) && !isKeptOut(entities))
                .filter(identity -> person == null
                        || (!BrowserDevices.isOne(entities, identity.id())
                                && Apps.forbiddenBy(entities, identity.id()).isEmpty()))
                .toList();
    }

    /** The same as {@link #browserDevice}; empty if the subject cannot log in with a browser. */
    public Optional<Identity> browser(Entities entities, Instant at) {
        return person == null
                        || blocked()
                        || isKeptOut(entities)
                        || SsoProviders.of(entities, person).isEmpty()
                ? Optional.empty()
                : Optional.of(browserDevice(entities)).filter(identity -> !identity.disabled(at));
    }

    /** A person's browser device, which is imagined before their first visit. */
    public Identity browserDevice(Entities entities) {
        return identities.stream()
                .filter(identity -> BrowserDevices.isOne(entities, identity.id()))
                .findFirst()
                .orElseGet(() -> imagined(name + " on browser", ReservedAttributes.of(Objects.requireNonNull(person))));
    }
}
