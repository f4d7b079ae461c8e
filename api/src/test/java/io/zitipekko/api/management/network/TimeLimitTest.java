package io.zitipekko.api.management.network;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.zitipekko.api.http.answer.ApiError;
import java.io.IOException;
import java.io.InputStream;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

final class TimeLimitTest {
    private final AtomicLong nanos = new AtomicLong(SECONDS.toNanos(-7));
    private final AtomicLong cpuNanos = new AtomicLong(SECONDS.toNanos(1000));
    private final TimeLimit limit = new TimeLimit(nanos::get, cpuNanos::get);

    @Test
    void tooMuchWorkEndsAPlan() {
        pass(24, 24);
        assertThatCode(limit::check).doesNotThrowAnyException();

        pass(1, 1);

        assertThat(refusal()).contains("more than 25 s of CPU time", "split the file");
    }

    @Test
    void aBusyMachineOnlyDelaysAPlanUntilItsCallerWouldGiveUp() {
        pass(49, 3);
        assertThatCode(limit::check).doesNotThrowAnyException();

        pass(1, 0);

        assertThat(refusal()).contains("more than 50 s", "less busy");
    }

    @Test
    void theDashboardWaitsLongerThanAPlanMayTake() throws IOException {
        try (InputStream script = TimeLimit.class.getResourceAsStream("/io/zitipekko/api/shared/http.js")) {
            Matcher timeout =
                    Pattern.compile("TIMEOUT_MILLIS = ([\\d_]+)").matcher(new String(script.readAllBytes(), UTF_8));

            assertThat(timeout.find()).isTrue();
            assertThat(Long.parseLong(timeout.group(1).replace("_", "")))
                    .isGreaterThan(TimeLimit.MAX_DURATION.toMillis());
        }
    }

    private void pass(int seconds, int cpuSeconds) {
        nanos.addAndGet(SECONDS.toNanos(seconds));
        cpuNanos.addAndGet(SECONDS.toNanos(cpuSeconds));
    }

    private String refusal() {
        return catchThrowableOfType(ApiError.class, limit::check)
                .reason()
                .orElseThrow()
                .toString();
    }
}
