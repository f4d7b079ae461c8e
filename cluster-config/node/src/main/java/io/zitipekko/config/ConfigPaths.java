package io.zitipekko.config;

import io.zitipekko.transport.identity.IdentityConfig;
import io.zitipekko.transport.identity.InvalidIdentityException;
import java.io.StringReader;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import org.yaml.snakeyaml.DumperOptions.ScalarStyle;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;

/** Moves the keys, certificates and data that a config file names. Comments, layout and all other values stay. */
public final class ConfigPaths {
    private static final Set<String> KEYS = Set.of(
            "cert",
            "key",
            "server_cert",
            "server_key",
            "ca",
            "scrapeCert",
            "dataDir",
            "db",
            "endpointsFile",
            "urlFile",
            "secretFile");

    private final Set<Node> visited = Collections.newSetFromMap(new IdentityHashMap<>());
    /** The last one first, so that a replacement does not move the others. */
    private final Set<ScalarNode> values = new TreeSet<>(
            Comparator.comparing((ScalarNode value) -> value.getStartMark().getIndex())
                    .reversed());

    /** Those of the values that name a file to which events are written. */
    private final Set<Node> logs = Collections.newSetFromMap(new IdentityHashMap<>());

    private ConfigPaths() {}

    /**
     * The text of a config file with other paths.
     *
     * @param move gets each path with its variables replaced, and returns the new one; empty leaves it
     * @param moveLog the same for the files to which events are written
     */
    public static String moved(
            Path file, Function<Path, Optional<String>> move, Function<Path, Optional<String>> moveLog) {
        StringBuilder text = new StringBuilder(YamlDialect.repaired(YamlFile.text(file)));
        ConfigPaths found = found(file, text.toString());
        for (ScalarNode value : found.values) {
            path(value)
                    .flatMap(found.logs.contains(value) ? moveLog : move)
                    .ifPresent(path -> text.replace(
                            text.offsetByCodePoints(0, value.getStartMark().getIndex()),
                            text.offsetByCodePoints(0, value.getEndMark().getIndex()),
                            written(value, path)));
        }
        return text.toString();
    }

    /** What a config file gives for its keys, certificates and data, with the variables replaced. */
    public static List<String> values(Path file) {
        ConfigPaths found = found(file, YamlDialect.repaired(YamlFile.text(file)));
        return found.values.stream()
                .filter(value -> !found.logs.contains(value))
                .map(value -> YamlFile.expanded(value.getValue(), System::getenv))
                .toList();
    }

    private static ConfigPaths found(Path file, String text) {
        ConfigPaths found = new ConfigPaths();
        try {
            Iterator<Node> documents =
                    new Yaml().composeAll(new StringReader(text)).iterator();
            if (documents.hasNext()) {
                found.collect("", documents.next());
            }
        } catch (YAMLException e) {
            throw YamlFile.invalid(file, text, e);
        }
        return found;
    }

    /** The place of a value includes its anchor, and the line break after a block. */
    private static String written(ScalarNode old, String path) {
        boolean block = old.getScalarStyle() == ScalarStyle.LITERAL || old.getScalarStyle() == ScalarStyle.FOLDED;
        return (old.getAnchor() == null ? "" : "&" + old.getAnchor() + " ")
                + MinimalConfigs.quoted(path)
                + (block ? "\n" : "");
    }

    private static Optional<Path> path(ScalarNode value) {
        String text = YamlFile.expanded(value.getValue(), System::getenv);
        try {
            return text.isBlank() ? Optional.empty() : IdentityConfig.file(text);
        } catch (InvalidIdentityException | InvalidPathException noFile) {
            return Optional.empty();
        }
    }

    private void collect(String section, Node node) {
        if (!visited.add(node)) {
            return;
        }
        if (node instanceof SequenceNode list) {
            list.getValue().forEach(entry -> collect("", entry));
        } else if (node instanceof MappingNode map) {
            for (NodeTuple entry : map.getValue()) {
                String key = entry.getKeyNode() instanceof ScalarNode name ? name.getValue() : "";
                boolean isLog = section.equals("handler") && key.equals("path");
                if ((isLog || KEYS.contains(key)) && entry.getValueNode() instanceof ScalarNode value) {
                    values.add(value);
                    if (isLog) {
                        logs.add(value);
                    }
                } else {
                    collect(key, entry.getValueNode());
                }
            }
        }
    }
}
