package io.zitipekko.actors.model.type.people;

import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Entities;
import io.zitipekko.actors.model.entity.Device;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.entity.SsoProvider;
import io.zitipekko.actors.model.type.FieldRules;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.PersonRoles;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Somebody who is two people: one whom an administrator has invited, and one who logs in at a provider. Pure. */
public final class Twins {
    public record Pair(Person invited, Person known) {}

    private Twins() {}

    /** Whether an administrator has added them, and no provider of the company knows them. */
    public static boolean isInvited(Entities entities, Person person) {
        return person.providerId() == null || person.isPrepared() || Accounts.serves(entities, person);
    }

    /** The built-in provider's people stand between the two kinds, so they can be either one of a merge. */
    static boolean mayMerge(Entities entities, Person invited, Person known) {
        return isInvited(entities, invited)
                && (!isInvited(entities, known) || (Accounts.serves(entities, known) && invited.providerId() == null));
    }

    /** Whether a merge may give a device of the one to the other. */
    static boolean mayTakeOver(Entities entities, Person from, Person to) {
        return mayMerge(entities, from, to) || (Accounts.serves(entities, to) && mayMerge(entities, to, from));
    }

    /** The one of the two who is left after their merge. */
    public static Person survivor(Entities entities, Person invited, Person known) {
        return Accounts.serves(entities, invited) ? invited : known;
    }

    /**
     * Why the known person's provider may not speak for the invited one; empty if no other provider has a better claim. Any provider
     * can assert any address.
     */
    private static Optional<String> rival(Entities entities, Person invited, Person known) {
        if (invited.isPrepared()) {
            return SsoProviders.of(entities, invited)
                    .filter(own -> !own.id().value().equals(known.providerId()))
                    .map(own -> "is prepared for the provider '" + own.name() + "'");
        }
        String address = People.lower(invited.name());
        return PersonNames.rival(entities, address, known)
                .or(() -> SsoProviders.of(entities, known)
                        .filter(own -> !lists(own, address))
                        .flatMap(_ -> entities.all(SsoProviders.TYPE).stream()
                                .filter(other -> lists(other, address))
                                .findFirst())
                        .map(other -> "has a domain of the provider '" + other.name() + "'"));
    }

    /** Whether the known person's provider is the one to say who has the invited person's name or address. Only then is a merge advised. */
    public static boolean isOwned(Entities entities, Person invited, Person known) {
        String name = People.lower(invited.name());
        return rival(entities, invited, known).isEmpty()
                && (invited.isPrepared()
                        || !name.contains("@")
                        || name.equalsIgnoreCase(known.email())
                        || SsoProviders.of(entities, known)
                                .filter(provider -> provider.domains().isEmpty() || lists(provider, name))
                                .isPresent());
    }

    /** Whether anybody could have chosen the name and the address that make this person look like another. */
    public static boolean choseOwnName(Entities entities, Person known) {
        return SsoProviders.of(entities, known).filter(ClaimTrust::isLimited).isPresent();
    }

    /** Whether the person's address is in a domain of their own provider. */
    public static boolean hasOwnAddress(Entities entities, Person person) {
        String address = Objects.requireNonNullElse(person.email(), person.name());
        return SsoProviders.of(entities, person)
                .filter(provider -> lists(provider, address)
                        && PersonNames.rival(entities, address, person).isEmpty())
                .isPresent();
    }

    private static boolean lists(SsoProvider provider, String address) {
        return address.contains("@")
                && !provider.domains().isEmpty()
                && provider.admitsDomain(address.substring(address.lastIndexOf('@') + 1));
    }

