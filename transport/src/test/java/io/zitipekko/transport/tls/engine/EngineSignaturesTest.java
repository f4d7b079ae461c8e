package io.zitipekko.transport.tls.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.zitipekko.transport.pki.KeyPairs;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.Provider;
import java.security.Security;
import java.security.Signature;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EngineSignaturesTest {
    private static final byte[] MESSAGE = {1, 2, 3};

    @ParameterizedTest
    @CsvSource({
        "SHA256withECDSA, 1.2.840.10045.4.3.2",
        "SHA384withECDSA, 1.2.840.10045.4.3.3",
        "SHA512withECDSA, 1.2.840.10045.4.3.4"
    })
    void agreesWithTheJdkOnGoodAndBadSignatures(String name, String oid) throws GeneralSecurityException {
        assumeTrue(NativeTls.isAvailable());
        Provider engine = new EngineSignatures();
        Provider jdk = Security.getProvider("SunEC");
        KeyPair keys = KeyPairs.p256();

        for (List<Provider> sides : List.of(List.of(engine, jdk), List.of(jdk, engine))) {
            Signature signer = Signature.getInstance(name, sides.get(0));
            signer.initSign(keys.getPrivate());
            signer.update(MESSAGE);
            byte[] signature = signer.sign();
            Signature verifier = Signature.getInstance(oid, sides.get(1));

            assertThat(holds(verifier, keys, MESSAGE, signature)).isTrue();
            assertThat(holds(verifier, keys, new byte[] {1, 2, 4}, signature)).isFalse();
            assertThat(holds(verifier, KeyPairs.p256(), MESSAGE, signature)).isFalse();
        }
    }

    private static boolean holds(Signature verifier, KeyPair keys, byte[] message, byte[] signature)
            throws GeneralSecurityException {
        verifier.initVerify(keys.getPublic());
        verifier.update(message);
        return verifier.verify(signature);
    }
}
