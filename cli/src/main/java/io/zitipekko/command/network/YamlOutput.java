package io.zitipekko.command.network;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.terminal.TerminalText;
import io.zitipekko.transport.text.Explanation;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;

/** Writes JSON as the YAML that a person would write: short lists on one line, and quotes only where some reader needs them. */
final class YamlOutput {
    private static final int SHORT = 80;

    /** Texts that some version of YAML reads as a number or a boolean, although the library would not quote them. */
    private static final Pattern AMBIGUOUS =
            Pattern.compile("[-+]?\\d+(?:\\.\\d*)?(?:[eE][-+]?\\d+)?|0[ox]\\p{XDigit}+|[yYnN]");

    private YamlOutput() {}

    /** A blank line separates the sections. */
    static String of(JsonNode file) {
        DumperOptions options = new DumperOptions();
        options.setSplitLines(false);
        options.setIndicatorIndent(2);
        options.setIndentWithIndicator(true);
        StringWriter text = new StringWriter();
        for (Map.Entry<String, JsonNode> section : file.properties()) {
            text.append(text.getBuffer().isEmpty() ? "" : "\n");
            new Yaml(options)
                    .serialize(
                            node(JsonNodeFactory.instance.objectNode().set(section.getKey(), section.getValue()), 0),
                            text);
        }
        return text.toString();
    }

    private static Node node(JsonNode value, int depth) {
        if (value.isObject()) {
            // An entity without settings is only its name.
            if (value.isEmpty() && depth == 2) {
                return plain(Tag.NULL, "");
            }
            List<NodeTuple> fields = value.properties().stream()
                    .map(field -> new NodeTuple(text(field.getKey()), node(field.getValue(), depth + 1)))
                    .toList();
            return new MappingNode(Tag.MAP, fields, DumperOptions.FlowStyle.BLOCK);
        }
        if (value.isArray()) {
            boolean oneLine = value.valueStream().noneMatch(JsonNode::isContainerNode)
                    && value.toString().length() <= SHORT;
            return new SequenceNode(
                    Tag.SEQ,
                    value.valueStream().map(item -> node(item, depth + 2)).toList(),
                    oneLine ? DumperOptions.FlowStyle.FLOW : DumperOptions.FlowStyle.BLOCK);
        }
        if (value.isTextual()) {
            return text(value.asText());
        }
        return plain(
                value.isNull()
                        ? Tag.NULL
                        : value.isBoolean() ? Tag.BOOL : value.isIntegralNumber() ? Tag.INT : Tag.FLOAT,
                value.asText());
    }

    private static Node text(String text) {
        DumperOptions.ScalarStyle style = !TerminalText.lines(text).equals(text)
                ? DumperOptions.ScalarStyle.DOUBLE_QUOTED
                : text.contains("\n")
                        ? DumperOptions.ScalarStyle.LITERAL
                        : AMBIGUOUS.matcher(text).matches()
                                ? DumperOptions.ScalarStyle.SINGLE_QUOTED
                                : DumperOptions.ScalarStyle.PLAIN;
        return new ScalarNode(Tag.STR, text, null, null, style);
    }

    private static Node plain(Tag tag, String text) {
        return new ScalarNode(tag, text, null, null, DumperOptions.ScalarStyle.PLAIN);
    }

    /** Writes UTF-8 whatever the locale is. Without a file, writes to standard output. */
    static void write(String text, @Nullable Path file) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        if (file == null) {
            Invocation.out().writeBytes(bytes);
            if (Invocation.out().checkError()) {
                throw new CommandFailure("standard output cannot be written");
            }
            return;
        }
        try {
            Files.write(file, bytes);
        } catch (IOException e) {
            throw new CommandFailure(file + " cannot be written: " + Explanation.of(e), e);
        }
    }
}
