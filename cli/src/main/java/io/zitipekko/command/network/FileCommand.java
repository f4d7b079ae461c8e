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
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code plan} and {@code apply}. */
public abstract class FileCommand implements Callable<Integer> {
    @Parameters(paramLabel = "FILE", description = "The network file: YAML, or a file of 'ziti ops export'.")
    Path file = Path.of("");

    @Option(
            names = "--prune",
            description = "Also delete what this file owns and no longer has. It owns what it has created or adopted.")
    boolean prune;

    @Option(
            names = "--adopt",
            description =
                    "Make this file the owner of what other commands have created, such as 'invite' and 'expose'.")
    boolean adopt;

    @Option(names = "--all", description = "List every change, and more names, instead of the first ones.")
    boolean all;

    @Mixin
    JsonOutput json = new JsonOutput();

    @Spec
    @Nullable
    CommandSpec spec;

    private final boolean apply;

    private FileCommand(boolean apply) {
        this.apply = apply;
    }

    /** Changes nothing. */
    @Command(
            name = "plan",
            description =
                    "Show what 'apply' would change. Includes who gains and loses which service, and which open connections would close.")
    public static final class Plan extends FileCommand {
        Plan() {
            super(false);
        }
    }

    /** Makes all changes or none. */
    @Command(
            name = "apply",
            description =
                    "Make the network match a file. Makes all changes or none; a mistake or a failing test stops it.")
    public static final class Apply extends FileCommand {
        Apply() {
            super(true);
        }
    }

    @Override
    public Integer call() {
        NetworkYaml.Document document = NetworkYaml.read(file);
        PlanRequestBody request = NetworkApi.request(document.content())
                .prune(Optional.of(prune))
                .adopt(Optional.of(adopt))
                .all(Optional.of(all))
                .build();
        return send(
                new NetworkApi(SavedLogin.load()),
                document,
                request,
                apply,
                json,
                Objects.requireNonNull(spec).commandLine().getErr());
    }

    /** Prints the outcome, and returns the exit code. A file with mistakes of its own is still planned, to find the others. */
    static int send(
            NetworkApi api,
            NetworkYaml.Document document,
            PlanRequestBody request,
            boolean apply,
            JsonOutput json,
            PrintWriter err) {
        JsonNode response = api.send(request, apply && document.mistakes().isEmpty());
        PlanBody report = Bodies.read(response, PlanBody.class);
        PlanBody.Effects effects = report.effects().orElseThrow();
        ToIntFunction<String> lines =
                document.lines(Stream.concat(report.problems().stream(), report.warnings().stream())
                        .map(finding -> finding.pointer())
                        .toList());
        List<Mistake> mistakes = new ArrayList<>(document.mistakes());
        Set<Integer> explained = mistakes.stream().map(Mistake::line).collect(Collectors.toSet());
        located(report.problems(), lines, "")
                .filter(mistake -> !explained.contains(mistake.line()))
                .forEach(mistakes::add);

        PlanOutput output = new PlanOutput(
                effects, apply && mistakes.isEmpty(), request.all().orElse(false));
        if (json.isRequested()) {
            json.printData(response);
        } else if (document.mistakes().isEmpty() && (!apply || mistakes.isEmpty())) {
            output.print();
        }
        Path file = document.yaml().file();
        Stream.concat(located(report.warnings(), lines, "warning: "), mistakes.stream())
                .sorted(Comparator.comparingInt(Mistake::line))
                .forEach(each -> err.println(
                        TerminalText.line(file + (each.line() == 0 ? "" : ":" + each.line()) + ": " + each.message())));
        err.flush();
        if (!mistakes.isEmpty()) {
            throw new CommandFailure(file + " has " + PlanOutput.count(mistakes.size(), "problem", "problems")
                    + (apply ? ", so nothing was changed" : "")
                    + document.yaml().oddSpace().map(hint -> "; " + hint).orElse(""));
        }
        if (!json.isRequested()) {
            if (!request.createOnly().orElse(false)) {
                output.printKept();
            }
            output.printSummary();
            if (request.adopt().orElse(false) && effects.kept().isEmpty()) {
                throw new CommandFailure("nothing was adopted: --adopt needs a newer controller");
            }
            if (apply) {
                printNextSteps(output, request.createOnly().orElse(false));
            }
        }
        return 0;
    }

    private static Stream<Mistake> located(List<Finding> findings, ToIntFunction<String> lines, String prefix) {
        return findings.stream().map(finding -> {
            String name = finding.name();
            return new Mistake(
                    lines.applyAsInt(finding.pointer()),
                    prefix + (name.isEmpty() ? "" : name + ": ") + finding.message());
        });
    }

    private static void printNextSteps(PlanOutput output, boolean imported) {
        output.firstCreated("identity")
                .ifPresent(name -> PlanOutput.println(
                        "Each new identity needs a token, e.g.: " + PlanOutput.command("invite", name)));
        output.firstCreated("edge-router")
                .filter(_ -> !imported)
                .ifPresent(name -> PlanOutput.println("Each new router needs a token, e.g.: "
                        + PlanOutput.command("edge", "re-enroll", "edge-router", name, "-o", "router.jwt")));
        output.firstCreated("ca")
                .ifPresent(_ -> PlanOutput.println(
                        "Each new CA must be verified: see " + PlanOutput.command("edge", "verify", "ca", "--help")));
    }
}
