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
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Keeps a client that chooses its server from a range or a wildcard away from the addresses that only this machine can reach, unless
 * the service names them. Otherwise an exit node would expose its own servers, and so could whoever writes a zone's records.
 */
record LocalTargets(AllowList limits, HostTarget target, TransportAddress server) {
    /**
     * Loopback and link-local addresses, also in IPv6 forms, the unspecified ones, which lead to loopback too, and the clouds' metadata
     * addresses. A service names an address only by a range within each entry that has it.
     */
    private static final List<AddressRange> LOCAL = Stream.of(
                    "127.0.0.0/8",
                    "0.0.0.0/8",
                    "::/96",
                    "169.254.0.0/16",
                    "fe80::/10",
                    "64:ff9b::7f00:0/104",
                    "64:ff9b::a9fe:0/112",
                    "169.254.169.254",
                    "169.254.170.2",
                    "169.254.170.23",
                    "100.100.100.200",
                    "168.63.129.16",
                    "192.0.0.192",
                    "fd00:ec2::23",
                    "fd00:ec2::254",
                    "fd20:ce::254")
            .map(AddressRange::parse)
            .toList();

    /** A proxy takes these for loopback, or for an address in another notation, such as {@code 2130706433}. */
    private static final Pattern LIKE_LOCAL = Pattern.compile("(?i)(.*\\.)?(localhost|\\d+|0x\\p{XDigit}*)\\.?");

    /** False if the service has this very name or address. */
    boolean isChosen() {
        return target.address().isEmpty() && patterns().noneMatch(server.host()::equalsIgnoreCase);
    }

    /** Empty if the client has chosen a name. */
    Optional<InetAddress> literal() {
        return IpLiteral.parse(AllowedTargets.withoutZone(server.host()));
    }

    /** Whether a proxy may be asked for the server. Where another name leads, only the proxy knows. */
    boolean allowsProxy() {
        return !isChosen()
                || literal()
                        .or(() -> Optional.of(InetAddress.getLoopbackAddress())
                                .filter(_ -> LIKE_LOCAL.matcher(server.host()).matches()))
                        .map(this::allows)
                        .orElse(true);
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
        boolean named = target.targets().stream()
                        .flatMap(each ->
                                AddressRange.tryParse(AllowedTargets.withoutZone(
                                                each.address().strip()))
                                        .stream())
                        .anyMatch(range -> range.contains(address)
                                && LOCAL.stream().allMatch(local -> !local.contains(address) || local.contains(range)))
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
                literal().isPresent()
                        ? "the address is the host's own loopback, or a link-local or metadata address, which"
                        : "the name leads to the host's own loopback or to a link-local address, which",
                server.host(),
                new PortRange(server.port(), server.port()));
    }
}
