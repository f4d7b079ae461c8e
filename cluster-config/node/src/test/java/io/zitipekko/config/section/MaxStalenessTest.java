package io.zitipekko.config.section;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class MaxStalenessTest {
    private static Optional<Duration> read(Map<String, Object> file) {
        return MaxStaleness.read(new Section(file));
    }

    @Test
    void isUnlimitedUnlessSet() {
        assertThat(read(Map.of())).isEmpty();
        assertThat(read(Map.of("maxStaleness", "15s"))).contains(Duration.ofSeconds(15));
    }

    @Test
    void refusesWhatAnElectionCouldExceedAndWhatIsNoDuration() {
        for (Object value : List.of("14s", "-1m", "721h", "soon", 0, 300)) {
            assertThatThrownBy(() -> read(Map.of("maxStaleness", value)))
                    .hasMessageContainingAll("maxStaleness", "'" + value + "'", "15s to 720h");
        }
    }
}
