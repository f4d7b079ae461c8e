package io.zitipekko.command.fabric;

import static io.zitipekko.bodies.json.SharedMapper.JSON;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.command.JsonOutput;
import io.zitipekko.command.Progress;
import io.zitipekko.command.edge.login.SavedLogin;
import io.zitipekko.management.ManagementClient;
import io.zitipekko.pki.PkiFolder;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.terminal.TerminalText;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.StreamSupport;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.Yaml;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code fabric inspect}. OpenZiti has a subcommand for each well-known value; here the first word tells which form the user means. */
@Command(
        name = "inspect",
        description =
                "Ask controllers and routers for their internal state. Exits with 1 if one fails, or none has the value.",
        customSynopsis = {
            "${COMMAND-FULL-NAME} [OPTIONS] VALUE [NODES]",
            "   or: ${COMMAND-FULL-NAME} [OPTIONS] circuit ID [NODES]",
            "   or: ${COMMAND-FULL-NAME} [OPTIONS] sdk NODES IDENTITY-ID",
            "   or: ${COMMAND-FULL-NAME} [OPTIONS] NODES VALUE..."
        },
        footer = {"", "NODES is a regular expression for ids or names (default: all nodes)."})
public final class InspectCommand implements Callable<Integer> {
    private static final String OURS = "connected-peers, connected-routers, data-model-index, ert-terminators,"
            + " identity-connection-statuses, links, router-circuits, router-controllers, router-data-model-index,"
            + " router-edge-circuits, router-sdk-circuits, sdk-terminators, stackdump";
    private static final String OPENZITIS = "cluster-config, config, ctrl-dialer, ctrl-peer-dialer, metrics,"
            + " router-config-registry, router-data-model, router-messaging, terminator-costs";

    static final class Values implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return List.of((OURS + ", " + OPENZITIS).split(", ")).iterator();
        }
    }

    @Parameters(
            arity = "1..*",
            paramLabel = "VALUE",
            completionCandidates = Values.class,
            description = "One of " + OURS + ". OpenZiti's nodes also have " + OPENZITIS + ".")
    List<String> words = List.of();

    @Option(names = "--format", paramLabel = "yaml|json", description = "Format of the values (default: yaml).")
    String format = "yaml";

    @Option(
            names = {"-f", "--file"},
            description = "Write each value to a file NODE.VALUE in the current folder.")
    boolean toFiles;

    @Option(names = "--include-stacks", description = "With 'circuit': also the stacks of OpenZiti's routers.")
    boolean stacks;

    @Mixin
    JsonOutput json = new JsonOutput();

    @Override
    public Integer call() throws JsonProcessingException {
        if (!Set.of("yaml", "json").contains(format)) {
            throw new CommandFailure("--format '" + format + "' (expected: yaml or json)");
        }
        ObjectNode request = request();
        ManagementClient client = SavedLogin.load().client().inFabric().withoutEffect();
        JsonNode answer = Progress.during("asking the nodes", () -> client.call("POST", "inspections", request));
        if (json.isRequested()) {
            Invocation.out().println(JsonOutput.text(answer));
        } else {
            for (JsonNode value : answer.path("values")) {
                print(value.path("appId").asText() + "." + value.path("name").asText(), text(value.path("value")));
            }
            answer.path("errors")
                    .forEach(error -> Invocation.err().println("ERROR " + TerminalText.line(error.asText())));
        }
        if (answer.path("values").isEmpty() && answer.path("errors").isEmpty()) {
            throw new CommandFailure(
                    "no node that matches '" + request.path("appRegex").asText() + "' has the value "
                            + request.path("requestedValues") + ": see --help for the values");
        }
        return answer.path("errors").isEmpty() ? 0 : 1;
    }

    ObjectNode request() {
        String first = words.get(0);
        int count = words.size();
        if (first.equals("circuit")) {
            require(count == 2 || count == 3, "circuit ID [NODES]");
            return request(
                    count == 3 ? words.get(2) : ".*",
                    List.of((stacks ? "circuitAndStacks:" : "circuit:") + words.get(1)));
        }
        if (first.equals("sdk")) {
            require(count == 3, "sdk NODES IDENTITY-ID");
            return request(words.get(1), List.of("sdk-context:" + words.get(2)));
        }
        if (count == 1
                || StreamSupport.stream(new Values().spliterator(), false).anyMatch(first::equals)) {
            require(count <= 2, first + " [NODES]");
            return request(count == 2 ? words.get(1) : ".*", List.of(first));
        }
        return request(first, words.subList(1, count));
    }

    private static void require(boolean right, String form) {
        if (!right) {
            throw new CommandFailure("wrong number of arguments (expected: " + form + ")");
        }
    }

    private static ObjectNode request(String nodes, List<String> values) {
        ObjectNode request = JSON.createObjectNode().put("appRegex", nodes);
        values.forEach(request.putArray("requestedValues")::add);
        return request;
    }

    private String text(JsonNode value) throws JsonProcessingException {
        if (value.isTextual()) {
            return value.asText();
        }
        if (format.equals("json")) {
            return JsonOutput.text(value);
        }
        DumperOptions style = new DumperOptions();
        style.setDefaultFlowStyle(DumperOptions.FlowStyle.BLOCK);
        return new Yaml(style).dump(JSON.treeToValue(value, Object.class));
    }

    private void print(String name, String text) {
        if (toFiles) {
            // A router chooses this name, so it must not lead to another folder or a hidden file.
            Path file = Path.of(name.replaceAll("^\\.|[^\\w.-]", "_"));
            PkiFolder.write(file, text.stripTrailing() + "\n", "rw-------");
            Invocation.out().println("written to " + file);
        } else {
            Invocation.out().println(TerminalText.line(name) + "\n" + TerminalText.lines(text.stripTrailing()) + "\n");
        }
    }
}
