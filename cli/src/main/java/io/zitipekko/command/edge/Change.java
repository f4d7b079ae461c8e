package io.zitipekko.command.edge;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.command.JsonOutput;
import io.zitipekko.command.edge.login.SavedLogin;
import io.zitipekko.management.ManagementClient;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.terminal.TerminalText;
import java.util.Map;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Common part of the commands that change an entity. */
public abstract class Change implements Runnable {
    protected static final JsonNodeFactory JSON = Creation.JSON;

    @Parameters(index = "0", paramLabel = "NAME", description = "Name or id of the entity.")
    protected String entity = "";

    @Option(
            names = {"-n", "--name"},
            description = "New name.")
    String newName = "";

    @Mixin
    JsonOutput json = new JsonOutput();

    @Mixin
    Creation.Tags tags = new Creation.Tags();

    /** A change that also accepts {@code -t} for tags, as OpenZiti's command line does. For edge routers it means the tunneler. */
    public abstract static class Tagged extends Change {
        @Option(names = "-t", split = ",", paramLabel = "KEY=VALUE", description = "Same as --tags.")
        void tag(Map<String, String> more) {
            tags.tags.putAll(more);
        }
    }

    protected ManagementClient client() {
        return SavedLogin.load().client();
    }

    /** Changes these fields, and also name and tags if the user gave them. */
    protected void change(ManagementClient client, String collection, ObjectNode fields) {
        complete(fields);
        send(client, collection, client.resolve(collection, entity), fields);
    }

    /**
     * Adds name and tags if the user gave them.
     *
     * @throws CommandFailure when there is nothing to change
     */
    protected void complete(ObjectNode fields) {
        addNameAndTags(fields);
        if (fields.isEmpty()) {
            throw new CommandFailure("nothing to update: see --help for the options");
        }
    }

    protected void send(ManagementClient client, String collection, String id, ObjectNode fields) {
        report(client.patch(collection, id, fields), collection);
    }

    /** Tells the user about the change. */
    protected void report(JsonNode answer, String collection) {
        Invocation.out()
                .println(
                        json.isRequested()
                                ? JsonOutput.text(answer)
                                : "changed " + Creation.one(collection) + " " + TerminalText.line(entity));
    }

    protected void addNameAndTags(ObjectNode fields) {
        if (!newName.isEmpty()) {
            fields.put("name", newName);
        }
        tags.addTo(fields);
    }
}
