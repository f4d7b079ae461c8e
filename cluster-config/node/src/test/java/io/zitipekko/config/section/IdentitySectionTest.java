package io.zitipekko.config.section;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.transport.identity.IdentityConfig;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The identity section of node files (protocol/07 section 2). */
final class IdentitySectionTest {
    @Test
    void anEmptyValueCountsAsAbsentExceptForTheAuthorities() {
        IdentityConfig config = IdentitySection.read(new Section(Map.of(
                "cert", "leaf.pem",
                "key", "leaf.key",
                "server_cert", "",
                "server_key", " ",
                "ca", "",
                "alt_server_certs", List.of(Map.of("server_cert", "other.pem", "server_key", "")))));

        assertThat(config.ca()).isEmpty();
        assertThat(config.altServerCerts().get(0).serverKey()).isNull();
        IdentityConfig ofController = config.withClientCertAsServerCert();
        assertThat(ofController.serverCert()).isEqualTo("leaf.pem");
        assertThat(ofController.serverKey()).isEqualTo("leaf.key");
    }
}
