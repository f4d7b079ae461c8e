package io.zitipekko.config.section;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.zitipekko.actors.controller.settings.HistorySettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class HistorySectionTest {
    private static HistorySettings read(Map<String, Object> history) {
        return HistorySection.read(new Section(Map.of("history", history)), Path.of("data"));
    }

    @Test
    void itIsOnUnlessTheFileTurnsItOff() {
        assertThat(read(Map.of()).isOn()).isTrue();
        assertThat(read(Map.of("enabled", false)).isOn()).isFalse();
    }

    @Test
    void readsDaysAndBinarySizes() {
        assertThat(read(Map.of("maxAge", "90d")).maxAge()).isEqualTo(Duration.ofDays(90));
        assertThat(read(Map.of("maxSize", "4GiB")).maxSize()).isEqualTo(4L << 30);
        assertThat(read(Map.of("maxSize", "16 MiB")).maxSize()).isEqualTo(16L << 20);
    }

    @Test
    void refusesLimitsThatWouldEraseIt() {
        for (Object value : List.of("30m", "-1d", "soon", 0, 30)) {
            assertThatThrownBy(() -> read(Map.of("maxAge", value))).hasMessageContainingAll("maxAge", "such as 90d");
        }
        for (Object value : List.of("15MiB", "1GB", 1024)) {
            assertThatThrownBy(() -> read(Map.of("maxSize", value))).hasMessageContainingAll("maxSize", "16MiB");
        }
    }
}
