package io.zitipekko.command.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.command.DurationOption;
import io.zitipekko.node.cluster.AgentFolder;
import io.zitipekko.node.cluster.AgentSocket;
import io.zitipekko.node.cluster.MemberCall;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code agent cluster …}: asks a controller that runs on this machine as the same user. Needs no log-in. */
@Command(
        name = "agent",
        description = "Operate a controller that runs on this machine.",
        subcommands = AgentCommand.Cluster.class)
public final class AgentCommand {
    private AgentCommand() {}

    @Command(
            name = "cluster",
            description = "Begin a network, and add, remove and list its controllers.",
            subcommands = {Init.class, Add.class, Remove.class, ListMembers.class, Transfer.class})
    static final class Cluster {}

    /** A command that sends one call. */
    abstract static class Call implements Runnable {
        @Option(
                names = {"-p", "--pid"},
                description = "Process id of the controller, if several run here.")
        @Nullable
        Long pid;

        @Option(
                names = {"-i", "--app-id"},
                description = "Id of the controller, if several run here.")
        @Nullable
        String id;

        @Option(names = "--timeout", description = "Longest time to wait for the answer (default: ${DEFAULT-VALUE}).")
        String timeout = "10m";

        @Override
        public void run() {
            Duration limit = DurationOption.read("--timeout", timeout);
            AgentFolder controller = AgentFolder.of(Optional.ofNullable(pid), Optional.ofNullable(id), sendsPassword());
            print(AgentSocket.call(controller, call(), limit));
        }

        abstract MemberCall call();

        boolean sendsPassword() {
            return false;
        }

        void print(JsonNode answer) {
            System.out.println("success");
            if (answer.has("note")) {
                System.out.println(answer.path("note").asText());
            }
        }
    }

    @Command(
            name = "init",
            description = "Begin a network at a controller without data, and create its first administrator.")
    static final class Init extends Call {
        @Parameters(index = "0", paramLabel = "USER", description = "User name, 4 to 100 characters.")
        String user = "";

        @Parameters(index = "1", paramLabel = "PASSWORD", description = "Password, 5 to 100 characters.")
        String password = "";

        @Parameters(index = "2", paramLabel = "NAME", description = "Name of the administrator's identity.")
        String name = "";

        @Override
        MemberCall call() {
            return new MemberCall.Initialize(user, password, name);
        }

        @Override
        boolean sendsPassword() {
            return true;
        }
    }

    @Command(
            name = "add",
            description = "Add a controller to the network. At a controller without data: add it to the network of the"
                    + " controller at ADDRESS.")
    static final class Add extends Call {
        @Parameters(
                paramLabel = "ADDRESS",
                description = "Control address of the other controller, e.g. tls:ctrl2.example.net:1280.")
        String address = "";

        @Option(
                names = "--voter",
                arity = "0..1",
                fallbackValue = "true",
                description = "Whether its vote counts for a majority (default: true).")
        boolean voter = true;

        @Override
        MemberCall call() {
            return new MemberCall.Add(address, voter);
        }
    }

    @Command(name = "remove", description = "Remove a controller from the network.")
    static final class Remove extends Call {
        @Parameters(paramLabel = "ID", description = "Id of the controller to remove.")
        String member = "";

        @Override
        MemberCall call() {
            return new MemberCall.Remove(member);
        }
    }

    @Command(name = "list", description = "List the controllers of the network.")
    static final class ListMembers extends Call {
        @Override
        MemberCall call() {
            return new MemberCall.ListMembers();
        }

        @Override
        void print(JsonNode answer) {
            MemberTable.print(answer, System.out);
        }
    }

    @Command(name = "transfer-leadership", description = "Make another controller the leader.")
    static final class Transfer extends Call {
        @Parameters(
                arity = "0..1",
                paramLabel = "ID",
                description = "Id of the next leader (default: the one that follows best).")
        @Nullable
        String member;

        @Override
        MemberCall call() {
            return new MemberCall.TransferLeadership(member);
        }
    }
}
