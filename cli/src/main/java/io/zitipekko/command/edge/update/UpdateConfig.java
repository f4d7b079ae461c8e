package io.zitipekko.command.edge.update;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.command.edge.Change;
import io.zitipekko.command.edge.Creation;
import io.zitipekko.terminal.CommandFailure;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code edge update config}. */
@Command(name = "config", description = "Update a config.")
final class UpdateConfig extends Change.Tagged {
    @Option(
            names = {"-d", "--data"},
            paramLabel = "JSON",
            description = "New config data. Replaces all current data.")
    String data = "";

    @Option(
            names = {"-f", "--json-file"},
            paramLabel = "FILE",
            description = "Read the new config data from this file.")
    Path file = Path.of("");

    @Override
    public void run() {
        change(client(), "configs", read("data", data, file));
    }

    /** The field with the JSON that the user gave, or no field. */
    private static ObjectNode read(String field, String text, Path file) {
        ObjectNode body = JSON.objectNode();
        boolean inFile = !file.toString().isEmpty();
        if (inFile && !text.isEmpty()) {
            throw new CommandFailure("--data and --json-file are mutually exclusive");
        }
        if (inFile) {
            body.set(field, Creation.objectIn(file));
        } else if (!text.isEmpty()) {
            body.set(field, Creation.object("--data", text));
        }
        return body;
    }

    /** {@code edge update config-type}. */
    @Command(name = "config-type", description = "Update a config type.")
    static final class Type extends Change.Tagged {
        @Option(
                names = {"-d", "--data"},
                paramLabel = "JSON",
                description = "New JSON schema.")
        String schema = "";

        @Option(
                names = {"-f", "--json-file"},
                paramLabel = "FILE",
                description = "Read the new schema from this file.")
        Path file = Path.of("");

        @Override
        public void run() {
            change(client(), "config-types", read("schema", schema, file));
        }
    }
}
