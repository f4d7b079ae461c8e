package io.zitipekko.transport.verified;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.code_intelligence.jazzer.junit.FuzzTest;
import com.code_intelligence.jazzer.mutation.annotation.NotNull;
import io.zitipekko.fuzz.Bounds;
import io.zitipekko.fuzz.Pki;
import io.zitipekko.transport.identity.Identity;
import io.zitipekko.transport.identity.TrustAnchors;
import io.zitipekko.transport.identity.pem.Pem;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.params.provider.MethodSource;

/** The messages of a verified connection, which any router on the path can write. */
class VerificationFuzzTest {
    private static final Identity OWN =
            Identity.of(List.of(Pki.LEAF), Pki.LEAF_KEYS.getPrivate(), List.of(), TrustAnchors.none());
    private static final byte[] TERMS = new byte[32];
    private static final Session SESSION = new Session(new byte[32], Pki.LEAF, List.of(Pki.LEAF), 0);

    static Stream<String> offers() {
        return Stream.of(0, 1, Offer.MAX_TICKETS)
                .map(count -> new Offer(1, 2, Collections.nCopies(count, SESSION.ticket(TERMS))).text());
    }

    @MethodSource("offers")
    @FuzzTest
    void anOfferIsRefusedOrRoundTrips(@NotNull String text) {
        Bounds.hold(text.length(), () -> {
            try {
                Offer offer = Offer.parse(text);
                assertThat(offer.tickets()).hasSizeLessThanOrEqualTo(Offer.MAX_TICKETS);
                assertThat(Offer.parse(offer.text())).isEqualTo(offer);
            } catch (VerificationException refused) {
                assertThat(refused.getMessage()).contains("malformed");
            }
        });
    }

    static Stream<byte[]> steps() {
        try (Handshake host = new Handshake(OWN, TERMS, true);
                Handshake dialer = new Handshake(OWN, TERMS, false)) {
            Step.Records hello = host.answer(ByteString.emptyByteString());
            return Stream.of(
                            hello,
                            dialer.answer(hello.bytes()),
                            SESSION.acceptance(TERMS, new byte[32]),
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

    @MethodSource("steps")
    @FuzzTest
    void noRecordedOrAlteredFlightCompletesAHandshake(byte[] bytes) {
        for (boolean hosts : new boolean[] {false, true}) {
            try (Handshake end = new Handshake(OWN, TERMS, hosts)) {
                assertThatThrownBy(() -> {
                            end.answer(ByteString.fromArrayUnsafe(bytes).drop(1));
                            end.session(0);
                        })
                        .isInstanceOf(VerificationException.class);
            }
        }
    }

    static Stream<String> chains() {
        return Stream.of(Pem.write(Pki.LEAF), "no certificate");
    }

    @MethodSource("chains")
    @FuzzTest
    void aQueryIsRefusedOrRoundTrips(@NotNull String pem) {
        Bounds.hold(pem.length(), () -> {
            try {
                PeerQuery query = PeerQuery.of("service", true, pem);
                assertThat(PeerQuery.from(query.toMessage())).isEqualTo(query);
            } catch (IllegalArgumentException refused) {
                assertThat(refused.getMessage()).isNotBlank();
            }
        });
    }
}
