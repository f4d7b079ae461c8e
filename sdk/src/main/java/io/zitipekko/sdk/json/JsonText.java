package io.zitipekko.sdk.json;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.PrettyPrinter;
import com.fasterxml.jackson.core.util.DefaultPrettyPrinter;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.sdk.Internal;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes trees with Jackson's parser and generator alone. An {@code ObjectMapper}, which
 * {@link JsonNode#toString} also creates, loads 300 more classes while an application starts.
 */
@Internal
public final class JsonText {
    private static final JsonFactory JSON = new JsonFactory();
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    private JsonText() {}

    /** The first value of a text; a missing node for a blank text. */
    public static JsonNode parse(String text) throws JsonProcessingException {
        try (JsonParser parser = JSON.createParser(text)) {
            return parser.nextToken() == null ? NODES.missingNode() : value(parser);
        } catch (JsonProcessingException e) {
            throw e;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * What {@link #parse} drops of a file that people edit: text after the first value, or the first of two equal keys. It quotes
     * no value, because the file may hold a key. Empty too if the text is not JSON.
     */
    public static Optional<String> dropped(String text) {
        Deque<Set<String>> objects = new ArrayDeque<>();
        try (JsonParser parser = JSON.createParser(text)) {
            for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
                if (token == JsonToken.START_OBJECT) {
                    objects.push(new HashSet<>());
                } else if (token == JsonToken.END_OBJECT) {
                    objects.pop();
                } else if (token == JsonToken.FIELD_NAME && !objects.element().add(parser.currentName())) {
                    return Optional.of("line " + parser.currentLocation().getLineNr() + ": duplicate key '"
                            + parser.currentName() + "', so the first one has no effect: remove one of them");
                }
                if (parser.getParsingContext().inRoot()) {
                    return text.substring((int) parser.currentLocation().getCharOffset())
                                    .isBlank()
                            ? Optional.empty()
                            : Optional.of(
                                    "line " + parser.currentLocation().getLineNr()
                                            + ": the JSON ends here, so the text after it has no effect: remove that, or move it inside");
                }
            }
            return Optional.empty();
        } catch (IOException refusedByParse) {
            return Optional.empty();
        }
    }

    /** Like {@link #parse}, but the node is also missing when the text is not JSON. */
    public static JsonNode orMissing(String text) {
        try {
            return parse(text);
        } catch (JsonProcessingException notJson) {
            return NODES.missingNode();
        }
    }

    /** The text of a tree of plain JSON values, on one line. A missing node is written as {@code null}. */
    public static String of(JsonNode tree) {
        return text(tree, null);
    }

    /** Like {@link #of}, but indented as by {@link JsonNode#toPrettyString}. */
    public static String pretty(JsonNode tree) {
        return text(tree, new DefaultPrettyPrinter());
    }

    private static String text(JsonNode tree, @Nullable PrettyPrinter layout) {
        StringWriter text = new StringWriter();
        try (JsonParser tokens = tree.traverse();
                JsonGenerator generator = JSON.createGenerator(text).setPrettyPrinter(layout)) {
            while (tokens.nextToken() != null) {
                if (tokens.hasToken(JsonToken.NOT_AVAILABLE)) {
                    generator.writeNull();
                } else {
                    generator.copyCurrentEvent(tokens);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return text.toString();
    }

    /** The parser limits the depth to 1,000, and fails if the text ends inside a value. */
    private static JsonNode value(JsonParser parser) throws IOException {
        return switch (parser.currentToken()) {
            case START_OBJECT -> {
                ObjectNode object = NODES.objectNode();
                while (parser.nextToken() != JsonToken.END_OBJECT) {
                    String name = parser.currentName();
                    parser.nextToken();
                    object.set(name, value(parser));
                }
                yield object;
            }
            case START_ARRAY -> {
                ArrayNode array = NODES.arrayNode();
                while (parser.nextToken() != JsonToken.END_ARRAY) {
                    array.add(value(parser));
                }
                yield array;
            }
            case VALUE_STRING -> NODES.textNode(parser.getText());
            case VALUE_NUMBER_INT ->
                switch (parser.getNumberType()) {
                    case INT -> NODES.numberNode(parser.getIntValue());
                    case LONG -> NODES.numberNode(parser.getLongValue());
                    default -> NODES.numberNode(parser.getBigIntegerValue());
                };
            case VALUE_NUMBER_FLOAT -> NODES.numberNode(parser.getDoubleValue());
            case VALUE_TRUE, VALUE_FALSE -> NODES.booleanNode(parser.getBooleanValue());
            case VALUE_NULL -> NODES.nullNode();
            default -> throw new IllegalStateException("no value starts with " + parser.currentToken());
        };
    }
}
