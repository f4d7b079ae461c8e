package io.zitipekko.command.cluster;

import picocli.CommandLine.Mixin;
import io.zitipekko.command.JsonOutput;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.actors.controller.raft.ratis.SoleMember;
import io.zitipekko.command.CommandFailure;
import io.zitipekko.command.edge.login.SavedLogin;
import io.zitipekko.config.ControllerConfig;
import io.zitipekko.config.ControllerConfigReader;
import io.zitipekko.node.controller.ClusterRecovery;
import java.io.Console;
import java.nio.file.Path;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ops cluster …}: the controllers of a network, over the API with the saved log-in. */
@Command(name = "ops", description = "Operate the network's controllers.", subcommands = OpsCommand.Cluster.class)
public final class OpsCommand {
    private OpsCommand() {}

    @Command(
            name = "cluster",
            description = "Add, remove and list the controllers of the network, with the log-in of 'edge login'.",
            subcommands = {Add.class, Remove.class, ListMembers.class, Transfer.class, Recover.class})
    static final class Cluster {}

    private static JsonNode send(String method, String operation, @Nullable ObjectNode body) {
        return SavedLogin.load().client().fabric(method, "cluster/" + operation, body);
    }

    private static ObjectNode body() {
        return JsonNodeFactory.instance.objectNode();
    }

    @Command(name = "add-member", aliases = "add", description = "Add a controller without data to the network.")
    static final class Add implements Runnable {
        @Parameters(
                paramLabel = "ADDRESS",
                description = "Control address of the new controller, e.g. tls:ctrl2.example.net:1280.")
        String address = "";

        @Option(
                names = "--voter",
                arity = "0..1",
                fallbackValue = "true",
                description = "Whether its vote counts for a majority (default: true).")
        boolean voter = true;

        @Option(names = "--non-voting", description = "The same as --voter=false.")
        boolean nonVoting;

        boolean hasVote() {
            return voter && !nonVoting;
        }

        @Override
        public void run() {
            send("POST", "add-member", body().put("address", address).put("isVoter", hasVote()));
            System.out.println("asked the new controller to join: 'ops cluster list' shows when it has");
        }
    }

    @Command(name = "remove-member", aliases = "remove", description = "Remove a controller from the network.")
    static final class Remove implements Runnable {
        @Parameters(paramLabel = "ID", description = "Id of the controller to remove.")
        String id = "";

        @Override
        public void run() {
            send("POST", "remove-member", body().put("id", id));
            System.out.println("success");
        }
    }

    @Command(name = "list-members", aliases = "list", description = "List the controllers of the network.")
    static final class ListMembers implements Runnable {
        @Mixin
JsonOutput json = new JsonOutput();

        @Override
        public void run() {
            JsonNode members = send("GET", "list-members", null);
            if (json.isRequested()) {
json.printData(members);
            } else {
                MemberTable.print(members, System.out);
            }
        }
    }

    @Command(name = "transfer-leadership", description = "Make another controller the leader.")
    static final class Transfer implements Runnable {
        @Parameters(
                arity = "0..1",
                paramLabel = "ID",
                description = "Id of the next leader (default: the one that follows best).")
        String id = "";

        @Override
        public void run() {
            send("POST", "transfer-leadership", body().put("newLeaderId", id));
            System.out.println("success");
        }
    }

    @Command(
            name = "recover",
            description =
                    "Make a stopped controller the only one of its network, after most of the others were lost for good."
                            + " Changes that this controller does not have are lost.")
    static final class Recover implements Runnable {
        @Parameters(paramLabel = "CONFIG.yml", description = "Configuration file of the controller.")
        Path file = Path.of("");

        @Option(
                names = {"-y", "--yes"},
                description = "Do not ask.")
        boolean yes;

        @Override
        public void run() {
            ControllerConfig config = ControllerConfigReader.read(file);
            SoleMember.End end = ClusterRecovery.end(config);
            System.out.println(
                    "the data of this controller ends at election " + end.election() + ", change " + end.change()
                            + ", " + end.writtenAt().truncatedTo(ChronoUnit.SECONDS)
                            + ". If several controllers remain, recover the one with the newest election, and of those the one with"
                            + " the newest change");
            System.err.println(
                    "WARNING: this is the last resort. If a majority of the controllers can be started again,"
                            + " start them instead.\n"
                            + "After this, the other controllers must never run with their present data: they would be a second"
                            + " network with the same name. Empty their data folders, and add them anew.");
            if (!yes) {
                Console console = System.console();
                String answer = console == null ? null : console.readLine("Go on? Type 'yes': ");
                if (!"yes".equals(answer)) {
                    throw new CommandFailure("nothing was changed (without a terminal, --yes answers the question)");
                }
            }
            ClusterRecovery.run(config);
            System.out.println(
                    "this controller is the only one of its network now: start it, then add the others anew");
        }
    }
}
