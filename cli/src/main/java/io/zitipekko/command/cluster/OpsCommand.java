package io.zitipekko.command.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.actors.controller.raft.ratis.SoleMember;
import io.zitipekko.command.FullPackage;
import io.zitipekko.command.JsonOutput;
import io.zitipekko.command.Progress;
import io.zitipekko.command.Subcommands;
import io.zitipekko.command.TableOutput;
import io.zitipekko.command.WithoutLogin;
import io.zitipekko.command.edge.login.SavedLogin;
import io.zitipekko.command.network.OpenZitiFiles;
import io.zitipekko.command.ops.ConfigureConsole;
import io.zitipekko.command.ops.UnwrapCommand;
import io.zitipekko.command.ops.VerifyCommand;
import io.zitipekko.config.ControllerConfig;
import io.zitipekko.config.ControllerConfigReader;
import io.zitipekko.management.ManagementClient;
import io.zitipekko.management.ManagementException;
import io.zitipekko.node.controller.ClusterRecovery;
import io.zitipekko.terminal.Invocation;
import java.nio.file.Path;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ops cluster …}: the controllers of a network, over the API with the saved log-in. */
@Command(
        name = "ops",
        description = "Operate the controller cluster, confirm a restore, and verify, export or import a network.")
@Subcommands({
    OpsCommand.Cluster.class,
    ConfirmRestore.class,
    VerifyCommand.class,
    ConfigureConsole.Group.class,
    UnwrapCommand.class,
    OpenZitiFiles.Export.class,
    OpenZitiFiles.Import.class
})
public final class OpsCommand {
    private OpsCommand() {}

    @Command(
            name = "cluster",
            description = "Manage the members of an HA cluster. All but 'recover' need 'edge login' first.")
    @Subcommands({Add.class, Remove.class, ListMembers.class, Transfer.class, Recover.class})
    static final class Cluster {}

    private static JsonNode send(String method, String operation, @Nullable ObjectNode body) {
        return SavedLogin.load().client().fabric(method, "cluster/" + operation, body);
    }

    private static ObjectNode body() {
        return JsonNodeFactory.instance.objectNode();
    }

    @Command(name = "add-member", aliases = "add", description = "Add an empty controller to the cluster.")
    static final class Add implements Runnable {
        @Parameters(
                paramLabel = "ADDRESS",
                description = "Control plane address of the new controller, e.g. tls:ctrl2.example.net:1280.")
        String address = "";

        @Option(
                names = "--voter",
                arity = "0..1",
                fallbackValue = "true",
                description = "Add it as a voting member, which counts toward quorum (default: true).")
        boolean voter = true;

        @Option(names = "--non-voting", description = "Same as --voter=false.")
        boolean nonVoting;

        boolean hasVote() {
            return voter && !nonVoting;
        }

        @Override
        public void run() {
            send("POST", "add-member", body().put("address", address).put("isVoter", hasVote()));
            Invocation.out().println("asked the controller to join: check its progress with 'ops cluster list'");
        }
    }

    @Command(name = "remove-member", aliases = "remove", description = Removal.DESCRIPTION)
    static final class Remove implements Runnable {
        @Mixin
        Removal removal = new Removal();

        @Override
        public void run() {
            ManagementClient client = SavedLogin.load().client();
            ObjectNode body = body().put("id", removal.member).put("withoutHistory", removal.withoutHistory);
            do {
                // Each time, because the controller may die during its handover.
                removal.confirm(client.fabric("GET", "cluster/list-members", null));
            } while (!Progress.during("handing over its history", () -> remove(client, body)));
            Invocation.out().println("success");
        }

        /** False if the handover still goes on after some seconds. */
        private static boolean remove(ManagementClient client, ObjectNode body) {
            try {
                client.fabric("POST", "cluster/remove-member", body);
                return true;
            } catch (ManagementException e) {
                if (e.code().equals("HANDOVER_IN_PROGRESS")) {
                    return false;
                }
                throw e;
            }
        }
    }

    @Command(name = "list-members", aliases = "list", description = "List the cluster members.")
    static final class ListMembers implements Runnable {
        @Mixin
        JsonOutput json = new JsonOutput();

        @Mixin
        TableOutput output = new TableOutput();

        @Override
        public void run() {
            JsonNode members = send("GET", "list-members", null);
            if (json.isRequested()) {
                json.printData(members);
            } else {
                output.print(MemberTable.of(members));
            }
        }
    }

    @Command(name = "transfer-leadership", description = "Transfer Raft leadership to another controller.")
    static final class Transfer implements Runnable {
        @Parameters(
                arity = "0..1",
                paramLabel = "ID",
                description = "Id of the new leader (default: the most up-to-date follower).")
        String id = "";

        @Override
        public void run() {
            send("POST", "transfer-leadership", body().put("newLeaderId", id));
            Invocation.out().println("success");
        }
    }

    @Command(
            name = "recover",
            description = "Recover from permanent loss of quorum: make this stopped controller the only cluster"
                    + " member. Changes that it has not received are lost.")
    @WithoutLogin
    @FullPackage
    static final class Recover implements Runnable {
        @Parameters(paramLabel = "CONFIG.yml", description = "Controller config file.")
        Path file = Path.of("");

        @Option(
                names = {"-y", "--yes"},
                description = "Do not ask for confirmation.")
        boolean yes;

        @Override
        public void run() {
            ControllerConfig config = ControllerConfigReader.read(file);
            SoleMember.End end = ClusterRecovery.end(config);
            Invocation.out()
                    .println("last Raft entry: term " + end.election() + ", index " + end.change()
                            + ", " + end.writtenAt().truncatedTo(ChronoUnit.SECONDS)
                            + ". If several controllers survived, recover the one with the highest term, then the highest"
                            + " index");
            Invocation.err()
                    .println("WARNING: this is a last resort. If you can restart a majority of the controllers, do that"
                            + " instead.\nAfter recovery, never start the other controllers with their current data: they"
                            + " would form a second cluster with the same name. Empty their data directories, then add them"
                            + " again.");
            Confirmation.require(yes);
            ClusterRecovery.run(config);
            Invocation.out()
                    .println("this controller is now the only cluster member: start it, then add the others again");
        }
    }
}
