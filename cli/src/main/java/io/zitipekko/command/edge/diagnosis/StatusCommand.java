package io.zitipekko.command.edge.diagnosis;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.command.CommandFailure;
import io.zitipekko.command.Invocation;
import io.zitipekko.command.JsonOutput;
import io.zitipekko.command.edge.login.SavedLogin;
import io.zitipekko.command.local.LocalTunneler;
import io.zitipekko.command.local.ShellProxy;
import io.zitipekko.command.local.StatusText;
import io.zitipekko.command.local.UpIdentity;
import io.zitipekko.management.ManagementClient;
import io.zitipekko.transport.text.ProgramName;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code status}: what is unhealthy, on one screen. */
@Command(
        name = "status",
        description = "Show what is unhealthy: this machine's tunneler and, for an administrator, the network.",
        footer = {"", "Exits with 1 if it finds a problem."})
public final class StatusCommand implements Callable<Integer> {

    @Option(
            names = "--limit",
            paramLabel = "N",
            description = "Problems to list for each kind, up to 500 (default: ${DEFAULT-VALUE}).")
    int limit = 4;

    @Mixin
    JsonOutput json = new JsonOutput();

    @Override
    public Integer call() {
        Optional<JsonNode> tunneler =
                LocalTunneler.ask(LocalTunneler.Request.STATUS).map(new ShellProxy(System.getenv())::applyTo);
        boolean administrator = SavedLogin.isChosen() || !UpIdentity.exists();
        if (!administrator && tunneler.isEmpty()) {
            throw new CommandFailure(UpIdentity.notRunning());
        }
        // First, because it also has something to say when no controller is reachable.
        if (!json.isRequested() && tunneler.isPresent()) {
            new StatusText(tunneler.get(), StatusText.ROWS, Invocation.out()).print();
            Invocation.out().print(administrator ? System.lineSeparator() : "");
        }
        ObjectNode health = administrator
                ? ManagementClient.object(SavedLogin.load().client().get("diagnosis/status?limit=" + limit))
                : JsonNodeFactory.instance.objectNode().put("healthy", true);
        boolean healthy = health.path("healthy").asBoolean()
                && tunneler.map(StatusText::isHealthy).orElse(true);
        if (json.isRequested()) {
            tunneler.ifPresent(status -> health.set("tunneler", status));
            json.printData(health.put("healthy", healthy));
        } else if (administrator) {
            List.of("controllers", "routers", "services", "certificates")
                    .forEach(kind -> print(kind, health.path(kind)));
            Stream.of("webhooks", "providers")
                    .filter(kind -> health.path(kind).path("total").asInt() > 0)
                    .forEach(kind -> print(kind, health.path(kind)));
            printDirectPaths(health.path("noDirectPaths"));
            printGaps(health.path("security"));
            Invocation.out()
                    .println(
                            "Unchecked: clients, web apps without a recent request, and servers that no recent dial through"
                                    + " this controller has tried. '"
                                    + ProgramName.typed() + " explain IDENTITY SERVICE' tries one.");
        }
        return healthy ? 0 : 1;
    }

    private static void print(String kind, JsonNode section) {
        int total = section.path("total").asInt();
        int unhealthy = section.path("unhealthy").asInt();
        int unlisted = unhealthy - section.path("problems").size();
        Invocation.out()
                .printf(
                        Locale.ROOT,
                        "%-8s %-13s %d of %d healthy%s%n",
                        unhealthy == 0 ? "ok" : "PROBLEM",
                        kind,
                        total - unhealthy,
                        total,
                        unlisted == 0 ? "" : " (raise --limit to see " + unlisted + " more)");
        section.path("problems").forEach(StatusCommand::printItem);
    }

    private static void printDirectPaths(JsonNode refusal) {
        // Controllers before 0.5.0 do not tell.
        if (refusal.isTextual()) {
            boolean on = refusal.asText().isEmpty();
            Invocation.out()
                    .printf("%-8s %-13s %s%n", on ? "ok" : "off", "direct paths", on ? "on" : Terminal.text(refusal));
        }
    }

    private static void printGaps(JsonNode security) {
        if (security.isMissingNode()) {
            // A controller of 0.2.0 does not tell.
            return;
        }
        JsonNode open = security.path("open");
        Invocation.out()
                .printf(
                        Locale.ROOT,
                        "%-8s %-13s %s, %d open%n",
                        open.isEmpty() ? "ok" : "open",
                        "security",
                        security.path("strict").asBoolean() ? "strict" : "not strict",
                        open.size());
        open.forEach(StatusCommand::printItem);
    }

    private static void printItem(JsonNode item) {
        Invocation.out()
                .println("           " + Terminal.text(item.path("name")) + " " + Terminal.text(item.path("text")));
        if (item.hasNonNull("cost")) {
            Invocation.out().println("             Closing it costs: " + Terminal.text(item.path("cost")));
        }
    }
}
