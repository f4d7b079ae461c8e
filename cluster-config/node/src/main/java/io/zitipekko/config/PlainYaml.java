package io.zitipekko.config;

import io.zitipekko.transport.text.Lookalikes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;
import org.yaml.snakeyaml.representer.Representer;
import org.yaml.snakeyaml.resolver.Resolver;

/**
 * Reads YAML and keeps all values as the typed text. By the rules of YAML 1.1, the country {@code NO} would be false,
 * {@code 1:30} would be ninety and {@code 012} would be ten. Here the reader of each key knows its type. Reads one
 * document.
 */
public final class PlainYaml {
    private static final int MAX_ALIASES = 50;

    /** Their values are free text, so a {@code #} may be meant as a part of them. */
    private static final Set<String> FREE_TEXTS =
            Set.of("username", "password", "secret", "url", "directory", "path", "location", "db", "dataDir");

    private static final Pattern TIGHT_COMMENT = Pattern.compile("[ \\t]*+#[^\\s#]");
    private static final Pattern LAST_STEP = Pattern.compile("(?:^|[.\\[])[^.\\[]*$");

    private final Map<String, Integer> lines = new HashMap<>();
    private final Set<String> anchors = new HashSet<>();
    private final List<ConfigException> mistakes = new ArrayList<>();
    private final Map<String, ConfigException> duplicates = new LinkedHashMap<>();
    private final List<String> warnings = new ArrayList<>();
    private String text = "";
    private final Yaml yaml;

    public PlainYaml() {
        LoaderOptions options = new LoaderOptions();
        options.setAllowDuplicateKeys(true);
        options.setWarnOnDuplicateKeys(false);
        options.setMaxAliasesForCollections(MAX_ALIASES);
        DumperOptions unused = new DumperOptions();
        yaml = new Yaml(new Inspecting(options), new Representer(unused), unused, options, new Texts());
    }

    /** The documents of a text. They are parsed only when requested. */
    public Iterable<Object> documents(String text) {
        this.text = YamlDialect.repaired(text);
        return yaml.loadAll(this.text);
    }

    /**
     * Refuses what the values of the first document do not show, and returns the warnings.
     *
     * @param isRead whether the key at a path has an effect. OpenZiti's files repeat some that have none
     * @throws ConfigException if the document does not say what it seems to
     */
    List<String> check(Predicate<String> isRead) {
        if (!mistakes.isEmpty()) {
            throw mistakes.getFirst();
        }
        List<String> all = new ArrayList<>(warnings);
        duplicates.forEach((path, duplicate) -> {
            if (isRead.test(path)) {
                throw duplicate;
            }
            all.add(located(duplicate));
        });
        return all;
    }

    /** Whether the value at this path has an anchor. */
    boolean isAnchor(String path) {
        return anchors.contains(path);
    }

    /** The message, after the line of its key. A key that is missing or comes from an alias has the line of its section. */
    String located(ConfigException e) {
        String path = e.key().orElse("");
        while (!path.isEmpty() && !lines.containsKey(path)) {
            path = LAST_STEP.matcher(path).replaceFirst("");
        }
        return (path.isEmpty() ? "" : "line " + lines.get(path) + ": ") + e.getMessage();
    }

    private static int line(Node node) {
        return node.getStartMark().getLine() + 1;
    }

    private void inspectDocument(Node root) {
        inspect("", root, Collections.newSetFromMap(new IdentityHashMap<>()));
        FirstDocument first = FirstDocument.of(text, root);
        first.droppedLine()
                .ifPresent(line -> mistakes.add(new ConfigException("line " + line
                        + " and all after it would have no effect, because the first YAML document ends above: "
                        + (first.text().endsWith("}")
                                ? "move them inside the braces"
                                : "remove the line '---' or '...'"))));
    }

    private void inspect(String path, Node node, Set<Node> visited) {
        if (!visited.add(node)) {
            return;
        }
        if (node.getAnchor() != null) {
            anchors.add(path);
        }
        if (node instanceof ScalarNode value) {
            doubt(value).ifPresent(doubt -> mistakes.add(ConfigException.about(path, path + " " + doubt)));
        } else if (node instanceof SequenceNode list) {
            for (int i = 0; i < list.getValue().size(); i++) {
                lines.put(path + "[" + i + "]", line(list.getValue().get(i)));
                inspect(path + "[" + i + "]", list.getValue().get(i), visited);
            }
        } else if (node instanceof MappingNode map) {
            Map<String, Integer> seen = new HashMap<>();
            for (NodeTuple entry : map.getValue()) {
                if (entry.getKeyNode() instanceof ScalarNode key) {
                    String at = KnownKeys.join(path, key.getValue());
                    lines.put(at, line(key));
                    Integer first = key.getTag().equals(Tag.MERGE) ? null : seen.putIfAbsent(key.getValue(), line(key));
                    if (first != null) {
                        duplicates.put(
                                at,
                                ConfigException.about(
                                        at,
                                        "duplicate key '" + key.getValue() + "', which line " + first
                                                + " has too: join them, or remove one"));
                    }
                    if (FREE_TEXTS.contains(key.getValue()) && endsAtTightComment(entry.getValueNode())) {
                        warnings.add(
                                "line " + line(key) + ": " + at
                                        + " ends at the #, which starts a comment: put the value in quotes, or a space after the #");
                    }
                    inspect(at, entry.getValueNode(), visited);
                }
            }
        }
    }

    /** Quotes say that a value is meant as it looks. */
    private static Optional<String> doubt(ScalarNode value) {
        if (!value.isPlain()) {
            return Lookalikes.invisibleIn(value.getValue())
                    .map(odd -> "has " + odd + ": remove it, or type a plain space");
        }
        if (value.getEndMark().getLine() > value.getStartMark().getLine()) {
            return Optional.of(
                    "continues on the next line: check that line's indentation and the space after its colon,"
                            + " or put the value in quotes");
        }
        return Lookalikes.in(value.getValue())
                .map(odd -> "has " + odd + ", which counts as a letter: retype it, or put the value in plain quotes");
    }

    private boolean endsAtTightComment(Node value) {
        return value instanceof ScalarNode scalar
                && scalar.isPlain()
                && TIGHT_COMMENT
                        .matcher(text)
                        .region(text.offsetByCodePoints(0, scalar.getEndMark().getIndex()), text.length())
                        .lookingAt();
    }

    /** Only null values and the merge key have a meaning; everything else stays text. */
    private static final class Texts extends Resolver {
        @Override
        protected void addImplicitResolvers() {
            addImplicitResolver(Tag.MERGE, MERGE, "<");
            addImplicitResolver(Tag.NULL, NULL, "~nN\0");
            addImplicitResolver(Tag.NULL, Pattern.compile("^$"), null);
        }
    }

    private final class Inspecting extends SafeConstructor {
        private boolean inspected;

        Inspecting(LoaderOptions options) {
            super(options);
        }

        /** A value that contains itself has no end, and no hash code as a key. */
        @Override
        protected Object constructObject(Node node) {
            // The root comes first, while it still has its duplicate keys.
            if (!inspected) {
                inspected = true;
                inspectDocument(node);
            }
            if (node.isTwoStepsConstruction()) {
                throw new YAMLException("line " + (node.getStartMark().getLine() + 1)
                        + ": an alias is used inside its own anchor '" + node.getAnchor() + "': remove it");
            }
            return super.constructObject(node);
        }
    }
}
