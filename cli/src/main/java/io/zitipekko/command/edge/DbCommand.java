package io.zitipekko.command.edge;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.command.JsonOutput;
import io.zitipekko.command.Progress;
import io.zitipekko.command.Subcommands;
import io.zitipekko.command.edge.login.SavedLogin;
import io.zitipekko.management.ManagementClient;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.terminal.TerminalText;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code edge db …} and {@code fabric db …}. Each uses its own API, because a listener may serve only one. */
@Command(name = "db", description = "Snapshot the controller's data, or check its integrity.")
@Subcommands({DbCommand.Snapshot.class, DbCommand.StartCheck.class, DbCommand.CheckStatus.class})
public final class DbCommand {
    private DbCommand() {}

    abstract static class Operation implements Runnable {
        @Spec
        CommandSpec spec = CommandSpec.create();

        @Mixin
        JsonOutput json = new JsonOutput();

        ManagementClient client() {
            ManagementClient client = SavedLogin.load().client();
            return spec.parent().parent().name().equals("fabric") ? client.inFabric() : client;
        }

        void print(JsonNode answer, String text) {
            Invocation.out().println(json.isRequested() ? JsonOutput.text(answer) : TerminalText.lines(text));
        }
    }

    @Command(name = "snapshot", description = "Copy the controller's data on the controller's own disk.")
    static final class Snapshot extends Operation {
        @Parameters(
                arity = "0..1",
                paramLabel = "PATH",
                description = "Where the controller writes the copy (default: beside its data).")
        String path = "";

        @Override
        public void run() {
            ManagementClient client = path.isEmpty() ? client() : client().inFabric();
            ObjectNode body = JsonNodeFactory.instance.objectNode().put("path", path);
            JsonNode answer =
                    Progress.during("writing a snapshot", () -> client.call("POST", "database/snapshot", body));
            print(answer, answer.at("/data/path").asText("the controller wrote a snapshot beside its data"));
        }
    }

    @Command(name = "start-check-integrity", description = "Start checking that all references between entities hold.")
    static final class StartCheck extends Operation {
        @Option(
                names = {"-f", "--fix-errors"},
                description = "Also repair what is found. Only OpenZiti's controller does that.")
        boolean fix;

        @Override
        public void run() {
            print(
                    fix
                            ? client().call("POST", "database/fix-data-integrity", null)
                            : client().withoutEffect().call("POST", "database/check-data-integrity", null),
                    "integrity check started: '" + spec.parent().qualifiedName()
                            + " check-integrity-status' shows the result");
        }
    }

    @Command(
            name = "check-integrity-status",
            description = "Print the result of the last integrity check. Exits with 1 if errors remain.")
    static final class CheckStatus extends Operation {
        @Override
        public void run() {
            JsonNode answer = client().call("GET", "database/data-integrity-results", null);
            JsonNode check = answer.path("data");
            StringBuilder text = new StringBuilder();
            int left = 0;
            for (JsonNode finding : check.path("results")) {
                boolean fixed = finding.path("fixed").asBoolean();
                text.append(fixed ? "fixed: " : "ERROR ")
                        .append(finding.path("description").asText())
                        .append('\n');
                left += fixed ? 0 : 1;
            }
            print(answer, text + state(check, left));
            if (!check.path("error").asText("").isEmpty()) {
                throw new CommandFailure(
                        "the integrity check failed: " + check.path("error").asText());
            }
            if (left > 0) {
                throw new CommandFailure("the controller's data has errors");
            }
        }

        private static String state(JsonNode check, int errors) {
            if (check.path("inProgress").asBoolean()) {
                return "the check is still running";
            }
            if (!check.hasNonNull("endTime")) {
                return "no check has run since the controller started: run 'db start-check-integrity'";
            }
            return "the check ended at " + check.path("endTime").asText() + " with "
                    + (check.path("tooManyErrors").asBoolean() ? "more than " : "") + errors
                    + (errors == 1 ? " error" : " errors");
        }
    }
}
