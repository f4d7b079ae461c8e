package io.zitipekko.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.transport.address.TransportAddress;
import java.util.List;
import org.junit.jupiter.api.Test;

class MinimalConfigsTest {
    @Test
    void aLoopbackAddressGetsAWarningOnlyBesideARemoteController() {
        TransportAddress local = TransportAddress.tls("localhost", 3022);
        TransportAddress remote = TransportAddress.tls("net.example.com", 1280);

        assertThat(MinimalConfigs.unreachable(local, List.of(remote)))
                .get()
                .asString()
                .contains("--dial-only");
        assertThat(MinimalConfigs.unreachable(local, List.of(TransportAddress.tls("127.0.0.1", 1280))))
                .isEmpty();
        assertThat(MinimalConfigs.unreachable(remote, List.of(remote))).isEmpty();
    }
}
