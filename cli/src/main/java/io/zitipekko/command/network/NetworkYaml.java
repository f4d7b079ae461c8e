package io.zitipekko.command.network;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.api.management.network.Shape;
import io.zitipekko.config.ConfigException;
import io.zitipekko.config.YamlText;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Launcher;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.ToIntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.events.AliasEvent;
import org.yaml.snakeyaml.events.Event;
import org.yaml.snakeyaml.events.NodeEvent;
import org.yaml.snakeyaml.events.ScalarEvent;
import org.yaml.snakeyaml.nodes.Tag;
import org.yaml.snakeyaml.parser.Parser;

/**
 * Reads a network file into JSON. The schema gives each value its type, so {@code no} and {@code 010} are names where a name
 * belongs. The controller checks the content; this class finds the mistakes that JSON cannot show. One instance reads once.
 */
final class NetworkYaml {
    private static final int MAX_BYTES = 64 << 20;

    /** Aliases can make a small file represent a huge one. */
    private static final long MAX_VALUES = 4_000_000;

    private static final int MAX_DEPTH = 90;
    private static final int MAX_MISTAKES = 1000;
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;
    private static final Set<String> NULLS = Set.of("", "~", "null", "Null", "NULL");
    private static final Set<String> YES = Set.of("true", "yes", "on");
    private static final Set<String> NO = Set.of("false", "no", "off");
    private static final Pattern NUMBER =
            Pattern.compile("-?(?:0|[1-9]\\d{0,40})(?:\\.\\d{1,40})?(?:[eE][-+]?\\d{1,2})?");
    private static final Pattern DIGITS = Pattern.compile("[-+]?\\d{1,18}");
    private static final Pattern ROLE_AS_COMMENT = Pattern.compile("[ \\t:,]*+(#[^\\s#,\\]}]++)");
    private static final Pattern TEST_AS_COMMENT =
            Pattern.compile("(?m)^[ \\t]*+(#[^\\s#]++ may (?:not )?(?:dial|bind|host) .*)");
    private static final Pattern UNQUOTED_ROLE =
            Pattern.compile("(?m)^[^#'\"\\r\\n]*?(?:[\\[,:-] ++|[\\[,])([#@][\\w-]++)");

    private final YamlText yaml;
    private final Parser events;
    private final @Nullable Set<String> wanted;
    private final Map<String, Integer> lines = new HashMap<>();
    private final Map<String, Anchored> anchors = new HashMap<>();
    private final Set<Mistake> mistakes = new LinkedHashSet<>();
    private long values;
    private int codePoint;
    private int offset;

    private record Anchored(JsonNode value, long values) {}

    /** A file that was read. */
    record Document(YamlText yaml, JsonNode content, List<Mistake> mistakes) {
        /**
         * The line of each JSON pointer, or of the nearest value above it. Reads the file again, because keeping the line of
         * every value would take more memory than the values.
         */
        ToIntFunction<String> lines(Collection<String> pointers) {
            Set<String> wanted = pointers.stream().flatMap(NetworkYaml::upwards).collect(Collectors.toSet());
            Map<String, Integer> found = wanted.isEmpty()
                    ? Map.of()
                    : yaml.parse(events -> {
                        NetworkYaml again = new NetworkYaml(yaml, events, wanted);
                        again.document();
                        return again.lines;
                    });
            return pointer -> upwards(pointer)
                    .map(found::get)
                    .filter(Objects::nonNull)
                    .findFirst()
                    .orElse(0);
        }
    }

    private NetworkYaml(YamlText yaml, Parser events, @Nullable Set<String> wanted) {
        this.yaml = yaml;
        this.events = events;
        this.wanted = wanted;
    }

    static Document read(Path file) {
        YamlText yaml = YamlText.read(file, MAX_BYTES);
        try {
            return yaml.parse(events -> new NetworkYaml(yaml, events, null).document());
        } catch (ConfigException e) {
            Matcher role = UNQUOTED_ROLE.matcher(yaml.text());
            throw new CommandFailure(
                    e.getMessage()
                            + yaml.oddSpace().map(hint -> "; " + hint).orElse("")
                            + (role.find()
                                    ? "; in line " + lineOf(yaml, role.start(1)) + ", write '" + role.group(1)
                                            + "' in quotes"
                                    : ""),
                    e);
        }
    }

    private static Stream<String> upwards(String pointer) {
        return Stream.iterate(pointer, above -> !above.isEmpty(), above -> above.substring(0, above.lastIndexOf('/')));
    }

    private static int lineOf(YamlText yaml, int offset) {
        return (int) yaml.text().substring(0, offset + 1).lines().count();
    }

    private Document document() {
        events.getEvent();
        JsonNode content = NODES.nullNode();
        while (events.getEvent().is(Event.ID.DocumentStart)) {
            Event start = events.peekEvent();
            JsonNode next = value(Shape.FILE, "", 0);
            if (!next.isNull() && !content.isNull()) {
                throw failure(start, "a second YAML document starts here: remove the '---', or split the file");
            }
            content = next.isNull() ? content : next;
            events.getEvent();
        }
        if (content.isNull()) {
            throw new CommandFailure(
                    yaml.file() + " is empty: '" + Launcher.typed() + " export' writes a network file");
        }
        if (content.has("tests")) {
            TEST_AS_COMMENT
                    .matcher(yaml.text())
                    .results()
                    .limit(MAX_MISTAKES)
                    .forEach(test -> mistakes.add(new Mistake(
                            lineOf(yaml, test.start(1)),
                            "YAML reads this test as a comment: write - '"
                                    + test.group(1).strip() + "'")));
        }
        return new Document(yaml, content, List.copyOf(mistakes));
    }

