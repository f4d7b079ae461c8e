package io.zitipekko.command.fabric;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.command.CommandFailure;
import io.zitipekko.command.JsonOutput;
import io.zitipekko.command.Table;
import io.zitipekko.command.edge.login.SavedLogin;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code fabric list}: the current links, circuits, routers, services and terminators. The command and its collections have OpenZiti's names. */
@Command(name = "list", aliases = "ls", description = "List links, circuits, routers, services or terminators.")
public final class ListCommand implements Runnable {
    private static final String TYPES = "links, circuits, routers, services or terminators";

    @Parameters(index = "0", paramLabel = "TYPE", description = TYPES + ".")
    String type = "";

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "FILTER",
            description = "Filter, e.g. 'true skip 500' (default: the first 500).")
    String filter = "";

    @Mixin
    JsonOutput json = new JsonOutput();

    @Override
    public void run() {
        if (!List.of("links", "circuits", "routers", "services", "terminators").contains(type)) {
            throw new CommandFailure("'" + type + "' (expected: " + TYPES + "; use 'edge list' for other types)");
        }
        JsonNode answer = SavedLogin.load().client().listFabric(type, filter);
        if (json.isRequested()) {
            System.out.println(answer.toPrettyString());
            return;
        }
        table(type, answer.path("data")).print(System.out);
        System.out.printf(
                Locale.ROOT,
                "%d of %d%n",
                answer.path("data").size(),
                answer.at("/meta/pagination/totalCount").asLong());
    }

    static Table table(String type, JsonNode data) {
        return switch (type) {
            case "links" -> links(data);
            case "circuits" -> circuits(data);
            case "services" ->
                columns(data, new Table("ID", "NAME", "STRATEGY"), "/id", "/name", "/terminatorStrategy");
            case "terminators" ->
                columns(
                        data,
                        new Table("ID", "SERVICE", "ROUTER", "BINDING", "ADDRESS", "INSTANCE", "COST", "PRECEDENCE"),
                        "/id",
                        "/service/name",
                        "/router/name",
                        "/binding",
                        "/address",
                        "/instanceId",
                        "/cost",
                        "/precedence");
            default -> routers(data);
        };
    }

    private static Table columns(JsonNode entities, Table table, String... fields) {
        for (JsonNode entity : entities) {
            table.add(
                    Stream.of(fields).map(field -> entity.at(field).asText("")).toArray(String[]::new));
        }
        return table;
    }

    private static Table links(JsonNode links) {
        Table table = new Table("ID", "FROM", "TO", "STATE", "LATENCY", "COST");
        for (JsonNode link : links) {
            long nanos = Math.max(
                    link.path("sourceLatency").asLong(),
                    link.path("destLatency").asLong());
            table.add(
                    link.path("id").asText(),
                    link.at("/sourceRouter/name").asText(),
                    link.at("/destRouter/name").asText(),
                    link.path("down").asBoolean() ? "down" : link.path("state").asText(),
                    String.format(Locale.ROOT, "%.1f ms", nanos / (double) TimeUnit.MILLISECONDS.toNanos(1)),
                    link.path("cost").asText());
        }
        return table;
    }

    private static Table circuits(JsonNode circuits) {
        Table table = new Table("ID", "SERVICE", "SINCE", "ROUTERS");
        for (JsonNode circuit : circuits) {
            List<String> path = new ArrayList<>();
            circuit.at("/path/nodes")
                    .forEach(router -> path.add(router.path("name").asText()));
            table.add(
                    circuit.path("id").asText(),
                    circuit.at("/service/name").asText(),
                    circuit.path("createdAt").asText(),
                    String.join(" -> ", path));
        }
        return table;
    }

    private static Table routers(JsonNode routers) {
        Table table = new Table("ID", "NAME", "STATE", "VERSION");
        for (JsonNode router : routers) {
            boolean disabled = router.path("disabled").asBoolean();
            table.add(
                    router.path("id").asText(),
                    router.path("name").asText(),
                    disabled ? "disabled" : router.path("connected").asBoolean() ? "online" : "offline",
                    router.at("/versionInfo/version").asText("-"));
        }
        return table;
    }
}
