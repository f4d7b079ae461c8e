package io.zitipekko.sdk.socket;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class OwnSystemTest {
    @Test
    void givesPekkoTimeToStartOnABusyMachine() {
        assertThat(ZitiSockets.settings().getDuration("pekko.logger-startup-timeout"))
                .isGreaterThanOrEqualTo(Duration.ofMinutes(1));
    }
}
