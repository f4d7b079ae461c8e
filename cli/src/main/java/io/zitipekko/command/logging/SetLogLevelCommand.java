package io.zitipekko.command.logging;

import io.zitipekko.command.AgentTarget;
import io.zitipekko.node.agent.AgentProcess;
import io.zitipekko.node.logging.LogLevel;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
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

    @Mixin
    AgentTarget target = new AgentTarget();

    @Override
    public void run() {
        LogLevel wanted = LogLevel.named(level);
        AgentProcess node = target.node();
        System.out.println(node + ": " + node.setLogLevel(wanted));
    }
}
