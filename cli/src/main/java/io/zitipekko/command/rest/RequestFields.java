package io.zitipekko.command.rest;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.zitipekko.sdk.json.JsonText;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.text.SavedText;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** The options {@code -f} and {@code -F}. A wrong one throws {@link IllegalArgumentException}, which never names its value. */
final class RequestFields {
    private static final int MAX_FILE_SIZE = 16 << 20;
    private static final String LIST = "[]";
    private static final Pattern KEY = Pattern.compile("[^\\[\\]]+(\\[[^\\[\\]]+]){0,20}(\\[])?");
    private static final Pattern LITERAL = Pattern.compile("true|false|null|0|-?[1-9]\\d{0,17}");

    @Option(
            names = {"-f", "--raw-field"},
            paramLabel = "KEY=VALUE",
            description =
                    "Add a string to the JSON body; for GET and DELETE, to the query. KEY[NAME] is a field of an object,"
                            + " KEY[] an entry of a list, and KEY[] without a value an empty list. Repeatable.")
    List<String> raw = new ArrayList<>();

    @Option(
            names = {"-F", "--field"},
            paramLabel = "KEY=VALUE",
            description = "Like -f, but true, false, null and integers keep their type, and @FILE is the text of a file"
                    + " (@- for standard input).")
    List<String> typed = new ArrayList<>();

    /** @param value a missing node for an empty list */
    private record Field(String key, JsonNode value) {}

    String json() {
        ObjectNode body = JsonNodeFactory.instance.objectNode();
        fields().forEach(field -> put(body, field));
        return JsonText.of(body);
    }

    List<Map.Entry<String, String>> parameters() {
        return fields().filter(field -> !field.value().isMissingNode())
                .map(field ->
                        Map.entry(field.key().replace(LIST, ""), field.value().asText()))
                .toList();
    }

    private Stream<Field> fields() {
        return Stream.concat(
                raw.stream().map(text -> field(text, false)), typed.stream().map(text -> field(text, true)));
    }

    private static Field field(String text, boolean typed) {
        String[] parts = text.split("=", 2);
        if (!KEY.matcher(parts[0]).matches() || (parts.length == 1 && !text.endsWith(LIST))) {
            throw new IllegalArgumentException(
                    "a field is not KEY=VALUE, KEY[NAME]=VALUE or KEY[]=VALUE: for a list of objects, use --input");
        }
        if (parts.length == 1) {
            return new Field(text, JsonNodeFactory.instance.missingNode());
        }
        String value = parts[1];
        if (typed && LITERAL.matcher(value).matches()) {
            return new Field(parts[0], JsonText.orMissing(value));
        }
        return new Field(parts[0], TextNode.valueOf(typed && value.startsWith("@") ? read(value.substring(1)) : value));
    }

    private static void put(ObjectNode body, Field field) {
        List<String> names = List.of(field.key().replace("]", "").split("\\["));
        JsonNode owner = body;
        for (String name : names.subList(0, names.size() - 1)) {
            owner = owner.has(name) ? owner.path(name) : object(owner, field).putObject(name);
        }
        String name = names.getLast();
        boolean inList = field.key().endsWith(LIST);
        if (owner.has(name) && !(inList && owner.path(name) instanceof ArrayNode)) {
            throw conflict(field);
        }
        if (!inList) {
            object(owner, field).set(name, field.value());
            return;
        }
        ArrayNode list = object(owner, field).withArrayProperty(name);
        if (!field.value().isMissingNode()) {
            list.add(field.value());
        }
    }

    private static ObjectNode object(JsonNode owner, Field field) {
        if (owner instanceof ObjectNode object) {
            return object;
        }
        throw conflict(field);
    }

    private static IllegalArgumentException conflict(Field field) {
        return new IllegalArgumentException(
                "field '" + field.key() + "' would replace another one: write KEY[] for each entry of a list");
    }

    /** @param file {@code -} for standard input */
    static String read(String file) {
        try {
            if (!file.equals("-")) {
                return SavedText.read(Path.of(file), MAX_FILE_SIZE);
            }
            byte[] bytes = Invocation.in().readNBytes(MAX_FILE_SIZE + 1);
            if (bytes.length > MAX_FILE_SIZE) {
                throw new IOException("it is larger than " + MAX_FILE_SIZE + " bytes");
            }
            return SavedText.decode(bytes);
        } catch (IOException e) {
            throw new CommandFailure(
                    (file.equals("-") ? "standard input" : file) + " cannot be read: " + Explanation.of(e), e);
        }
    }
}
