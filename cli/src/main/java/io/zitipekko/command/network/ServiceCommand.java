package io.zitipekko.command.network;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.bodies.Finding;
import io.zitipekko.bodies.PlanBody;
import io.zitipekko.bodies.PlanRequestBody;
import io.zitipekko.bodies.json.Bodies;
import io.zitipekko.command.JsonOutput;
import io.zitipekko.command.edge.login.SavedLogin;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.TerminalText;
import java.io.PrintWriter;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** What {@code expose} and {@code unexpose} share: each sends a plan for one service. */
abstract class ServiceCommand implements Runnable {
    @Parameters(paramLabel = "SERVICE", description = "Name of the service.")
    String service = "";

    @Option(names = "--dry-run", description = "Only show what would change.")
    boolean dryRun;

    @Mixin
    JsonOutput json = new JsonOutput();

    @Spec
    @Nullable
    CommandSpec spec;

    abstract PlanRequestBody request();

    /** Prints the outcome of a plan that was applied. */
    abstract void conclude(PlanBody.Effects report);

    @Override
    public final void run() {
        JsonNode response = new NetworkApi(SavedLogin.load()).send(request(), !dryRun);
        PlanBody report = Bodies.read(response, PlanBody.class);
        PlanBody.Effects effects = report.effects().orElseThrow();
        if (!report.problems().isEmpty()) {
            throw new CommandFailure(report.problems().stream()
                    .map(ServiceCommand::text)
                    .distinct()
                    .collect(Collectors.joining("; ")));
        }
        PlanOutput output = new PlanOutput(effects, !dryRun, false);
        if (json.isRequested()) {
            json.printData(response);
        } else {
            output.print();
        }
        PrintWriter err = Objects.requireNonNull(spec).commandLine().getErr();
        report.warnings().forEach(warning -> err.println("warning: " + text(warning)));
        err.flush();
        if (!json.isRequested()) {
            if (dryRun || !output.hasChanges()) {
                output.printSummary();
            }
            if (!dryRun) {
                conclude(effects);
            }
        }
    }

    /** The keys of the short form are the options, e.g. {@code /expose/db/on}. */
    private static String text(Finding finding) {
        String[] steps = finding.pointer().split("/", -1);
        String option = steps.length < 4
                ? ""
                : "--"
                        + steps[3].replaceFirst("^(web(Origin|FormPath|Header))s$", "$1")
                                .replaceAll("(?=[A-Z])", "-")
                                .toLowerCase(Locale.ROOT)
                        + " ";

        return TerminalText.line(
                (option.isEmpty() || finding.predicate() ? option : option.strip() + ": ") + finding.message());
    }
}
