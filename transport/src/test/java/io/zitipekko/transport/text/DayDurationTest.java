package io.zitipekko.transport.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DayDurationTest {
    @ParameterizedTest
    @CsvSource({"2h, PT2H", "7d, P7D", "1d12h30m, P1DT12H30M", "0s, PT0S"})
    void readsWhatItPrints(String text, Duration duration) {
        assertThat(DayDuration.parse(text)).isEqualTo(duration);
        assertThat(DayDuration.text(duration)).isEqualTo(text);
    }
}
