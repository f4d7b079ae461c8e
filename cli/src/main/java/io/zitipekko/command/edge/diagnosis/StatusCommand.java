package io.zitipekko.command.edge.diagnosis;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.bodies.BackupsBody;
import io.zitipekko.bodies.GapsBody;
import io.zitipekko.bodies.HealthBody;
import io.zitipekko.bodies.StatusBody;
import io.zitipekko.bodies.json.Bodies;
import io.zitipekko.command.JsonOutput;
import io.zitipekko.command.edge.login.SavedLogin;
import io.zitipekko.command.local.LocalTunneler;
import io.zitipekko.command.local.ShellProxy;
import io.zitipekko.command.local.StatusText;
import io.zitipekko.command.local.UpIdentity;
import io.zitipekko.command.systemd.Rollback;
import io.zitipekko.management.ManagementClient;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.transport.text.ProgramName;
import io.zitipekko.tunneler.diagnosis.Terminal;
import io.zitipekko.tunneler.protocol.TunnelerStatus;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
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

    /** For the Debian package, which takes an upgrade back if fewer identities connect after it. */
    @Option(names = "--count-connected", hidden = true)
    boolean countsConnected;

    @Mixin
    JsonOutput json = new JsonOutput();

    @Override
    public Integer call() {
        if (countsConnected) {
            Invocation.out()
                    .println(LocalTunneler.status().map(StatusText::connected).orElse(0L));
            return 0;
        }
        Rollback.warn();
        List<JsonNode> tunnelers = LocalTunneler.statusAsJson().stream()
                .<JsonNode>map(new ShellProxy(System.getenv())::applyTo)
                .toList();
        boolean administrator = SavedLogin.isChosen() || !UpIdentity.exists();
        if (!administrator && tunnelers.isEmpty()) {
            throw new CommandFailure(UpIdentity.notRunning());
        }
        // First, because it also has something to say when no controller is reachable.
        for (int i = 0; !json.isRequested() && i < tunnelers.size(); i++) {
            new StatusText(TunnelerStatus.read(tunnelers.get(i)), StatusText.ROWS, Invocation.out()).print();
            Invocation.out().print(administrator || i + 1 < tunnelers.size() ? System.lineSeparator() : "");
        }
        ObjectNode health = administrator
                ? askNetwork()
                : JsonNodeFactory.instance.objectNode().put("healthy", true);
        StatusBody network = Bodies.read(health, StatusBody.class);
        boolean healthy = network.healthy()
                && tunnelers.stream().map(TunnelerStatus::read).allMatch(StatusText::isHealthy);
        if (json.isRequested()) {
            tunnelers.stream().findFirst().ifPresent(status -> health.set("tunneler", status));
            tunnelers.stream()
                    .skip(1)
                    .forEach(status -> health.withArray("otherTunnelers").add(status));
            json.printData(health.put("healthy", healthy));
        } else if (administrator) {
            print(network);
            Invocation.out()
                    .println(
                            "Unchecked: clients, web apps without a recent request, and servers that have no health check and"
                                    + " that no recent dial through this controller has tried. '"
                                    + ProgramName.typed() + " explain IDENTITY SERVICE' tries one.");
        }
        return healthy ? 0 : 1;
    }

    private ObjectNode askNetwork() {
        ManagementClient client = SavedLogin.load().client();
        ObjectNode status = ManagementClient.object(client.get("diagnosis/status?limit=" + limit));
        OldNodes.warnings(client)
                .forEach(warning -> status.withArray("warnings")
                        .addObject()
                        .put("kind", warning.kind())
                        .put("text", warning.text()));
        return status;
    }

    private static void print(StatusBody network) {
        HealthBody health = network.health();
        network.unconfirmedRestores()
                .forEach(restore -> Invocation.out()
                        .printf(
                                "%-8s %-13s %s%n",
                                "PROBLEM",
                                "restore",
                                "all changes from " + restore.backupAt() + " to " + restore.restoredAt()
                                        + " are missing, so the network serves only administrators: run '"
                                        + ProgramName.typed() + " ops confirm-restore'"));
        print("controllers", health.controllers());
        print("routers", health.routers());
        network.restartsDue()
                .forEach(fleet -> Invocation.out()
                        .printf(
                                "%-8s %-13s %s %s%n",
                                "warning", "fleet", Terminal.text(fleet.name()), Terminal.text(fleet.text())));
        print("services", health.services());
        print("certificates", health.certificates());
        if (health.webhooks().total() > 0) {
            print("webhooks", health.webhooks());
        }
        if (health.providers().total() > 0) {
            print("providers", health.providers());
        }
        printBackups(network.backups());
        network.warnings()
                .forEach(warning -> Invocation.out()
                        .printf(
                                "%-8s %-13s %s%n",
                                "warning", Terminal.text(warning.kind()), Terminal.text(warning.text())));
        printDirectPaths(network.noDirectPaths());
        printGaps(network.security());
    }

    private static void print(String kind, HealthBody.Section section) {
        int total = section.total();
        int unhealthy = section.unhealthy();
        int unlisted = unhealthy - section.problems().size();
        Invocation.out()
                .printf(
                        Locale.ROOT,
                        "%-8s %-13s %d of %d healthy%s%n",
                        unhealthy == 0 ? "ok" : "PROBLEM",
                        kind,
                        total - unhealthy,
                        total,
                        unlisted == 0 ? "" : " (raise --limit to see " + unlisted + " more)");
        section.problems().forEach(problem -> printItem(problem.name(), problem.text()));
    }

    private static void printBackups(BackupsBody backups) {
        String text = backups.directory().isEmpty()
                ? "none are scheduled: this is a quickstart, or its config file turns them off"
                : backups.latest()
                        .map(time -> "the latest is from " + time + ", " + (backups.encrypted() ? "encrypted, " : "")
                                + "in " + backups.directory()
                                + (backups.schedule()
                                                .filter(BackupsBody.Schedule::sameDisk)
                                                .isPresent()
                                        ? ", on the same disk as the data"
                                        : ""))
                        .orElse(
                                backups.problem().isPresent()
                                        ? "none"
                                        : "none yet: the first follows a minute after the start");
        text += backups.problem().isPresent() ? " (the controller's problem is above)" : "";
        String verdict =
                backups.problem().isPresent() ? "PROBLEM" : backups.latest().isPresent() ? "ok" : "warning";
        Invocation.out().printf("%-8s %-13s %s%n", verdict, "backups", Terminal.text(text));
    }

    private static void printDirectPaths(String refusal) {
        boolean on = refusal.isEmpty();
        Invocation.out()
                .printf("%-8s %-13s %s%n", on ? "ok" : "off", "direct paths", on ? "on" : Terminal.text(refusal));
    }

    private static void printGaps(GapsBody security) {
        Invocation.out()
                .printf(
                        Locale.ROOT,
                        "%-8s %-13s %s, %d open%n",
                        security.open().isEmpty() ? "ok" : "open",
                        "security",
                        security.strict() ? "strict" : "not strict",
                        security.open().size());
        for (GapsBody.Gap gap : security.open()) {
            printItem(gap.name(), gap.text());
            if (!gap.cost().isEmpty()) {
                Invocation.out().println("             Closing it costs: " + Terminal.text(gap.cost()));
            }
        }
    }

    private static void printItem(String name, String text) {
        Invocation.out().println("           " + Terminal.text(name) + " " + Terminal.text(text));
    }
}
