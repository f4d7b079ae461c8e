package io.zitipekko.actors.controller.history.store;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.actors.controller.event.EntityChangeEvent;
import io.zitipekko.actors.controller.history.fact.FieldChange;
import io.zitipekko.actors.controller.history.fact.FieldChange.How;
import io.zitipekko.actors.controller.history.fact.Value;
import io.zitipekko.actors.controller.history.fact.Values;
import io.zitipekko.actors.model.EntityType;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.Config;
import io.zitipekko.actors.model.entity.Entity;
import io.zitipekko.actors.model.id.EntityId;
import io.zitipekko.actors.model.type.ConfigTypes;
import io.zitipekko.actors.model.type.people.People;
import io.zitipekko.actors.model.type.people.ReservedAttributes;
import io.zitipekko.actors.model.type.registry.EntityTypes;
import io.zitipekko.transport.identity.Fingerprint;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the {@link AccessFields} of a changed entity, with the names that ids had in the two states of its commit. */
record AccessValues(ModelView before, ModelView after) {
    /** For all values of one record. They share it evenly, so that a long one hides no other. */
    private static final int ROOM = 6000;

    private static final int MAX_COMPOSITE_LENGTH = 2000;

    private static final Pattern SECRETS_OF_URL = Pattern.compile("(?<=://)[^/]*@|(?<=[?#]).+", Pattern.DOTALL);
    private static final String PERSON = "#" + ReservedAttributes.PERSON;
    private static final List<EntityType<?>> NAMED = EntityTypes.all().stream()
            .filter(type -> AccessFields.of(type.type()).marked().contains("name"))
            .toList();

    /** One value, or the members of a list. */
    private record Field(List<Value> values, boolean isList) {
        boolean isUnset() {
            return values.isEmpty() || values.equals(List.of(Value.plain("false")));
        }

        Value inline() {
            return isList ? composite(values.toString()) : values.getFirst();
        }
    }

    /** All that is set in a created or deleted entity, or what an update has changed. */
    List<FieldChange> of(EntityChangeEvent change) {
        Map<String, Field> was = values(change.before());
        Map<String, Field> is = values(change.after());
        List<FieldChange> changes = new ArrayList<>();
        if (change.before() == null || change.after() == null) {
            (change.after() == null ? was : is).forEach((path, field) -> {
                if (!field.isUnset() && !path.equals("name")) {
                    changes.add(new FieldChange(path, How.SET, Values.NONE, new Values(field.values(), 0)));
                }
            });
        } else {
            Stream.concat(is.keySet().stream(), was.keySet().stream())
                    .distinct()
                    .forEach(path -> compare(path, was.get(path), is.get(path), changes));
        }
        return changes.stream()
                .map(whole -> new FieldChange(
                        whole.path(),
                        whole.how(),
                        whole.before(),
                        Values.within(ROOM / changes.size(), whole.values().listed())))
                .toList();
    }

    private static void compare(String path, @Nullable Field was, @Nullable Field is, List<FieldChange> changes) {
        if ((was == null || was.isList()) && (is == null || is.isList())) {
            List<Value> had = was == null ? List.of() : was.values();
            List<Value> has = is == null ? List.of() : is.values();
            Stream.of(
                            new FieldChange(path, How.ADDED, Values.NONE, new Values(Changes.without(has, had), 0)),
                            new FieldChange(path, How.REMOVED, Values.NONE, new Values(Changes.without(had, has), 0)))
                    .filter(change -> change.values().count() > 0)
                    .forEach(changes::add);
        } else if (!Objects.equals(was, is)) {
            changes.add(new FieldChange(
                    path,
                    How.REPLACED,
                    was == null ? Values.NONE : Values.of(was.inline()),
                    is == null ? Values.NONE : Values.of(is.inline())));
        }
    }

    private Map<String, Field> values(@Nullable Entity entity) {
        Map<String, Field> values = new LinkedHashMap<>();
        if (entity != null) {
            Map<String, @Nullable Object> parts = parts(entity);
            if (entity instanceof Config config
                    && get(ConfigTypes.TYPE, config.configTypeId().value())
                            .filter(type -> type.meta().system())
                            .isEmpty()) {
                parts.remove("data");
            }
            AccessFields.TAGS.forEach(tag -> parts.put(tag, entity.meta().tags().get(tag)));
            parts.forEach((field, value) -> collect(field, value, values));
        }
        return values;
    }

    private void collect(String path, @Nullable Object value, Map<String, Field> values) {
        if (value != null && hasParts(value)) {
            parts(value).forEach((field, part) -> collect(path + "." + field, part, values));
        } else if (value != null) {
            values.put(path, field(path, value));
        }
    }

