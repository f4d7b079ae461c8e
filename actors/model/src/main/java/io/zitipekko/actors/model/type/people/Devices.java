package io.zitipekko.actors.model.type.people;

import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Entities;
import io.zitipekko.actors.model.EntityType;
import io.zitipekko.actors.model.EntityType.Key;
import io.zitipekko.actors.model.ModelException;
import io.zitipekko.actors.model.ModelException.Kind;
import io.zitipekko.actors.model.Reference;
import io.zitipekko.actors.model.entity.Device;
import io.zitipekko.actors.model.entity.Entity.Meta;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.Logout;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.id.AuthPolicyId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.PersonId;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.Logouts;
import io.zitipekko.transport.text.Reason;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The entity type of devices, and what an identity takes from its person. OpenZiti has none. */
public final class Devices {

    public static final int MAX_PER_PERSON = 20;

    /** Marks the enrollment token of a device, so that {@code up} hosts nothing unless the owner allows it. */
    public static final String TOKEN_CLAIM = "z_device";

    public static final Key<Device> BY_PERSON =
            new Key<>("personId", device -> List.of(device.personId().value()));

    private static final Key<Device> BY_IDENTITY =
            new Key<>("id", device -> List.of(device.id().value()));

    public static final EntityType<Device> TYPE = EntityType.named("devices", Device.class, IdentityId::new)
            .reference(Reference.cascade(BY_IDENTITY, () -> Identities.TYPE))
            .reference(Reference.restrict(BY_PERSON, () -> People.TYPE))
            .rules(new DeviceRules())
            .build();

    private Devices() {}

    /**
     * The changes that create a device and its identity. The person must be stored before them.
     *
     * @param host the name that the machine claims; may be empty
     * @param lastLogin null for a local person
     */
    public static List<Change> create(
            Person person, IdentityId id, String host, AuthPolicyId policy, @Nullable Instant lastLogin, Instant now) {
        return create(person, new Device(id, Meta.created(now, Map.of()), person.id(), lastLogin, null), host, policy);
    }

    static List<Change> create(Person person, Device device, String host, AuthPolicyId policy) {
        Identity identity = Identities.unconfigured(
                        device.id(),
                        device.meta(),
                        Identities.generatedName(person.name(), host),
                        Identities.TYPE_DEFAULT,
                        Set.of(),
                        null)
                .withAuthPolicyId(policy);
        return List.of(new Change.Put<>(Identities.TYPE, identity, null), new Change.Put<>(TYPE, device, null));
    }

    /** With the one of an administrator's logins. To show or count devices, use {@link #ends}. */
    public static List<Device> of(Entities entities, PersonId person) {
        return entities.findAll(TYPE, BY_PERSON, person);
    }

    /** The person's machines, which can be an end of a connection. */
    public static List<Device> ends(Entities entities, PersonId person) {
        return of(entities, person).stream()
                .filter(device -> isEnd(device, entities))
                .toList();
    }

    private static boolean isEnd(Device device, Entities entities) {
        return !SsoAdministrators.isOne(identity(device, entities));
    }

    /** Empty if the identity is no device. */
    public static Optional<Person> owner(Entities entities, IdentityId identity) {
        return entities.get(TYPE, identity).flatMap(device -> entities.get(People.TYPE, device.personId()));
    }

    /** The identity with all that it takes from its person, except the disabled state. */
    public static Identity following(Identity identity, Person person) {
        Set<String> attributes = ReservedAttributes.of(person);
        identity.roleAttributes().stream()
                .filter(attribute -> !ReservedAttributes.isReserved(attribute))
                .forEach(attributes::add);
        return attributes.equals(identity.roleAttributes()) ? identity : identity.withRoleAttributes(attributes);
    }

