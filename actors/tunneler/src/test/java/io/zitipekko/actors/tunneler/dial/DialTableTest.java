package io.zitipekko.actors.tunneler.dial;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.actors.tunneler.allow.AllowList;
import io.zitipekko.actors.tunneler.overlay.Catalog;
import io.zitipekko.actors.tunneler.overlay.Client;
import io.zitipekko.actors.tunneler.overlay.Overlay;
import io.zitipekko.actors.tunneler.overlay.Protocol;
import io.zitipekko.actors.tunneler.overlay.Rank;
import io.zitipekko.actors.tunneler.overlay.ServedIdentity;
import io.zitipekko.actors.tunneler.overlay.Service;
import io.zitipekko.bodies.destination.PortRange;
import io.zitipekko.transport.address.AddressPattern;
import java.net.InetSocketAddress;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class DialTableTest {
    private static final DialTable TABLE = table(
            service("wide", "tcp", "*.example.com", 0, 65_535),
            service("deep", "tcp", "*.eu.example.com", 1, 1_000),
            service("name", "tcp", "DB.eu.example.com.", 1, 60_000),
            service("narrow", "tcp", "db.eu.example.com", 5_432, 5_432),
            service("dns", "udp", "db.eu.example.com", 53, 53),
            service("net", "tcp", "10.0.0.0/8", 80, 80),
            service("subnet", "tcp", "10.1.2.3/17", 1, 1_000),
            service("v6", "tcp", "fd00::/8", 80, 80),
            service(
                    "office",
                    "intercept.v1",
                    "{'protocols':['tcp'],'addresses':['10.9.9.9'],'portRanges':[{'low':80,'high':80}],"
                            + "'allowedSourceAddresses':['192.168.0.0/16']}"),
            service("old", "ziti-tunneler-client.v1", "{'hostname':'old.test','port':7}"));

    private static Service service(String name, String protocol, String address, int low, int high) {
        return service(
                name,
                "intercept.v1",
                "{'protocols':['%s'],'addresses':['%s'],'portRanges':[{'low':%s,'high':%s}]}"
                        .formatted(protocol, address, low, high));
    }

    private static Service service(String name, String type, String json) {
        return new Service(
                name,
                name,
                true,
                true,
                false,
                Map.of(type, json.replace('\'', '"')),
                OptionalInt.empty(),
                Optional.empty());
    }

    private static DialTable table(Service... services) {
        Catalog catalog = new Catalog("alice", "", Rank.DEFAULT, List.of(services), Optional.empty());
        return DialTable.EMPTY.next(
                List.of(new ServedIdentity("alice", Overlay.unavailable("a test"), catalog)), true, AllowList.OPEN);
    }

    private static String find(DialTable table, String protocol, String host, int port, String source) {
        boolean ip = AddressPattern.isLiteral(host);
        return table.find(new Client(
                        Protocol.of(protocol),
                        new InetSocketAddress(source, 1),
                        ip ? new InetSocketAddress(host, port) : InetSocketAddress.createUnresolved(host, port),
                        ip ? "" : host))
                .map(DialedService::name)
                .orElse("");
    }

    @ParameterizedTest
    @CsvSource({
        "tcp, db.eu.example.com, 5432, narrow",
        "tcp, Db.EU.example.com., 80, name",
        "tcp, db.eu.example.com, 60001, wide",
        "tcp, a.b.eu.example.com, 80, deep",
        "tcp, example.com, 80, wide",
        "tcp, notexample.com, 80, ''",
        "udp, db.eu.example.com, 53, dns",
        "udp, db.eu.example.com, 54, ''",
        "tcp, 10.1.127.255, 80, subnet",
        "tcp, 10.1.128.0, 80, net",
        "tcp, 10.1.128.0, 81, ''",
        "tcp, fd12::1, 80, v6",
        "tcp, a00::1, 80, ''",
        "udp, old.test, 7, old"
    })
    void theMoreExactAddressWinsAndThenTheSmallerRange(String protocol, String host, int port, String expected) {
        assertThat(find(TABLE, protocol, host, port, "127.0.0.1")).isEqualTo(expected);
    }

    @Test
    void onlyAllowedSourcesAreIntercepted() {
        assertThat(find(TABLE, "tcp", "10.9.9.9", 80, "192.168.1.1")).isEqualTo("office");
        assertThat(find(TABLE, "tcp", "10.9.9.9", 80, "192.169.1.1")).isEqualTo("net");
        assertThat(find(TABLE, "tcp", "10.9.9.9", 80, "::1")).isEqualTo("net");
    }

    @Test
    void theIndexFindsWhatASearchFinds() {
        Random random = new Random(1);
        List<PortRange> ranges = Stream.generate(() -> random.nextInt(65_536))
                .limit(300)
                .map(low -> new PortRange(low, Math.min(65_535, low + random.nextInt(1 << random.nextInt(14)))))
                .sorted(Comparator.comparingInt(range -> range.high() - range.low()))
                .toList();
        DialTable table = table(IntStream.range(0, ranges.size())
                .mapToObj(i -> service(
                        "s" + (1_000 + i),
                        "tcp",
                        "host",
                        ranges.get(i).low(),
                        ranges.get(i).high()))
                .toArray(Service[]::new));

        for (PortRange range : ranges) {
            for (int port : List.of(
                    Math.max(0, range.low() - 1), range.low(), range.high(), Math.min(65_535, range.high() + 1))) {
                assertThat(find(table, "tcp", "host", port, "127.0.0.1"))
                        .isEqualTo(IntStream.range(0, ranges.size())
                                .filter(i -> ranges.get(i).contains(port))
                                .mapToObj(i -> "s" + (1_000 + i))
                                .findFirst()
                                .orElse(""));
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "sctp, a, 1, 1, sctp",
        "tcp, a b, 1, 1, a b",
        "tcp, *, 1, 1, wildcard",
        "tcp, 10.0.0.0/33, 1, 1, 33",
        "tcp, 10.0.0.256, 1, 1, 10.0.0.256",
        "tcp, a, 9, 8, lower one first",
        "tcp, a, 1, 65536, 65536"
    })
    void aBadConfigDisablesItsServiceAlone(String protocol, String address, int low, int high, String reason) {
        DialTable table = table(service("bad", protocol, address, low, high), service("good", "tcp", "a", 1, 9));

        assertThat(table.named("bad").orElseThrow().problem().orElseThrow())
                .startsWith("intercept.v1: ")
                .contains(reason);
        assertThat(find(table, "tcp", "a", 1, "127.0.0.1")).isEqualTo("good");
    }
}
