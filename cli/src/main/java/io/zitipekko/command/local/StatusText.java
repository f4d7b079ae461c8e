package io.zitipekko.command.local;

import io.zitipekko.actors.tunneler.intercept.InterceptionStatus;
import io.zitipekko.actors.tunneler.status.TunnelStatus;
import io.zitipekko.command.Table;
import io.zitipekko.terminal.ByteText;
import io.zitipekko.terminal.Launcher;
import io.zitipekko.terminal.NetworkText;
import io.zitipekko.terminal.TerminalText;
import io.zitipekko.transport.refusal.NetworkName;
import io.zitipekko.tunneler.diagnosis.NetworkHints;
import io.zitipekko.tunneler.protocol.TunnelerStatus;
import java.io.PrintStream;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A tunneler's status, for a terminal.
 *
 * @param limit rows of each table; the largest int also lifts the limit on values in a cell
 */
public record StatusText(TunnelerStatus status, int limit, PrintStream out) {
    /** The usual limit. */
    public static final int ROWS = 20;

    private static final String OK = "ok";
    private static final String UNCHECKED = "unchecked";

    private static final int MAX_VALUES = 3;

    /** The number of identities that their networks serve. */
    public static long connected(TunnelerStatus status) {
        return status.engine().identities().stream()
                .filter(identity -> problem(identity).isEmpty())
                .count();
    }

    /** Why the network does not serve each identity, by its file. The text is empty for one that is connected. */
    public static Map<String, String> problemsOfIdentities(TunnelerStatus status) {
        return status.engine().identities().stream()
                .collect(Collectors.toMap(
                        identity -> TerminalText.line(identity.key()),
                        identity -> identity.network().isEmpty()
                                        || problem(identity).isEmpty()
                                ? problem(identity)
                                : "network " + identity.network() + ": " + problem(identity),
                        String::concat,
                        TreeMap::new));
    }

    /** Whether the tunneler knows of no problem. */
    public static boolean isHealthy(TunnelerStatus status) {
        return status.engine().problems().isEmpty()
                && status.eachLogin().noneMatch(TunnelerStatus.Login::refused)
                && status.engine().identities().stream()
                        .allMatch(identity -> problem(identity).isEmpty()
                                && identity.dialed().stream()
                                        .allMatch(service -> problem(service).isEmpty())
                                && identity.hosted().stream()
                                        .allMatch(service -> problem(service).isEmpty()));
    }

    public void print() {
        print(Launcher.typed());
    }

    /** @param program the first word of the commands that it advises */
    void print(String program) {
        out.println("tunneler, process " + status.pid());
        printTables();
        out.println();
        status.eachLogin().forEach(login -> line("login", login.text()));
        printCounters();
        status.interception().ifPresent(this::printInterception);
        printProblems(program);
        printRefusals();
    }

    private void printTables() {
        table(
                List.of("IDENTITY", "FILE", "STATE"),
                identities().map(identity -> List.of(shown(identity), identity.key(), state(identity))));
        table(
                List.of("SERVICE", "IDENTITY", "ADDRESSES", "PORTS", "STATE"),
                identities()
                        .flatMap(identity -> identity.dialed().stream()
                                .map(service -> List.of(
                                        NetworkName.of(service.service()),
                                        shown(identity),
                                        some(service.addresses().stream().map(this::withIp)),
                                        ports(service),
                                        state(problem(service), service.confirmed())))));
        table(ForwardCommand.HEAD, each(status.forwards()).map(ForwardCommand::row));
        table(
                List.of("HOSTED", "IDENTITY", "SERVER", "STATE"),
                identities()
                        .flatMap(identity -> identity.hosted().stream()
                                .map(service -> List.of(
                                        NetworkName.of(service.service()),
                                        shown(identity),
                                        service.server(),
                                        state(problem(service), service.confirmed())))));
        table(
                List.of("PATH OF", "PEER", "OPEN", "DIRECT", "ROUTED", "NOW"),
                status.paths().stream()
                        .sorted(Comparator.comparing(path -> path.open() == 0))
                        .map(path -> List.of(
                                NetworkName.of(path.service()) + (path.hosted() ? " (hosted)" : ""),
                                NetworkName.ofIdentity(path.peer()),
                                Integer.toString(path.open()),
                                ByteText.of(path.directBytes()),
                                ByteText.of(path.routedBytes()),
                                path.text())));
    }