    /** The changes that bring a device in step with its person. */
    static List<Change> inStep(Device device, Person person, Entities entities) {
        Identity before = identity(device, entities);
        // A thief's invitation must not outlast the revocation, which may be undone within minutes.
        boolean lapses =
                person.blocked() && device.invitation() != null && DeviceInvitations.isInvited(entities, device);
        if (lapses || (SsoAdministrators.hasLeft(before, person, entities) && !isRevoked(device, before))) {
            return List.of(new Change.Delete(Identities.TYPE, device.id()));
        }
        Identity after = following(before, person);
        Instant now =
                Collections.max(List.of(person.meta().updatedAt(), before.meta().updatedAt()));
        List<Change> changes = new ArrayList<>();
        if (person.blocked() && !disabledForGood(before)) {
            after = after.withDisabled(now, null);
            changes.add(new Change.Put<>(TYPE, device.withSuspendedAt(now), device));
        } else if (!person.blocked() && device.suspendedAt() != null) {
            after = suspended(device, before) ? after.withDisabled(null, null) : after;
            changes.add(new Change.Put<>(TYPE, device.withSuspendedAt(null), device));
        }
        if (!after.equals(before)) {
            changes.add(new Change.Put<>(
                    Identities.TYPE, after.withMeta(after.meta().touched(now)), before));
        }
        return changes;
    }

    /**
     * The changes that disable any identity by itself. A device then stays so when its person is let in again, even if the
     * clock shows the time of the person's block.
     *
     * @param until null for good
     */
    public static List<Change> disable(Identity identity, Instant now, @Nullable Instant until, Entities entities) {
        List<Change> changes = new ArrayList<>();
        changes.add(new Change.Put<>(Identities.TYPE, identity.withDisabled(now, until), identity));
        entities.get(TYPE, identity.id())
                .filter(device -> device.suspendedAt() != null)
                .ifPresent(device -> changes.add(new Change.Put<>(TYPE, device.withSuspendedAt(null), device)));
        return changes;
    }

    /** The changes that end all logins of any identity. A device of a provider's person must then log in there again. */
    public static List<Change> logOut(Identity identity, Logout.Reason reason, Instant now, Entities entities) {
        List<Change> changes = new ArrayList<>(Logouts.of(identity, reason, now, entities));
        entities.get(TYPE, identity.id())
                .flatMap(device -> endLoginPeriod(device, now, entities))
                .ifPresent(changes::add);
        return changes;
    }

    /** Makes a device need a new login at its provider; empty if it has no provider, or needs one already. */
    public static Optional<Change> endLoginPeriod(Device device, Instant now, Entities entities) {
        return LoginPeriods.provider(entities, device.id())
                .filter(_ -> device.loggedOutAt() == null)
                .map(_ -> new Change.Put<>(TYPE, device.withLoggedOutAt(now), device));
    }

    /** Whether this is a device that stays disabled when its person is let in again. */
    public static boolean isRevoked(Entities entities, IdentityId id) {
        return entities.get(TYPE, id)
                .filter(device -> isRevoked(device, identity(device, entities)))
                .isPresent();
    }

    /** The same for this version of the device's identity. */
    static boolean isRevoked(Entities entities, Identity identity) {
        return entities.get(TYPE, identity.id())
                .filter(device -> isRevoked(device, identity))
                .isPresent();
    }

    /** Refuses while the sessions of a suspended device are still being deleted. */
    static void checkResumable(Device device, Entities entities) {
        Identity identity = identity(device, entities);
        if (suspended(device, identity)) {
            Identities.checkEndedBeforeEnabled(identity, identity.withDisabled(null, null), entities);
        }
    }

    /** Refuses to enable a blocked person's device, now or at a later time. */
    public static void checkStaysDisabled(Identity after, Entities entities) {
        if (!disabledForGood(after)) {
            owner(entities, after.id()).filter(Person::blocked).ifPresent(person -> {
                throw blocked(person, "their devices stay disabled");
            });
        }
    }

    private static ModelException blocked(Person person, String consequence) {
        return new ModelException(
                Kind.INVALID,
                Reason.advising(
                        "person '" + person.name() + "' is "
                                + (person.revokedAt() != null ? "revoked" : "deactivated at the provider") + ", so "
                                + consequence,
                        person.revokedAt() != null ? ": an administrator can run 'revoke --undo'" : ""),
                "person",
                person.name());
    }

