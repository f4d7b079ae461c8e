package io.zitipekko.command;

import io.zitipekko.node.agent.AgentProcess;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options by which {@code agent} commands choose a process on this machine. */
public final class AgentTarget {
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
            names = {"-t", "--app-type"},
            description = "controller or router, if both run on this machine.")
    @Nullable
    String type;

    @Option(
            names = {"-n", "--process-name"},
            description = "Name of the node's executable, as 'agent list' shows it.")
    @Nullable
    String program;

    @Option(
            names = {"-a", "--app-alias"},
            description = "Alias of an OpenZiti node.")
    @Nullable
    String alias;

    @Option(
            names = "--timeout",
            paramLabel = "DURATION",
            description = "How long to wait for the response (default: ${DEFAULT-VALUE}).")
    String timeout = "5s";

    public AgentProcess node() {
        return AgentProcess.find(filter(), DurationOption.read("--timeout", timeout));
    }

    public AgentProcess router() {
        return AgentProcess.findRouter(filter(), DurationOption.read("--timeout", timeout));
    }

    private AgentProcess.Filter filter() {
        return new AgentProcess.Filter(
                Optional.ofNullable(pid),
                Optional.ofNullable(id),
                Optional.ofNullable(type),
                Optional.ofNullable(program),
                Optional.ofNullable(alias));
    }
}
