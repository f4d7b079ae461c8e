package io.zitipekko.actors.tunneler.resolver;

import io.zitipekko.actors.tunneler.dns.HostNames;
import io.zitipekko.actors.tunneler.dns.NameServer;
import io.zitipekko.actors.tunneler.dns.WantedNames;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

/** Finds out whether programs get our answers, and what keeps them from it. Blocks. */
final class NameCheck {
    private NameCheck() {}

    /** Looks a name up through the C library, as programs do. It is a new one each time, so no cache has it. */
    static boolean systemAnswers(InetAddress expected) {
        try {
            return List.of(InetAddress.getAllByName(UUID.randomUUID() + "." + NameServer.CHECK_DOMAIN))
                    .contains(expected);
        } catch (UnknownHostException notAsked) {
            return false;
        }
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

    /** What hides all names or some, even if the system has our name server. */
    static List<String> obstacles(Machine machine, WantedNames names) {
        List<String> advice = new ArrayList<>();
        List<String> sources = sources(machine);
        int dns = Stream.of("dns", "resolve")
                .mapToInt(sources::indexOf)
                .filter(at -> at >= 0)
                .min()
                .orElse(-1);
        if (dns < 0 && !sources.isEmpty()) {
            advice.add("programs ask no name server: add 'dns' to the line 'hosts:' in /etc/nsswitch.conf");
        }
        if (dns >= 0 && String.join(" ", sources.subList(0, dns)).matches(".*mdns\\S* \\[NOTFOUND=return].*")) {
            Stream.concat(names.plain().stream(), names.domains().stream().map(domain -> "*." + domain))
                    .filter(name -> name.endsWith(".local"))
                    .sorted()
                    .findFirst()
                    .ifPresent(name -> advice.add("mDNS takes names such as " + name + ": use another domain, or remove"
                            + " [NOTFOUND=return] after mdns in /etc/nsswitch.conf"));
        }
        machine.text("etc/hosts")
                .lines()
                .flatMap(line -> Stream.of(line.replaceFirst("#.*", "").strip().split("\\s+"))
                        .skip(1))
                .flatMap(name -> HostNames.normalized(name).stream())
                .filter(names.plain()::contains)
                .findFirst()
                .ifPresent(name -> advice.add("/etc/hosts hides the service at " + name + ": remove the name there"));
        return advice;
    }
}
