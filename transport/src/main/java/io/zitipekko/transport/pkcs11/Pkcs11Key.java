package io.zitipekko.transport.pkcs11;

import io.zitipekko.transport.pkcs11.Cryptoki.Typed;
import java.math.BigInteger;
import java.security.KeyPair;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.interfaces.ECKey;
import java.security.interfaces.RSAKey;
import java.security.spec.AlgorithmParameterSpec;
import java.security.spec.ECParameterSpec;
import org.jspecify.annotations.Nullable;

/**
 * A private key that stays in its token. {@link java.security.Signature} takes it like any other key. It keeps working
 * when the token was away and is back. Thread-safe. Opening it and signing with it block, and fail with a
 * {@link Pkcs11Exception}.
 */
@SuppressWarnings("serial") // The URL is not serializable, so the PIN cannot leave that way.
public abstract sealed class Pkcs11Key implements PrivateKey {
    static final long CKM_RSA_X_509 = 0x3;

    private final Pkcs11Url url;
    private final PublicKey publicKey;

    private Pkcs11Key(Pkcs11Url url, PublicKey publicKey) {
        this.url = url;
        this.publicKey = publicKey;
    }

    /** The key at this URL. */
    public static Pkcs11Key open(Pkcs11Url url) {
        return Driver.use(url, session -> read(url, session));
    }

    /** The key at this URL. If there is none, the token generates a P-256 key. Never replaces one. */
    public static Pkcs11Key openOrGenerate(Pkcs11Url url) {
        return Driver.use(url, session -> {
            session.generateIfAbsent(url.id());
            return read(url, session);
        });
    }

    private static Pkcs11Key read(Pkcs11Url url, TokenSession session) {
        Pkcs11Provider.install();
        PublicKey key = session.publicKey(url.id());
        return key instanceof ECKey
                ? new Ec(url, key)
                : new Rsa(url, key, session.signsWith(CKM_RSA_X_509) && Pkcs11Provider.hasCipher());
    }

    public Pkcs11Url url() {
        return url;
    }

    public KeyPair pair() {
        return new KeyPair(publicKey, this);
    }

    /** Whether BoringSSL can use it. That pads RSA signatures itself, which not every token allows. */
    public boolean servesNativeTls() {
        return true;
    }

    byte[] sign(Typed mechanism, byte[] input) {
        return Driver.use(url, session -> session.sign(url.id(), mechanism, input));
    }

    @Override
    public String getAlgorithm() {
        return publicKey.getAlgorithm();
    }

    @Override
    public @Nullable String getFormat() {
        return null;
    }

    @Override
    public byte @Nullable [] getEncoded() {
        return null;
    }

    @Override
    public String toString() {
        return getAlgorithm() + " key at " + url;
    }

    static final class Ec extends Pkcs11Key implements ECKey {
        private Ec(Pkcs11Url url, PublicKey publicKey) {
            super(url, publicKey);
        }

        @Override
        public ECParameterSpec getParams() {
            return ((ECKey) pair().getPublic()).getParams();
        }
    }

    static final class Rsa extends Pkcs11Key implements RSAKey {
        private final boolean signsRaw;

        private Rsa(Pkcs11Url url, PublicKey publicKey, boolean signsRaw) {
            super(url, publicKey);
            this.signsRaw = signsRaw;
        }

        @Override
        public boolean servesNativeTls() {
            return signsRaw;
        }

        @Override
        public BigInteger getModulus() {
            return ((RSAKey) pair().getPublic()).getModulus();
        }

        /** JDK 22 gave private keys a method of the same name. */
        @Override
        public @Nullable AlgorithmParameterSpec getParams() {
            return null;
        }
    }
}