    /**
     * The changes that give the known person the groups, devices and rules of the invited one, and delete that one. Its grants and SSH keys
     * end. The devices get one login period, and then need a login at the provider. A person of the built-in provider
     * stays instead, with all that they have, and takes the known one's place.
     *
     * @param confirmed the name of the known person's provider, which the administrator must give if another has a better claim; or empty
     */
    public static List<Change> merge(Entities entities, Person invited, Person known, String confirmed, Instant now) {
        SsoProvider provider = SsoProviders.of(entities, known).orElse(null);
        if (provider == null || !mayMerge(entities, invited, known)) {
            throw FieldRules.invalid(
                    "person",
                    invited.name(),
                    "expected first an invited person, and then one who logs in at a provider");
        }
        if (invited.blocked()) {
            throw FieldRules.invalid(
                    "person",
                    invited.name(),
                    "is revoked, and the merge would undo that: run 'revoke --undo' first, or delete this person");
        }
        if (!confirmed.isEmpty() && !confirmed.equals(provider.name())) {
            throw FieldRules.invalid(
                    "provider", confirmed, "'" + known.name() + "' logs in at '" + provider.name() + "'");
        }
        Optional<String> rival = rival(entities, invited, known);
        if (confirmed.isEmpty() && rival.isPresent()) {
            throw FieldRules.invalid(
                    "person",
                    invited.name(),
                    rival.get() + ", but '" + known.name() + "' logs in at '" + provider.name()
                            + "', which can assert any name. If you know that they are one, add '--provider "
                            + provider.name() + "'");
        }
        if (confirmed.isEmpty() && choseOwnName(entities, known)) {
            throw FieldRules.invalid(
                    "person",
                    invited.name(),
                    "would give its groups and devices to '" + known.name() + "', but the users of '" + provider.name()
                            + "' choose their own names and addresses. If the person has told you that this account is theirs, add '--provider "
                            + provider.name() + "'");
        }
        Set<String> groups = new HashSet<>(known.localGroups());
        groups.addAll(invited.localGroups());
        if (Accounts.serves(entities, invited)) {
            return move(entities, invited, known.withLocalGroups(groups), provider, now);
        }
        List<Change> changes = new ArrayList<>();
        for (Device device : Devices.of(entities, invited.id())) {
            changes.addAll(underPolicyOf(provider, device, entities, now));
            Device moved = device.withPersonId(known.id())
                    .withLastLogin(now)
                    .withMeta(device.meta().touched(now));
            changes.add(new Change.Put<>(Devices.TYPE, moved, device));
        }
        // This brings the devices in step with their new person, so it follows them.
        changes.add(new Change.Put<>(
                People.TYPE, known.withLocalGroups(groups).withMeta(known.meta().touched(now)), known));
        changes.addAll(PersonRoles.transfer(invited.id(), known.id(), entities));
        changes.add(new Change.Delete(People.TYPE, invited.id()));
        return changes;
    }

    /** Grants, SSH keys and the history name the person by their id, so that one stays. The known one has only just logged in. */
    private static List<Change> move(Entities entities, Person own, Person known, SsoProvider provider, Instant now) {
        if (known.blocked()) {
            throw FieldRules.invalid(
                    "person",
                    known.name(),
                    "is revoked or deactivated, and the merge would lock '" + own.name() + "' out");
        }
        List<Change> changes = new ArrayList<>();
        Devices.of(entities, own.id())
                .forEach(device -> changes.addAll(underPolicyOf(provider, device, entities, now)));
        Devices.ends(entities, known.id()).stream()
                .filter(device -> !BrowserDevices.isOne(device))
                .forEach(device -> changes.add(new Change.Put<>(
                        Devices.TYPE,
                        device.withPersonId(own.id()).withMeta(device.meta().touched(now)),
                        device)));
        changes.addAll(PersonRoles.transfer(known.id(), own.id(), entities));
        changes.add(new Change.Delete(People.TYPE, known.id()));
        entities.get(Accounts.TYPE, own.id()).ifPresent(_ -> changes.add(new Change.Delete(Accounts.TYPE, own.id())));
        Person moved = known.withId(own.id())
                .withName(own.name())
                .withMeta(own.meta().updated(now, known.meta().tags()));
        changes.add(new Change.Put<>(People.TYPE, moved, own));
        return changes;
    }

    /** The change that makes a device meet the auth policy of its new provider; none if it does already. */
    static List<Change> underPolicyOf(SsoProvider provider, Device device, Entities entities, Instant now) {
        Identity identity = entities.get(Identities.TYPE, device.id()).orElseThrow();
        return ProviderPolicies.demandsLess(entities, identity, provider)
                ? List.of(new Change.Put<>(
                        Identities.TYPE,
                        identity.withAuthPolicyId(provider.authPolicyId())
                                .withMeta(identity.meta().touched(now)),
                        identity))
                : List.of();
    }
}
