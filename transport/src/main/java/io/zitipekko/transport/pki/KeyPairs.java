package io.zitipekko.transport.pki;

import io.zitipekko.transport.pkcs11.Pkcs11Key;
import io.zitipekko.transport.pkcs11.Pkcs11Url;
import io.zitipekko.transport.secret.KeyDerivation;
import java.math.BigInteger;
import java.security.AlgorithmParameters;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.interfaces.ECPrivateKey;
import java.security.interfaces.RSAPrivateCrtKey;
import java.security.spec.AlgorithmParameterSpec;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.ECParameterSpec;
import java.security.spec.ECPoint;
import java.security.spec.ECPrivateKeySpec;
import java.security.spec.ECPublicKeySpec;
import java.security.spec.RSAKeyGenParameterSpec;
import java.security.spec.RSAPublicKeySpec;
import java.util.Optional;
import org.bouncycastle.jcajce.provider.asymmetric.util.EC5Util;

/**
 * Generates key pairs. RSA is slow, seconds for 4096 bits, so do not call this on an actor's or a stream's dispatcher.
 */
public final class KeyPairs {
    private static final int MIN_RSA_BITS = 2048;
    private static final int MAX_RSA_BITS = 8192;

    private KeyPairs() {}

    /** A key pair on the curve P-256, which signs fastest. */
    public static KeyPair p256() {
        return generate("EC", new ECGenParameterSpec("secp256r1"));
    }

    /** As {@link #p256()}, or the key at this URL, which the token generates unless it has one. */
    public static KeyPair p256(Optional<Pkcs11Url> token) {
        return token.map(url -> Pkcs11Key.openOrGenerate(url).pair()).orElseGet(KeyPairs::p256);
    }

    /** A key pair on the curve P-384. */
    /** The same secret and context always give the same key. */
    public static KeyPair derivedP256(byte[] secret, byte[] context) {
        try {
            AlgorithmParameters named = AlgorithmParameters.getInstance("EC");
            named.init(new ECGenParameterSpec("secp256r1"));
            ECParameterSpec curve = named.getParameterSpec(ECParameterSpec.class);
            // Twice the curve's bits, so that the remainder has no bias (FIPS 186-5 appendix A.2.1).
            BigInteger random = new BigInteger(1, KeyDerivation.extract(secret, context));
            BigInteger scalar =
                    random.mod(curve.getOrder().subtract(BigInteger.ONE)).add(BigInteger.ONE);
            return of(KeyFactory.getInstance("EC").generatePrivate(new ECPrivateKeySpec(scalar, curve)));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JDK cannot make a P-256 key", e);
        }
    }

    public static KeyPair p384() {
        return generate("EC", new ECGenParameterSpec("secp384r1"));
    }

    /** An RSA key pair of 2048 to 8192 bits. */
    public static KeyPair rsa(int bits) {
        if (bits < MIN_RSA_BITS || bits > MAX_RSA_BITS) {
            throw new IllegalArgumentException(
                    "bits: " + bits + " (expected: " + MIN_RSA_BITS + ".." + MAX_RSA_BITS + ")");
        }
        return generate("RSA", new RSAKeyGenParameterSpec(bits, RSAKeyGenParameterSpec.F4));
    }

    /**
     * Computes the key pair of a private key.
     *
     * @throws IllegalArgumentException when the public half cannot be computed
     */
    public static KeyPair of(PrivateKey key) {
        if (key instanceof Pkcs11Key inToken) {
            return inToken.pair();
        }
        try {
            if (key instanceof RSAPrivateCrtKey rsa) {
                return new KeyPair(
                        KeyFactory.getInstance("RSA")
                                .generatePublic(new RSAPublicKeySpec(rsa.getModulus(), rsa.getPublicExponent())),
                        key);
            }
            if (key instanceof ECPrivateKey ec) {
                // The public point is the base point times the secret. The JDK has no method for this multiplication.
                ECParameterSpec curve = ec.getParams();
                org.bouncycastle.jce.spec.ECParameterSpec same = EC5Util.convertSpec(curve);
                ECPoint point =
                        EC5Util.convertPoint(same.getG().multiply(ec.getS()).normalize());
                return new KeyPair(KeyFactory.getInstance("EC").generatePublic(new ECPublicKeySpec(point, curve)), key);
            }
        } catch (GeneralSecurityException e) {
            throw new IllegalArgumentException("the public key cannot be derived: " + e.getMessage(), e);
        }
        throw new IllegalArgumentException("key type " + key.getAlgorithm() + " (expected: EC or RSA)");
    }

    private static KeyPair generate(String algorithm, AlgorithmParameterSpec parameters) {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm);
            generator.initialize(parameters);
            return generator.generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JDK cannot generate " + algorithm + " keys", e);
        }
    }
}
