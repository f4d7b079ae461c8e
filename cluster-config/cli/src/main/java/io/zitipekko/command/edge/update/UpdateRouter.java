package io.zitipekko.command.edge.update;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.command.edge.Change;
import io.zitipekko.command.edge.Creation;
import io.zitipekko.command.edge.Given;
import java.util.List;
import java.util.Map;
import java.util.Stack;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/** {@code edge update edge-router}. */
@Command(
        name = "edge-router",
        aliases = {"er", "gateway"},
        description = "Change an edge router.")
final class UpdateRouter extends Change {
    @Option(
            names = {"-a", "--role-attributes"},
            split = ",",
            description = "New role attributes; '' for none.")
    @Nullable
    List<String> attributes;

    @Option(
            names = "--tunneler-enabled",
            arity = "0..1",
            fallbackValue = "true",
            description = "Allow the router to run a tunneler: true (default) or false.")
    @Nullable
    Boolean tunneler;

    @Option(
            names = "-t",
            arity = "0..1",
            fallbackValue = "true",
            preprocessor = TagsAfterT.class,
            description = "Same as --tunneler-enabled.")
    void tunneler(boolean enabled) {
        tunneler = enabled;
    }

    @Option(names = "--cost", description = "Cost of the router, 0 to 65535.")
    @Nullable
    Integer cost;

    @Option(
            names = "--no-traversal",
            arity = "0..1",
            fallbackValue = "true",
            description = "Use the router only as the first or last router of a circuit: true (default) or false.")
    @Nullable
    Boolean noTraversal;

    @Option(
            names = "--disabled",
            arity = "0..1",
            fallbackValue = "true",
            description = "Refuse the router's connections to controllers: true (default) or false.")
    @Nullable
    Boolean disabled;

    @Mixin
    Creation.AppData appData = new Creation.AppData();

    /** Scripts for earlier releases have tags after {@code -t}. */
    static final class TagsAfterT implements IParameterPreprocessor {
        @Override
        public boolean preprocess(
                Stack<String> words, CommandSpec command, ArgSpec option, Map<String, Object> parser) {
            boolean tag = !words.isEmpty() && words.peek().matches("[^-=][^=]*=.*");
            if (tag) {
                words.push("--tags");
            }
            return tag;
        }
    }

    @Override
    public void run() {
        ObjectNode body = new Given(JSON.createObjectNode())
                .put("roleAttributes", attributes)
                .put("isTunnelerEnabled", tunneler)
                .put("cost", cost)
                .put("noTraversal", noTraversal)
                .put("disabled", disabled)
                .body();
        appData.addTo(body);
        change(client(), "edge-routers", body);
    }
}
