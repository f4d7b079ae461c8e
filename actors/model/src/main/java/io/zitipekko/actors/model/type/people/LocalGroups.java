package io.zitipekko.actors.model.type.people;

import io.zitipekko.actors.model.Entities;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.entity.SsoProvider;
import io.zitipekko.bodies.LocalRights;
import java.time.Instant;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The groups that an administrator has given. One becomes the provider's once the provider has the person in it, so that it ends
 * when the provider takes it away. Pure.
 */
public final class LocalGroups {
    private static final int MAX_NAMES = 5;

    private LocalGroups() {}

    /**
     * The person without the local groups that are the provider's.
     *
     * @param before as stored. Earlier releases kept both copies of a group, so the change that ends the provider's must end both
     */
    public static Person handedOver(Person person, @Nullable Person before) {
        if (person.localGroups().isEmpty()) {
            return person;
        }
        Set<String> local = new HashSet<>(person.localGroups());
        local.removeAll(person.providerGroups());
        if (before != null) {
            local.removeAll(before.providerGroups());
        }
        return local.size() == person.localGroups().size() ? person : person.withLocalGroups(local);
    }

    /** What local groups alone decide about these people, with the first few names; empty for nothing. */
    public static Optional<String> decisions(Entities entities, Collection<Person> people) {
        Map<String, LocalRights> rights = new TreeMap<>();
        people.forEach(person -> rights(entities, person).ifPresent(found -> rights.put(person.name(), found)));
        return Stream.concat(
                        decision("who is an administrator", rights, LocalRights::administers),
                        decision("who may join", rights, LocalRights::joins))
                .reduce((first, second) -> first + " and " + second);
    }

    private static Stream<String> decision(String what, Map<String, LocalRights> rights, Predicate<LocalRights> has) {
        List<String> names = rights.entrySet().stream()
                .filter(entry -> has.test(entry.getValue()))
                .map(entry -> "'" + entry.getKey() + "'")
                .toList();
        int more = names.size() - MAX_NAMES;
        return names.isEmpty()
                ? Stream.empty()
                : Stream.of(what + " (" + names.stream().limit(MAX_NAMES).collect(Collectors.joining(", "))
                        + (more > 0 ? " and " + more + " more)" : ")"));
    }

    /** Empty if the person would be just as much admitted, and an administrator, without their local groups. */
    public static Optional<LocalRights> rights(Entities entities, Person person) {
        SsoProvider provider = SsoProviders.of(entities, person).orElse(null);
        // The built-in provider has no groups but local ones.
        if (provider == null || provider.hasAccounts() || person.localGroups().isEmpty() || person.blocked()) {
            return Optional.empty();
        }
        Person without = person.withLocalGroups(Set.of());
        boolean mayJoin = SsoProviders.mayJoin(entities, provider, person);
        // The first login may still bring a prepared person the group that admits them.
        boolean administers = (mayJoin || person.isPrepared())
                && SsoAdministrators.includes(entities, provider, person)
                && !SsoAdministrators.includes(entities, provider, without)
                && SsoAdministrators.identityOf(entities, person.id())
                        .filter(identity -> identity.disabled(Instant.MAX))
                        .isEmpty();
        boolean joins = mayJoin && !SsoProviders.mayJoin(entities, provider, without);
        return administers || joins ? Optional.of(new LocalRights(administers, joins)) : Optional.empty();
    }
}
