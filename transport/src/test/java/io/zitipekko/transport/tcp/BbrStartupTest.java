package io.zitipekko.transport.tcp;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.transport.linux.TcpInfo;
import org.junit.jupiter.api.Test;

/** The line has 50 ms. */
class BbrStartupTest {
    private static final long RATE = 16_000_000;

    private final BbrStartup startup = new BbrStartup();

    @Test
    void holdsAFullLineToItsRateUntilStartupHasEnded() {
        assertThat(limit(0, RATE, 80, 700)).isEqualTo(BbrStartup.UNLIMITED);
        assertThat(limit(300, RATE, 80, 700)).isEqualTo(17_000_000);
        assertThat(limit(350, RATE, 50, 500)).as("the queue has gone").isEqualTo(17_000_000);
        assertThat(limit(400, 0, 50, 500)).isEqualTo(BbrStartup.UNLIMITED);
    }

    @Test
    void letsAGrowingRateGrow() {
        limit(0, RATE, 80, 700);

        assertThat(limit(300, 2 * RATE, 80, 700)).isEqualTo(BbrStartup.UNLIMITED);
    }

    @Test
    void doesNotTakeASlowApplicationForAFullLine() {
        limit(0, RATE, 52, 700);

        assertThat(limit(1000, RATE, 52, 700)).isEqualTo(BbrStartup.UNLIMITED);
        assertThat(limit(2000, RATE, 90, 2)).as("delayed acknowledgements").isEqualTo(BbrStartup.UNLIMITED);
    }

    @Test
    void doesNotBeginOnAPathThatHasBecomeMuchLonger() {
        assertThat(BbrStartup.canBegin(new TcpInfo(RATE, 200_000_000, 50_000_000, 10, 0)))
                .isFalse();
        assertThat(BbrStartup.canBegin(new TcpInfo(RATE, 90_000_000, 50_000_000, 10, 0)))
                .isTrue();
        assertThat(BbrStartup.canBegin(new TcpInfo(RATE, 40_000_000, 1_000_000, 10, 0)))
                .as("jitter on a short path")
                .isTrue();
    }

    private long limit(long millis, long startupRate, long rttMillis, int segments) {
        TcpInfo tcp = new TcpInfo(3 * RATE, rttMillis * 1_000_000, 50_000_000, segments, startupRate);
        return startup.pacingLimit(tcp, millis * 1_000_000);
    }
}
