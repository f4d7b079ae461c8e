package io.zitipekko.actors.tunneler.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.actors.tunneler.overlay.Service;
import io.zitipekko.transport.tls.GatewayTunnel;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

final class WebUrlSourcesTest {
    @Test
    void aWebAppsUrlAdmitsOnlyTheSourcesThatItsServiceDoes() throws UnknownHostException {
        Map<String, String> configs = Map.of(
                GatewayTunnel.CONFIG_TYPE,
                "{\"url\": \"https://payroll.net.example.com\"}",
                "intercept.v1",
                "{\"allowedSourceAddresses\": [\"10.9.0.2\"]}");
        Service payroll =
                new Service("id", "payroll", true, true, false, configs, OptionalInt.empty(), Optional.empty());

        Intercept url = Intercept.read(payroll.atWebUrl(Intercept.sourcesOf(configs))
                        .orElseThrow()
                        .configs())
                .orElseThrow();

        assertThat(url.allows(InetAddress.getByName("10.9.0.2"))).isTrue();
        assertThat(url.allows(InetAddress.getByName("10.9.0.3"))).isFalse();
    }
}
