package io.zitipekko.command.edge;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Adds the options that the user gave to a request. Leaves out null values, so that an update does not change their fields.
 *
 * <pre>
 *   new Given(body).put("primary.cert.allowed", true)    // {"primary":{"cert":{"allowed":true}}}
 *                  .put("primary.updb.allowed", null)    // nothing
 * </pre>
 */
public record Given(ObjectNode body) {
    /** @param path path of the field, with dots between the names */
    public Given put(String path, @Nullable Boolean value) {
        if (value != null) {
            parent(path).put(field(path), value);
        }
        return this;
    }

    /** Adds a number. */
    public Given put(String path, @Nullable Integer value) {
        if (value != null) {
            parent(path).put(field(path), value);
        }
        return this;
    }

    /** Adds a text. */
    public Given put(String path, @Nullable String value) {
        if (value != null) {
            parent(path).put(field(path), value);
        }
        return this;
    }

    /** Adds a list of texts without the empty ones. A single empty text gives an empty list. */
    public Given put(String path, @Nullable List<String> values) {
        if (values != null) {
            ArrayNode list = JsonNodeFactory.instance.arrayNode();
            values.stream().map(String::strip).filter(value -> !value.isEmpty()).forEach(list::add);
            parent(path).set(field(path), list);
        }
        return this;
    }

    private ObjectNode parent(String path) {
        ObjectNode object = body;
        String[] names = path.split("\\.");
        for (int i = 0; i < names.length - 1; i++) {
            object = object.withObjectProperty(names[i]);
        }
        return object;
    }

    private static String field(String path) {
        return path.substring(path.lastIndexOf('.') + 1);
    }
}
