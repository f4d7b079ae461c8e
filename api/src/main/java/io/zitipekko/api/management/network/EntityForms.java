package io.zitipekko.api.management.network;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.zitipekko.actors.model.Entities;
import io.zitipekko.actors.model.entity.Entity;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.type.AuthPolicies;
import io.zitipekko.actors.model.type.ExposedParts;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.api.entity.Shapes;
import io.zitipekko.api.http.Json;
import io.zitipekko.api.management.entity.Reading;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Converts between an entity in a file, which has names and leaves defaults out, and in the REST API, which has ids. */
final class EntityForms {
    /** Stored numbers lose their Java type, and the API writes 1.0 as 1. */
    private static final Comparator<JsonNode> BY_VALUE = (one, other) -> one.isNumber() && other.isNumber()
            ? one.decimalValue().compareTo(other.decimalValue())
            : one.equals(other) ? 0 : 1;

    private final Sections sections;
    private final Reading reading;

    /** Reads without a caller, so that the resources describe no tokens. */
    EntityForms(Sections sections, Reading reading) {
        this.sections = sections;
        this.reading = new Reading(reading.view(), reading.fabric(), reading.now(), Optional.empty());
    }

    static boolean same(JsonNode one, JsonNode other) {
        return one.equals(BY_VALUE, other);
    }

    /**
     * The body of the request that makes an entity as the file wants it.
     *
     * @param creator the file that owns the entity if it is new
     * @return empty if a name leads nowhere
     */
    Optional<ObjectNode> body(Entry entry, @Nullable Entity before, @Nullable String creator, References references) {
        int failures = references.failures();
        ObjectNode body = withIds(sections.get(entry.section()).shape(), entry.fields(), entry::placeOf, references);
        body.put("name", entry.name()).set("tags", Ownership.tags(entry, before, creator));
        if (entry.section().equals(Sections.IDENTITIES)) {
            body.put("type", before instanceof Identity identity ? identity.type() : Identities.TYPE_DEFAULT);
        }
        return references.failures() == failures ? Optional.of(body) : Optional.empty();
    }

    private static ObjectNode withIds(
            Shape shape, JsonNode fields, Function<String, Place> places, References references) {
        ObjectNode body = Json.object();
        shape.properties().forEach((key, member) -> {
            JsonNode value = fields.has(key) ? fields.get(key) : member.fallback();
            boolean absent = value == null || value.isObject() && value.isEmpty() && member.fallback() == null;
            if (value != null && !absent && !member.is("readOnly")) {
                body.set(
                        Objects.requireNonNullElse(member.note("x-api"), key),
                        withIds(member, value, places.apply(key), references));
            }
        });
        return body;
    }

    private static JsonNode withIds(Shape shape, JsonNode value, Place at, References references) {
        String roles = shape.note("x-roles");
        String names = shape.note("x-names");
        String keys = shape.note("x-keys");
        if (roles != null) {
            return mapped(value, role -> references.role(roles, role, at));
        }
        if (names != null) {
            return mapped(value, name -> references.id(names, name, at));
        }
        if (keys != null) {
            return rekeyed(value, name -> references.id(keys, name, at));
        }
        return shape.properties().isEmpty() ? value : withIds(shape, value, at::key, references);
    }

    /** Whether the request with this body would leave the entity as it is. */
    <E extends Entity> boolean leavesAsIs(Section<E> section, ObjectNode body, E stored, Entities entities) {
        E wanted = section.resource().entity(body, stored, stored.meta().updatedAt());
        return wanted.equals(stored)
                || Objects.equals(ExposedParts.serviceOf(wanted), ExposedParts.serviceOf(stored))
                        && same(written(section, wanted, entities), written(section, stored, entities));
    }

    /** An entity as a person writes it, without its name. */
    <E extends Entity> ObjectNode written(Section<E> section, E entity, Entities entities) {
        return new Writing(entities, false).entity(section, entity);
    }

    /** An entity as {@code ziti ops import} reads it. */
    <E extends Entity> ObjectNode writtenForOpenZiti(Section<E> section, E entity, Entities entities) {
        return new Writing(entities, true).entity(section, entity);
    }

    private final class Writing {
        private final Entities entities;
        private final boolean openZiti;

        Writing(Entities entities, boolean openZiti) {
            this.entities = entities;
            this.openZiti = openZiti;
        }

        <E extends Entity> ObjectNode entity(Section<E> section, E entity) {
            ObjectNode api = section.resource().json(entity, reading);
            api.withObjectProperty("tags").remove(Ownership.FILE);
            if (!openZiti) {
                api.withObjectProperty("tags").remove(Ownership.EXPOSED);
                api.remove("name");
            }
            return fields(section.shape(), api);
        }

        private ObjectNode fields(Shape shape, JsonNode api) {
            ObjectNode out = Json.object();
            shape.properties().forEach((key, member) -> {
                JsonNode value = api.get(Objects.requireNonNullElse(member.note("x-api"), key));
                if (value != null && value.isNull()) {
                    value = member.fallback();
                }
                if (value != null && isWritten(member, value)) {
                    JsonNode named = named(member, value);
                    JsonNode fallback = member.fallback();
                    if (openZiti || fallback == null || !same(named, fallback)) {
                        out.set(key, named);
                    }
                }
            });
            return out;
        }

        private boolean isWritten(Shape member, JsonNode value) {
            if (member.is("x-openziti")) {
                return openZiti;
            }
            if (openZiti) {
                // Its import takes the keys of a map for ids.
                return !member.is("readOnly") && member.note("x-keys") == null;
            }
            boolean defaultPolicy = Sections.AUTH_POLICIES.equals(member.note("x-names"))
                    && value.asText().equals(AuthPolicies.DEFAULT.value());
            return !member.is("readOnly") && !defaultPolicy && !"".equals(value.textValue());
        }

        private JsonNode named(Shape shape, JsonNode value) {
            String roles = shape.note("x-roles");
            String names = shape.note("x-names");
            String keys = shape.note("x-keys");
            if (roles != null) {
                List<String> sorted = value.valueStream()
                        .map(JsonNode::asText)
                        .map(role -> !openZiti
                                ? sections.get(roles).written(entities, role)
                                : role.startsWith("@") ? name(roles, role.substring(1)) : role)
                        .sorted()
                        .toList();
                return Shapes.texts(sorted);
            }
            if (names != null) {
                return mapped(value, id -> name(names, id));
            }
            if (keys != null) {
                return rekeyed(value, id -> name(keys, id));
            }
            if (value.isArray() && !shape.item().properties().isEmpty()) {
                return Json.array()
                        .addAll(value.valueStream()
                                .map(item -> fields(shape.item(), item))
                                .toList());
            }
            return shape.properties().isEmpty() ? value : fields(shape, value);
        }

        private String name(String section, String id) {
            String name = sections.get(section).nameOf(entities, id);
            return openZiti ? "@" + name : References.written(name);
        }
    }

    private static JsonNode mapped(JsonNode textOrList, UnaryOperator<String> map) {
        if (!textOrList.isArray()) {
            return TextNode.valueOf(map.apply(textOrList.asText()));
        }
        ArrayNode out = Json.array();
        textOrList.forEach(text -> out.add(map.apply(text.asText())));
        return out;
    }

    private static ObjectNode rekeyed(JsonNode value, UnaryOperator<String> map) {
        ObjectNode out = Json.object();
        value.properties().forEach(field -> out.set(map.apply(field.getKey()), field.getValue()));
        return out;
    }
}
