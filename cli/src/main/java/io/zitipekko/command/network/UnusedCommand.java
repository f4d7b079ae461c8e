package io.zitipekko.command.network;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.command.CommandFailure;
import io.zitipekko.command.DurationOption;
import io.zitipekko.command.Invocation;
import io.zitipekko.command.JsonOutput;
import io.zitipekko.command.Table;
import io.zitipekko.command.TerminalText;
import io.zitipekko.command.edge.login.SavedLogin;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code unused}. */
@Command(
        name = "unused",
        description = "List the access that nobody has used, by policy and by person. Changes nothing.",
        footer = {"", "Exits with 3 if the history is shorter than the period, or has gaps in it."})
public final class UnusedCommand implements Callable<Integer> {
    private static final int INCOMPLETE = 3;

    @Option(
            names = "--for",
            paramLabel = "DURATION",
            description = "The period, such as 12h or 90d (default: ${DEFAULT-VALUE}).")
    String period = "30d";

    @Option(names = "--service", paramLabel = "NAME", description = "Only this service.")
    @Nullable
    String service;

    @Mixin
    JsonOutput json = new JsonOutput();

    @Override
    public Integer call() {
        Duration wanted = DurationOption.read("--for", period);
        if (wanted.toSeconds() < 1 || wanted.toDays() > 3650) {
            throw new CommandFailure("--for " + period + " (expected: 1s to 3650d)");
        }
        JsonNode report = SavedLogin.load()
                .client()
                .network(
                        "GET",
                        "network/unused?seconds=" + wanted.toSeconds()
                                + (service == null
                                        ? ""
                                        : "&service=" + URLEncoder.encode(service, StandardCharsets.UTF_8)),
                        null)
                .orElseThrow(() -> new CommandFailure(
                        "this controller does not know 'unused': it needs ziti-pekko 0.4.0 or newer"));
        if (json.isRequested()) {
            json.printData(report);
        } else {
            print(report);
            report.path("notes").forEach(note -> Invocation.err().println(TerminalText.line(note.asText())));
        }
        return report.path("complete").asBoolean() ? 0 : INCOMPLETE;
    }

    private static void print(JsonNode report) {
        if (report.path("users").isEmpty()) {
            PlanOutput.println(report.path("text").asText() + ": nothing to list.");
            return;
        }
        PlanOutput.println(report.path("text").asText() + ":");
        Table policies = new Table("POLICY", "UNUSED", "WHO USED NONE OF IT", "SERVICES THAT NONE OF THEM USED");
        report.path("policies")
                .forEach(policy -> policies.add(
                        policy.path("name").asText(),
                        policy.path("unusedPairs") + " of " + policy.path("pairs"),
                        names(policy.path("users")),
                        names(policy.path("services"))));
        Table users = new Table("WHO", "KIND", "UNUSED", "SERVICES");
        report.path("users")
                .forEach(user -> users.add(
                        user.path("name").asText(),
                        user.path("kind").asText(),
                        user.at("/services/count") + " of " + user.path("allowed"),
                        names(user.path("services"))));
        for (Table table : List.of(policies, users)) {
            Invocation.out().println();
            table.print(Invocation.out());
        }
    }

    private static String names(JsonNode some) {
        int more = some.path("count").asInt() - some.path("first").size();
        return some.path("first").valueStream().map(JsonNode::asText).collect(Collectors.joining(", "))
                + (more > 0 ? " and " + more + " more" : "");
    }
}
