package io.zitipekko.actors.model.type.people;

import io.zitipekko.actors.model.Entities;
import io.zitipekko.actors.model.entity.Device;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.id.IdentityId;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** A person or a group, as commands and network files name them: {@code person:NAME} or {@code group:KEY}. */
public sealed interface Selection {

    /** The people that it stands for in this state. */
    List<Person> people(Entities entities);

    /** The role attribute that selects their devices. */
    String attribute();

    /** For messages, e.g. {@code group 'staff'}. */
    String described();

    default Set<IdentityId> devices(Entities entities) {
        return people(entities).stream()
                .flatMap(person -> Devices.of(entities, person.id()).stream())
                .map(Device::id)
                .collect(Collectors.toSet());
    }

    record OfPerson(Person person) implements Selection {

        @Override
        public List<Person> people(Entities entities) {
            return entities.get(People.TYPE, person.id()).stream().toList();
        }

        @Override
        public String attribute() {
            return ReservedAttributes.PERSON + person.id().value();
        }

        @Override
        public String described() {
            return "person '" + person.name() + "'";
        }
    }

    /** The group need not have members. */
    record OfGroup(String key) implements Selection {

        @Override
        public List<Person> people(Entities entities) {
            return entities.findAll(People.TYPE, People.BY_GROUP, key);
        }

        @Override
        public String attribute() {
            return ReservedAttributes.GROUP + key;
        }

        @Override
        public String described() {
            return "group '" + key + "'";
        }
    }

    /** A text without a prefix is a person's name. Empty if there is no such person, or the group's key is missing. */
    static Optional<Selection> of(Entities entities, String text) {
        if (text.startsWith(ReservedAttributes.GROUP)) {
            String key = text.substring(ReservedAttributes.GROUP.length());
            return key.isBlank() ? Optional.empty() : Optional.of(new OfGroup(key));
        }
        return People.byIdOrName(entities, text.replaceFirst("^" + ReservedAttributes.PERSON, ""))
                .map(OfPerson::new);
    }

    /** A policy's role as {@link #of} reads it, if it selects a person or a group. Any other role stays as it is. */
    static String written(Entities entities, String role) {
        if (!role.startsWith("#")
                || !ReservedAttributes.isReserved(role.substring(1))
                || !ReservedAttributes.inUse(entities)) {
            return role;
        }
        return of(entities, role.substring(1))
                .filter(found -> role.equals("#" + found.attribute()))
                .map(found -> found instanceof OfPerson one
                                && of(entities, one.person().name()).equals(Optional.of(found))
                        ? ReservedAttributes.PERSON + one.person().name()
                        : found.attribute())
                .orElse(role);
    }
}
