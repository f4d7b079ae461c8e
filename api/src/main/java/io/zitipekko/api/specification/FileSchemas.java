package io.zitipekko.api.specification;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.api.http.Json;
import io.zitipekko.api.management.network.Shape;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** Derives schemas from that of the network file, which {@code export --schema} prints. {@link Shape} explains its annotations. */
final class FileSchemas {

    private static final JsonNode FILE = Json.read(Shape.schema());

    private FileSchemas() {}

    /** The settings of an entity as the REST API has them: all required, with ids in place of names, and lists always as lists. */
    static ObjectNode entity(String definition) {
        ObjectNode entity = inApi(FILE.path("definitions").required(definition));
        entity.withObject("/properties/name").remove("description");
        return entity;
    }

    private static ObjectNode inApi(JsonNode node) {
        ObjectNode out = withoutFields(node, FileSchemas::inApi);
        node.path("properties").properties().forEach(field -> {
            if (isSetting(field.getValue())) {
                Schemas.put(out, field.getValue().path("x-api").asText(field.getKey()), inApi(field.getValue()), true);
            }
        });
        return described(
                out,
                node,
                text -> node.has("x-roles")
                        ? text.replaceFirst(": names.*", ": '@ID', '#attribute' or '#all'.")
                        : node.has("x-names")
                                ? text + " By id."
                                : node.has("x-keys") ? text.replace("name", "id") : text);
    }

    /**
     * A whole file, as the export writes it: each value has the first of its types. The routes accept the others too, but generated Java
     * clients fail at unions.
     */
    static ObjectNode file(Schemas schemas) {
        return inFile(FILE, schemas);
    }

    private static ObjectNode inFile(JsonNode node, Schemas schemas) {
        if (node.has("$ref")) {
            String pointer = node.path("$ref").asText().substring(1);
            return schemas.named(
                    "File" + Descriptions.capitalized(pointer.substring(pointer.lastIndexOf('/') + 1)),
                    () -> inFile(FILE.at(pointer), schemas));
        }
        ObjectNode out = withoutFields(node, inner -> inFile(inner, schemas));
        node.path("properties").properties().forEach(field -> {
            if (isSetting(field.getValue())) {
                ObjectNode value = inFile(field.getValue(), schemas);
                // A merge keeps a list that the file lacks, and a generated client would send a required one empty.
                Schemas.put(
                        out, field.getKey(), value, Schemas.isRequired(node, field.getKey()) && !value.has("items"));
            }
        });
        return described(out, node, text -> text);
    }

    private static boolean isSetting(JsonNode field) {
        return !field.has("readOnly") && !field.has("x-openziti");
    }

    /** The schema for the first of a node's types, without fields. It has no default, because generated clients would send that in each PATCH. */
    private static ObjectNode withoutFields(JsonNode node, Function<JsonNode, ObjectNode> inner) {
        JsonNode types = node.path("type");
        String type = (types.isArray() ? types.path(0) : types).asText();
        if (type.equals("array")) {
            return Schemas.listOf(inner.apply(node.path("items")));
        }
        if (type.equals("object") && !node.has("properties")) {
            JsonNode values = node.path("additionalProperties");
            return Schemas.mapOf(values.isObject() ? inner.apply(values) : Json.tree(true));
        }
        if (type.equals("string") && node.has("enum")) {
            return Schemas.words(texts(node.path("enum")));
        }
        ObjectNode out = type.equals("integer") ? Schemas.typed(type).put("format", "int64") : Schemas.typed(type);
        List.of("minimum", "maximum").stream().filter(node::has).forEach(bound -> out.set(bound, node.get(bound)));
        return out;
    }

    private static ObjectNode described(ObjectNode out, JsonNode node, UnaryOperator<String> text) {
        return node.has("description")
                ? out.put("description", text.apply(node.path("description").asText()))
                : out;
    }

    private static List<String> texts(JsonNode list) {
        return list.valueStream()
                .filter(JsonNode::isTextual)
                .map(JsonNode::asText)
                .toList();
    }
}
