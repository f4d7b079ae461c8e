package io.zitipekko.actors.model.destination;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.zitipekko.bodies.destination.Target;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TargetTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "10.0.0.0/8",
                "0.0.0.0/0",
                "10.0.0.1/32",
                "fd00::/8",
                "100.0.0.5:5432",
                "[::1]:80",
                "udp:db.de:53"
            })
    void readsWhatItPrints(String text) {
        assertThat(Target.parse(text)).hasToString(text);
    }

    @ParameterizedTest
    @ValueSource(strings = {"10.0.0.1/8", "fd00::1/8", "10.0.0.0/33", "10.0.0.0/8 "})
    void aSubnetIsWrittenWithItsFirstAddress(String text) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Target.checkAddress(text))
                .withMessageContaining("is not a subnet");
    }

    @Test
    void theRefusalOfASubnetNamesItsFirstAddress() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Target.checkAddress("10.70.0.5/24"))
                .withMessageContaining("10.70.0.0/24");
    }

    @ParameterizedTest
    @ValueSource(strings = {"999.1.1.1", "01.0.0.1", "10.0.0.01", "10.1", " 10.0.0.0/8", "db.de:53"})
    void refusesWhatOnlyLooksLikeAnIpAddress(String text) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Target.checkAddress(text))
                .withMessageContaining("is not an IP address");
    }
}
