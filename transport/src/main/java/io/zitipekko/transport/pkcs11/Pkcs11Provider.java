package io.zitipekko.transport.pkcs11;

import java.security.GeneralSecurityException;
import java.security.Provider;
import java.security.Security;
import java.util.List;
import java.util.function.Supplier;
import javax.crypto.Cipher;
import org.jspecify.annotations.Nullable;

/**
 * Lets JCA sign with a {@link Pkcs11Key}, and so both TLS engines, Bouncy Castle and Nimbus. It joins the JVM's
 * providers with the first such key, as the last one, and takes no other keys.
 */
@SuppressWarnings("serial") // never serialized
final class Pkcs11Provider extends Provider {
    private static final Pkcs11Provider INSTANCE = new Pkcs11Provider();

    private Pkcs11Provider() {
        super("ziti-pekko-pkcs11", "1", "Signatures by keys in PKCS #11 tokens");
        for (TokenSignature.Hash hash : TokenSignature.Hash.values()) {
            add("Signature", hash + "withECDSA", Pkcs11Key.Ec.class, () -> TokenSignature.ecdsa(hash));
            add("Signature", hash + "withRSA", Pkcs11Key.Rsa.class, () -> TokenSignature.pkcs1(hash));
        }
        add("Signature", "NONEwithECDSA", Pkcs11Key.Ec.class, TokenSignature::ecdsaOfDigest);
        add("Signature", "RSASSA-PSS", Pkcs11Key.Rsa.class, TokenSignature::pss);
        add("Cipher", "RSA/ECB/NoPadding", Pkcs11Key.Rsa.class, () -> new RsaSigningCipher(Pkcs11Key.CKM_RSA_X_509));
        add(
                "Cipher",
                "RSA/ECB/PKCS1Padding",
                Pkcs11Key.Rsa.class,
                () -> new RsaSigningCipher(TokenSignature.CKM_RSA_PKCS));
    }

    static void install() {
        Security.addProvider(INSTANCE);
    }

    /** Oracle's JDK takes ciphers only from providers that Oracle has signed. */
    static boolean hasCipher() {
        try {
            Cipher.getInstance("RSA/ECB/NoPadding", INSTANCE);
            return true;
        } catch (GeneralSecurityException | SecurityException unsigned) {
            return false;
        }
    }

    private void add(String type, String algorithm, Class<? extends Pkcs11Key> keys, Supplier<Object> create) {
        putService(new Service(this, type, algorithm, Pkcs11Provider.class.getName(), List.of(), null) {
            @Override
            public boolean supportsParameter(Object key) {
                return keys.isInstance(key);
            }

            @Override
            public Object newInstance(@Nullable Object parameter) {
                return create.get();
            }
        });
    }
}
