package io.zitipekko.command.logging;

import io.zitipekko.command.DurationOption;
import io.zitipekko.node.agent.AgentProcess;
import io.zitipekko.node.logging.LogLevel;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code agent set-log-level LEVEL}. */
@Command(
        name = "set-log-level",
        description = "Change the log level of a running controller or router, until its process restarts.")
public final class SetLogLevelCommand implements Runnable {
    @Parameters(
            paramLabel = "LEVEL",
            description = "error, warn, info, debug or trace. OpenZiti's panic and fatal mean error.")
    String level = "";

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
            names = "--timeout",
            paramLabel = "DURATION",
            description = "How long to wait for the response (default: ${DEFAULT-VALUE}).")
    String timeout = "5s";

    @Override
    public void run() {
        LogLevel wanted = LogLevel.named(level);
        AgentProcess node = AgentProcess.find(
                new AgentProcess.Filter(Optional.ofNullable(pid), Optional.ofNullable(id), Optional.ofNullable(type)),
                DurationOption.read("--timeout", timeout));
        System.out.println(node + ": " + node.setLogLevel(wanted));
    }
}
