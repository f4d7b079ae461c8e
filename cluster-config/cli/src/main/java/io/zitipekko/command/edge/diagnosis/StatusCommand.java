package io.zitipekko.command.edge.diagnosis;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.command.JsonOutput;
import io.zitipekko.command.edge.login.SavedLogin;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code status}: what is unhealthy, on one screen. */
@Command(
        name = "status",
        description = "Show what is unhealthy: controllers, routers, services without a host, expiring certificates.",
        footer = {"", "Exits with 0 if the network is healthy, otherwise with 1."})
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
        JsonNode health = SavedLogin.load().client().get("diagnosis/status?limit=" + limit);
        if (json.isRequested()) {
            json.printData(health);
        } else {
            List.of("controllers", "routers", "services", "certificates")
                    .forEach(kind -> print(kind, health.path(kind)));
        }
        return health.path("healthy").asBoolean() ? 0 : 1;
    }

    private static void print(String kind, JsonNode section) {
        int total = section.path("total").asInt();
        int unhealthy = section.path("unhealthy").asInt();
        int unlisted = unhealthy - section.path("problems").size();
        System.out.printf(
                Locale.ROOT,
                "%-8s %-13s %d of %d healthy%s%n",
                unhealthy == 0 ? "ok" : "PROBLEM",
                kind,
                total - unhealthy,
                total,
                unlisted == 0 ? "" : " (raise --limit to see " + unlisted + " more)");
        for (JsonNode problem : section.path("problems")) {
            System.out.println(
                    "           " + Terminal.text(problem.path("name")) + " " + Terminal.text(problem.path("text")));
        }
    }
}
