package io.zitipekko.actors.tunneler.tproxy;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.transport.address.AddressRange;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class RoutingPlanTest {
    @Test
    void neitherAGatewayNorAControllerBecomesLocalAsASourceAddress() {
        Wanted wanted = new Wanted(
                List.of(),
                List.of(),
                Set.of(new InetSocketAddress("10.0.0.2", 1280)),
                Set.of(),
                List.of(),
                Stream.of("10.0.0.1", "10.0.0.2", "10.0.0.3")
                        .map(AddressRange::parse)
                        .toList(),
                List.of(),
                Wanted.OwnLan.AUTO);

        assertThat(RoutingPlan.of(IpFamily.V4, wanted, Surroundings.NONE, "default via 10.0.0.1 dev eth0\n", 100))
                .filteredOn(line -> line.contains("10.0.0.") && !line.matches(".* (src|throw) .*"))
                .singleElement()
                .asString()
                .contains("10.0.0.3");
    }

    private static List<ClientRoutes.Selector> selectors(List<String> fromMachine, Wanted.Entry... entries) {
        Wanted wanted = new Wanted(
                List.of(entries),
                List.of(),
                Set.of(new InetSocketAddress("10.0.0.2", 443), new InetSocketAddress("10.1.0.1", 53)),
                Set.of(),
                List.of(),
                List.of(),
                fromMachine.stream().map(AddressRange::parse).toList(),
                Wanted.OwnLan.AUTO);
        var lan = new Surroundings.OwnNetwork(AddressRange.parse("10.1.0.0/24"), "eth0");
        return new ClientRoutes(IpFamily.V4, wanted, new Surroundings(List.of(lan), List.of(), List.of())).selectors();
    }

    private static Wanted.Entry tcp(String network, int low, int high) {
        return new Wanted.Entry(AddressRange.parse(network), Wanted.Protocol.TCP, low, high, List.of());
    }

    @Test
    void clientsGetTheLoopbackAddressOnlyForWhatIsIntercepted() {
        assertThat(selectors(
                        List.of("172.16.0.0/12"),
                        tcp("10.0.0.0/8", 0, 65_535),
                        tcp("10.1.0.16/28", 22, 22),
                        tcp("172.16.0.1", 22, 22)))
                .containsExactly(
                        new ClientRoutes.Selector("to 10.0.0.0/8 ipproto 6 dport 1-65534", true),
                        new ClientRoutes.Selector("to 10.0.0.2 ipproto 6 dport 1-442", false),
                        new ClientRoutes.Selector("to 10.0.0.2 ipproto 6 dport 444-65534", false),
                        new ClientRoutes.Selector("to 10.1.0.16/28 ipproto 6 dport 22-22", false));
    }

    @Test
    void theRulesThatChooseASourceAreLimited() {
        assertThat(selectors(
                        List.of(),
                        IntStream.range(1, 5_000)
                                .mapToObj(port -> tcp("192.0.2.1", port, port))
                                .toArray(Wanted.Entry[]::new)))
                .hasSize(ClientRoutes.MAX_SELECTORS);
    }

    @Test
    void aPlanIsInForceOnlyWithEachOfItsRules() {
        Set<String> plan = RoutingPlan.of(IpFamily.V4, Wanted.NOTHING, Surroundings.NONE, "", 100);
        String shown = """
                0:\tfrom all lookup local
                99:\tnot from 0.0.0.0 lookup 31283 goto 100 proto kernel
                100:\tfrom all fwmark 0x7b/0x7f iif lo lookup main proto kernel
                100:\tfrom all fwmark 0x7a/0x7f lookup 31280 proto kernel
                100:\tfrom all fwmark 0x7b/0x7f lookup 31280 proto kernel
                100:\tfrom all lookup 31281 proto kernel
                100:\tfrom 127.0.0.154 iif lo lookup 31280 proto kernel
                32766:\tfrom all lookup main
                32800:\tfrom all iif lo dport 1-65534 lookup 31282 proto kernel
                local default dev lo proto kernel scope host
                """;

        assertThat(RoutingPlan.isInForce(plan, shown)).isTrue();
        assertThat(RoutingPlan.isInForce(plan, shown.replace("31281", "52"))).isFalse();
    }

    @Test
    void ourRulesComeBeforeThoseOfOthersAndGoBackAfterwards() {
        String ours = "0:\tfrom all lookup local\n97:\tfrom all fwmark 0x7a/0x7f lookup 31280 proto kernel\n";

        assertThat(RoutingPlan.priority(ours + "98:\tfrom all lookup main suppress_prefixlength 0\n"))
                .isEqualTo(97);
        assertThat(RoutingPlan.priority(ours + "32766:\tfrom all lookup main\n"))
                .isEqualTo(100);
    }

    @Test
    void onlyRoutesToOtherHostsCollideWithThePool() {
        String routes = """
                0.0.0.0/1 dev tun0 scope link
                100.101.1.2 dev tailscale0 table 52
                100.0.0.0/8 via 192.0.2.1 dev eth0
                blackhole 100.64.0.0/10
                local 100.64.0.0/10 dev lo table 31282 proto kernel scope host src 127.0.0.1
                local 100.64.0.1 dev ziti-dns table local proto kernel
                """;

        assertThat(MachineRoutes.collisions(AddressRange.parse("100.64.0.0/10"), routes))
                .containsExactly("100.101.1.2 dev tailscale0 table 52", "100.0.0.0/8 via 192.0.2.1 dev eth0");
    }

    @Test
    void ownNetworksAreThoseOnALinkThatIsUp() {
        String routes = """
                0.0.0.0/1 dev tun0
                172.17.0.0/16 dev docker0 proto kernel src 172.17.0.1 linkdown
                192.0.2.0/24 dev eth0 proto kernel src 192.0.2.10
                fe80::/64 dev eth0 metric 256
                2001:db8::/48 via fe80::1 dev eth0 metric 100
                100:\tfrom all lookup 31281
                """;

        assertThat(MachineRoutes.onLink(routes))
                .containsExactly(new Surroundings.OwnNetwork(AddressRange.parse("192.0.2.0/24"), "eth0"));
    }
}
