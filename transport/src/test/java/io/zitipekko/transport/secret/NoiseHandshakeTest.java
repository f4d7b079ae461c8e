package io.zitipekko.transport.secret;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Arrays;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The messages and keys were computed by github.com/flynn/noise 1.1.0. Each secret key is BLAKE2b-256 of its seed. */
final class NoiseHandshakeTest {
    private static final String INITIATOR_KEY = "ab2fca32898322c208fb2dab5048bd43c355c6430f588897cb574961cfa9806f";
    private static final String RESPONDER_KEY = "fc3b339367a5225d53a92d380323afd035d7817b6d1be47d946f6b09a9cbdc06";
    private static final byte[] FIRST = hex(INITIATOR_KEY + "85412158c2d03a1a13df54dc4c5b0e78");
    private static final byte[] SECOND = hex(RESPONDER_KEY + "56582153e83d314a02830449f8dbd9e2");
    private static final byte[] FIRST_WITH_PAYLOAD =
            hex(INITIATOR_KEY + "6235df691dc8d9f72797c3262c921506cb0f3922d981f5");
    private static final byte[] SECOND_WITH_PAYLOAD =
            hex(RESPONDER_KEY + "cf70f9a943698e1d6bf586f11ad2b4228b0f8dfa7399ad");
    private static final byte[] TO_RESPONDER = hex("cb883806caff27b3a4b37524331c8cc2f500673ca5cf84fa6fbd8601ea74875e");
    private static final byte[] TO_INITIATOR = hex("9de5ec3cdcb1fe4b9095a91eccda4d4422212264f7c172d24bb284f62eb4738a");

    @ParameterizedTest
    @ValueSource(strings = {"", "payload"})
    void theInitiatorAgreesWithAnotherImplementation(String text) {
        byte[] payload = text.getBytes(US_ASCII);
        NoiseHandshake end = handshake();

        assertThat(end.write(KeyExchange.ofSeed(filled(1)), payload))
                .isEqualTo(text.isEmpty() ? FIRST : FIRST_WITH_PAYLOAD);
        assertThat(end.read(text.isEmpty() ? SECOND : SECOND_WITH_PAYLOAD)).contains(payload);

        SessionKeys keys = end.split();
        assertThat(keys.send()).isEqualTo(TO_RESPONDER);
        assertThat(keys.receive()).isEqualTo(TO_INITIATOR);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "payload"})
    void theResponderAgreesWithAnotherImplementation(String text) {
        byte[] payload = text.getBytes(US_ASCII);
        NoiseHandshake end = handshake();

        assertThat(end.read(text.isEmpty() ? FIRST : FIRST_WITH_PAYLOAD)).contains(payload);
        assertThat(end.write(KeyExchange.ofSeed(filled(2)), payload))
                .isEqualTo(text.isEmpty() ? SECOND : SECOND_WITH_PAYLOAD);

        SessionKeys keys = end.split();
        assertThat(keys.send()).isEqualTo(TO_INITIATOR);
        assertThat(keys.receive()).isEqualTo(TO_RESPONDER);
    }

    @Test
    void anAlteredOrShortMessageIsNotGenuine() {
        for (int at = 0; at < NoiseHandshake.MESSAGE_BYTES; at++) {
            assertThat(handshake().read(flipped(FIRST, at))).isEmpty();
            assertThat(initiator().read(flipped(SECOND, at))).isEmpty();
            assertThat(handshake().read(Arrays.copyOf(FIRST, at))).isEmpty();
        }
    }

    @Test
    void anotherPskOrPrologueOrRoleIsNotGenuine() {
        assertThat(new NoiseHandshake(filled(4), "the terms".getBytes(US_ASCII)).read(FIRST))
                .isEmpty();
        assertThat(new NoiseHandshake(filled(3), "other terms".getBytes(US_ASCII)).read(FIRST))
                .isEmpty();
        assertThat(initiator().read(FIRST)).isEmpty();
        assertThat(handshake().read(SECOND)).isEmpty();
    }

    @Test
    void aWeakKeyYieldsNoKeys() {
        assertThat(initiator().read(new byte[NoiseHandshake.MESSAGE_BYTES])).isEmpty();
        assertThatThrownBy(() -> KeyExchange.generate().sharedSecret(filled(0))).hasMessageContaining("weak key");
    }

    @Test
    void thereAreKeysOnlyOnceAndOnlyAfterTwoGenuineMessages() {
        NoiseHandshake failed = initiator();
        assertThatIllegalStateException().isThrownBy(failed::split);
        assertThat(failed.read(FIRST)).isEmpty();
        assertThatIllegalStateException().isThrownBy(failed::split);
        assertThatIllegalStateException().isThrownBy(() -> failed.read(SECOND));

        NoiseHandshake done = initiator();
        assertThat(done.read(SECOND)).isPresent();
        done.split();
        assertThatIllegalStateException().isThrownBy(done::split);
    }

    private static NoiseHandshake handshake() {
        return new NoiseHandshake(filled(3), "the terms".getBytes(US_ASCII));
    }

    private static NoiseHandshake initiator() {
        NoiseHandshake end = handshake();
        end.write(KeyExchange.ofSeed(filled(1)), new byte[0]);
        return end;
    }

    private static byte[] flipped(byte[] message, int at) {
        byte[] altered = message.clone();
        altered[at] ^= (byte) 0x80;
        return altered;
    }

    private static byte[] filled(int value) {
        byte[] bytes = new byte[32];
        Arrays.fill(bytes, (byte) value);
        return bytes;
    }

    private static byte[] hex(String text) {
        return HexFormat.of().parseHex(text);
    }
}
