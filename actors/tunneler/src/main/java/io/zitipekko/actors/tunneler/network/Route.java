package io.zitipekko.actors.tunneler.network;

import io.zitipekko.actors.tunneler.overlay.Protocol;
import io.zitipekko.bodies.destination.PortRange;
import io.zitipekko.transport.address.AddressRange;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Ports of an IP address or a subnet that a network's service takes.
 *
 * @param sources only these clients; empty for all
 */
public record Route(AddressRange network, Protocol protocol, PortRange ports, List<AddressRange> sources) {
    private static final Pattern STORED = Pattern.compile("route (TCP|UDP) (\\d{1,5}) (\\d{1,5}) (\\S.*)");

    /** As a file has it. */
    String stored() {
        return Stream.concat(Stream.of("route", protocol.name(), ports.low(), ports.high(), network), sources.stream())
                .map(String::valueOf)
                .collect(Collectors.joining(" "));
    }

    /** Empty for any other text, such as a stored {@link Name}. */
    static Optional<Route> ofStored(String stored) {
        Matcher parts = STORED.matcher(stored);
        if (!parts.matches()) {
            return Optional.empty();
        }
        int low = Integer.parseInt(parts.group(2));
        int high = Integer.parseInt(parts.group(3));
        List<AddressRange> ranges = Stream.of(parts.group(4).split(" "))
                .flatMap(text -> AddressRange.tryParse(text).stream())
                .toList();
        return ranges.isEmpty() || low > high || high > 65_535
                ? Optional.empty()
                : Optional.of(new Route(
                        ranges.getFirst(),
                        Protocol.valueOf(parts.group(1)),
                        new PortRange(low, high),
                        ranges.subList(1, ranges.size())));
    }
}
