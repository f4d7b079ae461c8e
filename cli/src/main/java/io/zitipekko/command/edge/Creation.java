package io.zitipekko.command.edge;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.command.JsonOutput;
import io.zitipekko.command.JwtOutput;
import io.zitipekko.command.edge.login.SavedLogin;
import io.zitipekko.management.ManagementClient;
import io.zitipekko.sdk.json.JsonText;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.terminal.TerminalText;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.text.SavedText;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Common part of the commands that create an entity. */
public abstract class Creation implements Runnable {
    protected static final JsonNodeFactory JSON = JsonNodeFactory.instance;
    private static final int MAX_JSON = 16 << 20;

    @Mixin
    Tags tags = new Tags();

    @Mixin
    JsonOutput json = new JsonOutput();

    private PrintStream lines = Invocation.out();

    /** The new entity's name. */
    public static final class Named {
        @Parameters(index = "0", paramLabel = "NAME", description = "Name of the new entity.")
        public String name = "";
    }

    /** Free notes of administrators about an entity. */
    public static final class Tags {
        @Option(
                names = "--tags",
                split = ",",
                paramLabel = "KEY=VALUE",
                description = "Tags: custom key-value metadata.")
        Map<String, String> tags = new LinkedHashMap<>();

        @Option(names = "--tags-json", paramLabel = "JSON", description = "Tags as a JSON object.")
        String json = "";

        public void addTo(ObjectNode body) {
            if (tags.isEmpty() && json.isEmpty()) {
                return;
            }
            tags.keySet().stream()
                    .filter(key -> key.startsWith("-"))
                    .findFirst()
                    .ifPresent(option -> {
                        throw new CommandFailure("'" + option + "' is an option, not a tag: put KEY=VALUE before it");
                    });
            ObjectNode all = json.isEmpty() ? JSON.objectNode() : object("--tags-json", json);
            tags.forEach(all::put);
            body.set("tags", all);
        }
    }

    /** A creation that also accepts {@code -t} for tags, as OpenZiti's command line does. For edge routers it means the tunneler. */
    public abstract static class Tagged extends Creation {
        @Option(names = "-t", split = ",", paramLabel = "KEY=VALUE", description = "Same as --tags.")
        void tag(Map<String, String> more) {
            tags.tags.putAll(more);
        }
    }

    /** Data of administrators for applications. */
    public static final class AppData {
        @Option(names = "--app-data", split = ",", paramLabel = "KEY=VALUE", description = "Custom application data.")
        Map<String, String> appData = new LinkedHashMap<>();

        @Option(names = "--app-data-json", paramLabel = "JSON", description = "Application data as a JSON object.")
        String appDataJson = "";

        @Option(
                names = "--app-data-json-file",
                paramLabel = "FILE",
                description = "Read the application data from a JSON file.")
        Path appDataFile = Path.of("");

        /** Adds the data if the user gave any. */
        public void addTo(ObjectNode body) {
            if (!appDataFile.toString().isEmpty()) {
                body.set("appData", objectIn(appDataFile));
            } else if (!appDataJson.isEmpty()) {
                body.set("appData", object("--app-data-json", appDataJson));
            } else if (!appData.isEmpty()) {
                appData.forEach(body.putObject("appData")::put);
            }
        }
    }

    /** Checks the token's file before the entity is created, and keeps messages out of it. */
    protected void prepare(JwtOutput jwt) {
        jwt.requireWritable();
        lines = jwt.messages();
    }

    /** Prints a line for people. Programs that asked for JSON get only JSON on standard output. */
    protected void say(String line) {
        (json.isRequested() ? Invocation.err() : lines).println(TerminalText.line(line));
    }

    protected ManagementClient client() {
        return SavedLogin.load().client();
    }

    /** Leaves out empty texts, which a surplus comma causes. */
    protected static ArrayNode texts(List<String> items) {
        ArrayNode out = JSON.arrayNode();
        items.stream().map(String::strip).filter(s -> !s.isEmpty()).forEach(out::add);
        return out;
    }

    /** @param source names the text in error messages */
    public static ObjectNode object(String source, String text) {
        try {
            JsonNode json = JsonText.parse(text);
            if (json instanceof ObjectNode object) {
                JsonText.dropped(text)
                        .ifPresent(part ->
                                Invocation.err().println("warning: " + source + ": " + TerminalText.lines(part)));
                return object;
            }
        } catch (JsonProcessingException e) {
            throw new CommandFailure(source + " is not valid JSON: " + e.getOriginalMessage(), e);
        }
        throw new CommandFailure(source + " is not a JSON object (expected: e.g. {\"port\": 80})");
    }

    public static ObjectNode objectIn(Path file) {
        try {
            return object(file.toString(), SavedText.read(file, MAX_JSON));
        } catch (IOException e) {
            throw new CommandFailure(file + " cannot be read: " + Explanation.of(e), e);
        }
    }

    /** Creates the entity, prints the result and returns the id. */
    protected String create(String collection, ObjectNode body) {
        tags.addTo(body);
        JsonNode made = client().create(collection, body);
        String id = made.path("id").asText();
        if (json.isRequested()) {
            json.printData(made);
        } else {
            String name = body.path("name").asText("");
            say("created " + one(collection) + (name.isEmpty() ? "" : " " + name) + " with id " + id);
        }
        return id;
    }

    /** The name of one entity of a collection: {@code service-policies} holds a {@code service-policy}. */
    static String one(String collection) {
        return collection.endsWith("ies")
                ? collection.substring(0, collection.length() - 3) + "y"
                : collection.substring(0, collection.length() - 1);
    }
}
