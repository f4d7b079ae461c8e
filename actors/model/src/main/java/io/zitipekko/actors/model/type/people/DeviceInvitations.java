package io.zitipekko.actors.model.type.people;

import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Entities;
import io.zitipekko.actors.model.ModelException;
import io.zitipekko.actors.model.ModelException.Kind;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.Device;
import io.zitipekko.actors.model.entity.Enrollment;
import io.zitipekko.actors.model.entity.Entity.Meta;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.entity.SsoProvider;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.type.AuthPolicies;
import io.zitipekko.actors.model.type.Authenticators;
import io.zitipekko.actors.model.type.Enrollments;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.transport.text.Reason;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Devices that wait for their key. A provider's person gets one invitation for each such device. Nobody can extend or
 * replace it, so whoever steals it must use it before it expires. Pure.
 */
public final class DeviceInvitations {
    private DeviceInvitations() {}

    /**
     * The changes that give a stored person a new device. For a provider's person, the writer refuses them unless the provider
     * allows apps, or the person needs an approval.
     *
     * @param enrollment of method {@code ott}, for the id of the new device
     * @param label becomes a part of the device's name; may be empty
     * @param login when the person logged in at their provider, which starts the device's login period; null starts it now
     */
    public static List<Change> create(
            Entities entities,
            Person person,
            Enrollment enrollment,
            String label,
            @Nullable Instant login,
            Instant now) {
        Optional<SsoProvider> provider = SsoProviders.of(entities, person);
        if (person.providerId() != null && provider.isEmpty()) {
            // The device would never need a login.
            throw new ModelException(
                    Kind.INVALID, "the provider of '" + person.name() + "' does not exist", "name", person.name());
        }
        IdentityId id = Objects.requireNonNull(enrollment.identityId(), "identityId");
        Device device = new Device(
                id,
                Meta.created(now, Map.of()),
                person.id(),
                provider.isPresent() ? login : null,
                null,
                provider.isPresent() ? enrollment.id() : null,
                null);
        List<Change> changes = new ArrayList<>(Devices.create(
                person, device, label, provider.map(SsoProvider::authPolicyId).orElse(AuthPolicies.DEFAULT)));
        changes.add(new Change.Put<>(Enrollments.TYPE, enrollment, null));
        return changes;
    }

    /**
     * The changes that delete the person's unused invitations with this name, so that a new one can take it. They fail if one
     * was used meanwhile. A revoked device stays, because only an administrator may remove it.
     */
    public static List<Change> withdraw(Entities entities, Person person, String name, Instant now) {
        return Devices.ends(entities, person.id()).stream()
                .filter(device -> isInvited(entities, device))
                .filter(device -> entities.get(Identities.TYPE, device.id())
                        .filter(identity ->
                                !identity.disabled(now) && DeviceNames.isCalled(entities, identity, person, name))
                        .isPresent())
                .flatMap(device -> deletion(entities, device))
                .toList();
    }

    /** Whether the device has yet to get its key, even if its invitation has expired. */
    public static boolean isInvited(Entities entities, Device device) {
        return (device.lastLogin() == null || device.invitation() != null)
                && entities.count(
                                Authenticators.TYPE,
                                Authenticators.BY_IDENTITY,
                                device.id().value())
                        == 0;
    }

    /** Whether the device has no key, and its invitation has expired or was revoked. */
    public static boolean isLapsed(Entities entities, Device device, Instant now) {
        return isInvited(entities, device)
                && enrollments(entities, device).stream()
                        .noneMatch(open -> open.expiresAt().isAfter(now));
    }

    /** Deletes the lapsed devices of providers' people. */
    public static Stream<Change> due(ModelView view, Instant now) {
        return view.all(Devices.TYPE).stream()
                .filter(device -> device.invitation() != null && isLapsed(view, device, now))
                .flatMap(device -> deletion(view, device));
    }

    /** The deletion of the enrollment comes first, and fails if it was used meanwhile. */
    private static Stream<Change> deletion(Entities entities, Device device) {
        return Stream.concat(
                enrollments(entities, device).stream()
                        .<Change>map(open -> new Change.Delete(Enrollments.TYPE, open.id())),
                Stream.of(new Change.Delete(Identities.TYPE, device.id())));
    }

    private static List<Enrollment> enrollments(Entities entities, Device device) {
        return entities.findAll(Enrollments.TYPE, Enrollments.BY_IDENTITY, device.id());
    }

    /**
     * Whether the enrollment may give its identity a key. That of a provider's person takes only its own invitation, and only
     * while they may be invited. Release 0.3.0 has stored others.
     */
    public static boolean admits(Entities entities, Enrollment enrollment) {
        IdentityId id = enrollment.identityId();
        SsoProvider provider =
                id == null ? null : LoginPeriods.provider(entities, id).orElse(null);
        return id == null
                || provider == null
                || (Devices.owner(entities, id)
                                .filter(owner -> isAllowed(provider, owner, entities))
                                .isPresent()
                        && entities.get(Devices.TYPE, id)
                                .filter(device -> enrollment.id().equals(device.invitation()))
                                .isPresent());
    }

    /** The rule for each stored enrollment. A controller with a new key may sign an invitation again. */
    public static void check(Enrollment enrollment, @Nullable Enrollment before, Entities entities) {
        IdentityId id = enrollment.identityId();
        if (id == null || LoginPeriods.provider(entities, id).isEmpty()) {
            return;
        }
        boolean changed = before != null
                && !(before.token().equals(enrollment.token())
                        && before.expiresAt().equals(enrollment.expiresAt()));
        if (changed || !admits(entities, enrollment)) {
            throw new ModelException(
                    Kind.INVALID,
                    "identityId '" + id
                            + "': its owner logs in at a provider, and adds a device with 'up URL' or in the portal",
                    "identityId",
                    id.value());
        }
    }

    /** Without apps, a device joins with a login, unless such logins need an approval. An invitation is one, for a single device. */
    private static boolean isAllowed(SsoProvider provider, Person person, Entities entities) {
        return provider.allowsApps() || FreshLogins.isWaiting(entities, person);
    }

    /** The rule for a new device with an invitation. */
    static void checkAllowed(SsoProvider provider, Person person, Entities entities) {
        if (!isAllowed(provider, person, entities)) {
            throw new ModelException(
                    Kind.INVALID,
                    Reason.advising(
                            "provider '" + provider.name() + "' does not allow OpenZiti's tunnelers",
                            ": join with 'ziti-pekko up URL', or ask an administrator, who can prepare a colleague with 'sso prepare',"
                                    + " or allow those tunnelers with 'sso update --apps'"),
                    "provider",
                    provider.name());
        }
    }
}
