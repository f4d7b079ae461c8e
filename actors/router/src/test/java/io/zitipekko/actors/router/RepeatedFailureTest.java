package io.zitipekko.actors.router;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class RepeatedFailureTest {
    @Test
    void isNewsEverLessOftenButAtOnceWithAnotherReason() {
        assertThat(news(100, count -> count < 70 ? "nothing is listening there" : "refused"))
                .containsExactly(1, 2, 4, 8, 16, 32, 64, 70);
    }

    @Test
    void reasonsThatAlwaysDifferDoNotFillTheLog() {
        assertThat(news(1000, count -> "from port " + count)).hasSizeLessThan(80);
    }

    /** The failures that are news, out of so many in a row. */
    private static int[] news(int failures, IntFunction<String> reason) {
        RepeatedFailure failure = new RepeatedFailure();
        return IntStream.rangeClosed(1, failures)
                .filter(count -> failure.isNews(count, reason.apply(count)))
                .toArray();
    }
}
