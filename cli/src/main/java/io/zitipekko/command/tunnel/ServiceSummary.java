package io.zitipekko.command.tunnel;

import io.zitipekko.actors.tunneler.Engine;
import io.zitipekko.actors.tunneler.status.TunnelStatus;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.terminal.Launcher;
import io.zitipekko.terminal.NetworkText;
import io.zitipekko.terminal.TerminalText;
import io.zitipekko.transport.refusal.NetworkName;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The few lines that tell a user, after the start, what a tunneler can reach and what it hosts. */
final class ServiceSummary {
    private static final int MAX_SERVICES = 10;
    /** The terminators follow the table of services by a moment. */
    private static final Duration AFTER_HOSTING = Duration.ofMillis(200);

    private ServiceSummary() {}

    /** Prints all identities now, and each other one when it has logged in. */
    static void print(Engine engine) {
        // Until the networks have their names, each service would seem to have no address.
        boolean waits = engine.dials().table().owners().isProvisional();
        List<TunnelStatus.Identity> first = engine.status().identities().stream()
                .filter(identity -> !waits || !identity.problem().isEmpty())
                .toList();
        PrintStream out = Invocation.out();
        out.println(of(first));
        Set<String> told = ConcurrentHashMap.newKeySet();
        first.stream().filter(identity -> identity.problem().isEmpty()).forEach(identity -> told.add(identity.key()));
        engine.dials()
                .subscribe(table -> table.identities().stream()
                        .filter(_ -> !table.owners().isProvisional())
                        .filter(identity -> identity.catalog().problem().isEmpty() && told.add(identity.key()))
                        .forEach(late -> engine.timers()
                                .once(
                                        AFTER_HOSTING,
                                        () -> out.println(of(engine.status().identities().stream()
                                                .filter(identity ->
                                                        identity.key().equals(late.key()))
                                                .toList())))));
    }

    static String of(List<TunnelStatus.Identity> identities) {
        List<String> lines = new ArrayList<>();
        for (TunnelStatus.Identity identity : identities) {
            if (!identity.problem().isEmpty()) {
                lines.add(identity.key() + identity.inNetwork() + " is not connected: "
                        + NetworkText.of(identity.problem()));
                continue;
            }
            List<String> services = Stream.concat(
                            identity.dialed().stream().map(ServiceSummary::dialed),
                            identity.hosted().stream().map(ServiceSummary::hosted))
                    .toList();
            lines.add("Connected as " + NetworkName.ofIdentity(identity.displayName()) + identity.inNetwork() + "."
                    + (services.isEmpty() ? " It has no services yet; new ones work without a restart." : ""));
            services.stream().limit(MAX_SERVICES).forEach(lines::add);
            identity.shared().stream().limit(MAX_SERVICES).forEach(detour -> lines.add("  " + NetworkText.of(detour)));
            if (services.size() > MAX_SERVICES) {
                lines.add("  and " + (services.size() - MAX_SERVICES) + " more: see '" + Launcher.typed()
                        + " tunnel status --all'");
            }
        }
        return lines.stream().map(TerminalText::line).collect(Collectors.joining(System.lineSeparator()));
    }

    private static String dialed(TunnelStatus.Dialed service) {
        return "  " + NetworkName.of(service.service())
                + (service.addresses().isEmpty()
                        ? service.problem().isEmpty() ? " is reached only by a local port" : " has no address"
                        : service.service()
                                        .startsWith(
                                                "https://" + service.addresses().getFirst())
                                ? " is open to programs too"
                                : " is at " + service.addresses().getFirst() + ", " + ports(service.ports()))
                + (service.problem().isEmpty() ? "" : ": " + NetworkText.of(service.problem()));
    }

    private static String ports(List<String> ranges) {
        String first = ranges.getFirst() + (ranges.size() > 1 ? " and others" : "");
        return (first.matches("[0-9]+") ? "port " : "ports ") + first;
    }

    private static String hosted(TunnelStatus.Hosted service) {
        return "  " + NetworkName.of(service.service())
                + (service.server().isEmpty()
                        ? " is not hosted: " + NetworkText.of(service.problem())
                        : " is hosted here, by the server at " + NetworkText.of(service.server()));
    }
}
