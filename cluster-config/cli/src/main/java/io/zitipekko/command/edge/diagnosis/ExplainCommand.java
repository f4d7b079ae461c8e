package io.zitipekko.command.edge.diagnosis;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.command.CommandFailure;
import io.zitipekko.command.JsonOutput;
import io.zitipekko.command.application.Applications;
import io.zitipekko.command.credentials.CredentialOptions;
import io.zitipekko.command.edge.login.SavedLogin;
import io.zitipekko.command.run.Foreground;
import io.zitipekko.management.ManagementClient;
import io.zitipekko.sdk.ZitiException;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.text.ProgramName;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code explain}: prints the controller's walk from an identity to a service. */
@Command(
        name = "explain",
        description = "Find out why an identity cannot dial a service, and how to fix it.",
        customSynopsis = {
            "${COMMAND-FULL-NAME} [OPTIONS] IDENTITY SERVICE",
            "   or: ${COMMAND-FULL-NAME} [OPTIONS] -i FILE SERVICE"
        },
        footer = {
            "",
            "The host gets a trial connection without data. Exits with 0 if every step holds, 1 at a fault, and 3 if a step"
                    + " cannot be checked."
        })
public final class ExplainCommand implements Callable<Integer> {

    private static final int NOT_CHECKED = 3;

    @Parameters(
            arity = "1..2",
            paramLabel = "NAME",
            description = "The identity and the service, by name or id. With -i, only the service.")
    List<String> names = List.of();

    @Option(
            names = {"-i", "--identity"},
            paramLabel = "FILE",
            description = "Ask as this identity and dial from this machine. Needs no administrator.")
    @Nullable
    Path file;

    @Mixin
    DialChoice choice = new DialChoice();

    @Mixin
    JsonOutput json = new JsonOutput();

    @Mixin
    CredentialOptions credentials = new CredentialOptions();

    @Override
    public Integer call() {
        if (names.size() != (file == null ? 2 : 1)) {
            throw new CommandFailure("expected: explain IDENTITY SERVICE, or explain -i FILE SERVICE");
        }
        JsonNode answer = file == null
                ? SavedLogin.load()
                        .client()
                        .get(choice.explain(names.get(1), true) + "&identity=" + DialChoice.encoded(names.get(0)))
                : askAsUser(file, names.get(0));
        if (json.isRequested()) {
            json.printData(answer);
        } else {
            print(answer);
        }
        return switch (answer.path("result").asText()) {
            case "ok" -> 0;
            case "unknown" -> NOT_CHECKED;
            default -> 1;
        };
    }

    /** Dials first: that reports this device's posture, and shows whether this machine reaches a router. */
    private JsonNode askAsUser(Path identity, String service) {
        return Applications.once(identity, credentials, ziti -> {
            CompletionStage<ArrayNode> dialed = choice.dial(ziti, service)
                    .thenCompose(
                            trace -> ConnectionTable.of(ziti, trace).whenComplete((rows, failure) -> trace.close()));
            Optional<String> refusal = Foreground.await(dialed.handle((connection, failure) ->
                    Optional.ofNullable(failure).map(cause -> Explanation.of(ZitiException.unwrapped(cause)))));
            ObjectNode answer = ManagementClient.object(Foreground.await(ziti.get(choice.explain(service, true))));
            if (refusal.isEmpty()) {
                answer.set("connections", Foreground.await(dialed));
            } else if (!answer.path("result").asText().equals("failed") && !needsAddress(answer)) {
                answer.put("result", "failed")
                        .withArray("steps")
                        .addObject()
                        .put("step", "dial")
                        .put("result", "failed")
                        .put("text", refusal.get());
            }
            return answer;
        });
    }

    /** Without an address the host must refuse, which is no fault. */
    private static boolean needsAddress(JsonNode answer) {
        JsonNode steps = answer.path("steps");
        return steps.path(steps.size() - 1).path("details").has("needs");
    }

    private void print(JsonNode answer) {
        JsonNode worst = null;
        for (JsonNode step : answer.path("steps")) {
            String result = step.path("result").asText();
            System.out.printf(
                    Locale.ROOT,
                    "%-8s %-12s %s%n",
                    result.equals("ok") ? result : result.toUpperCase(Locale.ROOT),
                    step.path("step").asText(),
                    Terminal.text(step.path("text")));
            if (result.equals("failed") || (worst == null && !result.equals("ok"))) {
                worst = step;
            }
        }
        ConnectionTable.print(List.of(answer.path("connections")));
        String identity = "'" + Terminal.text(answer.path("identity")) + "'";
        String service = "'" + Terminal.text(answer.path("service")) + "'";
        System.out.println();
        if (worst == null) {
            System.out.println(identity + " can dial " + service + ".");
            return;
        }
        boolean failed = worst.path("result").asText().equals("failed");
        String advice = file != null && failed
                ? "An administrator learns more from '" + ProgramName.typed() + " explain IDENTITY SERVICE'."
                : Terminal.text(worst.path("advice"));
        System.out.println(((failed ? identity + " cannot dial " : "It is not certain that " + identity + " can dial ")
                        + service + ". " + advice)
                .strip());
        for (JsonNode command : worst.path("commands")) {
            System.out.println("  " + ProgramName.typed() + " " + Terminal.text(command));
        }
    }
}
