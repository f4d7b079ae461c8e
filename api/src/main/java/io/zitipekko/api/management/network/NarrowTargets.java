package io.zitipekko.api.management.network;

import io.zitipekko.actors.controller.history.use.NetworkDestinations.Used;
import io.zitipekko.bodies.destination.Addresses;
import io.zitipekko.bodies.destination.Destination;
import io.zitipekko.bodies.destination.PortRange;
import io.zitipekko.bodies.destination.Target;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Divides the use of a wide service into the targets of narrow ones. None reaches anything that the wide one does not.
 *
 * @param excepted what is cut out of the wide one
 * @param fixed the single ports that other services lead to. A server cannot choose these, so no range needs them
 */
record NarrowTargets(Target wide, List<Target> excepted, List<Target> fixed) {
    /** Of one {@link Target}. */
    private static final int MAX_RANGES = 100;

    /**
     * @param used what it stands for; the first one gives the name
     * @param changing present if the target has a range for these ports
     */
    record Narrow(Target target, List<Used> used, Optional<String> purpose, Optional<ChangingPorts> changing) {
        long connections() {
            return used.stream().mapToLong(Used::count).sum();
        }
    }

    /** The busiest first. */
    List<Narrow> of(List<Used> all) {
        Map<String, List<Used>> byHost = new LinkedHashMap<>();
        all.forEach(used -> byHost.computeIfAbsent(used.destination().host(), _ -> new ArrayList<>())
                .add(used));
        return ChangingPorts.of(all).values().stream()
                .flatMap(machine -> of(machine, byHost.getOrDefault(machine.host(), List.of())))
                .sorted(Comparator.comparingLong(Narrow::connections).reversed())
                .toList();
    }

    private Stream<Narrow> of(ChangingPorts machine, List<Used> all) {
        List<String> transports =
                machine.transports().stream().filter(wide.protocols()::contains).toList();
        BitSet open = open(machine.host(), transports);
        BitSet range = ports(machine.ranges());
        range.and(open);
        if (range.cardinality() <= 1) {
            return singles(all);
        }
        // With several protocols, each keeps its own first port, and they share the range.
        boolean alone = machine.protocols().size() == 1;
        Set<Used> inRange = new HashSet<>();
        Stream.concat(machine.later().stream(), alone ? machine.first().stream() : Stream.empty())
                .filter(used -> open.get(used.destination().port()))
                .forEach(inRange::add);
        List<Used> rest = all.stream().filter(used -> !inRange.contains(used)).toList();
        rest.forEach(used -> range.clear(used.destination().port()));
        range.andNot(ports(at(machine.host(), transports, fixed)));
        inRange.forEach(used -> range.set(used.destination().port()));
        List<Used> used = Stream.concat(machine.first().stream(), machine.later().stream())
                .toList();
        Optional<String> purpose = alone ? KnownPorts.name(used.getFirst().destination()) : Optional.of("data-ports");
        return Stream.concat(
                targets(transports, machine.host(), range)
                        .map(target -> new Narrow(target, used, purpose, Optional.of(machine))),
                singles(rest));
    }

    private Stream<Narrow> singles(List<Used> all) {
        Map<Target, List<Used>> targets = new LinkedHashMap<>();
        all.forEach(used -> targets.computeIfAbsent(single(used.destination()), _ -> new ArrayList<>(1))
                .add(used));
        return targets.entrySet().stream()
                .map(each -> new Narrow(
                        each.getKey(),
                        each.getValue(),
                        KnownPorts.name(each.getValue().getFirst().destination()),
                        Optional.empty()));
    }

    private Target single(Destination destination) {
        int port = destination.port();
        boolean both = KnownPorts.needsTcpAndUdp(port)
                && open(destination.host(), wide.protocols()).get(port);
        return new Target(
                both ? wide.protocols() : List.of(destination.protocol()),
                destination.host(),
                List.of(new PortRange(port, port)));
    }

    /** The machine's ports that the wide service reaches by all of these protocols. */
    private BitSet open(String host, List<String> transports) {
        BitSet open = ports(transports.isEmpty() ? List.of() : wide.ports());
        open.andNot(ports(at(host, transports, excepted)));
        return open;
    }

    private static List<PortRange> at(String host, List<String> transports, List<Target> targets) {
        Addresses machine = Addresses.of(host);
        return targets.stream()
                .filter(target -> target.protocols().stream().anyMatch(transports::contains)
                        && target.addresses().covers(machine))
                .flatMap(target -> target.ports().stream())
                .toList();
    }

    private static BitSet ports(List<PortRange> ranges) {
        BitSet ports = new BitSet();
        ranges.forEach(range -> ports.set(range.low(), range.high() + 1));
        return ports;
    }

    private static Stream<Target> targets(List<String> transports, String host, BitSet ports) {
        List<List<PortRange>> lists = new ArrayList<>();
        for (int low = ports.nextSetBit(0); low >= 0; low = ports.nextSetBit(ports.nextClearBit(low))) {
            if (lists.isEmpty() || lists.getLast().size() == MAX_RANGES) {
                lists.add(new ArrayList<>());
            }
            lists.getLast().add(new PortRange(low, ports.nextClearBit(low) - 1));
        }
        return lists.stream().map(ranges -> new Target(transports, host, ranges));
    }
}
