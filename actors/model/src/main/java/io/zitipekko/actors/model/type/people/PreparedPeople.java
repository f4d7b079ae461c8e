package io.zitipekko.actors.model.type.people;

import io.zitipekko.actors.model.Entities;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.entity.SsoProvider;
import io.zitipekko.actors.model.id.PersonId;
import io.zitipekko.actors.model.type.FieldRules;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Colleagues whom an administrator adds before their first login. The first login with that verified address claims them, or with SCIM
 * the first user of that name. Pure.
 */
public final class PreparedPeople {
    /** In place of a provider's name, for somebody who will never log in at one. */
    public static final String NONE = "none";

    private PreparedPeople() {}

    /**
     * The person to add under this name: a provider's if the name is an address that it owns, and otherwise a local one.
     *
     * @param provider a name or {@value #NONE}; empty to choose by the address
     * @param force whether to add them although nothing could claim them now, or somebody else had the name
     */
    public static Person create(
            Entities entities, PersonId id, String name, String provider, boolean force, Instant now) {
        SsoProvider owner = provider.isEmpty() ? owner(entities, name) : named(entities, provider);
        if (owner == null) {
            Person local = People.create(entities, id, name, now).withName(name);
            if (!force) {
                PersonNames.checkNotFormer(entities, local);
            }
            return local;
        }
        if (owner.hasAccounts()) {
            throw FieldRules.invalid(
                    "provider", owner.name(), "the built-in provider claims nobody: add them with 'sso account NAME'");
        }
        ClaimOutlook outlook = ClaimOutlook.of(entities, owner);
        if (!name.matches("[^@\\s]+@[^@\\s]+") || !outlook.admits(name)) {
            throw FieldRules.invalid(
                    "name", name, "expected an e-mail address that may join by provider '" + owner.name() + "'");
        }
        if (outlook.obstacle().isPresent() && !force) {
            throw FieldRules.invalid(
                    "name",
                    name,
                    "nobody at provider '" + owner.name() + "' could claim this person, because "
                            + outlook.obstacle().get()
                            + ". Give them their groups at the provider, or with 'update person' once they have joined."
                            + " If you will change that before they join, add --force");
        }
        return People.create(entities, id, owner, null, name, now).withEmail(name);
    }

    private static String domain(String address) {
        return address.substring(address.lastIndexOf('@') + 1);
    }

    private static @Nullable SsoProvider owner(Entities entities, String name) {
        List<SsoProvider> owners = entities.all(SsoProviders.TYPE).stream()
                .filter(provider ->
                        name.contains("@") && !provider.domains().isEmpty() && provider.admitsDomain(domain(name)))
                .toList();
        if (owners.size() > 1) {
            throw FieldRules.invalid(
                    "name", name, owners.size() + " providers have this domain: name one with --provider");
        }
        return owners.isEmpty() ? null : owners.getFirst();
    }

    private static @Nullable SsoProvider named(Entities entities, String name) {
        SsoProvider provider =
                entities.find(SsoProviders.TYPE, SsoProviders.BY_NAME, name).orElse(null);
        if (provider == null && !name.equals(NONE)) {
            throw FieldRules.invalid("provider", name, "expected a name from 'sso list', or " + NONE);
        }
        return provider;
    }

    /** @param address one that the login calls verified */
    public static Optional<Person> claimedByLogin(Entities entities, SsoProvider provider, String address) {
        return claimedBy(entities, provider, address).filter(_ -> !ClaimTrust.isLimited(provider));
    }

    /** @param address one that the provider vouches for */
    public static Optional<Person> claimedBy(Entities entities, SsoProvider provider, String address) {
        String wanted = People.lower(address);
        return entities
                .findBoth(
                        People.TYPE,
                        PersonNames.BY_SPELLING,
                        wanted,
                        People.BY_PROVIDER,
                        provider.id().value())
                .stream()
                .filter(person -> person.isPrepared() && wanted.equals(People.lower(String.valueOf(person.email()))))
                .findFirst();
    }

    /** A sentence for each prepared person whom nobody can claim, or whom somebody may have failed to claim. */
    public static Stream<String> unclaimed(Entities entities, SsoProvider provider) {
        List<Person> waiting = entities.findAll(People.TYPE, People.BY_PROVIDER, provider.id()).stream()
                .filter(person -> person.isPrepared() && !person.blocked())
                .sorted(Comparator.comparing(Person::name))
                .toList();
        if (waiting.isEmpty()) {
            return Stream.empty();
        }
        ClaimOutlook outlook = ClaimOutlook.of(entities, provider);
        return waiting.stream().flatMap(person -> unclaimed(outlook, person).stream());
    }

    private static Optional<String> unclaimed(ClaimOutlook outlook, Person person) {
        String who = "'" + person.name() + "' is prepared, but ";
        // No command with ids, because only the administrator can tell whether the two are one.
        String merge = "'sso merge " + person.id() + " PERSON'";
        return outlook.lastWithout()
                .filter(other ->
                        !other.meta().createdAt().isBefore(person.meta().createdAt()))
                .map(other -> who + "'" + other.name() + "' has since come without "
                        + (outlook.scim() ? "an address as userName" : "a verified address")
                        + ", and so could not claim them: if they have joined, run " + merge)
                .or(() -> obstacle(outlook, person)
                        .map(reason -> who + "nobody at '" + outlook.provider().name() + "' can claim them, because "
                                + reason + ": once they have joined, run " + merge));
    }

    private static Optional<String> obstacle(ClaimOutlook outlook, Person prepared) {
        return outlook.admits(String.valueOf(prepared.email()))
                ? outlook.obstacle()
                : Optional.of("the domain of that address may not join");
    }

    /** What an administrator must know about somebody who was just invited or prepared. */
    public static Optional<String> notice(Entities entities, Person person) {
        if (person.isPrepared()) {
            return SsoProviders.of(entities, person)
                    .map(provider -> ClaimOutlook.of(entities, provider))
                    .map(outlook -> obstacle(outlook, person)
                            .map(reason -> "nobody can claim this person now, because " + reason)
                            .orElseGet(outlook::promise));
        }
        return Optional.of(
                        "this person logs in at no SSO provider, so their devices never need a login. If they join by SSO too, they are two people: see 'sso merge'")
                .filter(_ -> person.providerId() == null
                        && person.name().contains("@")
                        && entities.count(SsoProviders.TYPE) > 0);
    }
}
