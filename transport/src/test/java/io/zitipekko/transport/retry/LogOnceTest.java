package io.zitipekko.transport.retry;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class LogOnceTest {
    private final List<String> log = new ArrayList<>();
    private Instant now = Instant.EPOCH;
    private final LogOnce daily = LogOnce.daily(() -> now);
    private final LogOnce once = new LogOnce();

    @Test
    void logsOnceADayWhileAProblemLasts() {
        for (int hour = 0; hour < 49; hour++) {
            daily.log(log::add, "read-only");
            now = now.plus(Duration.ofHours(1));
        }

        assertThat(log).containsExactly("read-only", "read-only", "read-only");
    }

    @Test
    void aClockThatIsSetBackDoesNotSilenceTheLog() {
        assertThat(daily.isDue()).isTrue();
        now = now.minus(Duration.ofDays(365));

        assertThat(daily.isDue()).isTrue();
    }

    @Test
    void logsANewOrReturningProblemAtOnce() {
        assertThat(once.clear()).isFalse();
        List.of("read-only", "full", "read-only").forEach(text -> once.log(log::add, text));
        assertThat(once.clear()).isTrue();
        once.log(log::add, "full");

        assertThat(log).containsExactly("read-only", "full", "full");
    }

    @Test
    void logsFewerAndFewerAttemptsButANewReasonAtOnce() {
        assertThat(loggedAttempts(100, attempt -> attempt < 70 ? "nothing listens there" : "refused"))
                .containsExactly(1, 2, 4, 8, 16, 32, 64, 70);
    }

    @Test
    void reasonsThatAlwaysDifferDoNotFillTheLog() {
        assertThat(loggedAttempts(1000, attempt -> "from port " + attempt)).hasSizeLessThan(80);
    }

    @Test
    void logsEachOfManyProblemsOnceWhileItLasts() {
        Map<String, String> problems = new HashMap<>();
        IntStream.range(0, 20).forEach(i -> problems.put("service " + i, "no config"));
        once.logNew(log::add, problems);
        assertThat(log).hasSize(20);
        log.clear();

        once.logNew(log::add, problems);
        once.logNew(log::add, Map.of("service 1", "no port"));
        once.logNew(log::add, Map.of("service 1", "no port", "service 2", "no config"));

        assertThat(log).containsExactly("service 1: no port", "service 2: no config");
    }

    private int[] loggedAttempts(int attempts, IntFunction<String> reason) {
        return IntStream.rangeClosed(1, attempts)
                .filter(attempt -> once.isDue(attempt, reason.apply(attempt)))
                .toArray();
    }
}
