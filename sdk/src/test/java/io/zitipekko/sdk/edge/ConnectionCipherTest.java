package io.zitipekko.sdk.edge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.zitipekko.transport.secret.KeyExchange;
import io.zitipekko.transport.secret.SessionKeys;
import io.zitipekko.transport.tls.engine.NativeGcm;
import java.util.function.UnaryOperator;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ConnectionCipherTest {
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void onlyAVerifiedPeerGetsLongPayloads(boolean verified) {
        assumeTrue(NativeGcm.isFast(), "this machine has no fast AES");
        UnaryOperator<SessionKeys> kind = keys -> verified ? keys.verified(byte[]::clone) : keys;
        ByteString bulk = ByteString.fromArray(new byte[EdgeConnectionFlow.CHUNK]);
        try (KeyExchange one = KeyExchange.generate();
                KeyExchange other = KeyExchange.generate();
                ConnectionCipher dialer = new ConnectionCipher(kind.apply(one.asDialer(other.publicKey())));
                ConnectionCipher host = new ConnectionCipher(kind.apply(other.asHost(one.publicKey())))) {
            dialer.decrypt(host.header());
            host.decrypt(dialer.header());

            for (int i = 0; i < 4; i++) {
                assertThat(host.decrypt(dialer.encrypt(bulk))).isEqualTo(bulk);
            }

            assertThat(dialer.takesLongMessages()).isEqualTo(verified);
        }
    }
}
