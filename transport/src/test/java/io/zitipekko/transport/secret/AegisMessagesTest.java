package io.zitipekko.transport.secret;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Random;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The change of a verified stream to AEGIS-256 (protocol/02 section 15.9). */
class AegisMessagesTest {
    private static final ByteString UP = random(32);
    private static final ByteString DOWN = random(33).drop(1);
    private static final ByteString BULK = random(SecretStream.AEGIS_FROM);
    private static final ByteString WORD = ByteString.fromString("word");

    private SecretStream.Encryptor sender;
    private SecretStream.Decryptor receiver;

    @BeforeEach
    void connectVerifiedEnds() {
        assumeTrue(AegisMessages.isFast(), "this machine has no fast AES");
        connect(true, new SecretStream.Encryptor(hostKeys(true)).header());
    }

    private void connect(boolean verified, ByteString hostsHeader) {
        SessionKeys dialer = new SessionKeys(DOWN.toArray(), UP.toArray(), verified);
        sender = new SecretStream.Encryptor(dialer);
        sender.follow(new SecretStream.Decryptor(dialer, hostsHeader));
        receiver = new SecretStream.Decryptor(hostKeys(verified), sender.header());
    }

    private static SessionKeys hostKeys(boolean verified) {
        return new SessionKeys(UP.toArray(), DOWN.toArray(), verified);
    }

    @Test
    void aLongStreamChangesItsCipherAndStillMarksItsEnd() {
        assertThat(passed(WORD)).isEqualTo(WORD.size() + SecretStream.OVERHEAD);
        assertThat(sender.takesLongMessages()).isFalse();

        passed(BULK);

        assertThat(sender.takesLongMessages()).isTrue();
        for (int length : new int[] {1, 1000, SecretStream.LONG_MESSAGE, 2 * SecretStream.LONG_MESSAGE}) {
            assertThat(passed(random(length))).isEqualTo(length + AegisMessages.TAG_BYTES);
            assertThat(receiver.hasEnded()).isFalse();
        }
        assertThat(receiver.decrypt(sender.end()).isEmpty()).isTrue();
        assertThat(receiver.hasEnded()).isTrue();
    }

    /** Test vectors 1 and 2 of AEGIS-256 in draft-irtf-cfrg-aegis-aead, with their tags of 256 bits. */
    @ParameterizedTest
    @CsvSource({
        "16, 754fc3d8c973246dcc6d741412a4b2361181a1d18091082bf0266f66297d167d2e68b845f61a3b0527d31fc7b7b89f13",
        "0, 6a348c930adbd654896e1666aad67de989ea75ebaa2b82fb588977b1ffec864a"
    })
    void theCipherHasThePublishedVectors(int zeros, String sealed) {
        byte[] key = Arrays.copyOf(HexFormat.of().parseHex("1001"), 32);
        byte[] nonce = Arrays.copyOf(HexFormat.of().parseHex("100002"), 32);

        assertThat(sealed(key, nonce, new byte[zeros])).asHexString().isEqualToIgnoringCase(sealed);
    }

    @Test
    void theMessagesHaveTheKeyAndTheNoncesOfTheProtocol() {
        SecretStream.Decryptor unaware = new SecretStream.Decryptor(UP.toArray(), sender.header());
        ByteString change = unaware.decrypt(sender.encrypt(BULK));
        assertThat(change.drop(32)).isEqualTo(BULK);

        for (long number = 0; number < 300; number++) {
            byte[] nonce = ByteBuffer.allocate(32).putLong(24, number).array();
            assertThat(sender.encrypt(WORD).toArray())
                    .isEqualTo(sealed(change.take(32).toArray(), nonce, WORD.toArray()));
        }
    }

    private static byte[] sealed(byte[] key, byte[] nonce, byte[] plain) {
        try (AegisMessages messages = new AegisMessages(key, nonce)) {
            byte[] out = new byte[plain.length + AegisMessages.TAG_BYTES];
            assertThat(messages.seal(MemorySegment.ofArray(plain), MemorySegment.ofArray(out)))
                    .isTrue();
            return out;
        }
    }

