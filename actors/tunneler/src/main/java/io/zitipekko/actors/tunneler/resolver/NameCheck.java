package io.zitipekko.actors.tunneler.resolver;

import io.zitipekko.actors.tunneler.dns.HostNames;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds out what keeps programs from getting our answers. Blocks. */
final class NameCheck {
    private NameCheck() {}

    /** Changes whenever another program changes how names are looked up. */
    static String configuration(Machine machine) {
        return new ResolvConf(machine.text("etc/resolv.conf")).restored().text()
                + sources(machine)
                + machine.modified("etc/hosts")
                + machine.modified("run/systemd/resolve/io.systemd.Resolve");
    }

    /** The words of the line {@code hosts:} in {@code nsswitch.conf}; empty without one. */
    static List<String> sources(Machine machine) {
        return machine.text("etc/nsswitch.conf")
                .lines()
                .map(line -> line.replaceFirst("#.*", "").strip())
                .filter(line -> line.startsWith("hosts:"))
                .flatMap(line ->
                        Stream.of(line.substring("hosts:".length()).strip().split("\\s+")))
                .toList();
    }

    static boolean bypassesDns(Machine machine) {
        List<String> sources = sources(machine);
        return !sources.isEmpty() && sources.stream().noneMatch(NameCheck::isDns);
    }

    private static boolean isDns(String source) {
        return source.equals("dns") || source.equals("resolve");
    }

    /** The names in {@code /etc/hosts}. */
    static Stream<String> listed(Machine machine) {
        return machine.text("etc/hosts")
                .lines()
                .flatMap(line -> Stream.of(line.replaceFirst("#.*", "").strip().split("\\s+"))
                        .skip(1))
                .flatMap(name -> HostNames.normalized(name).stream());
    }

    static Optional<String> obstacleTo(Machine machine, String name) {
        if (listed(machine).anyMatch(name::equals)) {
            return Optional.of("/etc/hosts hides the service at " + name + ": remove the name there");
        }
        List<String> beforeDns =
                sources(machine).stream().takeWhile(source -> !isDns(source)).toList();
        if (name.endsWith(".local") && String.join(" ", beforeDns).matches(".*mdns\\S* \\[NOTFOUND=return].*")) {
            return Optional.of("mDNS takes names such as " + name + ": use another domain, or remove"
                    + " [NOTFOUND=return] after mdns in /etc/nsswitch.conf");
        }
        return Optional.empty();
    }
}
