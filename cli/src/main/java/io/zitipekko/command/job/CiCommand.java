package io.zitipekko.command.job;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.bodies.JoinRuleBody;
import io.zitipekko.bodies.json.Bodies;
import io.zitipekko.command.Subcommands;
import io.zitipekko.command.Table;
import io.zitipekko.command.TableOutput;
import io.zitipekko.command.edge.login.SavedLogin;
import io.zitipekko.management.ManagementClient;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.terminal.Launcher;
import io.zitipekko.terminal.TerminalText;
import io.zitipekko.transport.text.GoDuration;
import java.time.Duration;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code ci}: the join rules. */
@Command(name = "ci", description = "Let CI jobs join with their platform's OIDC token, without a stored secret.")
@Subcommands({AddRuleCommand.class, CiCommand.ListRules.class, CiCommand.Remove.class})
public final class CiCommand {
    static final String RULES = "join-rules";

    @Command(name = "list", description = "List the join rules.")
    static final class ListRules implements Runnable {
        private static final int PAGE = 500;

        @Mixin
        TableOutput output = new TableOutput();

        @Override
        public void run() {
            ManagementClient client = SavedLogin.load().client();
            Table table = new Table("NAME", "ISSUER", "CLAIMS", "ROLES", "LIFETIME", "JOBS", "URL");
            JsonNode page;
            int skip = 0;
            do {
                page = client.list(RULES, "true sort by name skip " + skip + " limit " + PAGE)
                        .path("data");
                Bodies.readAll(page, JoinRuleBody.class)
                        .forEach(rule -> table.add(
                                rule.name(),
                                rule.issuer(),
                                rule.claims().entrySet().stream()
                                        .map(claim -> claim.getKey() + "=" + String.join("|", claim.getValue()))
                                        .collect(Collectors.joining(" ")),
                                String.join(",", rule.roleAttributes()),
                                GoDuration.text(Duration.ofSeconds(rule.lifetimeSeconds())),
                                rule.jobs() + " of " + rule.maxJobs(),
                                rule.audience()));
                skip += PAGE;
            } while (page.size() == PAGE);
            output.print(table);
        }
    }

    @Command(name = "remove", description = "Remove a join rule. Its jobs lose their identities and connections.")
    static final class Remove implements Runnable {
        @Parameters(paramLabel = "NAME", description = "Name of the rule.")
        String name = "";

        @Override
        public void run() {
            ManagementClient client = SavedLogin.load().client();
            String id = client.find(RULES, "name:" + name)
                    .orElseThrow(() -> new CommandFailure("no join rule is named '" + TerminalText.line(name)
                            + "': see '" + Launcher.typed() + " ci list'"));
            client.delete(RULES, id);
            Invocation.out().println("removed the join rule " + name + " and its identities");
        }
    }
}
