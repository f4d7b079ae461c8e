package io.zitipekko.actors.model.type.people;

import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Entities;
import io.zitipekko.actors.model.entity.Device;
import io.zitipekko.actors.model.entity.Entity;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.Logout;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.entity.SsoProvider;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.type.Authenticators;
import io.zitipekko.actors.model.type.Identities;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Keeps a stolen browser's session at the provider from letting the thief in again. The theft of a device {@linkplain
 * People#loggedOut logs its owner out}, and from then on their tokens must show a later {@code auth_time}. Where they cannot, only a
 * device with a key logs in, until an administrator has ended the sessions at the provider and {@linkplain #approved approves}. Pure.
 */
public final class FreshLogins {
    private static final String HAS_AUTH_TIME = "hasAuthTime";

    /** Has the time of the logout that it is for, because a controller of 0.7.0 keeps it at the next one. */
    private static final String APPROVED = "approvedLogout";

    private FreshLogins() {}

    /**
     * The time before which the person's sessions at the provider no longer count; empty if all do. An earlier release may have
     * revoked a device without a logout.
     */
    public static Optional<Instant> since(Entities entities, Person person) {
        Stream<Instant> thefts = Devices.of(entities, person.id()).stream()
                .filter(device ->
                        Devices.isRevoked(entities, device.id()) && !DeviceInvitations.isInvited(entities, device))
                .flatMap(device -> entities.get(Identities.TYPE, device.id()).stream())
                .flatMap(identity -> Stream.ofNullable(identity.disabledAt()))
                .map(at -> at.truncatedTo(ChronoUnit.SECONDS));
        return Stream.concat(Stream.of(People.loggedOutAt(person)), thefts)
                .max(Comparator.naturalOrder())
                .filter(at -> !at.equals(Instant.MIN));
    }

    /**
     * Whether a token is from a login at the provider that no longer counts. Many providers send {@code auth_time} only on request,
     * and a thief would not ask. So it may be missing only if the person's tokens never had it.
     */
    public static boolean refuses(Entities entities, Person person, Optional<Instant> authTime) {
        return since(entities, person)
                .filter(since -> authTime.map(since::isAfter).orElseGet(() -> hasAuthTime(person)))
                .isPresent();
    }

    /** Whether nothing would tell the person's login from a thief's, so that their browsers and new devices are refused. */
    public static boolean needsApproval(Entities entities, Person person) {
        return SsoProviders.of(entities, person)
                        .filter(provider -> !provesFreshLogins(provider, person))
                        .isPresent()
                && since(entities, person)
                        .filter(since -> !isApproved(person, since))
                        .isPresent();
    }

    /** The same for somebody who has logged in before, and could otherwise do so again. */
    public static boolean isWaiting(Entities entities, Person person) {
        return !person.blocked() && !person.isPrepared() && needsApproval(entities, person);
    }

    /** Whose logins wait for an approval, and what to do; empty if nobody's do. */
    public static Optional<String> waiting(Entities entities, int maxNames) {
        return PersonNames.listed(
                        entities.all(People.TYPE).stream().filter(person -> isWaiting(entities, person)), maxNames)
                .map(names -> "the browsers and new devices of " + names
                        + ", because a thief may still be logged in at their provider: end their sessions there, and"
                        + " then run 'sso approve NAME'");
    }

    private static boolean isApproved(Person person, Instant since) {
        return Tags.time(person.meta(), APPROVED).filter(since::equals).isPresent();
    }

    /** GitLab sends the time of the account's last login, in whichever browser that was. */
    private static boolean provesFreshLogins(SsoProvider provider, Person person) {
        return provider.hasAccounts()
                || (hasAuthTime(person) && ClaimTrust.recognized(provider).preset() != SsoProvider.Preset.GITLAB);
    }

    /** Whether a device got its key after it was logged out, as from an invitation that a thief has made in the portal. */
    public static boolean mayBeAThiefs(Entities entities, Device device) {
        Instant loggedOut = device.loggedOutAt();
        return loggedOut != null
                && entities.findAll(Authenticators.TYPE, Authenticators.BY_IDENTITY, device.id()).stream()
                        .noneMatch(key -> key.meta().createdAt().isBefore(loggedOut));
    }

    /** Whether the owner's sessions at the provider from before this device was revoked are refused for their {@code auth_time}. */
    public static boolean protects(Entities entities, IdentityId device) {
        return Devices.isRevoked(entities, device)
                && Devices.owner(entities, device)
                        .filter(person -> since(entities, person).isPresent())
                        .flatMap(person -> SsoProviders.of(entities, person)
                                .filter(provider -> provesFreshLogins(provider, person)))
                        .isPresent();
    }

    /** Whether an approval would let in a login that is refused now. The provider may have stopped sending {@code auth_time}. */
    public static boolean isApprovable(Entities entities, Person person) {
        return needsApproval(entities, person) || refuses(entities, person, Optional.empty());
    }

    /**
     * The person after an administrator's word that their earlier sessions at the provider have ended. The tokens that those
     * have got stay useless, and so does a login that shows an earlier {@code auth_time}.
     */
    public static Person approved(Entities entities, Person person, Instant now) {
        // The clock of another controller may have been ahead.
        Instant at = since(entities, person).filter(now::isBefore).orElse(now);
        Entity.Meta loggedOut = People.loggedOut(person, at).meta();
        return person.withMeta(Tags.withTime(Tags.without(loggedOut, HAS_AUTH_TIME), APPROVED, at));
    }

    static Person withoutApproval(Person person) {
        return person.withMeta(Tags.without(person.meta(), APPROVED));
    }

    private static boolean hasAuthTime(Person person) {
        return person.meta().tags().containsKey(HAS_AUTH_TIME);
    }

    /** The person after a login whose token had an {@code auth_time}. */
    public static Person withAuthTime(Person person) {
        return person.withMeta(Tags.with(person.meta(), HAS_AUTH_TIME, true));
    }

    /** A device that is disabled for good, and by itself, counts as stolen. */
    public static List<Change> onDisabled(Identity identity, Entities entities) {
        Instant at = identity.disabledAt();
        return at != null && Devices.isRevoked(entities, identity.id())
                ? afterTheft(identity, at, entities)
                : List.of();
    }

    /** The changes that go with the removal of a device that may be stolen. One that is revoked has had them, unless an earlier release left them out. */
    public static List<Change> onRemoval(Identity identity, Instant now, Entities entities) {
        Instant revoked = Devices.isRevoked(entities, identity.id()) ? identity.disabledAt() : null;
        boolean recorded = revoked != null
                && Devices.owner(entities, identity.id())
                        .filter(owner -> People.loggedOutAt(owner).getEpochSecond() >= revoked.getEpochSecond())
                        .isPresent();
        return recorded ? List.of() : afterTheft(identity, now, entities);
    }

    private static List<Change> afterTheft(Identity stolen, Instant now, Entities entities) {
        Person owner = entities.get(Devices.TYPE, stolen.id())
                .filter(device -> !DeviceInvitations.isInvited(entities, device))
                .flatMap(device -> entities.get(People.TYPE, device.personId()))
                .filter(person -> SsoProviders.of(entities, person).isPresent())
                .orElse(null);
        if (owner == null) {
            return List.of();
        }
        // This also ends the person's sessions in the portal.
        List<Change> changes =
                new ArrayList<>(List.of(new Change.Put<>(People.TYPE, People.loggedOut(owner, now), owner)));
        if (!owner.blocked()) {
            for (Device device : Devices.of(entities, owner.id())) {
                Identity identity = entities.get(Identities.TYPE, device.id()).orElseThrow();
                if (!identity.id().equals(stolen.id()) && restsOnABrowser(device, identity, entities)) {
                    changes.addAll(Devices.logOut(identity, Logout.Reason.ORDERED, now, entities));
                }
            }
        }
        return changes;
    }

    /** These have no key on another machine, so the stolen one may hold them: as a saved login, a cookie or an invitation from the portal. */
    private static boolean restsOnABrowser(Device device, Identity identity, Entities entities) {
        return SsoAdministrators.isOne(identity)
                || BrowserDevices.isOne(device)
                || (device.lastLogin() != null && DeviceInvitations.isInvited(entities, device));
    }
}
