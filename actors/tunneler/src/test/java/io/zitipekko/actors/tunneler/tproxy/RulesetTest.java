package io.zitipekko.actors.tunneler.tproxy;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.actors.tunneler.tproxy.Surroundings.OwnNetwork;
import io.zitipekko.actors.tunneler.tproxy.TransparentListeners.Ports;
import io.zitipekko.actors.tunneler.tproxy.Wanted.Entry;
import io.zitipekko.transport.address.AddressRange;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class RulesetTest {
    private static final Map<IpFamily, Ports> IPV4 = Map.of(IpFamily.V4, new Ports(1, 2));
    private static final String WANTED = "add rule inet ziti_pekko wanted ";

    private static Entry tcp(String network, int low, int high) {
        return new Entry(AddressRange.parse(network), Wanted.Protocol.TCP, low, high, List.of());
    }

    private static Wanted wanted(Entry... entries) {
        return new Wanted(
                List.of(entries),
                List.of(AddressRange.parse("100.64.0.0/10")),
                Set.of(new InetSocketAddress("10.0.0.1", 1280)),
                Set.of(new InetSocketAddress("127.0.0.11", 53)),
                List.of("eth1"),
                List.of(AddressRange.parse("10.7.0.0/24")),
                List.of(),
                Wanted.OwnLan.AUTO);
    }

    private static List<String> choices(Surroundings surroundings, Entry... entries) {
        return List.of(Ruleset.of(wanted(entries), surroundings, IPV4).split("; ")).stream()
                .filter(command -> command.startsWith(WANTED))
                .map(command -> command.substring(WANTED.length()).replace(Marks.set(Marks.REFUSED), "refuse"))
                .toList();
    }

    @Test
    void noRuleAsksConntrackOrTouchesTheMarkBitsOfOthers() {
        Wanted wanted = wanted(tcp("10.0.0.0/8", 1, 65_535));

        assertThat(Ruleset.of(wanted, Surroundings.NONE, IPV4) + Guard.of(wanted, IPV4.keySet()))
                .doesNotContainPattern("\\bct ")
                .doesNotContainPattern("mark (?!& 127 |set meta mark & |& 4294967168 )");
    }

    @Test
    void aNameHasOnlyItsOwnPortsAndOverlappingRangesAreMerged() {
        assertThat(choices(
                        Surroundings.NONE,
                        tcp("100.64.0.9", 80, 90),
                        tcp("100.64.0.9", 85, 99),
                        tcp("100.64.0.0/10", 443, 443),
                        tcp("fd00::1", 22, 22)))
                .containsExactly(
                        "ip daddr . th dport { 10.0.0.1 . 1280 } return",
                        "ip daddr . tcp dport { 100.64.0.9 . 80-99 } goto take",
                        "fib daddr type { local, broadcast, multicast } return",
                        "ip daddr { 100.64.0.9 } refuse return",
                        "ip daddr . tcp dport { 100.64.0.0/10 . 443 } goto take",
                        "ip daddr { 100.64.0.0/10 } refuse return");
    }

    @Test
    void aSubnetTakesTheLanThatLeadsToTheWorldButNotItsGatewayOrAnotherLink() {
        String routes = """
                default via 10.1.0.1 dev wlan0 proto dhcp src 10.1.0.9 metric 600
                10.1.0.0/24 dev wlan0 proto kernel scope link src 10.1.0.9
                10.2.0.0/24 dev docker0 proto kernel scope link src 10.2.0.1
                10.3.0.0/24 dev eth1 proto dhcp scope link
                """;
        Entry[] entries = {tcp("10.0.0.0/8", 22, 22), tcp("0.0.0.0/0", 80, 80)};

        Surroundings hotel =
                Surroundings.of(wanted(entries), MachineRoutes.onLink(routes), MachineRoutes.uplinks(routes));

        assertThat(choices(hotel, entries))
                .contains(
                        "ip daddr != { 10.1.0.1, 10.2.0.0/24 } ip daddr . tcp dport { 10.0.0.0/8 . 22 } goto take",
                        "ip daddr != { 10.1.0.0/24, 10.2.0.0/24, 10.3.0.0/24 } ip daddr . tcp dport { 0.0.0.0/0 . 80 } goto take");
    }

    @Test
    void theOwnLanGoesBeforeAnEqualOrWiderNetworkButNotBeforeANarrowerOne() {
        var lan = new Surroundings(
                List.of(new OwnNetwork(AddressRange.parse("10.1.0.0/24"), "eth0")), List.of(), List.of());

        assertThat(choices(lan, tcp("10.1.0.0/24", 22, 22), tcp("10.1.0.16/28", 22, 22)))
                .contains(
                        "ip daddr != { 10.1.0.0/24 } ip daddr . tcp dport { 10.1.0.0/24 . 22 } goto take",
                        "ip daddr . tcp dport { 10.1.0.16/28 . 22 } goto take");
    }
}
