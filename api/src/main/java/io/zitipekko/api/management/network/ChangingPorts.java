package io.zitipekko.api.management.network;

import io.zitipekko.actors.controller.history.use.NetworkDestinations.Used;
import io.zitipekko.bodies.destination.Destination;
import io.zitipekko.bodies.destination.PortRange;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The ports of one machine that will be others next time, as far as its recorded use shows that.
 *
 * @param protocols those whose first port was used
 * @param first the use of these first ports
 * @param later the use of the ports that the server has probably named there
 * @param scattered many rarely used high ports that no known protocol explains; or none
 */
record ChangingPorts(String host, List<Protocol> protocols, List<Used> first, List<Used> later, List<Used> scattered) {
    private static final PortRange HIGH = new PortRange(1024, 65_535);
    private static final PortRange OF_WINDOWS = new PortRange(49_152, 65_535);
    private static final List<String> TCP = List.of("tcp");
    private static final List<String> BOTH = List.of("tcp", "udp");

    private static final int MIN_SCATTERED = 4;
    private static final int RARELY = 2;

    /** A protocol whose server tells its clients at a fixed port where to go on. */
    enum Protocol {
        FTP("FTP", Set.of(21, 990, 2121), TCP, HIGH, HIGH),
        /** For mountd, statd and lockd. */
        SUN_RPC("NFSv3 or other RPC", Set.of(111), BOTH, HIGH, new PortRange(512, 1023)),
        WINDOWS_RPC("Windows RPC", Set.of(135), TCP, OF_WINDOWS, new PortRange(1025, 5000)),
        SQL_BROWSER("SQL Server's named instances", Set.of(1434), BOTH, OF_WINDOWS, OF_WINDOWS);

        final String words;
        final Set<Integer> firstPorts;
        final List<String> transports;
        final PortRange usual;
        /** The range of older servers, which counts only if it was used. */
        final PortRange former;

        Protocol(String words, Set<Integer> firstPorts, List<String> transports, PortRange usual, PortRange former) {
            this.words = words;
            this.firstPorts = firstPorts;
            this.transports = transports;
            this.usual = usual;
            this.former = former;
        }

        private boolean beginsAt(Destination destination) {
            return transports.contains(destination.protocol()) && firstPorts.contains(destination.port());
        }

        private boolean mayChoose(Destination destination) {
            return transports.contains(destination.protocol())
                    && (usual.contains(destination.port()) || former.contains(destination.port()));
        }
    }

    /** One for each machine, in the order of their first entries. */
    static Map<String, ChangingPorts> of(List<Used> all) {
        Map<String, ChangingPorts> machines = new LinkedHashMap<>();
        all.stream()
                .collect(Collectors.groupingBy(
                        used -> used.destination().host(), LinkedHashMap::new, Collectors.toList()))
                .forEach((host, used) -> machines.put(host, of(host, used)));
        return machines;
    }

    private static ChangingPorts of(String host, List<Used> all) {
        List<Protocol> protocols = Stream.of(Protocol.values())
                .filter(protocol -> all.stream().map(Used::destination).anyMatch(protocol::beginsAt))
                .toList();
        List<Used> first = all.stream()
                .filter(used -> protocols.stream().anyMatch(protocol -> protocol.beginsAt(used.destination())))
                .toList();
        Set<String> users =
                first.stream().flatMap(used -> used.users().keySet().stream()).collect(Collectors.toSet());
        // Whoever has never asked the server must have known the port, so that one is fixed.
        Map<Boolean, List<Used>> unknown = all.stream()
                .filter(used -> KnownPorts.name(used.destination()).isEmpty() && !first.contains(used))
                .collect(Collectors.partitioningBy(
                        used -> users.containsAll(used.users().keySet())
                                && protocols.stream().anyMatch(protocol -> protocol.mayChoose(used.destination()))));
        List<Used> rare = unknown.getOrDefault(false, List.of()).stream()
                .filter(used -> HIGH.contains(used.destination().port()) && used.count() <= RARELY)
                .toList();
        return new ChangingPorts(
                host,
                protocols,
                first,
                unknown.getOrDefault(true, List.of()),
                rare.size() < MIN_SCATTERED ? List.of() : rare);
    }

    /** Where the server may go on, with its default settings. */
    List<PortRange> ranges() {
        return protocols.stream()
                .flatMap(protocol -> Stream.concat(
                        Stream.of(protocol.usual),
                        Stream.of(protocol.former)
                                .filter(range -> later.stream()
                                        .anyMatch(used -> range.contains(
                                                used.destination().port())))))
                .toList();
    }

    List<String> transports() {
        return protocols.stream().allMatch(protocol -> protocol.transports.equals(TCP)) ? TCP : BOTH;
    }

    /** Such as {@code FTP and Windows RPC}. */
    String words() {
        return protocols.stream().map(protocol -> protocol.words).collect(Collectors.joining(" and "));
    }

    /** From the lowest to the highest of at least one. */
    static PortRange span(Collection<Used> some) {
        var ports = some.stream().mapToInt(used -> used.destination().port()).summaryStatistics();
        return new PortRange(ports.getMin(), ports.getMax());
    }
}
