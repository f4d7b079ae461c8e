package io.zitipekko.command.edge.update;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.command.RoleAttributes;
import io.zitipekko.command.edge.Change;
import io.zitipekko.command.edge.Creation;
import io.zitipekko.command.edge.RouterFields;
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
        description = "Update an edge router.")
final class UpdateRouter extends Change {
    @Mixin
    RoleAttributes attributes = new RoleAttributes();

    @Option(
            names = "--tunneler-enabled",
            arity = "0..1",
            fallbackValue = "true",
            description = "Allow the router to run a tunneler.")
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

    @Mixin
    RouterFields fields = new RouterFields();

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
        ObjectNode body = fields.addTo(JSON.objectNode())
                .put("roleAttributes", attributes.given())
                .put("isTunnelerEnabled", tunneler)
                .body();
        appData.addTo(body);
        change(client(), "edge-routers", body);
    }
}
