package io.zitipekko.bench.agent;

import static io.zitipekko.bodies.json.SharedMapper.JSON;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.transport.text.Cause;
import io.zitipekko.transport.text.Explanation;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code bench agent ROLE}: a process of the bench. It receives commands on its standard input and ends with it. */
@Command(name = "agent", hidden = true, description = "A worker process, started by the bench.")
public final class AgentCommand implements Callable<Integer> {
    @Parameters(paramLabel = "ROLE", description = "Its name, for process listings.")
    String role = "";

    @Override
    public Integer call() throws IOException {
        Map<String, AgentTask> tasks = new LinkedHashMap<>();
        Application application = new Application();
        tasks.put(
                "connect",
                (arguments, _) ->
                        application.connect(Path.of(arguments.path("identity").asText())));
        tasks.put(
                "connect-tunneler",
                (arguments, _) -> application.connectAsTunneler(
                        Path.of(arguments.path("identity").asText())));
        tasks.putAll(new HostTasks(application).byName());
        tasks.putAll(new TrafficTasks(application).byName());
        tasks.putAll(new HoldTasks(application).byName());
        tasks.putAll(new VisitTasks(application).byName());
        tasks.putAll(new FleetTasks(application).byName());
        tasks.putAll(new CrowdTasks().byName());
        tasks.putAll(new RouterTasks().byName());
        tasks.putAll(new FloorTasks().byName());
        tasks.put("echo", new EchoTask());
        BufferedReader commands = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = commands.readLine(); line != null; line = commands.readLine()) {
            System.out.println(answer(tasks, JSON.readTree(line)));
        }
        // The bench has ended, so no process needs the remaining work.
        System.exit(0);
        return 0;
    }

    private static ObjectNode answer(Map<String, AgentTask> tasks, JsonNode command) {
        ObjectNode answer = JSON.createObjectNode();
        String name = command.path("do").asText();
        AgentTask task = tasks.get(name);
        if (task == null) {
            return answer.put("error", "unknown task '" + name + "' (expected: one of " + tasks.keySet() + ")");
        }
        try {
            task.run(command, answer);
            return answer;
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return answer.put("error", "interrupted");
        } catch (Exception e) {
            return answer.put("error", Explanation.of(Cause.of(e)));
        }
    }
}
