package io.zitipekko.command.ops;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.zitipekko.terminal.CommandFailure;
import java.io.StringReader;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.nodes.CollectionNode;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;

/**
 * The entry of a web listener's {@code apis} that serves the console. It is put into the text of the config file at the parser's positions, because
 * writing the whole document again would lose the user's layout.
 */
record ConsoleBinding(String path, String location, String indexFile) {
    private record Edit(int from, int to, String text) {}

    ConsoleBinding {
        if (!path.matches("[A-Za-z0-9_~-][A-Za-z0-9._~-]*")) {
            throw new CommandFailure("--path '" + path + "' (expected: one URL path segment, e.g. zac)");
        }
        if ((location + indexFile).contains("$")) {
            throw new CommandFailure("a config file reads '$' as a variable: choose a folder and file without it");
        }
    }

    String options() {
        return "{path: " + quoted(path) + ", location: " + quoted(location) + ", indexFile: " + quoted(indexFile) + "}";
    }

    private static String quoted(String text) {
        return JsonNodeFactory.instance.textNode(text).toString();
    }

    /** The text with this binding at the chosen listeners. Replaces the options of a page with the same path. */
    String addTo(String config, List<String> names, boolean all) {
        String edited = edit(config, names, all);
        if (!edit(edited, names, all).equals(edited)) {
            throw new CommandFailure(
                    "cannot edit this layout: add '- binding: spa' with 'options: " + options() + "' to 'apis'");
        }
        return edited;
    }

    private String edit(String config, List<String> names, boolean all) {
        List<Node> listeners = items(value(new Yaml().compose(new StringReader(config)), "web"));
        List<String> known = listeners.stream().map(each -> text(each, "name")).toList();
        if (listeners.isEmpty() || !known.containsAll(names) || names.isEmpty() && !all && listeners.size() > 1) {
            throw new CommandFailure(
                    listeners.isEmpty()
                            ? "the config file has no 'web' listeners: is it a controller's?"
                            : "choose web listeners with --all, or with --name and one of: "
                                    + String.join(", ", known));
        }
        StringBuilder text = new StringBuilder(config);
        listeners.stream()
                .filter(each -> names.isEmpty() || names.contains(text(each, "name")))
                .map(each -> edit(config, each))
                // Listeners may share their list by an alias.
                .distinct()
                .sorted(Comparator.comparing(Edit::from).reversed())
                .forEach(edit -> text.replace(edit.from(), edit.to(), edit.text()));
        return text.toString();
    }

    private Edit edit(String config, Node listener) {
        if (!(value(listener, "apis") instanceof SequenceNode apis)
                || apis.getValue().isEmpty()) {
            throw new CommandFailure("web listener '" + text(listener, "name") + "' has no 'apis'");
        }
        for (Node api : apis.getValue()) {
            String binding = text(api, "binding");
            Node options = value(api, "options");
            String served = text(options, "path").replaceAll("^/|/$", "");
            if (options != null
                    && Set.of("spa", "zac").contains(binding)
                    && path.equals(served.isEmpty() ? binding : served)) {
                return new Edit(
                        config.offsetByCodePoints(0, options.getStartMark().getIndex()),
                        end(config, options),
                        options());
            }
        }
        int last = end(config, apis.getValue().getLast());
        if (apis.getFlowStyle() == DumperOptions.FlowStyle.FLOW) {
            return new Edit(last, last, ", {binding: spa, options: " + options() + "}");
        }
        String rest = config.substring(last).lines().findFirst().orElse("");
        String line = (config.contains("\r\n") ? "\r\n" : "\n") + " ".repeat(dashColumn(config, apis));
        int at = last + rest.length();
        return new Edit(at, at, line + "- binding: spa" + line + "  options: " + options());
    }

    /** The list's own position may be that of its anchor. */
    private static int dashColumn(String config, SequenceNode list) {
        int dash = config.lastIndexOf(
                '-',
                config.offsetByCodePoints(
                        0, list.getValue().getFirst().getStartMark().getIndex()));
        return dash - config.lastIndexOf('\n', dash) - 1;
    }

    /** The end of a node's last value. The parser's own end of a block is behind the comments that follow it. */
    private static int end(String config, Node node) {
        if (node instanceof CollectionNode<?> block && block.getFlowStyle() == DumperOptions.FlowStyle.BLOCK) {
            Object last = block.getValue().getLast();
            Node value = last instanceof NodeTuple entry ? entry.getValueNode() : (Node) last;
            if (value.getStartMark().getIndex() <= node.getStartMark().getIndex()) {
                throw new CommandFailure(
                        "cannot edit an entry of 'apis' that ends with an alias: add the console by hand");
            }
            return end(config, value);
        }
        return config.offsetByCodePoints(0, node.getEndMark().getIndex());
    }

    private static @Nullable Node value(@Nullable Node node, String key) {
        if (!(node instanceof MappingNode mapping)) {
            return null;
        }
        return mapping.getValue().stream()
                .filter(entry -> entry.getKeyNode() instanceof ScalarNode name
                        && name.getValue().equals(key))
                .map(NodeTuple::getValueNode)
                .reduce((_, later) -> later)
                .orElse(null);
    }

    private static String text(@Nullable Node node, String key) {
        return value(node, key) instanceof ScalarNode scalar ? scalar.getValue() : "";
    }

    private static List<Node> items(@Nullable Node node) {
        return node instanceof SequenceNode list ? list.getValue() : List.of();
    }
}
