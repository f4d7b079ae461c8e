package io.zitipekko.config;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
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

    private final List<String> repeated = new ArrayList<>();
    private final Yaml yaml;

    public PlainYaml() {
        LoaderOptions options = new LoaderOptions();
        options.setAllowDuplicateKeys(true);
        options.setMaxAliasesForCollections(MAX_ALIASES);
        DumperOptions unused = new DumperOptions();
        yaml = new Yaml(new Repetitions(options), new Representer(unused), unused, options, new Texts());
    }

    /** The documents of a text. They are parsed only when requested. */
    public Iterable<Object> documents(String text) {
        return yaml.loadAll(YamlDialect.repaired(text));
    }

    /** The keys that occur twice in one map, each with its line. The last one counts, as in OpenZiti. */
    List<String> repeated() {
        return repeated;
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

    private final class Repetitions extends SafeConstructor {
        Repetitions(LoaderOptions options) {
            super(options);
        }

        /** A value that contains itself has no end, and no hash code as a key. */
        @Override
        protected Object constructObject(Node node) {
            if (node.isTwoStepsConstruction()) {
                throw new YAMLException("line " + (node.getStartMark().getLine() + 1)
                        + ": an alias is used inside its own anchor '" + node.getAnchor() + "': remove it");
            }
            return super.constructObject(node);
        }

        @Override
        protected void constructMapping2ndStep(MappingNode node, Map<Object, Object> mapping) {
            Set<String> seen = new HashSet<>();
            for (NodeTuple entry : node.getValue()) {
                if (entry.getKeyNode() instanceof ScalarNode key
                        && !key.getTag().equals(Tag.MERGE)
                        && !seen.add(key.getValue())) {
                    repeated.add("line " + (key.getStartMark().getLine() + 1) + ": duplicate key '" + key.getValue()
                            + "', so the first one has no effect: remove one of them");
                }
            }
            super.constructMapping2ndStep(node, mapping);
        }
    }
}
