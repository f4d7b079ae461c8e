package io.zitipekko.actors.controller.oidc.login;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.zitipekko.actors.controller.oidc.OidcException;
import io.zitipekko.fuzz.Bounds;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.MethodSource;

/** The ids of OIDC logins, which hold a stranger's texts: they come back as they were, and no other id finds a request. */
class AuthorizationRequestFuzzTest {
    private static final AuthorizationRequests REQUESTS = new AuthorizationRequests(InstantSource.system());

    static Stream<byte[]> texts() {
        return Stream.of(
                        "openziti",
                        "dGhlIHN0YXRl-_",
                        "http://localhost:8080/auth/callback?ä",
                        "AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA")
                .map(text -> text.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
    }

    @MethodSource("texts")
    @FuzzTest
    void aRequestComesBackFromItsIdAlone(byte[] bytes) {
        String text = new String(bytes, StandardCharsets.UTF_8);
        Bounds.hold(bytes.length, () -> {
            assertThat(REQUESTS.find(text)).isEmpty();
            AuthorizationRequest request = REQUESTS.begin("openziti", "", text, "", "", List.of(text), List.of());
            try {
                assertThat(REQUESTS.find(REQUESTS.idOf(request, "client"))).contains(request);
            } catch (OidcException refused) {
                assertThat(refused.getMessage()).contains("too long");
            }
        });
    }
}
