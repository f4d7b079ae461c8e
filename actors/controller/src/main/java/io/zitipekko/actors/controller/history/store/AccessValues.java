package io.zitipekko.actors.controller.history.store;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.actors.controller.event.EntityChangeEvent;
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
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Puts the {@link AccessFields} of a changed entity into words, with the names that ids had in the two states of its commit. */
record AccessValues(ModelView before, ModelView after) {
    /** For all values of one record. They share it evenly, so that a long one hides no other. */
    private static final int ROOM = 6000;

    private static final Pattern SECRETS_OF_URL = Pattern.compile("(?<=://)[^/]*@|(?<=[?#]).+", Pattern.DOTALL);
    private static final String PERSON = "#" + ReservedAttributes.PERSON;
    private static final List<EntityType<?>> NAMED = EntityTypes.all().stream()
            .filter(type -> AccessFields.of(type.type()).marked().contains("name"))
            .toList();

    /** One text, or the members of a list. */
    private record Value(List<String> texts, boolean isList) {
        static final Value NONE = new Value(List.of("none"), false);

        boolean isUnset() {
            return texts.isEmpty() || texts.equals(List.of("false"));
        }
    }

    /** All that is set in a created or deleted entity, or what an update has changed. Each part begins with a semicolon. */
    String of(EntityChangeEvent change) {
        Map<String, Value> was = values(change.before());
        Map<String, Value> is = values(change.after());
        Map<String, List<String>> parts = new LinkedHashMap<>();
        if (change.before() == null || change.after() == null) {
            (change.after() == null ? was : is).forEach((path, value) -> {
                if (!value.isUnset() && !path.equals("name")) {
                    parts.put(path, value.texts());
                }
            });
        } else {
            Stream.concat(is.keySet().stream(), was.keySet().stream())
                    .distinct()
                    .forEach(path -> compare(path, was.get(path), is.get(path), parts));
        }
        parts.values().removeIf(List::isEmpty);
        return parts.entrySet().stream()
                .map(part -> "; " + part.getKey() + ": " + Changes.list(part.getValue(), ROOM / parts.size()))
                .collect(Collectors.joining());
    }

    private static void compare(String path, @Nullable Value was, @Nullable Value is, Map<String, List<String>> parts) {
        if ((was == null || was.isList()) && (is == null || is.isList())) {
            List<String> had = was == null ? List.of() : was.texts();
            List<String> has = is == null ? List.of() : is.texts();
            parts.put(path + " added", Changes.without(has, had));
            parts.put(path + " removed", Changes.without(had, has));
        } else if (!Objects.equals(was, is)) {
            parts.put(path, List.of(inline(was) + " -> " + inline(is)));
        }
    }

    private Map<String, Value> values(@Nullable Entity entity) {
        Map<String, Value> values = new LinkedHashMap<>();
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

    private void collect(String path, @Nullable Object value, Map<String, Value> values) {
        if (value != null && hasParts(value)) {
            parts(value).forEach((field, part) -> collect(path + "." + field, part, values));
        } else if (value != null) {
            values.put(path, value(path, value));
        }
    }

    private static boolean hasParts(Object value) {
        return value instanceof JsonNode json
                ? json.isObject()
                : value instanceof Record && !(value instanceof EntityId || value instanceof Fingerprint);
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

    private Value value(String field, Object value) {
        Stream<String> members;
        if (hasParts(value)) {
            Map<String, Value> parts = new LinkedHashMap<>();
            collect("", value, parts);
            String all = parts.entrySet().stream()
                    .map(part -> part.getKey().substring(1) + " " + inline(part.getValue()))
                    .collect(Collectors.joining(", ", "(", ")"));
            return new Value(List.of(all), false);
        } else if (value instanceof Map<?, ?> map) {
            members = map.entrySet().stream()
                    .map(entry -> inline(value(field, entry.getKey())) + " = " + inline(value(field, entry.getValue())))
                    .sorted();
        } else if (value instanceof Collection<?> all) {
            members = all.stream().map(one -> inline(value(field, one)));
        } else if (value instanceof JsonNode json && json.isArray()) {
            members = json.valueStream().map(one -> inline(value(field, one)));
        } else {
            return new Value(List.of(text(field, value)), false);
        }
        // However many roles a list has, the widest one must not be among those that are only counted.
        return new Value(
                members.sorted(Comparator.comparing(text -> !text.equals("'#all'")))
                        .toList(),
                true);
    }

    private static String inline(@Nullable Value value) {
        Value known = Objects.requireNonNullElse(value, Value.NONE);
        return known.isList() ? known.texts().toString() : known.texts().get(0);
    }

    /** The roles of this field, such as {@code identityRoles}. */
    List<String> roles(String field, List<String> roles) {
        return value(field, roles).texts();
    }

    private String text(String field, Object value) {
        if (value instanceof EntityId id) {
            return Changes.quoted(name(
                    NAMED.stream()
                            .filter(type -> type.idOf().apply(id.value()).equals(id))
                            .toList(),
                    id.value()));
        }
        if (value instanceof Fingerprint fingerprint) {
            return Changes.certificate(fingerprint);
        }
        if (value instanceof Enum<?> constant) {
            return constant.name().toLowerCase(Locale.ROOT).replace('_', ' ');
        }
        if (value instanceof Instant time) {
            return time.truncatedTo(ChronoUnit.SECONDS).toString();
        }
        String text = value instanceof JsonNode json ? json.textValue() : value instanceof String plain ? plain : null;
        return text == null ? value.toString() : Changes.quoted(resolved(field, text));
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
        return Optional.of(id).filter(EntityId::isPossible).map(type.idOf()).flatMap(known -> after.get(type, known)
                .or(() -> before.get(type, known)));
    }
}
