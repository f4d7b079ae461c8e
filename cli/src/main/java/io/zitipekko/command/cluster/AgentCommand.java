package io.zitipekko.command.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.command.DurationOption;
import io.zitipekko.command.Subcommands;
import io.zitipekko.command.logging.SetLogLevelCommand;
import io.zitipekko.node.FirstPassword;
import io.zitipekko.node.agent.LocalController;
import io.zitipekko.node.cluster.MemberCall;
import io.zitipekko.terminal.Invocation;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code agent …}: asks a node that runs on this machine as the same user. Needs no login. */
@Command(name = "agent", description = "Manage a node that runs on this machine. Needs no login.")
@Subcommands({
    ProcessCommands.ListNodes.class,
    ProcessCommands.Stack.class,
    ProcessCommands.Stats.class,
    SetLogLevelCommand.class,
    AgentCommand.Cluster.class,
    ProcessCommands.Router.class
})
public final class AgentCommand {
    private AgentCommand() {}

    @Command(name = "cluster", description = "Initialize an HA cluster and manage its members.")
    @Subcommands({Init.class, Add.class, Remove.class, ListMembers.class, Transfer.class})
    static final class Cluster {}

    /** A command that sends one call. */
    abstract static class Call implements Runnable {
        @Option(
                names = {"-p", "--pid"},
                description = "Process id of the node, if several run on this machine.")
        @Nullable
        Long pid;

        @Option(
                names = {"-i", "--app-id"},
                description = "Node id, if several nodes run on this machine.")
        @Nullable
        String id;

        @Option(
                names = "--timeout",
                paramLabel = "DURATION",
                description = "How long to wait for the response (default: ${DEFAULT-VALUE}).")
        String timeout = "10m";

        @Override
        public void run() {
            Duration limit = DurationOption.read("--timeout", timeout);
            LocalController controller = LocalController.find(Optional.ofNullable(pid), Optional.ofNullable(id), limit);
            if (sendsPassword()) {
                controller.requireTrusted(pid != null);
            }
            prepare(call -> controller.call(call, limit));
            print(controller.call(call(), limit));
        }

        /** May ask the controller before the call. */
        void prepare(Function<MemberCall, JsonNode> controller) {}

        abstract MemberCall call();

        boolean sendsPassword() {
            return false;
        }

        void print(JsonNode answer) {
            Invocation.out().println("success");
            if (answer.has("note")) {
                Invocation.out().println(answer.path("note").asText());
            }
        }
    }

    @Command(
            name = "init",
            description = "Initialize a new cluster on an empty controller, and create the first administrator.")
    static final class Init extends Call {
        @Parameters(index = "0", paramLabel = "USER", description = "Username, 4 to 100 characters.")
        String user = "";

        @Parameters(index = "1", paramLabel = "PASSWORD", description = "Password, 15 to 100 characters.")
        String password = "";

        @Parameters(index = "2", paramLabel = "NAME", description = "Name of the administrator's identity.")
        String name = "";

        @Override
        MemberCall call() {
            FirstPassword.check(password);
            return new MemberCall.Initialize(user, password, name);
        }

        @Override
        boolean sendsPassword() {
            return true;
        }
    }

    @Command(
            name = "add",
            description = "Add a controller to the cluster. On an empty controller: join the cluster of the"
                    + " controller at ADDRESS.")
    static final class Add extends Call {
        @Parameters(
                paramLabel = "ADDRESS",
                description = "Control plane address of the other controller, e.g. tls:ctrl2.example.net:1280.")
        String address = "";

        @Option(
                names = "--voter",
                arity = "0..1",
                fallbackValue = "true",
                description = "Add it as a voting member, which counts toward quorum (default: true).")
        boolean voter = true;

        @Override
        MemberCall call() {
            return new MemberCall.Add(address, voter);
        }
    }

    @Command(name = "remove", description = Removal.DESCRIPTION)
    static final class Remove extends Call {
        @Mixin
        Removal removal = new Removal();

        @Override
        void prepare(Function<MemberCall, JsonNode> controller) {
            removal.confirm(controller.apply(new MemberCall.ListMembers()));
        }

        @Override
        MemberCall call() {
            return new MemberCall.Remove(removal.member, removal.withoutHistory);
        }
    }

    @Command(name = "list", description = "List the cluster members.")
    static final class ListMembers extends Call {
        @Override
        MemberCall call() {
            return new MemberCall.ListMembers();
        }

        @Override
        void print(JsonNode answer) {
            MemberTable.of(answer).print(Invocation.out());
        }
    }

    @Command(name = "transfer-leadership", description = "Transfer Raft leadership to another controller.")
    static final class Transfer extends Call {
        @Parameters(
                arity = "0..1",
                paramLabel = "ID",
                description = "Id of the new leader (default: the most up-to-date follower).")
        @Nullable
        String member;

        @Override
        MemberCall call() {
            return new MemberCall.TransferLeadership(member);
        }
    }
}
