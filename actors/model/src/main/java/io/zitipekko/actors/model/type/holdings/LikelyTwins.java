package io.zitipekko.actors.model.type.holdings;

import io.zitipekko.actors.model.Entities;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.id.PersonId;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.people.Accounts;
import io.zitipekko.actors.model.type.people.Devices;
import io.zitipekko.actors.model.type.people.People;
import io.zitipekko.actors.model.type.people.Twins;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds who else may be the same human, by their names. That is a guess, so it only ever leads to a notice. Each method takes time in
 * proportion to the number of people and identities. Pure.
 */
public final class LikelyTwins {
    /** So many namesakes at each provider are enough to show that a name is common. */
    private static final int MAX_NAMESAKES = 3;

    /** @param of the person whom it is like */
    public record Twin<E>(E twin, Person of) {}

    private LikelyTwins() {}

    /** The other people who are like one of these, sorted by name. */
    public static List<Twin<Person>> people(Entities entities, List<Person> people) {
        Index index = new Index(entities, people);
        Set<PersonId> own = people.stream().map(Person::id).collect(Collectors.toSet());
        return entities.all(People.TYPE).stream()
                .filter(other -> !own.contains(other.id()))
                .flatMap(other -> index.like(NameForms.of(entities, other), 1).map(like -> new Twin<>(other, like)))
                .sorted(Comparator.comparing(found -> found.twin().name()))
                .toList();
    }

    /** The identities without a person that are named after one of these people, sorted by name. */
    public static List<Twin<Identity>> machines(Entities entities, List<Person> people) {
        if (people.isEmpty()) {
            return List.of();
        }
        Index index = new Index(entities, people);
        return entities.all(Identities.TYPE).stream()
                .filter(identity -> isMachine(entities, identity))
                .flatMap(machine -> index.like(NameForms.of(machine), 1).map(like -> new Twin<>(machine, like)))
                .sorted(Comparator.comparing(found -> found.twin().name()))
                .toList();
    }

    /** The people after whom an identity is named, sorted by name. None if it is a person's device. */
    public static List<Person> owners(Entities entities, Identity identity) {
        if (!isMachine(entities, identity)) {
            return List.of();
        }
        Set<NameForms.Key> sought = Set.copyOf(NameForms.of(identity).seeks());
        return entities.all(People.TYPE).stream()
                .filter(person ->
                        NameForms.of(entities, person).offers().stream().anyMatch(sought::contains))
                .sorted(Comparator.comparing(Person::name))
                .toList();
    }

    /** Each invited or prepared person, with a few of each provider's people who are like them. Sorted by the former's name. */
    public static List<Twins.Pair> pairs(Entities entities) {
        List<Person> invited = entities.all(People.TYPE).stream()
                .filter(person -> Twins.isInvited(entities, person))
                .sorted(Comparator.comparing(Person::name))
                .toList();
        if (invited.isEmpty()) {
            return List.of();
        }
        // Apart, so that neither another provider's people nor active ones can crowd out somebody who has left.
        List<Index> indexes = entities.all(People.TYPE).stream()
                .filter(person -> person.providerId() != null)
                .collect(Collectors.groupingBy(
                        person -> person.providerId() + " " + person.blocked() + " " + person.isPrepared(),
                        TreeMap::new,
                        Collectors.toList()))
                .values()
                .stream()
                .map(people -> new Index(entities, people))
                .toList();
        return invited.stream()
                .flatMap(person -> {
                    NameForms forms = NameForms.of(entities, person);
                    return indexes.stream()
                            .flatMap(index -> index.like(forms, MAX_NAMESAKES))
                            .filter(other -> !(person.isPrepared() && other.isPrepared()))
                            .filter(other -> !Accounts.serves(entities, other) || person.providerId() == null)
                            .map(other -> new Twins.Pair(person, other));
                })
                .toList();
    }

    private static boolean isMachine(Entities entities, Identity identity) {
        return !identity.defaultAdmin()
                && !identity.type().equals(Identities.TYPE_ROUTER)
                && entities.get(Devices.TYPE, identity.id()).isEmpty();
    }

    private static final class Index {
        private final Map<NameForms.Key, List<Person>> people = new HashMap<>();

        Index(Entities entities, List<Person> all) {
            all.forEach(person -> NameForms.of(entities, person)
                    .offers()
                    .forEach(key ->
                            people.computeIfAbsent(key, _ -> new ArrayList<>()).add(person)));
        }

        Stream<Person> like(NameForms forms, int most) {
            return forms.seeks().stream()
                    .flatMap(key -> people.getOrDefault(key, List.of()).stream().limit(most))
                    .distinct()
                    .limit(most);
        }
    }
}
