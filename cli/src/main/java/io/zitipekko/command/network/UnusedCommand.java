package io.zitipekko.command.network;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.bodies.FirstNames;
import io.zitipekko.bodies.ProposalBody;
import io.zitipekko.bodies.UnusedAccessBody;
import io.zitipekko.bodies.json.Bodies;
import io.zitipekko.command.DurationOption;
import io.zitipekko.command.JsonOutput;
import io.zitipekko.command.Table;
import io.zitipekko.command.edge.login.SavedLogin;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.terminal.TerminalText;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code unused}. */
@Command(
        name = "unused",
        description =
                "List the access that nobody has used, by policy and by person. For a subnet, it can propose narrow services. Changes nothing.",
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

    @Option(
            names = {"-o", "--output-file"},
            paramLabel = "FILE",
            description =
                    "With --service: write a network file that narrows a subnet, wildcard or port range to the destinations that were used.")
    @Nullable
    Path file;

    @Mixin
    JsonOutput json = new JsonOutput();

    @Override
    public Integer call() {
        Duration wanted = DurationOption.read("--for", period);
        if (wanted.toSeconds() < 1 || wanted.toDays() > 3650) {
            throw new CommandFailure("--for " + period + " (expected: 1s to 3650d)");
        }
        if (file != null) {
            return propose(wanted, file);
        }
        JsonNode response = read("unused", wanted);
        UnusedAccessBody report = Bodies.read(response, UnusedAccessBody.class);
        if (json.isRequested()) {
            json.printData(response);
        } else {
            print(report);
            report.wide()
                    .orElse(List.of())
                    .forEach(wide -> Invocation.err()
                            .println(TerminalText.line("To narrow " + wide + " to the destinations that were used: "
                                    + PlanOutput.command("unused", "--service", wide, "-o", "proposal.yml"))));
            report.notes().forEach(note -> Invocation.err().println(TerminalText.line(note)));
        }
        return report.complete() ? 0 : INCOMPLETE;
    }

    private JsonNode read(String route, Duration wanted) {
        return SavedLogin.load()
                .client()
                .network(
                        "GET",
                        "network/" + route + "?seconds=" + wanted.toSeconds()
                                + (service == null
                                        ? ""
                                        : "&service=" + URLEncoder.encode(service, StandardCharsets.UTF_8)),
                        null);
    }

    private int propose(Duration wanted, Path to) {
        if (service == null) {
            throw new CommandFailure("-o needs --service, with the name of a subnet's service");
        }
        if (Files.isRegularFile(to) && to.toFile().length() > 0) {
            throw new CommandFailure(
                    to + " exists, and a proposal has only a part of the network: choose another file");
        }
        JsonNode response = read("proposal", wanted);
        ProposalBody proposal = Bodies.read(response, ProposalBody.class);
        YamlOutput.write(YamlOutput.of(proposal.file()), to);
        if (json.isRequested()) {
            json.printData(response);
        } else {
            PlanOutput.println("Destinations of " + service + " that were used in " + proposal.period()
                    + (proposal.services().isEmpty() ? ": none needs a service." : ":"));
            Table table = new Table("SERVICE", "DESTINATION", "CONNECTIONS", "ALLOW");
            proposal.services()
                    .forEach(each -> table.add(
                            each.name(),
                            each.destination(),
                            Long.toString(each.connections()),
                            String.join(", ", each.allow())));
            if (!proposal.services().isEmpty()) {
                table.print(Invocation.out());
            }
            PlanOutput.println("In " + to + ", the rest of " + service
                    + " needs a request. Nothing has changed yet. See the effect with: "
                    + PlanOutput.command("plan", to.toString()));
            Stream.concat(proposal.notes().stream(), proposal.gaps().stream())
                    .forEach(note -> Invocation.err().println(TerminalText.line(note)));
        }
        return proposal.gaps().isEmpty() ? 0 : INCOMPLETE;
    }

    private static void print(UnusedAccessBody report) {
        if (report.users().isEmpty()) {
            PlanOutput.println(report.text() + ": nothing to list.");
            return;
        }
        PlanOutput.println(report.text() + ":");
        Table policies = new Table("POLICY", "UNUSED", "WHO USED NONE OF IT", "SERVICES THAT NONE OF THEM USED");
        report.policies()
                .forEach(policy -> policies.add(
                        policy.name(),
                        policy.unusedPairs() + " of " + policy.pairs(),
                        names(policy.users()),
                        names(policy.services())));
        Table users = new Table("WHO", "KIND", "UNUSED", "SERVICES");
        report.users()
                .forEach(user -> users.add(
                        user.name(),
                        user.kind(),
                        user.services().count() + " of " + user.allowed(),
                        names(user.services())));
        for (Table table : List.of(policies, users)) {
            Invocation.out().println();
            table.print(Invocation.out());
        }
    }

    private static String names(FirstNames some) {
        int more = some.count() - some.first().size();
        return String.join(", ", some.first()) + (more > 0 ? " and " + more + " more" : "");
    }
}
