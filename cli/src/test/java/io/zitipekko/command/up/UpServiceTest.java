package io.zitipekko.command.up;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import org.junit.jupiter.api.Test;

class UpServiceTest {
    @Test
    void theUnitStartsThisProgramWhereverItLies() throws IOException {
        assertThat(new UpService("/home/a b/100%/ziti-pekko", false).unit().lines())
                .contains("ExecStart=\"/home/a b/100%%/ziti-pekko\" up", "ProtectHome=read-only", "Type=notify")
                .contains("ConditionFileIsExecutable=/home/a b/100%%/ziti-pekko")
                .contains("Environment=\"ZITI_PEKKO_NO_BUILD=1\"", "User=" + UpService.USER.name());
    }

    @Test
    void aRouterCannotChangeTheNetworkSettings() throws IOException {
        assertThat(new UpService("/opt/ziti-pekko", true).unit())
                .contains("CapabilityBoundingSet=CAP_NET_BIND_SERVICE\n", "/var/lib/ziti-pekko-up/router.yml\n")
                .doesNotContain("CAP_NET_ADMIN", "CAP_NET_RAW", "/dev/net/tun", "RuntimeDirectory");
    }

    @Test
    void aPathCannotAddALineToTheUnit() {
        assertThatThrownBy(() -> new UpService("/opt/a\nUser=root", false).unit())
                .hasMessageContaining("systemd cannot use the path");
    }
}