    private void printProblems(String program) {
        status.engine().problems().stream().limit(limit).forEach(problem -> line("PROBLEM", problem));
        identities()
                .flatMap(identity ->
                        NetworkHints.of(
                                problem(identity), status.dialed().flatMap(service -> service.addresses().stream()))
                                .stream())
                .findFirst()
                .ifPresent(hint -> line("hint", hint));
        List<String> shared = identities()
                .flatMap(identity -> identity.shared().stream())
                .distinct()
                .toList();
        shared.stream().limit(limit).forEach(detour -> line("shared", NetworkText.of(detour)));
        if (!shared.isEmpty()) {
            line("shared", "'" + program + " networks' lists these names, and moves them");
        }
        each(status.warnings()).forEach(warning -> line("WARNING", warning));
        each(status.shell()).distinct().limit(MAX_VALUES).forEach(detour -> line("WARNING", detour));
        if (status.dialed().anyMatch(service -> problem(service).isEmpty() && !service.confirmed())) {
            line(UNCHECKED, "no recent dial confirms these services: '" + program + " explain SERVICE' tries one");
        }
    }

    private void printRefusals() {
        table(
                List.of("REFUSED AT", "TIMES", "SERVICE", "CLIENT", "REASON"),
                status.engine().refusals().orElse(List.of()).stream()
                        .sorted(Comparator.comparing(TunnelStatus.Refusal::time).reversed())
                        .map(refusal -> List.of(
                                seconds(refusal.time()),
                                Long.toString(refusal.count()),
                                NetworkName.of(refusal.service()),
                                NetworkName.ofIdentity(refusal.client()),
                                refusal.reason())));
    }

    private void printCounters() {
        TunnelStatus.Counters counters = status.engine().counters();
        line(
                "connections",
                counters.open() + " open, " + counters.dialed() + " dialed, " + counters.hosted() + " hosted, "
                        + counters.refused() + " refused (" + counters.overLimit() + " by a limit)");
        printResuming(status.engine().resuming());
        long droppedByKernel = status.interception()
                .map(running -> running.counters().droppedDatagrams())
                .orElse(0L);
        line("datagrams", (counters.droppedDatagrams() + droppedByKernel) + " dropped");
        String verified = some(identities()
                .flatMap(identity -> identity.verified().stream())
                .map(NetworkName::of)
                .distinct());
        if (!verified.isEmpty()) {
            line("verified", "required for " + verified);
        }
        status.limits().ifPresent(limits -> line("limits", limits));
        status.portUsers().ifPresent(users -> line("local ports", "serve " + users));
        status.proxy().ifPresent(proxy -> line("proxy", proxy.address() + ", PAC file " + proxy.pacUrl()));
    }

    private void printInterception(InterceptionStatus interception) {
        InterceptionStatus.Counters dns = interception.counters();
        line(
                "name server",
                some(interception.nameServers().stream()) + "; queries refused by a limit: " + dns.refusedQueries());
        line(
                "names",
                dns.names() + " in " + some(interception.pools().stream()) + "; refused by a limit: "
                        + dns.refusedNames());
        InterceptionStatus.Resolver resolver = interception.resolver();
        line(
                "resolver",
                switch (resolver.check()) {
                            case "PASSED" -> "the system asks our name server";
                            case "FAILED" -> "the system does NOT ask our name server";
                            default -> "not checked yet";
                        }
                        + (resolver.method().isEmpty() ? "" : " (" + resolver.method() + ")"));
        interception.notices().stream().limit(limit).forEach(notice -> line("direct", notice));
    }

