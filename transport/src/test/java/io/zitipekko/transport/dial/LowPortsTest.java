package io.zitipekko.transport.dial;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.BindException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class LowPortsTest {
    @Test
    void theLastFreePortIsFound() throws IOException {
        int taken = LowPorts.take(null, own -> {
            if (own.getPort() != 700) {
                throw new BindException("in use");
            }
            return own.getPort();
        });

        assertThat(taken).isEqualTo(700);
    }

    @Test
    void eachPortIsTriedOnceBeforeTheDialFails() {
        List<Integer> tried = new ArrayList<>();

        assertThatThrownBy(() -> LowPorts.take(null, own -> {
                    tried.add(own.getPort());
                    throw new BindException("in use");
                }))
                .hasMessageContaining("none of the host's source ports from 665 to 1023 is free");
        assertThat(tried)
                .containsExactlyInAnyOrderElementsOf(
                        IntStream.rangeClosed(665, 1023).boxed().toList());
    }
}