    private static boolean hasParts(Object value) {
        return value instanceof JsonNode json
                ? json.isObject()
                : value instanceof Record && !(value instanceof Fingerprint);
    }

    /** The marked fields of a record, or the marked keys of a config's object. */
    private static Map<String, @Nullable Object> parts(Object whole) {
        Map<String, @Nullable Object> parts = new LinkedHashMap<>();
        for (String mark : whole instanceof JsonNode
                ? AccessFields.OF_CONFIGS
                : AccessFields.of(whole.getClass()).marked()) {
            String field = mark.replace("~", "");
            Object value = whole instanceof JsonNode json
                    ? json.get(field)
                    : Changes.field(whole, Set.of(field)).orElse(null);
            parts.put(
                    field, value == null || mark.equals(field) ? value : "digest " + Columns.digest(value.toString()));
        }
        return parts;
    }

    private Field field(String name, Object value) {
        Stream<Value> members;
        if (hasParts(value)) {
            return new Field(List.of(ofParts(value)), false);
        } else if (value instanceof Map<?, ?> map) {
            members = map.entrySet().stream()
                    .map(entry -> composite(field(name, entry.getKey()).inline() + " = "
                            + field(name, entry.getValue()).inline()))
                    .sorted(Comparator.comparing(Value::text));
        } else if (value instanceof Collection<?> all) {
            members = all.stream().map(one -> field(name, one).inline());
        } else if (value instanceof JsonNode json && json.isArray()) {
            members = json.valueStream().map(one -> field(name, one).inline());
        } else {
            return new Field(List.of(single(name, value)), false);
        }
        // However many roles a list has, the widest one must not be among those that are only counted.
        return new Field(
                members.sorted(Comparator.comparing(member -> !member.equals(Value.name("#all"))))
                        .toList(),
                true);
    }

    private Value ofParts(Object whole) {
        Map<String, Field> parts = new LinkedHashMap<>();
        collect("", whole, parts);
        if (parts.size() == 2
                && whole instanceof JsonNode json
                && json.path("low").isInt()
                && json.path("high").isInt()) {
            return new Value(
                    Value.Kind.RANGE,
                    json.path("low").asText(),
                    json.path("high").asText());
        }
        return composite(parts.entrySet().stream()
                .map(part -> part.getKey().substring(1) + " " + part.getValue().inline())
                .collect(Collectors.joining(", ", "(", ")")));
    }

    private static Value composite(String text) {
        return Value.plain(Columns.clipped(text, MAX_COMPOSITE_LENGTH));
    }

    /** The roles of this field, such as {@code identityRoles}. */
    List<Value> roles(String field, List<String> roles) {
        return field(field, roles).values();
    }

    private Value single(String field, Object value) {
        if (value instanceof EntityId id) {
            return Changes.name(name(
                    NAMED.stream()
                            .filter(type -> type.idOf().apply(id.value()).equals(id))
                            .toList(),
                    id.value()));
        }
        if (value instanceof Fingerprint fingerprint) {
            return Value.plain(Changes.certificate(fingerprint));
        }
        if (value instanceof Enum<?> constant) {
            return Value.plain(Changes.words(constant));
        }
        if (value instanceof Instant time) {
            return new Value(
                    Value.Kind.TIME, time.truncatedTo(ChronoUnit.SECONDS).toString(), "");
        }
        String text = value instanceof JsonNode json ? json.textValue() : value instanceof String plain ? plain : null;
        return text == null ? composite(value.toString()) : Changes.name(resolved(field, text));
    }

    private String resolved(String field, String text) {
        List<EntityType<?>> types = AccessFields.REFERRING.getOrDefault(field, List.of());
        if (text.startsWith(PERSON) || text.startsWith(ReservedAttributes.PERSON)) {
            int id = text.indexOf(':') + 1;
            return text.substring(0, id) + name(List.of(People.TYPE), text.substring(id));
        }
        if (field.endsWith("Roles")) {
            return text.startsWith("@") ? "@" + name(types, text.substring(1)) : text;
        }
        return text.contains("://") ? SECRETS_OF_URL.matcher(text).replaceAll("…") : name(types, text);
    }

    /** The id itself if none of these types has it. */
    private String name(List<EntityType<?>> types, String id) {
        return types.stream()
                .flatMap(type -> get(type, id).flatMap(entity -> Changes.field(entity, Set.of("name"))).stream())
                .findFirst()
                .orElse(id)
                .toString();
    }

    <E extends Entity> Optional<E> get(EntityType<E> type, String id) {
        return Optional.of(id)
                .filter(EntityId::isPossible)
                .map(type.idOf())
                .flatMap(known -> after.get(type, known).or(() -> before.get(type, known)));
    }
}