    private void printResuming(TunnelStatus.Resuming resuming) {
        resuming.reconnecting().stream()
                .limit(limit)
                .forEach(waiting -> line(
                        "reconnecting",
                        NetworkName.of(waiting.service()) + ": " + waiting.connections()
                                + (waiting.hosted() ? " hosted" : " dialed") + ", since " + seconds(waiting.since())));
        printReasons("resumed", resuming.resumed());
        printReasons("lost", resuming.lost());
    }

    private void printReasons(String outcome, Map<String, Long> counts) {
        if (!counts.isEmpty()) {
            line(
                    outcome,
                    counts.entrySet().stream()
                            .map(reason -> reason.getValue() + " " + reason.getKey())
                            .collect(Collectors.joining(", ")));
        }
    }

    private Stream<TunnelStatus.Identity> identities() {
        return status.engine().identities().stream();
    }

    /** Rows with a problem come first, so that the limit hides none of a few. Any cell may have the network's text. */
    private void table(List<String> head, Stream<List<String>> rows) {
        List<List<String>> all = rows.sorted(Comparator.comparing(
                        row -> List.of(OK, UNCHECKED, ForwardCommand.OPEN).contains(row.getLast())))
                .toList();
        if (all.isEmpty()) {
            return;
        }
        Table table = new Table(head.toArray(String[]::new));
        all.stream()
                .limit(limit)
                .forEach(row -> table.add(row.stream().map(NetworkText::of).toArray(String[]::new)));
        out.println();
        table.print(out);
        if (all.size() > limit) {
            out.println("and " + (all.size() - limit) + " more (--all shows them)");
        }
    }

    private String withIp(String address) {
        List<String> ips = status.interception()
                .map(running -> running.addresses().get(address))
                .orElse(List.of());
        return address + (ips.isEmpty() ? "" : " (" + some(ips.stream()) + ")");
    }

    private String ports(TunnelStatus.Dialed service) {
        String protocols = String.join("+", service.protocols());
        return some(Stream.concat(
                service.ports().stream().map(port -> protocols + ":" + port), service.listening().stream()));
    }

    private String some(Stream<String> values) {
        List<String> all = values.toList();
        return limit == Integer.MAX_VALUE || all.size() <= MAX_VALUES
                ? String.join(", ", all)
                : String.join(", ", all.subList(0, MAX_VALUES)) + " and " + (all.size() - MAX_VALUES) + " more";
    }

    private void line(String label, String text) {
        out.println(label + " ".repeat(13 - label.length()) + TerminalText.line(text));
    }

    /** The line of a refused login has the reason and the way out. */
    private String state(TunnelStatus.Identity identity) {
        return status.eachLogin()
                .filter(login -> login.refused() && login.file().equals(identity.key()))
                .map(login -> login.expired() ? "its login has expired" : "it cannot log in")
                .findAny()
                .orElseGet(() -> state(problem(identity), true));
    }

    private static String state(String problem, boolean confirmed) {
        return !problem.isEmpty() ? problem : confirmed ? OK : UNCHECKED;
    }

    /** An identity that is not logged in has no name. */
    private static String shown(TunnelStatus.Identity identity) {
        String name = identity.displayName();
        return identity.network().isEmpty()
                ? NetworkName.ofIdentity(name)
                : name.isEmpty()
                        ? "network " + identity.network()
                        : NetworkName.ofIdentity(name) + " in " + identity.network();
    }

    private static String problem(TunnelStatus.Identity identity) {
        return NetworkText.of(identity.problem());
    }

    private static String problem(TunnelStatus.Dialed service) {
        return NetworkText.of(service.problem());
    }

    private static String problem(TunnelStatus.Hosted service) {
        return NetworkText.of(service.problem() + " " + service.failedCheck());
    }

    private static String seconds(Instant time) {
        return time.truncatedTo(ChronoUnit.SECONDS).toString();
    }

    private static <T> Stream<T> each(Optional<List<T>> list) {
        return list.stream().flatMap(List::stream);
    }
}
