package io.zitipekko.command.local;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.actors.tunneler.socks.LocalProxy;
import io.zitipekko.actors.tunneler.status.TunnelStatus;
import io.zitipekko.bodies.json.Bodies;
import io.zitipekko.transport.address.AddressRange;
import io.zitipekko.transport.address.HostPort;
import io.zitipekko.transport.tls.TlsPorts;
import io.zitipekko.tunneler.protocol.TunnelerStatus;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The proxy variables of the shell that runs a command. Web programs obey them, and then never reach the tunneler. Their
 * values may hold passwords, so only their names are shown.
 */
public record ShellProxy(Map<String, String> environment) {
    private static final List<String> HTTP = List.of("http_proxy", "HTTP_PROXY");
    private static final List<String> HTTPS = List.of("https_proxy", "HTTPS_PROXY");
    private static final List<String> ALL = List.of("all_proxy", "ALL_PROXY");

    /** Of ssh, mail, DNS, LDAP, file shares, remote desktops and databases, whose clients ignore the variables. */
    private static final Set<Integer> NOT_WEB = Set.of(
            22, 25, 53, 389, 445, 465, 587, 636, 993, 995, 1433, 1521, 2049, 3306, 3389, 5432, 5672, 5900, 6379, 9092,
            27017);

    public record Detour(String text, String advice) {}

    public boolean isSet() {
        return set(Stream.of(HTTP, HTTPS, ALL).flatMap(List::stream)).findAny().isPresent();
    }

    private Stream<String> set(Stream<String> names) {
        return names.filter(name -> !environment.getOrDefault(name, "").isBlank());
    }

    /**
     * @param status of the tunneler
     * @param address as {@code --address} has it; empty for all of the service's
     */
    public Optional<Detour> detour(TunnelerStatus status, String service, String address) {
        Optional<TunnelStatus.Dialed> row =
                status.dialed().filter(each -> each.service().equals(service)).findFirst();
        if (address.isEmpty()) {
            return row.flatMap(dialed -> detour(status, dialed));
        }
        return row.flatMap(_ -> HostPort.tryParse(address.replaceFirst("^tcp:(?=.+:)", "")))
                .flatMap(to -> detourAt(status, to.host(), Integer.toString(to.port())));
    }

    /**
     * Takes the confirmation from each service that this shell's programs may miss, and adds the reasons as {@code shell}. It changes the
     * JSON, so that {@code -j} keeps the fields of a newer tunneler.
     */
    public JsonNode applyTo(JsonNode json) {
        if (!isSet()) {
            return json;
        }
        TunnelerStatus status = TunnelerStatus.read(json);
        for (JsonNode identity : json.path("identities")) {
            for (JsonNode row : identity.path("dialed")) {
                detour(status, Bodies.read(row, TunnelStatus.Dialed.class)).ifPresent(detour -> {
                    ((ObjectNode) row).put("confirmed", false);
                    ((ObjectNode) json).withArray("shell").add(detour.text() + ". " + detour.advice());
                });
            }
        }
        return json;
    }

    private Optional<Detour> detour(TunnelerStatus status, TunnelStatus.Dialed dialed) {
        if (!isSet() || !dialed.protocols().contains("tcp")) {
            return Optional.empty();
        }
        return dialed.addresses().stream()
                .flatMap(host -> dialed.ports().stream().flatMap(ports -> detourAt(status, host, ports).stream()))
                .findFirst();
    }

    /** @param ports one, or a range */
    private Optional<Detour> detourAt(TunnelerStatus status, String host, String ports) {
        List<String> variables = variables(ports);
        String own = status.proxy().map(LocalProxy.Listening::address).orElse("");
        boolean intercepts = status.interception().isPresent();
        if (isExempt(host)) {
            return !intercepts && variables.stream().anyMatch(name -> isAt(name, own))
                    ? Optional.of(new Detour(
                            "no_proxy keeps web programs such as curl from the tunneler's proxy for " + host,
                            "Take it out of no_proxy."))
                    : Optional.empty();
        }
        return variables.stream()
                .filter(name -> !isAt(name, own))
                .findFirst()
                .map(name -> new Detour(
                        name + " sends web programs such as curl to another proxy, which may not reach " + host,
                        intercepts
                                ? "Add " + host.replaceFirst("^\\*|^[^.]+(?=\\.ziti$)", "") + " to no_proxy."
                                : "Set it to the tunneler's proxy, " + own + "."));
    }

    /** For each scheme that the ports may serve, the variable that counts. */
    private List<String> variables(String ports) {
        int port = ports.matches("\\d{1,5}") ? Integer.parseInt(ports) : 0;
        Stream<List<String>> schemes =
                port == 80 ? Stream.of(HTTP) : TlsPorts.isHttps(port) ? Stream.of(HTTPS) : Stream.of(HTTP, HTTPS);
        return schemes.filter(_ -> !NOT_WEB.contains(port))
                .flatMap(scheme ->
                        set(Stream.concat(scheme.stream(), ALL.stream())).limit(1))
                .toList();
    }

    private boolean isAt(String variable, String address) {
        return HostPort.tryParse(address)
                .filter(own -> environment
                        .getOrDefault(variable, "")
                        .strip()
                        .matches("(?:.*[/@])?(?:localhost|" + Pattern.quote(own.host()) + "|\\["
                                + Pattern.quote(own.host()) + "]):" + own.port() + "/?"))
                .isPresent();
    }

    /** As curl reads it, which is the strictest: {@code *.ziti} means nothing to it. */
    private boolean isExempt(String host) {
        String list = set(Stream.of("no_proxy", "NO_PROXY"))
                .findFirst()
                .map(environment::get)
                .orElse("");
        String name = host.toLowerCase(Locale.ROOT);
        return list.strip().equals("*")
                || Stream.of(list.toLowerCase(Locale.ROOT).split("[,\\s]+", -1))
                        .map(entry -> entry.replaceAll("^\\.|\\.$", ""))
                        .filter(entry -> !entry.isEmpty() && !entry.startsWith("*"))
                        .anyMatch(entry -> name.equals(entry) || name.endsWith("." + entry) || contains(entry, name));
    }

    private static boolean contains(String network, String address) {
        return AddressRange.tryParse(network)
                .flatMap(outer -> AddressRange.tryParse(address)
                        .filter(inner ->
                                outer.contains(inner.address()) && outer.prefixLength() <= inner.prefixLength()))
                .isPresent();
    }
}
