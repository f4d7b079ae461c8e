package io.zitipekko.transport.verified;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.zitipekko.transport.secret.KeyExchange;
import io.zitipekko.transport.secret.NoiseHandshake;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.MethodSource;

/** The Noise messages of a later dial. */
class NoiseFuzzTest {
    static Stream<byte[]> messages() {
        byte[] otherTerms = {1};
        NoiseHandshake host = StepFuzzTest.SESSION.laterDial(otherTerms);
        byte[] first = StepFuzzTest.SESSION.laterDial(otherTerms).write(KeyExchange.generate(), new byte[0]);
        assertThat(host.read(first)).isPresent();
        return Stream.of(first, host.write(KeyExchange.generate(), new byte[0]), new byte[first.length]);
    }

    @MethodSource("messages")
    @FuzzTest
    void noMessageOfAnotherDialIsGenuine(byte[] bytes) {
        try (KeyExchange keys = KeyExchange.generate()) {
            NoiseHandshake dialer = StepFuzzTest.SESSION.laterDial(StepFuzzTest.TERMS);
            dialer.write(keys, new byte[0]);

            assertThat(dialer.read(bytes)).isEmpty();
            assertThat(StepFuzzTest.SESSION.laterDial(StepFuzzTest.TERMS).read(bytes))
                    .isEmpty();
        }
    }
}
