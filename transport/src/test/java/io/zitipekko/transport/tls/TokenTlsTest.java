package io.zitipekko.transport.tls;

import static io.zitipekko.transport.tls.EnginePair.ANYONE;
import static io.zitipekko.transport.tls.NativeEngineTest.client;
import static io.zitipekko.transport.tls.NativeEngineTest.hybrid;
import static io.zitipekko.transport.tls.NativeEngineTest.jdk;
import static io.zitipekko.transport.tls.NativeEngineTest.server;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.zitipekko.transport.identity.Identity;
import io.zitipekko.transport.identity.TestPki;
import io.zitipekko.transport.pkcs11.TestToken;
import io.zitipekko.transport.pkcs11.TestToken.Kind;
import java.nio.file.Path;
import java.util.List;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Handshakes with keys that stay in a PKCS #11 token. */
@Isolated
@Tag("full")
class TokenTlsTest {
    private static final TestPki PKI = new TestPki("net");
    private static final Identity PEER = PKI.node("peer");

    @TempDir
    Path folder;

    /** Returns whether the connection is post-quantum. */
    private static boolean talk(SSLEngine client, SSLEngine server) throws SSLException {
        try (EnginePair pair = new EnginePair(client, server)) {
            boolean postQuantum = pair.handshake().group().isPostQuantum();
            assertThat(pair.echo("hello")).isEqualTo("hello");
            return postQuantum;
        }
    }

    @ParameterizedTest
    @CsvSource({"SOFTHSM,EC:prime256v1", "SOFTHSM,EC:secp384r1", "SOFTHSM,rsa:2048", "TPM,EC:prime256v1", "TPM,rsa:2048"
    })
    void bothRolesKeepThePostQuantumGroupAndOlderPeers(Kind kind, String type) throws Exception {
        try (TestToken token = new TestToken(kind, folder)) {
            Identity own = PKI.node("own", token.generate("01", type).pair(), List.of("localhost"));

            assertThat(talk(client(own), server(PEER, true))).isTrue();
            assertThat(talk(client(PEER), server(own, true))).isTrue();
            assertThat(talk(hybrid(own, ANYONE, true), hybrid(own, ANYONE, false)))
                    .isTrue();
            assertThat(talk(client(own), jdk(PEER, false, "TLSv1.2"))).isFalse();
            assertThat(talk(jdk(PEER, true, "TLSv1.2"), server(own, false))).isFalse();
            assertThat(talk(jdk(own, true, "TLSv1.3"), jdk(own, false, "TLSv1.3")))
                    .isFalse();
        }
    }

    @Test
    void aHandshakeWithoutTheTokenSaysSo() throws Exception {
        try (TestToken token = new TestToken(Kind.SOFTHSM, folder)) {
            Identity own = PKI.node("own", token.generate("01").pair(), List.of("localhost"));

            token.unplug();
            assertThatThrownBy(() -> talk(client(own), server(PEER, true)))
                    .isInstanceOf(SSLException.class)
                    .hasMessageContaining("id=01: no token is present")
                    .hasMessageNotContaining(TestToken.PIN);
            token.plugIn();

            assertThat(talk(client(own), server(PEER, true))).isTrue();
        }
    }
}
