package io.zitipekko.config;

import java.io.StringReader;
import java.util.Iterator;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;

/**
 * A config file, cut where its first YAML document ends. As in OpenZiti, only that one counts. It ends at a line {@code ---} or
 * {@code ...}, or with the last brace of a JSON object.
 */
public record FirstDocument(String text, String rest) {
    private static final Pattern MARKER = Pattern.compile("(?m)^(?:---|\\.\\.\\.)(?=\\s|$)");
    private static final Pattern CONTENT = Pattern.compile("(?m)^(?:(?:---|\\.\\.\\.)(?=\\s|$))?+[ \\t]*+([^#\\s])");

    /** A text that is no YAML map is left whole, for its reader to refuse. */
    static FirstDocument of(String file) {
        String yaml = YamlDialect.repaired(file);
        try {
            Iterator<Node> documents =
                    new Yaml().composeAll(new StringReader(yaml)).iterator();
            return documents.hasNext() ? of(yaml, documents.next()) : new FirstDocument(file, "");
        } catch (YAMLException invalid) {
            return new FirstDocument(file, "");
        }
    }

    static FirstDocument of(String yaml, Node root) {
        int end = yaml.offsetByCodePoints(0, root.getEndMark().getIndex());
        if (!(root instanceof MappingNode map && map.getFlowStyle() == DumperOptions.FlowStyle.FLOW)) {
            Matcher marker = MARKER.matcher(yaml);
            end = marker.find(end) ? marker.start() : yaml.length();
        }
        return new FirstDocument(yaml.substring(0, end), yaml.substring(end));
    }

    /** Changes only the first document, so that lines which are added at its end take effect. */
    public static String edited(String file, UnaryOperator<String> change) {
        FirstDocument first = of(file);
        if (first.rest.isBlank()) {
            return change.apply(file);
        }
        return change.apply(first.text) + first.rest;
    }

    /** The first line of the rest that is neither a comment nor a marker. */
    Optional<Long> droppedLine() {
        Matcher content = CONTENT.matcher(rest);
        return content.find()
                ? Optional.of((text + rest.substring(0, content.end())).lines().count())
                : Optional.empty();
    }
}
