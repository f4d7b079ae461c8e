package io.zitipekko.command.tunnel;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import io.zitipekko.command.JsonOutput;
import io.zitipekko.node.agent.AgentProcess;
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
        description = "Show the identities, services and last refusals of the tunnelers on this machine.")
final class TunnelStatusCommand implements Callable<Integer> {
    private static final int ROWS = 20;
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    @Option(
            names = {"-p", "--pid"},
            description = "Show only the tunneler with this process id.")
    @Nullable
    Long pid;

    @Option(names = "--all", description = "Show all rows, instead of " + ROWS + " of each table.")
    boolean all;

    @Option(
            names = {"-j", "--output-json"},
            description = "Print everything as JSON: an array with one object for each tunneler.")
    boolean json;

    @Override
    public Integer call() throws IOException {
        ObjectMapper mapper = new ObjectMapper();
        ArrayNode found = mapper.createArrayNode();
        for (AgentProcess process : AgentProcess.tunnelers(Optional.ofNullable(pid), TIMEOUT)) {
            mapper.readerForUpdating(found.addObject().put("pid", process.pid()))
                    .readValue(process.tunnelStatus());
        }
        if (json) {
            System.out.println(JsonOutput.text(found));
            return 0;
        }
        String gap = "";
        for (JsonNode status : found) {
            System.out.println(gap + "tunneler, process " + status.path("pid").asLong());
            new StatusText(status, all ? Integer.MAX_VALUE : ROWS, System.out).print();
            gap = System.lineSeparator();
        }
        return 0;
    }
}
