package io.zitipekko.actors.tunneler.tproxy;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.transport.address.AddressRange;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class RoutingPlanTest {
    @Test
    void neitherAGatewayNorAControllerBecomesLocalAsASourceAddress() {
        Wanted wanted = new Wanted(
                List.of(),
                List.of(),
                Set.of(new InetSocketAddress("10.0.0.2", 1280)),
                List.of(),
                Stream.of("10.0.0.1", "10.0.0.2", "10.0.0.3")
                        .map(AddressRange::parse)
                        .toList());

        assertThat(RoutingPlan.of(IpFamily.V4, wanted, "default via 10.0.0.1 dev eth0\n"))
                .filteredOn(line -> line.contains("10.0.0.") && !line.contains(" src "))
                .singleElement()
                .asString()
                .contains("10.0.0.3");
    }
}
