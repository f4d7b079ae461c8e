package io.zitipekko.actors.tunneler.allow;

import io.zitipekko.actors.tunneler.allow.AllowList.Kind;
import io.zitipekko.bodies.destination.Destination;
import io.zitipekko.bodies.destination.HostTarget;
import io.zitipekko.bodies.destination.PortRange;
import io.zitipekko.transport.address.AddressRange;
import io.zitipekko.transport.address.AddressText;
import io.zitipekko.transport.address.IpLiteral;
import io.zitipekko.transport.address.TransportAddress;
import java.net.InetAddress;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * Keeps a name that a client has chosen under a wildcard away from the addresses that only this machine can reach. Whoever writes the
 * zone's records would otherwise decide which of its own servers are exposed.
 */
record LocalTargets(AllowList limits, HostTarget target, TransportAddress server) {
    /** Loopback, the unspecified addresses, which lead there too, link-local ones, and the metadata addresses outside of those. */
    private static final List<AddressRange> LOCAL = Stream.of(
                    "127.0.0.0/8",
                    "::1",
                    "0.0.0.0/8",
                    "::",
                    "169.254.0.0/16",
                    "fe80::/10",
                    "100.100.100.200",
                    "168.63.129.16",
                    "192.0.0.192",
                    "fd00:ec2::254",
                    "fd20:ce::254")
            .map(AddressRange::parse)
            .toList();

    /** False if the service has this very name, or if the client has chosen an address. */
    boolean isUnderWildcard() {
        return target.address().isEmpty()
                && !IpLiteral.matches(AllowedTargets.withoutZone(server.host()))
                && patterns().noneMatch(server.host()::equalsIgnoreCase);
    }

    boolean allows(InetAddress found) {
        AddressRange address = AllowedTargets.range(found);
        return LOCAL.stream().noneMatch(local -> local.contains(address))
                || isOfService(address.address())
                || limits.allows(Kind.LOCAL_TARGET, server.host(), found, server.port());
    }

    /** Whether the service says itself that it leads there, as a wildcard under {@code localhost} does (RFC 6761). */
    private boolean isOfService(InetAddress address) {
        String text = AddressText.of(address);
        String name = "." + server.host().toLowerCase(Locale.ROOT);
        boolean named = target.allows(text)
                || (address.isLoopbackAddress()
                        && patterns()
                                .anyMatch(pattern -> pattern.startsWith("*.")
                                        && pattern.endsWith(".localhost")
                                        && name.endsWith(pattern.substring(1))));
        return named
                && !target.excepted()
                        .contains(Destination.of(new TransportAddress(server.type(), text, server.port())));
    }

    private Stream<String> patterns() {
        return target.allowedAddresses().stream()
                .map(pattern -> pattern.text().strip().toLowerCase(Locale.ROOT));
    }

    String refusal() {
        return AllowedTargets.needed(
                Kind.LOCAL_TARGET,
                "the name leads to the host's own loopback or to a link-local address, which",
                server.host(),
                new PortRange(server.port(), server.port()));
    }
}
