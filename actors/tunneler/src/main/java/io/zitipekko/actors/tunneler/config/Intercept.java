package io.zitipekko.actors.tunneler.config;

import static io.zitipekko.bodies.json.SharedMapper.JSON;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.actors.tunneler.dns.HostNames;
import io.zitipekko.actors.tunneler.overlay.Protocol;
import io.zitipekko.bodies.destination.PortRange;
import io.zitipekko.transport.address.AddressRange;
import io.zitipekko.transport.address.IpLiteral;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The addresses at which programs reach a service. Names are {@linkplain HostNames#normalized normalized}.
 *
 * @param domains those of the wildcards: {@code example.com} for {@code *.example.com}
 * @param sources only these clients are intercepted; empty for all
 * @param sourceIp template of the address from which the server sees the client; empty for any
 */
public record Intercept(
        List<Protocol> protocols,
        List<String> names,
        List<String> domains,
        List<AddressRange> networks,
        List<PortRange> ports,
        List<AddressRange> sources,
        String sourceIp) {
    static final String INTERCEPT = "intercept.v1";
    private static final String CLIENT = "ziti-tunneler-client.v1";

    /** The config types that it reads, the preferred one first. */
    public static final List<String> TYPES = List.of(INTERCEPT, CLIENT);

    /** Each pair of an address and a port range is an entry of the index, and of a packet filter. */
    private static final int MAX_PAIRS = 100_000;

    private static final Pattern NUMERIC = Pattern.compile("[0-9.]+");

    public Intercept {
        protocols = distinct(protocols, "protocols");
        ports = distinct(ports, "portRanges");
        names = names.stream().distinct().toList();
        domains = domains.stream().distinct().toList();
        networks = networks.stream().distinct().toList();
        sources = List.copyOf(sources);
        long addresses = (long) names.size() + domains.size() + networks.size();
        if (addresses == 0 || addresses * ports.size() > MAX_PAIRS) {
            throw new IllegalArgumentException(addresses + " addresses with " + ports.size()
                    + " port ranges (expected: 1 to " + MAX_PAIRS + " pairs of them)");
        }
    }

    private static <T> List<T> distinct(List<T> values, String field) {
        if (values.isEmpty()) {
            throw new IllegalArgumentException(field + " is missing");
        }
        return values.stream().distinct().toList();
    }

    /**
     * Empty if the service has no config for intercepting.
     *
     * @param configs JSON texts by the name of their type
     * @throws IllegalArgumentException when the config cannot be used
     */
    public static Optional<Intercept> read(Map<String, String> configs) {
        for (String type : TYPES) {
            String text = configs.get(type);
            if (text != null) {
                JsonNode json = json(type, text);
                try {
                    return Optional.of(type.equals(INTERCEPT) ? intercept(json) : client(json));
                } catch (IllegalArgumentException e) {
                    throw new IllegalArgumentException(type + ": " + e.getMessage(), e);
                }
            }
        }
        return Optional.empty();
    }

    static JsonNode json(String type, String text) {
        try {
            return JSON.readTree(text);
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException(type + ": " + e.getOriginalMessage(), e);
        }
    }

    private static Intercept intercept(JsonNode json) {
        return of(
                texts(json.path("protocols")).map(Protocol::of).toList(),
                texts(json.path("addresses")).toList(),
                HostConfigs.each(json.path("portRanges"))
                        .map(range -> range(range.path("low"), range.path("high")))
                        .toList(),
                texts(json.path("allowedSourceAddresses"))
                        .map(AddressRange::parse)
                        .toList(),
                json.path("sourceIp").asText("").strip());
    }

    private static Intercept client(JsonNode json) {
        return of(
                List.of(Protocol.values()),
                List.of(json.path("hostname").asText("").strip()),
                List.of(range(json.path("port"), json.path("port"))),
                List.of(),
                "");
    }

    private static Intercept of(
            List<Protocol> protocols,
            List<String> addresses,
            List<PortRange> ports,
            List<AddressRange> sources,
            String sourceIp) {
        List<String> names = new ArrayList<>();
        List<String> domains = new ArrayList<>();
        List<AddressRange> networks = new ArrayList<>();
        for (String address : addresses) {
            if (address.contains("/")
                    || address.contains(":")
                    || NUMERIC.matcher(address).matches()) {
                networks.add(AddressRange.parse(address));
            } else if (address.startsWith("*.")) {
                domains.add(name(address.substring(2), address));
            } else {
                names.add(name(address, address));
            }
        }
        return new Intercept(protocols, names, domains, networks, ports, sources, sourceIp);
    }

    private static Stream<String> texts(JsonNode list) {
        return HostConfigs.each(list).map(text -> text.asText().strip());
    }

    private static String name(String text, String address) {
        return HostNames.normalized(text)
                .orElseThrow(() -> new IllegalArgumentException("address '" + address
                        + "' (expected: a host name, a wildcard such as *.example.com, an IP address or a network)"));
    }

    /** A host name in the form in which this record has its names. */
    public static String normalized(String name) {
        return (name.endsWith(".") ? name.substring(0, name.length() - 1) : name).toLowerCase(Locale.ROOT);
    }

    private static PortRange range(JsonNode low, JsonNode high) {
        if (low.asLong(-1) < 0 || low.asLong() > high.asLong(-1) || high.asLong() > 65_535) {
            throw new IllegalArgumentException("ports '" + low.asText() + "' to '" + high.asText()
                    + "' (expected: 0 to 65535, the lower one first)");
        }
        return new PortRange(low.asInt(), high.asInt());
    }

    /** The same at other addresses. Empty if there are none, or too many. */
    public Optional<Intercept> at(
            List<String> otherNames, List<String> otherDomains, List<AddressRange> otherNetworks) {
        long addresses = (long) otherNames.size() + otherDomains.size() + otherNetworks.size();
        return addresses == 0 || addresses * ports.size() > MAX_PAIRS
                ? Optional.empty()
                : Optional.of(
                        new Intercept(protocols, otherNames, otherDomains, otherNetworks, ports, sources, sourceIp));
    }

    /** Whether a client with this address is intercepted. */
    public boolean allows(InetAddress source) {
        return sources.isEmpty() || sources.stream().anyMatch(network -> network.contains(source));
    }

    /** Whether this IP address or {@linkplain #normalized normalized} name is among its addresses. */
    public boolean has(String host) {
        return IpLiteral.parse(host)
                .map(ip -> networks.stream().anyMatch(network -> network.contains(ip)))
                .orElseGet(() -> names.contains(host)
                        || domains.stream().anyMatch(domain -> host.equals(domain) || host.endsWith("." + domain)));
    }

    /** The names, wildcards and networks, as a config has them. */
    public List<String> addresses() {
        List<String> all = new ArrayList<>(names);
        domains.forEach(domain -> all.add("*." + domain));
        networks.forEach(network -> all.add(network.toString()));
        return all;
    }

    /** The {@code allowedSourceAddresses} of a service as JSON, for another way to it. If they cannot be read, neither can the result. */
    public static String sourcesOf(Map<String, String> configs) {
        try {
            JsonNode sources =
                    JSON.readTree(configs.getOrDefault(INTERCEPT, "{}")).path("allowedSourceAddresses");
            return sources.isMissingNode() ? "[]" : sources.toString();
        } catch (JsonProcessingException unreadable) {
            return "";
        }
    }
}
