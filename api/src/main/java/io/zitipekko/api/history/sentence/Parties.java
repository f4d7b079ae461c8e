package io.zitipekko.api.history.sentence;

import io.zitipekko.actors.controller.history.HistoryRecord;
import io.zitipekko.actors.controller.history.Named;
import io.zitipekko.actors.controller.history.fact.Values;
import io.zitipekko.actors.model.EntityType;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.Entity;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.id.EntityId;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.Services;
import io.zitipekko.actors.model.type.people.DeviceNames;
import io.zitipekko.actors.model.type.people.Devices;
import io.zitipekko.actors.model.type.people.People;
import java.util.Optional;

/** The names in one record. Each is that of the record's time, and links only to the same entity, because names are reused. */
record Parties(ModelView view, HistoryRecord record) {

    /** Who has acted. For a request or grant, that is whom it is for. */
    Words actor() {
        Named device = record.device();
        return switch (device.id()) {
            case "controller", "takeover" -> Words.of("The server");
            case "command-line" -> Words.of("The command {} on the server", device.name());
            default -> owner(record.person(), device);
        };
    }

    /** The actor, with their device. */
    Words caller() {
        return on(record.person(), record.device());
    }

    /** Whom a change is about. */
    Words subject() {
        return on(record.otherPerson(), record.otherDevice());
    }

    Words owner(Named person, Named device) {
        return person.equals(Named.NONE) ? on(person, device) : on(person, Named.NONE);
    }

    Words on(Named person, Named device) {
        if (person.equals(Named.NONE)) {
            return device.equals(Named.NONE) ? Words.NONE : device(person, device);
        }
        return linked(person.name(), "person", get(People.TYPE, person).map(Person::name))
                .with(" on {}", device.equals(Named.NONE) ? Words.NONE : device(person, device));
    }

    /** Without its owner. */
    Words device(Named person, Named device) {
        Optional<Identity> present = get(Identities.TYPE, device);
        String shown = present.flatMap(identity ->
                        Devices.owner(view, identity.id()).map(owner -> DeviceNames.host(view, identity, owner)))
                .orElseGet(() -> DeviceNames.formerHost(device.name(), person.name()));
        return shown.isEmpty() ? Words.of("a deleted machine") : linked(shown, "machine", present.map(Identity::name));
    }

    /** Such as {@code device laptop}. A device without a host name has that word in its name already. */
    Words called(Named person, Named device) {
        Words host = device(person, device);
        boolean named = get(Identities.TYPE, device)
                .flatMap(identity ->
                        Devices.owner(view, identity.id()).map(owner -> DeviceNames.hasHost(view, identity, owner)))
                .orElseGet(() -> DeviceNames.hadHost(device.name(), person.name()));
        return named ? Words.of("device {}", host) : host;
    }

    Words service() {
        Named service = record.service();
        return service.name().isEmpty()
                ? Words.of("an unknown service")
                : linked(service.name(), "service", get(Services.TYPE, service).map(Service::name));
    }

    Words service(String name) {
        return linked(
                name,
                "service",
                ofThen(view.find(Services.TYPE, Services.BY_NAME, name)).map(Service::name));
    }

    static Words group(String key) {
        return Words.of("group {}", Words.part(key, "group", key));
    }

    /** The stored roles of identities, or of services. */
    Words roles(Values roles, boolean ofServices) {
        return Words.list(roles, role -> {
            String name = role.replaceFirst("^(#group:|#person:|#|@)", "");
            if (role.equals("#all")) {
                return Words.of(ofServices ? "all services" : "everybody");
            } else if (role.startsWith("@")) {
                return ofServices ? service(name) : identity(name);
            } else if (role.startsWith("#person:")) {
                return linked(name, "person", ofThen(People.byName(view, name)).map(Person::name));
            }
            return role.startsWith("#group:")
                    ? group(name)
                    : Words.of(ofServices ? "services with role {}" : "role {}", Words.name(name));
        });
    }

    /** Whether somebody has changed something of their own. */
    boolean isOwn() {
        return record.person().equals(record.otherPerson())
                && (!record.person().equals(Named.NONE) || record.device().equals(record.otherDevice()));
    }

    /** Such as {@code the device laptop of bob}. */
    Words deviceOfSubject() {
        return Words.of(
                "the {} of {}",
                called(record.otherPerson(), record.otherDevice()),
                on(record.otherPerson(), Named.NONE));
    }

    Words identity(String name) {
        return ofThen(view.find(Identities.TYPE, Identities.BY_NAME, name))
                .map(identity -> Words.part(DeviceNames.of(view, identity), "machine", name))
                .orElse(Words.name(name));
    }

    private <E extends Entity> Optional<E> ofThen(Optional<E> present) {
        return present.filter(entity -> !entity.meta().createdAt().isAfter(record.at()));
    }

    <E extends Entity> Optional<E> get(EntityType<E> type, Named named) {
        return Optional.of(named.id())
                .filter(EntityId::isPossible)
                .flatMap(id -> view.get(type, type.idOf().apply(id)));
    }

    private static Words linked(String shown, String page, Optional<String> present) {
        return present.map(name -> Words.part(shown, page, name)).orElse(Words.name(shown));
    }
}
