package io.zitipekko.sdk.edge;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PayloadSizeTest {
    private static final int SHORT = 32 << 10;
    private static final int LONG = 128 << 10;
    private static final long SECOND = 1_000_000_000;

    private long window = 256 << 10;
    private long now = -SECOND / 2;
    private final PayloadSize.Rate line = new PayloadSize.Rate();
    private final PayloadSize size = new PayloadSize(line);

    @Test
    void aFastConnectionGetsLongPayloadsUntilItSlowsDown() {
        assertThat(afterASecondAt(40_000_000)).isEqualTo(LONG);
        assertThat(afterASecondAt(10_000_000)).isEqualTo(SHORT);
    }

    @Test
    void connectionsThatShareAFastLineGetLongPayloadsButASlowOneBesideThemDoesNot() {
        List<PayloadSize> eight =
                Stream.generate(() -> new PayloadSize(line)).limit(8).toList();
        int length = 0;
        int slow = 0;
        for (long turn = 0, end = now + SECOND; now < end; now += length * SECOND / 80_000_000, turn++) {
            length = eight.get((int) (turn % 8)).next(1 << 20, window, now);
            slow = turn % 100 == 0 ? size.next(1 << 20, window, now) : slow;
        }

        assertThat(length).isEqualTo(LONG);
        assertThat(slow).isEqualTo(SHORT);
    }

    @Test
    void theLongestPayloadsNeedAVeryFastLineAndAWindowOfFour() {
        assertThat(afterASecondAt(200_000_000)).isEqualTo(LONG);
        window = 1 << 20;
        assertThat(afterASecondAt(200_000_000)).isEqualTo(2 * LONG);
        assertThat(afterASecondAt(80_000_000)).isEqualTo(LONG);
    }

    @Test
    void aBurstThatFitsIntoTheWindowIsNoProofOfSpeed() {
        for (int sent = 0; sent < 4 << 20; ) {
            sent += size.next(LONG, window, now);
        }

        assertThat(size.next(LONG, window, now + SECOND / 5)).isEqualTo(SHORT);
    }

    @Test
    void aConnectionStartsWithShortPayloadsAfterAPause() {
        afterASecondAt(400_000_000);

        assertThat(size.next(LONG, window, now + SECOND)).isEqualTo(SHORT);
    }

    private int afterASecondAt(long bytesPerSecond) {
        int length = 0;
        for (long end = now + SECOND; now < end; now += length * SECOND / bytesPerSecond) {
            length = size.next(1 << 20, window, now);
        }
        return length;
    }
}
