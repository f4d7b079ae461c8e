package io.zitipekko.actors.controller.raft.entry;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class InstantTextTest {
    @Test
    void writesWhatJavaWrites() {
        Random random = new Random(7);
        for (int i = 0; i < 20_000; i++) {
            int[] nanos = {
                0, random.nextInt(1000) * 1_000_000, random.nextInt(1_000_000) * 1000, random.nextInt(1_000_000_000)
            };
            Instant instant = Instant.ofEpochSecond(random.nextLong() % 100_000_000_000L, nanos[i % nanos.length]);

            assertThat(InstantText.of(instant)).isEqualTo(instant.toString());
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "2024-02-29T23:59:59Z",
                "1969-12-31T00:00:00.5Z",
                "2026-12-24T08:15:00.123Z",
                "2026-12-24T08:15:00.123456789Z",
                "0000-01-01T00:00:00.000001Z",
                "9999-12-31T23:59:59.999999999Z"
            })
    void readsTheUsualForm(String text) {
        assertThat(InstantText.parse(text)).isEqualTo(Instant.parse(text));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "Z",
                "2026-02-29T00:00:00Z",
                "2026-13-01T00:00:00Z",
                "2026-12-24T24:00:00Z",
                "2016-12-31T23:59:60Z",
                "2026-12-24T08:15:00.Z",
                "2026-12-24T08:15:00.12x4Z",
                "2026-12-24T08:15:00.1234567891Z",
                "2026-12-24T08:15:00+01:00",
                "+12026-12-24T08:15:00Z",
                "2026-12-24 08:15:00Z",
                "2026-12-24T08:15:000Z"
            })
    void leavesOtherFormsToJava(String text) {
        assertThat(InstantText.parse(text)).isNull();
    }
}
