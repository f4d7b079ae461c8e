package io.zitipekko.transport.verified;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.code_intelligence.jazzer.junit.FuzzTest;
import java.util.stream.Stream;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.params.provider.MethodSource;

/** The TLS records inside a circuit. */
class HandshakeFuzzTest {
    static Stream<byte[]> steps() {
        return StepFuzzTest.steps();
    }

    @MethodSource("steps")
    @FuzzTest
    void noRecordedOrAlteredFlightCompletesAHandshake(byte[] bytes) {
        for (boolean hosts : new boolean[] {false, true}) {
            try (Handshake end = new Handshake(StepFuzzTest.OWN, StepFuzzTest.TERMS, hosts)) {
                assertThatThrownBy(() -> {
                            end.answer(ByteString.fromArrayUnsafe(bytes).drop(1));
                            end.finish(0);
                        })
                        .isInstanceOf(VerificationException.class);
            }
        }
    }
}
