package io.zitipekko.actors.controller.login.external;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.zitipekko.fuzz.Bounds;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.MethodSource;

/** An issuer's discovery document: an {@link IOException}, or keys at an address that nobody on the way can answer for. */
class DiscoveryFuzzTest {
    static Stream<byte[]> documents() {
        return Stream.of(
                        "{'issuer':'https://a','jwks_uri':'https://a/k','token_endpoint':'https://a/t','scopes_supported':[1,null]}",
                        "{'issuer':'https://a','jwks_uri':'http://a/k'}",
                        "{'issuer':[]}",
                        "null",
                        "")
                .map(text -> text.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
    }

    @MethodSource("documents")
    @FuzzTest
    void aDocumentIsRefusedOrHasASecureAddress(byte[] bytes) {
        Bounds.hold(bytes.length, () -> {
            try {
                assertThat(Discovery.parse("https://a", new String(bytes, StandardCharsets.UTF_8))
                                .keys())
                        .matches("(?s)(https://|http://localhost|http://127\\.0\\.0\\.1).*");
            } catch (IOException refused) {
                assertThat(refused.getMessage()).isNotBlank();
            }
        });
    }
}
