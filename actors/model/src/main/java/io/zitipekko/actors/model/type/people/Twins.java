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
import java.util.Set;
import java.util.stream.Stream;

/** Somebody who is two people: one whom an administrator has invited, and one who logs in at a provider. Pure. */
public final class Twins {
    public record Pair(Person invited, Person known) {}

    private Twins() {}

    /** Those whose address shows it. */
    public static Stream<Pair> all(Entities entities) {
        return entities.all(People.TYPE).stream()
                .filter(person -> isInvited(person) && person.name().contains("@"))
                .flatMap(invited -> {
                    String address = People.lower(Objects.requireNonNullElse(invited.email(), invited.name()));
                    return entities.findAll(People.TYPE, PersonNames.BY_SPELLING, address).stream()
                            .filter(other -> mayMerge(invited, other))
                            .map(known -> new Pair(invited, known));
                });
    }

    private static boolean isInvited(Person person) {
        return person.providerId() == null || person.isPrepared();
    }

    static boolean mayMerge(Person invited, Person known) {
        return isInvited(invited) && !isInvited(known);
    }

    /**
     * The changes that give the known person the groups, devices and rules of the invited one, and delete that one. Its grants and SSH keys
     * end. The devices get one login period, and then need a login at the provider.
     */
    public static List<Change> merge(Entities entities, Person invited, Person known, Instant now) {
        SsoProvider provider = SsoProviders.of(entities, known).orElse(null);
        if (provider == null || !mayMerge(invited, known)) {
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
        Set<String> groups = new HashSet<>(known.localGroups());
        groups.addAll(invited.localGroups());
        List<Change> changes = new ArrayList<>();
        for (Device device : Devices.of(entities, invited.id())) {
            Identity identity = entities.get(Identities.TYPE, device.id()).orElseThrow();
            if (ProviderPolicies.demandsLess(entities, identity, provider)) {
                changes.add(new Change.Put<>(
                        Identities.TYPE,
                        identity.withAuthPolicyId(provider.authPolicyId())
                                .withMeta(identity.meta().touched(now)),
                        identity));
            }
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
}
