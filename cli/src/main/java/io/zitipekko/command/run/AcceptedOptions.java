package io.zitipekko.command.run;

import io.zitipekko.node.agent.AgentAccess;
import java.util.function.Consumer;
import picocli.CommandLine.Option;

/** Options of OpenZiti's {@code run} commands, so that its systemd units and containers can start this program unchanged. */
final class AcceptedOptions {
    /** The log is set up before options are read, so {@code Main} looks for this one. */
    @Option(
            names = {"-v", "--verbose"},
            hidden = true)
    boolean verbose;

    /** Whether {@code ziti agent} may talk to this process. */
    @Option(
            names = {"-a", "--cliagent"},
            arity = "0..1",
            fallbackValue = "true",
            hidden = true)
    boolean agent = true;

    /** Has no effect. */
    @Option(names = "--cli-agent-addr", hidden = true)
    String agentAddress = "";

    /** Has no effect. */
    @Option(names = "--cli-agent-alias", hidden = true)
    String agentAlias = "";

    /** Puts the options into effect, and warns of those that have none. */
    void apply(Consumer<String> warn) {
        AgentAccess.allow(agent);
        if (!agentAddress.isEmpty()) {
            warn.accept("--cli-agent-addr has no effect: 'ziti agent' finds this process by its pid, and only for"
                    + " the same user or root");
        }
        if (!agentAlias.isEmpty()) {
            warn.accept("--cli-agent-alias has no effect: select this process with 'ziti agent --pid'");
        }
    }
}
