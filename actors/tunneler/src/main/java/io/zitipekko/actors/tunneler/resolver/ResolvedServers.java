package io.zitipekko.actors.tunneler.resolver;

import io.zitipekko.actors.tunneler.dns.HostNames;
import io.zitipekko.actors.tunneler.dns.NameServers;
import io.zitipekko.actors.tunneler.dns.Upstream;
import io.zitipekko.transport.address.HostPort;
import io.zitipekko.transport.address.IpLiteral;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The servers that systemd-resolved would ask without us. It sends us all names below a service's name too, and its
 * {@code resolv.conf} lacks the servers of a VPN.
 *
 * @param fallback those that it asks if no link has a server. Ours counts as one
 * @param search the search domains, of the machine and of all other links
 */
record ResolvedServers(List<Link> links, List<Upstream> fallback, List<String> search) implements NameServers {
    private static final Pattern SECTION = Pattern.compile("Global|Link (\\d+) \\((.*)\\)");
    private static final List<String> LISTS = List.of("Fallback DNS Servers", "DNS Servers", "DNS Domain", "Protocols");

    /** @param domains without the tilde; the root is empty */
    record Link(List<Upstream> servers, List<String> domains, boolean defaultRoute) {
        /** The length of its longest domain that has the name; negative if it is not asked at all. */
        int match(String name) {
            return domains.stream()
                    .filter(domain -> domain.isEmpty() || name.equals(domain) || name.endsWith("." + domain))
                    .mapToInt(domain -> domain.length() + 1)
                    .max()
                    .orElse(defaultRoute ? 0 : -1);
        }
    }

    /** Reads the output of {@code resolvectl status}. */
    static ResolvedServers parse(String status) {
        List<Link> links = new ArrayList<>();
        List<Upstream> fallback = new ArrayList<>();
        List<String> search = new ArrayList<>();
        for (String block : status.split("\n\\s*\n")) {
            Matcher section = SECTION.matcher(block.strip().lines().findFirst().orElse(""));
            if (section.matches() && !ResolvedLink.INTERFACE.equals(section.group(2))) {
                Map<String, List<String>> fields = fields(block);
                List<Upstream> servers = servers(fields.getOrDefault("DNS Servers", List.of()), section.group(1));
                List<String> domains = fields.getOrDefault("DNS Domain", List.of()).stream()
                        .map(domain -> domain.replaceAll("^~|\\.$", "").toLowerCase(Locale.ROOT))
                        .toList();
                fields.getOrDefault("DNS Domain", List.of()).stream()
                        .flatMap(domain -> HostNames.normalized(domain).stream())
                        .forEach(search::add);
                boolean defaultRoute =
                        !fields.getOrDefault("Protocols", List.of()).contains("-DefaultRoute");
                if (!servers.isEmpty()) {
                    links.add(new Link(servers, domains, defaultRoute));
                }
                fallback.addAll(servers(fields.getOrDefault("Fallback DNS Servers", List.of()), null));
            }
        }
        return new ResolvedServers(links, fallback, search);
    }

    /** A long list goes on in lines without a label. Some versions print no colon. */
    private static Map<String, List<String>> fields(String block) {
        Map<String, List<String>> fields = new HashMap<>();
        List<String> values = new ArrayList<>();
        for (String line : block.lines().map(String::strip).toList()) {
            String label = LISTS.stream().filter(line::startsWith).findFirst().orElse("");
            if (!label.isEmpty() || line.matches("(Current|Default|resolv\\.conf|DNSSEC|Link|Global)\\b.*")) {
                values = new ArrayList<>();
                fields.put(label, values);
            }
            values.addAll(List.of(
                    line.substring(label.length()).replaceFirst("^:? +", "").split(" +")));
        }
        return fields;
    }

    /** Each is {@code ADDRESS[:PORT][%INTERFACE][#NAME]}. */
    private static List<Upstream> servers(List<String> texts, @Nullable String link) {
        return texts.stream()
                .flatMap(text -> HostPort.tryParse(text.replaceFirst("[%#].*", ""), 53).stream())
                .flatMap(server -> IpLiteral.parse(server.host()).stream()
                        .flatMap(address -> scoped(address, link))
                        .map(address -> new Upstream(new InetSocketAddress(address, server.port()), false)))
                .toList();
    }

    private static Stream<InetAddress> scoped(InetAddress address, @Nullable String link) {
        try {
            return Stream.of(
                    link != null && address instanceof Inet6Address && address.isLinkLocalAddress()
                            ? Inet6Address.getByAddress(null, address.getAddress(), Integer.parseInt(link))
                            : address);
        } catch (UnknownHostException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    /** Whether we must take all names, because our server has turned the fallback off. */
    boolean needsFallback() {
        return !fallback.isEmpty() && links.stream().noneMatch(link -> link.match("") >= 0);
    }

    @Override
    public List<Upstream> all() {
        return Stream.concat(links.stream().flatMap(link -> link.servers().stream()), fallback.stream())
                .distinct()
                .toList();
    }

    @Override
    public List<Upstream> of(String name) {
        int best = links.stream().mapToInt(link -> link.match(name)).max().orElse(-1);
        return best < 0
                ? fallback
                : links.stream()
                        .filter(link -> link.match(name) == best)
                        .flatMap(link -> link.servers().stream())
                        .distinct()
                        .toList();
    }
}
