package io.zitipekko.actors.model.type.people;

import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Entities;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.entity.SsoProvider;
import io.zitipekko.actors.model.id.AuthPolicyId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.PersonId;
import io.zitipekko.actors.model.type.Identities;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The members of a provider's admin group. Each logs in as a device of its own that has no key, so that no tunneler's key
 * has these rights. No policy selects it, and it is not among the person's {@link Devices#ends ends}. The commit that takes
 * a person out of the group deletes it, and with it the sessions. A revoked one stays, so that rejoining the group does not
 * undo the revocation.
 */
public final class SsoAdministrators {
    /** Counts only on an administrator's identity, whose tags nobody else can change. */
    private static final String TAG = "ziti-pekko-sso-admin";

    private SsoAdministrators() {}

    /** A renamed group admits nobody, because a name such as {@code former-admins} may be meant to end its rights. */
    public static boolean includes(Entities entities, SsoProvider provider, Person person) {
        String group = provider.adminGroup();
        return group != null
                && SsoProviders.isMember(entities, provider, person, group)
                && GroupNames.renamed(entities, provider, group).isEmpty();
    }

    /** Whether the provider's people administer the network if they are in the group with this key. */
    public static boolean isGroup(Entities entities, SsoProvider provider, String key) {
        String group = provider.adminGroup();
        return group != null
                && GroupNames.inSettings(entities, provider, group).equals(key)
                && GroupNames.renamed(entities, provider, group).isEmpty();
    }

    /** All who are not shut out, as {@code revoke} takes them: the admin groups' known members, and the other administrators. */
    public static List<String> withOthers(Entities entities) {
        Stream<String> identities = entities.all(Identities.TYPE).stream()
                .filter(identity -> identity.admin() && !isOne(identity) && !identity.disabled(Instant.MAX))
                .map(Identity::name);
        Stream<String> people = entities.all(People.TYPE).stream()
                .filter(person -> !person.blocked()
                        && SsoProviders.of(entities, person)
                                .filter(provider -> includes(entities, provider, person))
                                .isPresent())
                .map(person -> ReservedAttributes.PERSON + person.name());
        return Stream.concat(identities, people).sorted().toList();
    }

    /** Empty until the first login. */
    public static Optional<Identity> identityOf(Entities entities, PersonId person) {
        return Devices.of(entities, person).stream()
                .flatMap(device -> entities.get(Identities.TYPE, device.id()).stream())
                .filter(SsoAdministrators::isOne)
                .findFirst();
    }

    /** Like {@link Devices#create}. */
    public static List<Change> create(Person person, IdentityId id, AuthPolicyId policy, Instant now) {
        return Devices.create(person, id, "admin", policy, now, now).stream()
                .map(change -> change instanceof Change.Put<?> put && put.entity() instanceof Identity identity
                        ? new Change.Put<>(
                                Identities.TYPE,
                                identity.withAdmin(true)
                                        .withMeta(identity.meta().updated(now, Map.of(TAG, true))),
                                null)
                        : change)
                .toList();
    }

    /** Whether this is the identity of an administrator who has left the group. */
    static boolean hasLeft(Identity identity, Person person, Entities entities) {
        return isOne(identity)
                && SsoProviders.of(entities, person)
                        .filter(provider -> includes(entities, provider, person))
                        .isEmpty();
    }

    /** Whether the identity only stands for an administrator's logins. */
    public static boolean isOne(Identity identity) {
        return identity.admin() && identity.meta().tags().containsKey(TAG);
    }
}
