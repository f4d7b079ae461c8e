package io.zitipekko.actors.controller.login.totp;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.OptionalLong;
import org.bouncycastle.util.encoders.Base32;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TotpCodeTest {
    private static final String SECRET =
            Base32.toBase32String("12345678901234567890".getBytes(StandardCharsets.US_ASCII));

    /** Appendix B of RFC 6238, of which apps show the last six digits. */
    @ParameterizedTest
    @CsvSource({
        "59, 94287082",
        "1111111109, 07081804",
        "1111111111, 14050471",
        "1234567890, 89005924",
        "2000000000, 69279037",
        "20000000000, 65353130"
    })
    void codesAreThoseOfTheRfc(long time, String code) {
        assertThat(TotpCode.at(SECRET, Instant.ofEpochSecond(time))).isEqualTo(code.substring(2));
    }

    @Test
    void theStepsBeforeAndAfterAreGoodAndNoOthers() {
        Instant now = Instant.ofEpochSecond(3000);

        for (long step = 96; step <= 104; step++) {
            String code = TotpCode.at(SECRET, Instant.ofEpochSecond(step * 30));
            assertThat(TotpCode.step(SECRET, code, now, 0))
                    .as("step %d at step 100", step)
                    .isEqualTo(step >= 99 && step <= 101 ? OptionalLong.of(step) : OptionalLong.empty());
        }
    }

    @Test
    void aStepIsTakenOnceAndNoneBeforeItLater() {
        Instant now = Instant.ofEpochSecond(3000);

        assertThat(TotpCode.step(SECRET, TotpCode.at(SECRET, now), now, 100)).isEmpty();
        assertThat(TotpCode.step(SECRET, TotpCode.at(SECRET, now.minusSeconds(30)), now, 100))
                .isEmpty();
        assertThat(TotpCode.step(SECRET, TotpCode.at(SECRET, now.plusSeconds(30)), now, 100))
                .hasValue(101);
    }

    @ParameterizedTest
    @CsvSource(value = {"''", "00000", "0000000", "abcdef", "１２３４５６"})
    void anythingElseIsWrong(String code) {
        assertThat(TotpCode.step(SECRET, code, Instant.ofEpochSecond(3000), 0)).isEmpty();
    }
}
