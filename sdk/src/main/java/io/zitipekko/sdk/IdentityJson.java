package io.zitipekko.sdk;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.sdk.json.JsonText;
import io.zitipekko.transport.text.SavedText;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Iterator;

/** The JSON of an identity file. Finds fields in any letter case, like OpenZiti's SDK for Go. */
final class IdentityJson {
    static final int MAX_BYTES = 4 << 20;

    private IdentityJson() {}

    /**
     * Reads an identity file as editors save it.
     *
     * @throws IOException when the file cannot be read
     * @throws IllegalArgumentException when the text is not a JSON object
     */
    static ObjectNode read(Path file) throws IOException {
        return parse(SavedText.read(file, MAX_BYTES));
    }

    /** @throws IllegalArgumentException when the text is not a JSON object; the message never quotes the text */
    static ObjectNode parse(String text) {
        if (text.stripLeading().startsWith("eyJ")) {
            throw new IllegalArgumentException(
                    "a token, not JSON: enroll it, or join with it if it is an enrollment key");
        }
        JsonNode root;
        try {
            root = JsonText.parse(text.startsWith("\uFEFF") ? text.substring(1) : text);
        } catch (JsonProcessingException e) {
            // The parser's message quotes the text, which contains a private key.
            throw new IllegalArgumentException(
                    e.getLocation() == null
                            ? "unreadable JSON (nested too deeply, or a number is too long)"
                            : "not JSON (line " + e.getLocation().getLineNr() + ")");
        }
        if (!(root instanceof ObjectNode object)) {
            throw new IllegalArgumentException("not a JSON object");
        }
        return object;
    }

    /** The value of a field; a missing node when there is none. */
    static JsonNode field(JsonNode node, String name) {
        JsonNode value = node.get(spelling(node, name));
        return value == null ? MissingNode.getInstance() : value;
    }

    /** The name of a field as this file spells it; {@code name} when there is no such field. */
    static String spelling(JsonNode node, String name) {
        if (!node.has(name)) {
            // Jackson has properties() only from 2.15 on.
            for (Iterator<String> names = node.fieldNames(); names.hasNext(); ) {
                String present = names.next();
                if (present.equalsIgnoreCase(name)) {
                    return present;
                }
            }
        }
        return name;
    }

    /** The text of the file, on several lines if {@code before} has several. */
    static String write(ObjectNode root, String before) {
        return before.strip().contains("\n") ? root.toPrettyString() : JsonText.of(root);
    }
}
