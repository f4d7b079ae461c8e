package io.zitipekko.command.run;

import org.slf4j.Logger;
import picocli.CommandLine.Option;

/** Options of OpenZiti's {@code run} commands, so that its systemd units and containers can start this program unchanged. */
final class AcceptedOptions {
    /** The log is set up before options are read, so {@code Main} looks for this one. */
    @Option(
            names = {"-v", "--verbose"},
            hidden = true)
    boolean verbose;

    /** Has no effect: the log is always text. */
    @Option(names = "--log-formatter", hidden = true)
    String formatter = "";

    /** Whether {@code ziti agent} may talk to this process. Has no effect, since it always may. */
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

    /** Logs the options that ask for another access to this process than it gives. */
    void warn(Logger log) {
        if (!agent || !agentAddress.isEmpty()) {
            log.warn("--cliagent and --cli-agent-addr have no effect: 'ziti agent' always reaches this process by its"
                    + " process id, but only for the same user and root");
        }
    }
}
