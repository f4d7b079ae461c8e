package io.zitipekko.actors.model.type.people;

import io.zitipekko.actors.model.Entities;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.entity.SsoProvider;
import io.zitipekko.actors.model.id.PersonId;
import io.zitipekko.actors.model.type.Controllers;
import io.zitipekko.actors.model.type.FieldRules;
import io.zitipekko.transport.channel.message.CapabilityLevel;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Colleagues whom an administrator adds before their first login. The first login with that verified address claims them. Pure. */
public final class PreparedPeople {
    /** In place of a provider's name, for somebody who will never log in at one. */
    public static final String NONE = "none";

    private PreparedPeople() {}

    /**
     * The person to add under this name: a provider's if the name is an address that it owns, and otherwise a local one.
     *
     * @param provider a name or {@value #NONE}; empty to choose by the address
     */
    public static Person create(Entities entities, PersonId id, String name, String provider, Instant now) {
        SsoProvider owner = provider.isEmpty() ? owner(entities, name) : named(entities, provider);
        if (owner == null) {
            return People.create(entities, id, name, now).withName(name);
        }
        if (!name.matches("[^@\\s]+@[^@\\s]+")
                || (owner.preset() != SsoProvider.Preset.GOOGLE && !owner.admitsDomain(domain(name)))) {
            throw FieldRules.invalid(
                    "name", name, "expected an e-mail address that may join by provider '" + owner.name() + "'");
        }
        if (!Controllers.allHave(entities, CapabilityLevel.LOGOUTS)) {
            throw FieldRules.invalid(
                    "name",
                    name,
                    "a controller would not let a login at provider '" + owner.name()
                            + "' claim this person: upgrade all controllers first, or add '--provider none'");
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
        return owners.isEmpty() ? null : owners.get(0);
    }

    private static @Nullable SsoProvider named(Entities entities, String name) {
        SsoProvider provider =
                entities.find(SsoProviders.TYPE, SsoProviders.BY_NAME, name).orElse(null);
        if (provider == null && !name.equals(NONE)) {
            throw FieldRules.invalid("provider", name, "expected a name from 'sso list', or " + NONE);
        }
        return provider;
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

    /** What an administrator must know about somebody who was just invited or prepared. */
    public static Optional<String> notice(Entities entities, Person person) {
        if (person.isPrepared()) {
            return SsoProviders.of(entities, person)
                    .map(provider -> "the first login at SSO provider '" + provider.name()
                            + "' with this verified address claims this person");
        }
        return Optional.of(
                        "this person logs in at no SSO provider, so their devices never need a login. If they join by SSO too, they are two people: see 'sso merge'")
                .filter(any -> person.providerId() == null
                        && person.name().contains("@")
                        && entities.count(SsoProviders.TYPE) > 0);
    }
}
