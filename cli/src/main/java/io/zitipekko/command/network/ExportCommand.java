package io.zitipekko.command.network;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.api.management.network.Shape;
import io.zitipekko.command.edge.login.SavedLogin;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code export}. */
@Command(
        name = "export",
        description = "Write the network as a YAML file. It has names instead of ids, and no secrets.")
public final class ExportCommand implements Runnable {
    @Option(
            names = {"-o", "--output-file"},
            paramLabel = "FILE",
            description = "Write to this file instead of standard output.")
    @Nullable
    Path file;

    @Option(
            names = "--name",
            paramLabel = "NAME",
            description = "The name by which 'apply --prune' recognizes the file (default: network).")
    String name = "network";

    @Option(
            names = "--schema",
            description = "Write the JSON schema of network files instead, for editors. Needs no login.")
    boolean schema;

    @Override
    public void run() {
        YamlOutput.write(
                schema
                        ? new String(Shape.schema(), StandardCharsets.UTF_8)
                        : YamlOutput.of(JsonNodeFactory.instance
                                .objectNode()
                                .put("name", name)
                                .setAll(brief(new NetworkApi(SavedLogin.load()).export(false)))),
                file);
    }

    /** Under {@code expose}, people write a single entry without its list: {@code on: db1}. */
    private static ObjectNode brief(ObjectNode network) {
        for (JsonNode service : network.path("expose")) {
            service.properties().stream()
                    .filter(field ->
                            field.getValue().isArray() && field.getValue().size() == 1)
                    .forEach(field -> field.setValue(field.getValue().get(0)));
        }
        return network;
    }
}
