package io.zitipekko.api.management.network;

import io.zitipekko.actors.model.Entities;
import io.zitipekko.actors.model.EntityType;
import io.zitipekko.actors.model.entity.EdgeRouter;
import io.zitipekko.actors.model.entity.Entity;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.id.EntityId;
import io.zitipekko.actors.model.type.people.Devices;
import io.zitipekko.actors.model.type.people.Selection;
import io.zitipekko.api.management.entity.EntityResource;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The entities of one type in a network file.
 *
 * @param key in the file, e.g. {@code servicePolicies}
 * @param noun one entity, as commands call it, e.g. {@code service-policy}
 */
record Section<E extends Entity>(String key, String noun, EntityResource<E> resource, Function<E, String> name) {
    EntityType<E> type() {
        return resource.type();
    }

    Shape shape() {
        return Shape.FILE.member(key).item();
    }

    Optional<E> find(Entities entities, String wanted) {
        for (EntityType.Key<E> unique : type().uniqueKeys()) {
            if (unique.isName()) {
                return entities.find(type(), unique, wanted);
            }
        }
        throw new IllegalStateException(type() + " have no unique names");
    }

    Optional<E> get(Entities entities, String id) {
        return EntityId.isPossible(id) ? entities.get(type(), type().idOf().apply(id)) : Optional.empty();
    }

    /** The name of the entity with this id; the id if there is none. */
    String nameOf(Entities entities, String id) {
        return get(entities, id).map(name).orElse(id);
    }

    /** A role of the REST API as a file has it. */
    String written(Entities entities, String role) {
        if (role.startsWith("@")) {
            return References.written(nameOf(entities, role.substring(1)));
        }
        return key.equals(Sections.IDENTITIES) ? Selection.written(entities, role) : role;
    }

    /** The entities that a file can have. Devices come and go with their people. */
    Stream<E> inFiles(Entities entities) {
        return entities.all(type()).stream().filter(entity -> isOfEdge(entity) && !isDevice(entity, entities));
    }

    static boolean isDevice(Entity entity, Entities entities) {
        return entity instanceof Identity
                && entities.get(Devices.TYPE, entity.id()).isPresent();
    }

    /** Whether an entity has this role attribute. */
    boolean hasAttribute(Entities entities, String attribute) {
        return type().keys().stream()
                .anyMatch(each -> each.name().equals("roleAttributes") && entities.count(type(), each, attribute) > 0);
    }

    /** The role attributes of all entities, each with its {@code #}. */
    List<String> roles(Entities entities) {
        return type().keys().stream()
                .filter(each -> each.name().equals("roleAttributes"))
                .flatMap(each -> entities.all(type()).stream().flatMap(entity -> each.of().apply(entity).stream()))
                .distinct()
                .map("#"::concat)
                .toList();
    }

    /** Transit routers and fabric-only services share their names with the edge's, but are not in a file. */
    static boolean isOfEdge(Entity entity) {
        return !(entity instanceof Service service && service.fabricOnly()
                || entity instanceof EdgeRouter router && router.transit());
    }
}
