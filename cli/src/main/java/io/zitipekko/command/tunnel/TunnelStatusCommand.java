package io.zitipekko.command.tunnel;

import static io.zitipekko.bodies.json.SharedMapper.JSON;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import io.zitipekko.command.JsonOutput;
import io.zitipekko.command.local.LocalTunneler;
import io.zitipekko.command.local.ShellProxy;
import io.zitipekko.command.local.StatusText;
import io.zitipekko.node.agent.AgentProcess;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.tunneler.protocol.TunnelerStatus;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code tunnel status}. */
@Command(
        name = "status",
        description = "Show the identities, services and last refusals of the tunnelers on this machine.",
        footer = {"", "Exits with 1 if a tunneler has a problem, or none runs."})
final class TunnelStatusCommand implements Callable<Integer> {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    @Option(
            names = {"-p", "--pid"},
            description = "Show only the tunneler with this process id.")
    @Nullable
    Long pid;

    @Option(names = "--all", description = "Show all rows, instead of " + StatusText.ROWS + " of each table.")
    boolean all;

    @Option(
            names = {"-j", "--output-json"},
            description = "Print everything as JSON: an array with one object for each tunneler.")
    boolean json;

    @Override
    public Integer call() throws IOException {
        ArrayNode found = JSON.createArrayNode();
        for (AgentProcess process : AgentProcess.tunnelers(Optional.ofNullable(pid), TIMEOUT)) {
            JSON.readerForUpdating(found.addObject().put("pid", process.pid())).readValue(process.tunnelStatus());
        }
        // That of another user tells less.
        if (found.isEmpty()) {
            LocalTunneler.statusAsJson().stream()
                    .findFirst()
                    .filter(status -> pid == null || pid == status.path("pid").asLong())
                    .ifPresent(found::add);
        }
        if (found.isEmpty()) {
            throw new CommandFailure("no running tunneler found" + (pid == null ? "" : " with process id " + pid)
                    + ": start one with 'up' or 'tunnel', or use sudo if another user runs it");
        }
        boolean healthy = true;
        String gap = "";
        for (JsonNode each : found) {
            TunnelerStatus status = TunnelerStatus.read(new ShellProxy(System.getenv()).applyTo(each));
            healthy &= StatusText.isHealthy(status);
            if (!json) {
                Invocation.out().print(gap);
                new StatusText(status, all ? Integer.MAX_VALUE : StatusText.ROWS, Invocation.out()).print();
                gap = System.lineSeparator();
            }
        }
        if (json) {
            Invocation.out().println(JsonOutput.text(found));
        }
        return healthy ? 0 : 1;
    }
}
