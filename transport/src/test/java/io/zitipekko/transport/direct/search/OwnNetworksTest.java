package io.zitipekko.transport.direct.search;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.transport.address.AddressRange;
import io.zitipekko.transport.address.IpLiteral;
import java.net.InetAddress;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class OwnNetworksTest {
    private static OwnNetworks attachedTo(Stream<String> addresses) {
        return new OwnNetworks(addresses
                .map(text -> new OwnNetworks.Attached(ip(text.split("/", -1)[0]), AddressRange.parse(text)))
                .toList());
    }

    private static InetAddress ip(String text) {
        return IpLiteral.parse(text).orElseThrow();
    }

    @ParameterizedTest
    @CsvSource({
        "192.168.1.9, false, 192.168.1.5",
        "172.17.0.2, false, 172.17.0.1",
        "192.168.2.9, false,",
        "192.168.2.9, true, 192.168.1.5",
        "fd00:2::9, false,",
        "fd00:2::9, true, fd00:1::5",
        "203.0.113.9, false, 192.168.1.5",
        "2001:db8:2::9, false, 2001:db8:1::5",
        "100.64.0.2, true,",
        "127.0.0.1, true,",
        "::1, true,",
        "0.0.0.0, true,",
        "::, true,",
        "169.254.1.1, true,",
        "fe80::1, true,",
        "224.0.0.251, true,",
        "ff02::1, true,",
        "255.255.255.255, true,",
        "64:ff9b::a00:1, true,"
    })
    void aPrivateAddressIsTriedOnlyOnAnAttachedNetworkOrAtOneSite(String peer, boolean oneSite, String from) {
        OwnNetworks own = attachedTo(Stream.of("192.168.1.5/24", "fd00:1::5/64", "2001:db8:1::5/64", "172.17.0.1/16"));

        assertThat(own.pairedWith(ip(peer), oneSite))
                .isEqualTo(Optional.ofNullable(from).map(OwnNetworksTest::ip));
    }

    @Test
    void anOfferHasOneAddressOfEachOfTheFirstEightNetworks() {
        OwnNetworks own = attachedTo(IntStream.range(0, 20).mapToObj(i -> "10." + i / 2 + ".0." + (1 + i % 2) + "/24"));

        assertThat(own.offered())
                .isEqualTo(IntStream.range(0, 8)
                        .mapToObj(i -> ip("10." + i + ".0.1"))
                        .toList());
    }
}
