package io.zitipekko.bodies.destination;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.transport.address.AddressPattern;
import io.zitipekko.transport.address.AddressRange;
import io.zitipekko.transport.address.HostPort;
import io.zitipekko.transport.address.TransportAddress;
import io.zitipekko.transport.control.RouteErrorCode;
import io.zitipekko.transport.control.RouteException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The server behind a terminator. Each part of its address is fixed, or the client chooses it from an allowed set.
 *
 * @param protocol tcp or udp; empty if the client chooses
 * @param address empty if the client chooses
 * @param port -1 if the client chooses
 * @param translations replace the network of a chosen IP address, the longest prefix first
 */
public record HostTarget(
        String protocol,
        List<String> allowedProtocols,
        String address,
        List<AddressPattern> allowedAddresses,
        int port,
        List<PortRange> allowedPorts,
        List<AddressTranslation> translations,
        ExceptedTargets excepted) {
    /** A wildcard looks only at a name's end. An HTTP proxy might read {@code 10.0.0.1#.example.com} as an address. */
    private static final Pattern NAME = Pattern.compile("[\\p{L}\\p{M}\\p{N}_.-]{1,254}");

    public HostTarget {
        allowedProtocols = List.copyOf(allowedProtocols);
        allowedAddresses = List.copyOf(allowedAddresses);
        allowedPorts = List.copyOf(allowedPorts);
        translations = List.copyOf(translations);
    }

    /**
     * Reads a {@code host.v1}, a {@code ziti-tunneler-server.v1}, or a terminator of a {@code host.v2}.
     *
     * @throws IllegalArgumentException when it cannot be used
     */
    public static HostTarget read(JsonNode json, ExceptedTargets excepted) {
        boolean anyProtocol = json.path("forwardProtocol").asBoolean();
        boolean anyAddress = json.path("forwardAddress").asBoolean();
        boolean anyPort = json.path("forwardPort").asBoolean();
        // OpenZiti's routers need brackets around an IPv6 address. We take it with and without them.
        String address = HostPort.unbracketed(
                json.path("address").asText(json.path("hostname").asText("")));
        if (!anyAddress && address.isBlank()) {
            throw new IllegalArgumentException("address is missing");
        }
        String protocol = json.path("protocol").asText("");
        return new HostTarget(
                anyProtocol ? "" : protocol.isEmpty() || protocol.equals("null") ? "tcp" : protocol,
                json.path("allowedProtocols")
                        .valueStream()
                        .map(JsonNode::asText)
                        .toList(),
                anyAddress ? "" : address,
                json.path("allowedAddresses")
                        .valueStream()
                        .map(allowed -> new AddressPattern(allowed.asText()))
                        .toList(),
                anyPort ? -1 : json.path("port").asInt(),
                json.path("allowedPortRanges")
                        .valueStream()
                        .map(range -> new PortRange(
                                range.path("low").asInt(), range.path("high").asInt()))
                        .toList(),
                json.path("forwardAddressTranslations")
                        .valueStream()
                        .map(translation -> new AddressTranslation(
                                translation.path("from").asText(),
                                translation.path("to").asText(),
                                translation.path("prefixLength").asInt()))
                        .sorted(Comparator.comparingInt(translation -> -translation.prefixLength()))
                        .toList(),
                excepted);
    }

    /** Whether each client chooses the server's address or port. */
    public boolean isChosenByClients() {
        return address.isEmpty() || port < 0;
    }

    /** All that clients can reach, before the exceptions. */
    public List<Target> targets() {
        List<String> protocols = protocol.isEmpty() ? allowedProtocols : List.of(protocol);
        List<PortRange> ports = port < 0 ? allowedPorts : List.of(new PortRange(port, port));
        Stream<String> addresses = address.isEmpty()
                ? allowedAddresses.stream().flatMap(allowed -> translated(allowed.text()))
                : Stream.of(address);
        return addresses.map(each -> new Target(protocols, each, ports)).toList();
    }

    private Stream<String> translated(String allowed) {
        AddressRange range = Addresses.of(allowed).range();
        List<String> reached = new ArrayList<>();
        for (AddressTranslation translation : translations) {
            AddressRange source = translation.source();
            if (range != null && source.contains(range)) {
                reached.add(translation.apply(range).toString());
                return reached.stream();
            } else if (range != null && range.contains(source)) {
                reached.add(translation.apply(source).toString());
            }
        }
        return Stream.concat(Stream.of(allowed), reached.stream());
    }

    /**
     * The server for this client.
     *
     * @throws RouteException when the client may not choose it
     */
    public TransportAddress server(DialedAddress client) {
        TransportAddress server = chosen(client);
        if (!excepted.targets().isEmpty() && excepted.contains(Destination.of(server))) {
            throw new RouteException(RouteErrorCode.GENERIC, ExceptedTargets.refusal(Destination.of(server)));
        }
        return server;
    }

    /** What a host dials for this client, unless it is cut out. Empty if no host would dial anything. */
    public Optional<Destination> destination(DialedAddress client) {
        // For a name that is not allowed, our hosts refuse the dial, and OpenZiti's routers take the IP address.
        boolean byIp = NAME.matcher(client.name()).matches() && !allows(client.name());
        try {
            return Optional.of(Destination.of(chosen(byIp ? client.withoutName() : client)));
        } catch (RouteException refused) {
            return Optional.empty();
        }
    }

    private TransportAddress chosen(DialedAddress client) {
        if (client.looksUpNames()) {
            throw new RouteException(
                    RouteErrorCode.GENERIC, "DNS lookups over a service are not supported by this tunneler");
        }
        String usedProtocol = protocol.isEmpty() ? chosenProtocol(client) : protocol;
        String usedAddress = address.isEmpty() ? chosenAddress(client) : address;
        int usedPort = port < 0 ? chosenPort(client) : port;
        try {
            return new TransportAddress(usedProtocol, usedAddress, usedPort);
        } catch (IllegalArgumentException e) {
            throw new RouteException(RouteErrorCode.GENERIC, String.valueOf(e.getMessage()), e);
        }
    }

    private String chosenProtocol(DialedAddress client) {
        // An SDK that dials by the service's name sends no address, and has a stream.
        String wanted = client.values()
                .getOrDefault(
                        DialedAddress.PROTOCOL,
                        allowedProtocols.size() == 1
                                ? allowedProtocols.iterator().next()
                                : "tcp");
        if (!allowedProtocols.contains(wanted)) {
            throw new RouteException(
                    RouteErrorCode.GENERIC,
                    "protocol '" + wanted + "' is not in allowed protocols " + allowedProtocols);
        }
        return wanted;
    }

    private String chosenAddress(DialedAddress client) {
        String wanted = client.name().isEmpty() ? client.get(DialedAddress.IP) : client.name();
        if (!allows(wanted)) {
            throw new RouteException(RouteErrorCode.GENERIC, "address '" + wanted + "' is not in allowed addresses");
        }
        for (AddressTranslation translation : translations) {
            String translated = translation.apply(wanted);
            if (translated != null) {
                return translated;
            }
        }
        return wanted;
    }

    /** Whether {@code allowedAddresses} has this name or IP address. */
    public boolean allows(String host) {
        boolean wellFormed =
                AddressPattern.isLiteral(host) || NAME.matcher(host).matches();
        // The admin's own text needs no check, and may have a zone, as fe80::1%eth0.
        return allowedAddresses.stream()
                .anyMatch(allowed ->
                        wellFormed ? allows(allowed, host) : allowed.text().equals(host));
    }

    /** A wildcard also allows the domain itself here, and a lone star allows each name. */
    private static boolean allows(AddressPattern allowed, String host) {
        String text = allowed.text().strip().toLowerCase(Locale.ROOT);
        return allowed.precision(host).isPresent()
                || text.equals("*") && !AddressPattern.isLiteral(host)
                || text.startsWith("*.") && text.substring(2).equals(host.toLowerCase(Locale.ROOT));
    }

    private int chosenPort(DialedAddress client) {
        String text = client.get(DialedAddress.PORT);
        int wanted;
        try {
            wanted = Integer.parseInt(text);
        } catch (NumberFormatException e) {
            throw new RouteException(RouteErrorCode.GENERIC, "port '" + text + "' (expected: 0 to 65535)", e);
        }
        if (allowedPorts.stream().noneMatch(range -> range.contains(wanted))) {
            throw new RouteException(
                    RouteErrorCode.PORT_NOT_ALLOWED, "port " + wanted + " is not in allowed port ranges");
        }
        return wanted;
    }

    @Override
    public String toString() {
        String host = address.isEmpty() ? "*" : HostPort.bracketed(address);
        return (protocol.isEmpty() ? "*" : protocol) + ":" + host + ":" + (port < 0 ? "*" : Integer.toString(port));
    }
}
