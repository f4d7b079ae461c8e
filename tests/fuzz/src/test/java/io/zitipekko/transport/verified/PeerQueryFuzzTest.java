package io.zitipekko.transport.verified;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import com.code_intelligence.jazzer.mutation.annotation.NotNull;
import io.zitipekko.fuzz.Bounds;
import io.zitipekko.fuzz.Pki;
import io.zitipekko.transport.identity.pem.Pem;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.MethodSource;

/** An end's question to a controller about the other end. */
class PeerQueryFuzzTest {
    static Stream<String> chains() {
        return Stream.of(Pem.write(Pki.LEAF), "no certificate");
    }

    @MethodSource("chains")
    @FuzzTest
    void aQueryIsRefusedOrRoundTrips(@NotNull String pem) {
        Bounds.hold(pem.length(), () -> {
            try {
                PeerQuery query = PeerQuery.of("service", true, pem).about("db1", "trial");
                assertThat(PeerQuery.from(query.toMessage())).isEqualTo(query);
            } catch (IllegalArgumentException refused) {
                assertThat(refused.getMessage()).isNotBlank();
            }
        });
    }
}