    private JsonNode value(Shape shape, String pointer, int depth) {
        Event event = events.getEvent();
        long before = values;
        if (event instanceof AliasEvent alias) {
            Anchored anchored = anchors.get(alias.getAnchor());
            if (anchored == null) {
                throw failure(
                        event, "'*" + alias.getAnchor() + "' is a YAML alias without an anchor: write it in quotes");
            }
            count(event, anchored.values(), depth);
            return anchored.value();
        }
        count(event, 1, depth);
        checkComment(shape, event);
        JsonNode value = event instanceof ScalarEvent scalar
                ? scalar(shape, scalar)
                : event.is(Event.ID.SequenceStart) ? list(shape, pointer, depth) : map(shape, pointer, depth);
        String anchor = ((NodeEvent) event).getAnchor();
        if (anchor != null) {
            anchors.put(anchor, new Anchored(value, values - before));
        }
        return value;
    }

    private void count(Event event, long more, int depth) {
        values += more;
        if (values > MAX_VALUES || depth > MAX_DEPTH) {
            throw failure(
                    event,
                    "more than " + MAX_VALUES + " values, or nested more than " + MAX_DEPTH
                            + " deep (expected: fewer, counting the values that aliases repeat)");
        }
    }

    private JsonNode list(Shape shape, String pointer, int depth) {
        ArrayNode list = NODES.arrayNode();
        while (!events.checkEvent(Event.ID.SequenceEnd)) {
            Event first = events.peekEvent();
            JsonNode item = value(shape.item(), below(pointer, Integer.toString(list.size()), first), depth + 1);
            checkComment(shape, first);
            list.add(item);
        }
        events.getEvent();
        return list;
    }

    private JsonNode map(Shape shape, String pointer, int depth) {
        ObjectNode map = NODES.objectNode();
        List<JsonNode> merged = new ArrayList<>(0);
        while (!events.checkEvent(Event.ID.MappingEnd)) {
            Event event = events.getEvent();
            if (!(event instanceof ScalarEvent key)) {
                throw failure(event, "a key is not text: write it in quotes");
            }
            if (key.isPlain() && key.getValue().equals("<<")) {
                JsonNode others = value(shape, pointer, depth + 1);
                (others.isArray() ? others : List.of(others)).forEach(merged::add);
                continue;
            }
            Shape member = shape.member(key.getValue());
            checkComment(member, key);
            if (map.replace(key.getValue(), value(member, below(pointer, key.getValue(), key), depth + 1)) != null) {
                note(key, "duplicate key '" + key.getValue() + "': remove one of them");
            }
        }
        Event end = events.getEvent();
        for (JsonNode other : merged) {
            if (!other.isObject()) {
                throw failure(end, "the '<<' above merges something that has no keys");
            }
            other.properties().forEach(field -> map.putIfAbsent(field.getKey(), field.getValue()));
        }
        return map;
    }

    private String below(String pointer, String step, Event event) {
        if (wanted == null) {
            return pointer;
        }
        String below = pointer + "/" + step.replace("~", "~0").replace("/", "~1");
        if (wanted.contains(below)) {
            lines.put(below, line(event));
        }
        return below;
    }

    private static JsonNode scalar(Shape shape, ScalarEvent scalar) {
        String text = scalar.getValue();
        boolean plain = scalar.isPlain() && !Tag.STR.getValue().equals(scalar.getTag());
        if (plain && NULLS.contains(text)) {
            return NODES.nullNode();
        }
        String word = text.toLowerCase(Locale.ROOT);
        if (shape.allows("string") && !(shape.allows("boolean") && (YES.contains(word) || NO.contains(word)))) {
            return NODES.textNode(text);
        }
        if (shape.allows("boolean")
                ? YES.contains(word) || NO.contains(word)
                : plain && (word.equals("true") || word.equals("false"))) {
            return NODES.booleanNode(YES.contains(word));
        }
        if (shape.allows("integer") && DIGITS.matcher(text).matches()
                || plain && NUMBER.matcher(text).matches()) {
            BigDecimal number = new BigDecimal(text);
            return number.stripTrailingZeros().scale() <= 0
                    ? NODES.numberNode(number.toBigInteger())
                    : NODES.numberNode(number);
        }
        return NODES.textNode(text);
    }

    /** Finds a role such as {@code #staff} after this event, where YAML has silently taken it for a comment. */
    private void checkComment(Shape shape, Event event) {
        if (!shape.hasRoles()) {
            return;
        }
        int index = event.getEndMark().getIndex();
        offset = yaml.text().offsetByCodePoints(offset, index - codePoint);
        codePoint = index;
        Matcher comment =
                ROLE_AS_COMMENT.matcher(yaml.text()).region(offset, yaml.text().length());
        if (comment.lookingAt()) {
            note(
                    event,
                    "YAML reads '" + comment.group(1)
                            + "' as the start of a comment: put the value in quotes, or a space after the #");
        }
    }

    private void note(Event event, String message) {
        if (mistakes.size() < MAX_MISTAKES) {
            mistakes.add(new Mistake(line(event), message));
        }
    }

    private CommandFailure failure(Event event, String message) {
        return new CommandFailure(yaml.file() + ":" + line(event) + ": " + message);
    }

    private static int line(Event event) {
        return event.getStartMark().getLine() + 1;
    }
}
