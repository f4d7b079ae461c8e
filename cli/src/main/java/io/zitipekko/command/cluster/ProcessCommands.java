package io.zitipekko.command.cluster;

import io.zitipekko.command.AgentTarget;
import io.zitipekko.command.Subcommands;
import io.zitipekko.command.Table;
import io.zitipekko.command.TableOutput;
import io.zitipekko.node.agent.AgentProcess;
import io.zitipekko.node.agent.RouterRequest;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.terminal.TerminalText;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code agent list|stack|stats|router}. They work with OpenZiti's nodes, too. */
final class ProcessCommands {
    private ProcessCommands() {}

    private static void print(String answer) {
        Invocation.out().println(TerminalText.lines(answer.stripTrailing()));
    }

    @Command(name = "list", description = "List the controllers, routers and tunnelers that run on this machine.")
    static final class ListNodes implements Runnable {
        @Mixin
        TableOutput output = new TableOutput();

        @Override
        public void run() {
            Table table = new Table("PID", "EXECUTABLE", "TYPE", "ID", "VERSION", "SOCKET");
            AgentProcess.Running running = AgentProcess.all(Duration.ofSeconds(5));
            for (AgentProcess node : running.nodes()) {
                table.add(
                        Long.toString(node.pid()),
                        node.program(),
                        node.info().type(),
                        node.info().id(),
                        node.info().version(),
                        node.socket().toString());
            }
            output.print(table);
            running.silent()
                    .forEach((pid, reason) ->
                            Invocation.err().println("process " + pid + " did not say which node it is: " + reason));
        }
    }

    @Command(name = "stack", description = "Print the stack of each thread of a node.")
    static final class Stack implements Runnable {
        @Mixin
        AgentTarget target = new AgentTarget();

        @Override
        public void run() {
            print(target.node().stack());
        }
    }

    @Command(name = "stats", description = "Print a node's threads, processors and memory.")
    static final class Stats implements Runnable {
        @Mixin
        AgentTarget target = new AgentTarget();

        @Override
        public void run() {
            print(target.node().stats());
        }
    }

    @Command(name = "router", aliases = "r", description = "Inspect a router, or take it out of service.")
    @Subcommands({DumpRoutes.class, DumpLinks.class, Quiesce.class, Dequiesce.class, Decommission.class})
    static final class Router {}

    abstract static class ToRouter implements Runnable {
        @Mixin
        AgentTarget target = new AgentTarget();

        private final RouterRequest request;

        ToRouter(RouterRequest request) {
            this.request = request;
        }

        @Override
        public void run() {
            String answer = target.router().ask(request);
            print(answer.isBlank() ? "success" : answer);
        }
    }

    @Command(name = "dump-routes", description = "Print the forwarding table of each circuit.")
    static final class DumpRoutes extends ToRouter {
        DumpRoutes() {
            super(RouterRequest.DUMP_ROUTES);
        }
    }

    @Command(name = "dump-links", description = "Print the links to other routers.")
    static final class DumpLinks extends ToRouter {
        DumpLinks() {
            super(RouterRequest.DUMP_LINKS);
        }
    }

    @Command(
            name = "quiesce",
            description = "Give the router's terminators new circuits only if no others are available.")
    static final class Quiesce extends ToRouter {
        Quiesce() {
            super(RouterRequest.QUIESCE);
        }
    }

    @Command(name = "dequiesce", description = "Let a quiesced router take new circuits again.")
    static final class Dequiesce extends ToRouter {
        Dequiesce() {
            super(RouterRequest.DEQUIESCE);
        }
    }

    @Command(
            name = "decommission",
            description = "Delete the router from the network, and stop it. This cannot be undone.")
    static final class Decommission extends ToRouter {
        Decommission() {
            super(RouterRequest.DECOMMISSION);
        }
    }
}