    private static Identity identity(Device device, Entities entities) {
        return entities.get(Identities.TYPE, device.id()).orElseThrow(AssertionError::new);
    }

    private static boolean disabledForGood(Identity identity) {
        return identity.disabledAt() != null && identity.disabledUntil() == null;
    }

    /** Whether an administrator has revoked this device by itself. Only they may delete it, because that ends the revocation. */
    private static boolean isRevoked(Device device, Identity identity) {
        return disabledForGood(identity) && !suspended(device, identity);
    }

    private static boolean suspended(Device device, Identity identity) {
        return device.suspendedAt() != null && device.suspendedAt().equals(identity.disabledAt());
    }

    private static final class DeviceRules implements EntityType.Rules<Device> {

        @Override
        public void check(Device device, @Nullable Device before, Entities entities) {
            if (before != null) {
                if (before.personId().equals(device.personId())
                        && !Objects.equals(before.lastLogin(), device.lastLogin())) {
                    Apps.forbiddenBy(entities, device.id()).ifPresent(provider -> {
                        throw new ModelException(Kind.INVALID, Apps.refusal(provider), "provider", provider.name());
                    });
                }
                return;
            }
            Person person = person(device, entities);
            if (person.blocked()) {
                throw blocked(person, "no device can be added");
            }
            if (BrowserDevices.isOne(device)
                    && BrowserDevices.of(entities, person.id())
                            .filter(other -> !other.id().equals(device.id()))
                            .isPresent()) {
                throw new ModelException(
                        Kind.CONFLICT,
                        "person '" + person.name() + "' has a browser device already",
                        "person",
                        person.name());
            }
            if (device.invitation() != null) {
                SsoProviders.of(entities, person)
                        .ifPresent(provider -> DeviceInvitations.checkAllowed(provider, person, entities));
            }
            if (isEnd(device, entities)
                    && ends(entities, person.id()).size()
                                    - unusable(device, entities).size()
                            >= MAX_PER_PERSON) {
                throw new ModelException(
                        Kind.INVALID,
                        Reason.advising(
                                "person '" + person.name() + "' already has " + MAX_PER_PERSON
                                        + " devices, which is the limit: remove one in the portal",
                                ", or with 'edge delete identity'"),
                        "person",
                        person.name());
            }
        }

        @Override
        public void checkAllowed(Device device, @Nullable Device after, Entities entities) {
            if (after == null
                    || !(after.personId().equals(device.personId())
                            || Twins.mayTakeOver(entities, person(device, entities), person(after, entities)))) {
                throw new ModelException(
                        Kind.PROTECTED,
                        "a device keeps its person: delete its identity instead",
                        "id",
                        device.id().value());
            }
        }

        @Override
        public List<Change> onPut(Device device, @Nullable Device before, Entities entities) {
            if (before != null) {
                return List.of();
            }
            List<Change> changes = new ArrayList<>(inStep(device, person(device, entities), entities));
            unusable(device, entities).stream()
                    .limit(Math.max(0, ends(entities, device.personId()).size() - MAX_PER_PERSON))
                    .forEach(old -> changes.add(new Change.Delete(Identities.TYPE, old.id())));
            return changes;
        }

        /**
         * The devices that make room for a new one at the limit: lapsed invitations, then those whose login ended first. A
         * revoked one stays.
         */
        private static List<Device> unusable(Device added, Entities entities) {
            Instant now = added.meta().createdAt();
            Function<Device, Instant> end = device -> DeviceInvitations.isLapsed(entities, device, now)
                    ? Instant.MIN
                    : LoginPeriods.end(entities, device.id()).orElse(Instant.MAX);
            return ends(entities, added.personId()).stream()
                    .filter(device -> !device.id().equals(added.id())
                            && !end.apply(device).isAfter(now)
                            && !identity(device, entities).disabled(now))
                    .sorted(Comparator.comparing(end))
                    .toList();
        }

        private static Person person(Device device, Entities entities) {
            return entities.get(People.TYPE, device.personId()).orElseThrow(AssertionError::new);
        }
    }
}
