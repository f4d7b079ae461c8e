package io.zitipekko.bench.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.IntToDoubleFunction;
import org.junit.jupiter.api.Test;

class WarmupTest {
    private int second;

    /** Each sample takes a second. */
    private Warmup warmUp(String unit, IntToDoubleFunction atSecond) {
        return Warmup.untilSteady(
                Duration.ofSeconds(10),
                unit,
                () -> atSecond.applyAsDouble(second++),
                () -> TimeUnit.SECONDS.toNanos(second));
    }

    @Test
    void goesOnWhileARateRisesAndKeepsTheColdValue() {
        assertThat(warmUp("/s", at -> Math.min(1200, 300 + 150 * (at / 5)))).isEqualTo(new Warmup(300, 45));
    }

    @Test
    void goesOnWhileATimeFalls() {
        assertThat(warmUp("ms", at -> Math.max(2, 6 - at / 5))).isEqualTo(new Warmup(6, 35));
    }

    @Test
    void aShortPlateauIsNotSteady() {
        assertThat(warmUp("/s", at -> at < 10 ? 300 : 1200).seconds()).isEqualTo(25);
    }

    @Test
    void slowGainsAddUp() {
        assertThat(warmUp("/s", at -> 1000 * Math.pow(1.03, Math.min(8, at / 5)))
                        .seconds())
                .isEqualTo(55);
    }

    @Test
    void noiseDoesNotProlongIt() {
        assertThat(warmUp("/s", at -> at / 5 % 2 == 0 ? 1000 : 1040).seconds()).isEqualTo(15);
    }
}