    @Test
    void aPeerThatOffersAesGcmGetsOnlyTheSecretStream() {
        connect(true, random(16).concat(ByteString.fromString("ziti-gcm")));
        receiver = new SecretStream.Decryptor(UP.toArray(), sender.header());

        assertStaysWithTheSecretStream();
    }

    @Test
    void aRouterThatAddsTheOfferBreaksTheStream() {
        sender = new SecretStream.Encryptor(
                UP.toArray(), random(SecretStream.HEADER_BYTES).toArray());
        receiver = new SecretStream.Decryptor(
                hostKeys(true), sender.header().take(16).concat(ByteString.fromString("aegis256")));

        assertRefused(sender.encrypt(WORD));
    }

    @Test
    void messagesInAnotherOrderAreRefused() {
        passed(BULK);
        ByteString first = sender.encrypt(WORD);

        assertRefused(sender.encrypt(WORD));
        assertThatThrownBy(() -> receiver.decrypt(first)).hasMessageContaining("already failed");
    }

    @Test
    void aMessageThatLacksItsLastByteIsRefused() {
        passed(BULK);

        assertRefused(sender.encrypt(WORD).dropRight(1));
    }

    @Test
    void aPeerWithoutTheOfferGetsOnlyTheSecretStream() {
        connect(true, random(SecretStream.HEADER_BYTES));
        receiver = new SecretStream.Decryptor(UP.toArray(), sender.header());

        assertStaysWithTheSecretStream();
    }

    @Test
    void aClassicConnectionNeitherOffersNorChanges() {
        connect(false, new SecretStream.Encryptor(hostKeys(true)).header());

        assertThat(sender.header().takeRight(8).utf8String()).isNotEqualTo("aegis256");
        assertStaysWithTheSecretStream();
    }

    private void assertStaysWithTheSecretStream() {
        for (int i = 0; i < 3; i++) {
            assertThat(passed(BULK)).isEqualTo(BULK.size() + SecretStream.OVERHEAD);
        }
        assertThat(sender.takesLongMessages()).isFalse();
    }

    @Test
    void aRouterThatRemovesTheOfferBreaksTheStream() {
        byte[] header = sender.header().toArray();
        Arrays.fill(header, 16, 24, (byte) 0);
        receiver = new SecretStream.Decryptor(hostKeys(true), ByteString.fromArray(header));

        assertRefused(sender.encrypt(WORD));
    }

    @Test
    void anAlteredMessageIsRefused() {
        passed(BULK);
        byte[] message = sender.encrypt(WORD).toArray();
        message[0] ^= 1;

        assertRefused(ByteString.fromArray(message));
    }

    @Test
    void aRepeatedMessageIsRefused() {
        passed(BULK);
        ByteString message = sender.encrypt(WORD);
        receiver.decrypt(message);

        assertRefused(message);
    }

    @Test
    void anEndThatSkipsAMessageIsRefused() {
        passed(BULK);
        sender.encrypt(WORD);

        assertRefused(sender.end());
        assertThat(receiver.hasEnded()).isFalse();
    }

    @Test
    void aMessageThatIsShorterThanATagIsRefused() {
        passed(BULK);

        assertRefused(WORD);
    }

    private void assertRefused(ByteString message) {
        assertThatThrownBy(() -> receiver.decrypt(message)).isInstanceOf(SecretStreamException.class);
        assertThatThrownBy(() -> receiver.decrypt(sender.encrypt(WORD))).hasMessageContaining("already failed");
    }

    /** Returns the length on the wire. */
    private int passed(ByteString plain) {
        ByteString message = sender.encrypt(plain);
        assertThat(receiver.decrypt(message)).isEqualTo(plain);
        return message.size();
    }

    private static ByteString random(int length) {
        byte[] bytes = new byte[length];
        new Random(length).nextBytes(bytes);
        return ByteString.fromArrayUnsafe(bytes);
    }
}
