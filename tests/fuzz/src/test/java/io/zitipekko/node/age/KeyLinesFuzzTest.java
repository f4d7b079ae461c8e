package io.zitipekko.node.age;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import com.exceptionfactory.jagged.x25519.X25519KeyPairGenerator;
import io.zitipekko.fuzz.Bounds;
import io.zitipekko.node.NodeException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.MethodSource;

/** Files with the public or private keys of age. */
class KeyLinesFuzzTest {
    static Stream<byte[]> texts() throws GeneralSecurityException {
        KeyPair pair = new X25519KeyPairGenerator().generateKeyPair();
        String secret = new String(pair.getPrivate().getEncoded(), StandardCharsets.UTF_8);
        return Stream.of(
                        "# public key: " + pair.getPublic() + "\r\n" + secret,
                        "Public key: " + pair.getPublic(),
                        secret.substring(0, 60),
                        "age1",
                        "age1é\0qqqqqq",
                        "AGE-SECRET-KEY-1ÿQQQQQQ",
                        "ssh-ed25519 AAAA")
                .map(text -> text.getBytes(StandardCharsets.UTF_8));
    }

    @MethodSource("texts")
    @FuzzTest
    void whatCannotBeReadIsRefusedWithoutAKeyInTheMessage(byte[] bytes) {
        String text = new String(bytes, StandardCharsets.UTF_8);
        Bounds.hold(bytes.length, () -> {
            refusing(() -> Recipients.parse("file", text));
            refusing(() -> PrivateKeys.parse("file", text));
        });
    }

    private static void refusing(Supplier<List<?>> reading) {
        try {
            assertThat(reading.get()).isNotEmpty();
        } catch (NodeException refused) {
            assertThat(refused).hasNoCause().message().doesNotContainPattern("[A-Za-z0-9]{20}");
        }
    }
}
