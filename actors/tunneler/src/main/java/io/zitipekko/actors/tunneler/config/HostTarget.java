package io.zitipekko.actors.tunneler.config;

import io.zitipekko.transport.address.AddressPattern;
import io.zitipekko.transport.address.HostPort;
import io.zitipekko.transport.address.TransportAddress;
import io.zitipekko.transport.control.RouteErrorCode;
import io.zitipekko.transport.control.RouteException;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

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
        List<AddressTranslation> translations) {
    /** A wildcard looks only at a name's end. An HTTP proxy might read {@code 10.0.0.1#.example.com} as an address. */
    private static final Pattern NAME = Pattern.compile("[\\p{L}\\p{M}\\p{N}_.-]{1,254}");

    public HostTarget {
        allowedProtocols = List.copyOf(allowedProtocols);
        allowedAddresses = List.copyOf(allowedAddresses);
        allowedPorts = List.copyOf(allowedPorts);
        translations = List.copyOf(translations);
    }

    /** The server for this client. @throws RouteException when the client may not choose it */
    public TransportAddress server(AppData client) {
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

    private String chosenProtocol(AppData client) {
        String wanted = client.get(AppData.PROTOCOL);
        if (!allowedProtocols.contains(wanted)) {
            throw new RouteException(
                    RouteErrorCode.GENERIC,
                    "protocol '" + wanted + "' is not in allowed protocols " + allowedProtocols);
        }
        return wanted;
    }

    private String chosenAddress(AppData client) {
        String wanted =
                client.find(AppData.HOST).filter(name -> !name.isEmpty()).orElseGet(() -> client.get(AppData.IP));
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

    private int chosenPort(AppData client) {
        String text = client.get(AppData.PORT);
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
