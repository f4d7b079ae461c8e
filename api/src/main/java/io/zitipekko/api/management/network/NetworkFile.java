package io.zitipekko.api.management.network;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.api.http.Json;
import io.zitipekko.transport.text.Reason;
import io.zitipekko.transport.text.TypedText;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The content of a network file, with its keys and types checked. A section is a map by name, or a list of entities with a
 * {@code name} as in the files of {@code ziti ops export}.
 */
final class NetworkFile {
    static final String EXPOSE = "expose";
    static final String TESTS = "tests";

    private final Findings findings;
    private final boolean merges;
    private final Map<String, Map<String, Entry>> entries = new HashMap<>();
    private final Map<String, Set<String>> broken = new HashMap<>();
    private final Map<String, JsonNode> exposed = new LinkedHashMap<>();
    private JsonNode tests = Json.array();
    private @Nullable String name;

    /** @param merges whether an empty key of a service clears its stored value */
    NetworkFile(JsonNode file, boolean merges, Sections sections, Findings findings) {
        this.merges = merges;
        this.findings = findings;
        if (!file.isObject()) {
            findings.problem(Place.FILE, "not a network file (expected: sections such as identities and expose)");
        }
        for (Map.Entry<String, JsonNode> field : file.properties()) {
            read(field.getKey(), field.getValue(), sections);
        }
    }

    private void read(String key, JsonNode value, Sections sections) {
        Place at = Place.FILE.key(key);
        if (sections.has(key)) {
            readSection(sections.get(key), value, at);
        } else if (key.equals(EXPOSE)) {
            if (!value.isObject() && !value.isNull()) {
                findings.problem(at, "expected the services by name, e.g. 'db: {on: db1, to: 5432, allow: alice}'");
            }
            value.properties().forEach(service -> exposed.put(service.getKey(), service.getValue()));
            Slips.warn(value, Shape.FILE.member(key), at, merges, findings);
        } else if (key.equals(TESTS)) {
            tests = Objects.requireNonNullElse(Shape.FILE.member(key).checked(value, at, findings), tests);
        } else if (key.equals("name")) {
            JsonNode text = Shape.FILE.member(key).checked(value, at, findings);
            name = text == null ? null : TypedText.normalized(text.asText());
        } else if (!key.startsWith("x-")) {
            findings.unknownKey(at, Shape.FILE.keys());
        }
    }

    private void readSection(Section<?> section, JsonNode value, Place at) {
        if (value.isArray()) {
            for (int i = 0; i < value.size(); i++) {
                JsonNode given = value.get(i).path("name");
                if (given.isTextual()) {
                    readEntity(section, given.asText(), value.get(i), at.item(i, given.asText()), true);
                } else {
                    findings.problem(at.item(i), "an entry of the list has no name: write 'NAME:' instead of '- NAME'");
                }
            }
        } else if (!value.isObject() && !value.isNull()) {
            findings.problem(
                    at,
                    Reason.predicate(
                            "is '" + value.asText() + "' (expected: a line 'NAME:' for each " + section.noun() + ")"));
        }
        value.properties()
                .forEach(each -> readEntity(section, each.getKey(), each.getValue(), at.key(each.getKey()), false));
    }

    private void readEntity(Section<?> section, String entity, JsonNode value, Place at, boolean listed) {
        Slips.warn(value, section.shape(), at, listed, findings);
        int before = findings.count();
        JsonNode fields = section.shape().checked(value.isNull() ? Json.object() : value, at, findings);
        if (fields != null && !fields.path("name").asText(entity).equals(entity)) {
            findings.problem(at.key("name"), "differs from the key: remove it");
        }
        if (fields instanceof ObjectNode object && findings.count() == before) {
            add(new Entry(section.key(), entity, object, at, listed, null, Map.of()));
        } else {
            markBroken(section.key(), entity);
        }
    }

    void add(Entry entry) {
        Entry first = entries.computeIfAbsent(entry.section(), _ -> new LinkedHashMap<>())
                .putIfAbsent(entry.name(), entry);
        if (first != null) {
            findings.problem(
                    entry.place(), "'" + entry.name() + "' is in " + entry.section() + " twice: remove one of them");
        }
    }

    /** Notes that a mistake in this entity was reported, so that references to it need no report of their own. */
    void markBroken(String section, String entity) {
        broken.computeIfAbsent(section, _ -> new HashSet<>()).add(entity);
    }

    boolean isBroken(String section, String entity) {
        return broken.getOrDefault(section, Set.of()).contains(entity);
    }

    boolean declares(String section, String entity) {
        return entries.getOrDefault(section, Map.of()).containsKey(entity) || isBroken(section, entity);
    }

    Collection<Entry> entries(String section) {
        return entries.getOrDefault(section, Map.of()).values();
    }

    /** The services in short form, unchecked, because {@code expose} may give only some of their keys. */
    Map<String, JsonNode> exposed() {
        return exposed;
    }

    JsonNode tests() {
        return tests;
    }

    /** Null if the file has none. It then owns nothing. */
    @Nullable
    String name() {
        return name;
    }
}
