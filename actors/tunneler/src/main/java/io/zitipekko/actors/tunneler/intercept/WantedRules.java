package io.zitipekko.actors.tunneler.intercept;

import io.zitipekko.actors.tunneler.config.HostTerminator;
import io.zitipekko.actors.tunneler.config.Intercept;
import io.zitipekko.actors.tunneler.config.PortRange;
import io.zitipekko.actors.tunneler.dial.DialTable;
import io.zitipekko.actors.tunneler.overlay.Protocol;
import io.zitipekko.actors.tunneler.tproxy.Wanted;
import io.zitipekko.transport.address.AddressRange;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Translates configs into what the kernel should do. */
final class WantedRules {
    private WantedRules() {}

    /** The services' addresses and networks. Their names need no entry, because the whole pool is intercepted. */
    static List<Wanted.Entry> ofServices(DialTable table) {
        List<Wanted.Entry> entries = new ArrayList<>();
        table.services().forEach(service -> service.intercept().ifPresent(intercept -> add(intercept, entries)));
        return entries;
    }

    private static void add(Intercept intercept, List<Wanted.Entry> entries) {
        for (AddressRange network : intercept.networks()) {
            for (Protocol protocol : intercept.protocols()) {
                for (PortRange ports : intercept.ports()) {
                    entries.add(new Wanted.Entry(
                            network,
                            Wanted.Protocol.valueOf(protocol.name()),
                            ports.low(),
                            ports.high(),
                            intercept.sources()));
                }
            }
        }
    }

    static Stream<Wanted.Entry> ofNameServer(InetSocketAddress server) {
        return Stream.of(Wanted.Protocol.values())
                .map(protocol -> new Wanted.Entry(
                        AddressRange.of(server.getAddress()), protocol, server.getPort(), server.getPort(), List.of()));
    }

    /** The addresses that clients of these terminators may choose as their {@code sourceIp}, in a stable order. */
    static List<AddressRange> hostSources(List<HostTerminator> hosted) {
        return hosted.stream()
                .flatMap(terminator -> terminator.allowedSources().stream())
                .distinct()
                // The schema allows names here, but no source address matches one.
                .flatMap(allowed -> AddressRange.tryParse(allowed.text()).stream())
                .sorted(Comparator.comparing(AddressRange::toString))
                .toList();
    }
}
