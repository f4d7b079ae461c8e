package io.zitipekko.transport.identity;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.zitipekko.fuzz.Bounds;
import io.zitipekko.transport.pkcs11.Pkcs11Exception;
import io.zitipekko.transport.pkcs11.Pkcs11Url;
import io.zitipekko.transport.text.Explanation;
import java.nio.charset.StandardCharsets;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.MethodSource;

/** The URLs of keys in tokens. No driver is loaded. */
class Pkcs11UrlFuzzTest {
    static Stream<byte[]> urls() {
        return Stream.of(
                        "///usr/lib/p11.so?slot=0x1&id=0a&pin=a%26b",
                        "p11", "token=a;object=b?pin-value=1", "//p?pin=%")
                .map(text -> text.getBytes(StandardCharsets.UTF_8));
    }

    @MethodSource("urls")
    @FuzzTest
    void aUrlIsRefusedOrShownWithoutItsPin(byte[] bytes) {
        String text = "pkcs11:" + new String(bytes, StandardCharsets.UTF_8);
        Bounds.hold(bytes.length, () -> {
            try {
                Pkcs11Url url = Pkcs11Url.parse(text);
                assertThat(url.toString()).doesNotContain("pin=");
                assertThat(url.withId(new byte[] {1}).toString()).endsWith("id=01");
            } catch (Pkcs11Exception refused) {
                assertThat(Explanation.of(refused))
                        .startsWith("invalid PKCS #11 URL")
                        .doesNotContain("pin=");
            }
        });
    }
}
