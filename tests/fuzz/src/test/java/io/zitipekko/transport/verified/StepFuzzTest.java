package io.zitipekko.transport.verified;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.zitipekko.fuzz.Bounds;
import io.zitipekko.fuzz.Pki;
import io.zitipekko.transport.identity.Identity;
import io.zitipekko.transport.identity.TrustAnchors;
import io.zitipekko.transport.secret.NoiseHandshake;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.params.provider.MethodSource;

/** The messages of a verified connection, which any router on the path can write. */
class StepFuzzTest {
    static final Identity OWN =
            Identity.of(List.of(Pki.LEAF), Pki.LEAF_KEYS.getPrivate(), List.of(), TrustAnchors.none());
    static final byte[] TERMS = new byte[32];
    static final Session SESSION = new Session(new byte[Session.EXPORTED_BYTES], Pki.LEAF, List.of(Pki.LEAF), 0);

    static Stream<byte[]> steps() {
        try (Handshake host = new Handshake(OWN, TERMS, true);
                Handshake dialer = new Handshake(OWN, TERMS, false)) {
            Step.Records hello = host.answer(ByteString.emptyByteString());
            return Stream.of(
                            hello,
                            dialer.answer(hello.bytes()),
                            new FirstDial(new byte[32], TERMS, SESSION).acceptance(new byte[32]),
                            new Step.Resumed(SESSION.id, ByteString.fromArray(new byte[NoiseHandshake.MESSAGE_BYTES])),
                            new Step.Refused("no"))
                    .map(step -> step.encoded().toArray());
        }
    }

    @MethodSource("steps")
    @FuzzTest
    void aStepIsRefusedOrRoundTrips(byte[] bytes) {
        Bounds.hold(bytes.length, () -> {
            try {
                Step step = Step.parse(ByteString.fromArrayUnsafe(bytes));
                assertThat(step instanceof Step.Refused
                                || Arrays.equals(step.encoded().toArray(), bytes))
                        .isTrue();
            } catch (VerificationException refused) {
                assertThat(refused.getMessage()).contains("malformed");
            }
        });
    }
}
