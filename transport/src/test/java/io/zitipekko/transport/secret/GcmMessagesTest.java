package io.zitipekko.transport.secret;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.zitipekko.transport.tls.engine.NativeGcm;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.Random;
import javax.crypto.Cipher;
import javax.crypto.Mac;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The change of a verified stream to AES-GCM (protocol/02 section 15.9). */
class GcmMessagesTest {
    private static final ByteString UP = random(32);
    private static final ByteString DOWN = random(33).drop(1);
    private static final ByteString BULK = random(SecretStream.GCM_FROM);
    private static final ByteString WORD = ByteString.fromString("word");

    private SecretStream.Encryptor sender;
    private SecretStream.Decryptor receiver;

    @BeforeEach
    void connectVerifiedEnds() {
        assumeTrue(NativeGcm.isFast(), "this machine has no fast AES");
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
            assertThat(passed(random(length))).isEqualTo(length + NativeGcm.TAG_BYTES);
            assertThat(receiver.hasEnded()).isFalse();
        }
        assertThat(receiver.decrypt(sender.end()).isEmpty()).isTrue();
        assertThat(receiver.hasEnded()).isTrue();
    }

    @Test
    void theJdkDecryptsTheMessagesWithTheKeysAndNoncesOfTheProtocol() throws GeneralSecurityException {
        SecretStream.Decryptor unaware = new SecretStream.Decryptor(UP.toArray(), sender.header());
        ByteString change = unaware.decrypt(sender.encrypt(BULK));
        assertThat(change.drop(32)).isEqualTo(BULK);
        byte[] first = change.take(32).toArray();
        Mac hkdf = Mac.getInstance("HmacSHA256");
        hkdf.init(new SecretKeySpec(first, "HmacSHA256"));
        hkdf.update("ziti-gcm 1 next key".getBytes(StandardCharsets.US_ASCII));
        byte[] second = hkdf.doFinal(new byte[] {1});

        for (long number = 0; number <= 65_536; number++) {
            ByteString message = sender.encrypt(WORD);
            if (number < 2 || number >= 65_535) {
                Cipher jdk = Cipher.getInstance("AES/GCM/NoPadding", "SunJCE");
                jdk.init(
                        Cipher.DECRYPT_MODE,
                        new SecretKeySpec(number < 65_536 ? first : second, "AES"),
                        new GCMParameterSpec(
                                128, ByteBuffer.allocate(12).putLong(4, number).array()));
                assertThat(jdk.doFinal(message.toArray())).isEqualTo(WORD.toArray());
            }
        }
    }

    @Test
    void aPeerWithoutTheOfferGetsOnlyLibsodiumsMessages() {
        connect(true, random(SecretStream.HEADER_BYTES));
        receiver = new SecretStream.Decryptor(UP.toArray(), sender.header());

        assertStaysWithLibsodium();
    }

    @Test
    void aClassicConnectionNeitherOffersNorChanges() {
        connect(false, new SecretStream.Encryptor(hostKeys(true)).header());

        assertThat(sender.header().takeRight(8).utf8String()).isNotEqualTo("ziti-gcm");
        assertStaysWithLibsodium();
    }

    private void assertStaysWithLibsodium() {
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
