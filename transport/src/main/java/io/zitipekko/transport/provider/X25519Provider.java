package io.zitipekko.transport.provider;

import java.io.IOException;
import java.io.Serial;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.InvalidAlgorithmParameterException;
import java.security.InvalidKeyException;
import java.security.InvalidParameterException;
import java.security.Key;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGeneratorSpi;
import java.security.NoSuchAlgorithmException;
import java.security.Provider;
import java.security.ProviderException;
import java.security.SecureRandom;
import java.security.Security;
import java.security.interfaces.XECKey;
import java.security.interfaces.XECPrivateKey;
import java.security.interfaces.XECPublicKey;
import java.security.spec.AlgorithmParameterSpec;
import java.security.spec.NamedParameterSpec;
import java.security.spec.XECPrivateKeySpec;
import java.security.spec.XECPublicKeySpec;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import javax.crypto.KeyAgreementSpi;
import javax.crypto.SecretKey;
import javax.crypto.ShortBufferException;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * X25519 by libsodium, for the handshakes of the JDK's TLS. Go programs and the JDK prefer this curve, AWS-LC's provider
 * lacks it, and JDK 17 computes it in Java. All keys are the JDK's, so that other providers can use them.
 *
 * <p>To load libsodium takes as much CPU time as a hundred handshakes save. So the JDK serves the first ones, and a node
 * with few connections never loads it. The JCA asks the next provider whenever this one refuses.
 */
final class X25519Provider extends Provider {
    static final String NAME = "ZitiX25519";

    @Serial
    private static final long serialVersionUID = 1;

    private static final Logger LOG = LoggerFactory.getLogger(X25519Provider.class);
    private static final int PAIRS_BEFORE_LOADING = 50;
    private static final int KEY_BYTES = 32;
    private static final int KEY_BITS = 255;

    private static final AtomicInteger pairs = new AtomicInteger();
    private static volatile boolean loaded;

    X25519Provider() {
        super(NAME, "1", "X25519 by libsodium");
        putService(new Pairs(this));
        putService(new Agreements(this));
    }

    /** Loads the library now. If this machine cannot, the provider leaves the JVM's list. */
    static synchronized boolean load() {
        if (loaded) {
            return true;
        }
        try {
            SodiumLibrary.link(Sodium.class);
            if (Sodium.sodium_init() < 0) {
                throw new IOException("libsodium cannot be initialized");
            }
            loaded = true;
        } catch (IOException | LinkageError e) {
            Security.removeProvider(NAME);
            LOG.info("using the JDK's X25519, because libsodium cannot be loaded: {}", e.toString());
        }
        return loaded;
    }

    private static boolean isX25519(@Nullable AlgorithmParameterSpec curve) {
        return curve instanceof NamedParameterSpec named
                && NamedParameterSpec.X25519.getName().equalsIgnoreCase(named.getName());
    }

    /** Numbers are big-endian in Java and little-endian in RFC 7748. */
    private static byte[] reversed(byte[] bytes, int length) {
        byte[] result = new byte[length];
        for (int i = 0; i < Math.min(length, bytes.length); i++) {
            result[i] = bytes[bytes.length - 1 - i];
        }
        return result;
    }

    /** Both functions return 0 for success, and refuse a secret of zeros. */
    private static final class Sodium {
        static native int sodium_init();

        static native int crypto_scalarmult_base(byte[] publicKey, byte[] secretKey);

        static native int crypto_scalarmult(byte[] secret, byte[] secretKey, byte[] publicKey);
    }

    private static final class Pairs extends Service {
        Pairs(Provider provider) {
            super(provider, "KeyPairGenerator", "XDH", PairGenerator.class.getName(), List.of("X25519"), null);
        }

        @Override
        public Object newInstance(@Nullable Object none) throws NoSuchAlgorithmException {
            if (loaded) {
                return new PairGenerator();
            }
            if (pairs.incrementAndGet() == PAIRS_BEFORE_LOADING) {
                Thread loader = new Thread(X25519Provider::load, "libsodium");
                loader.setDaemon(true);
                loader.start();
            }
            throw new NoSuchAlgorithmException("libsodium is not loaded");
        }
    }

    private static final class Agreements extends Service {
        Agreements(Provider provider) {
            super(provider, "KeyAgreement", "XDH", Agreement.class.getName(), List.of("X25519"), null);
        }

        @Override
        public boolean supportsParameter(@Nullable Object key) {
            return loaded && key instanceof XECPrivateKey own && isX25519(own.getParams());
        }

        @Override
        public Object newInstance(@Nullable Object none) {
            return new Agreement();
        }
    }

    private static final class PairGenerator extends KeyPairGeneratorSpi {
        private @Nullable SecureRandom random;

        @Override
        public void initialize(int bits, @Nullable SecureRandom source) {
            if (bits != KEY_BITS) {
                throw new InvalidParameterException("key of " + bits + " bits (expected: " + KEY_BITS + ")");
            }
            random = source;
        }

        @Override
        public void initialize(@Nullable AlgorithmParameterSpec curve, @Nullable SecureRandom source)
                throws InvalidAlgorithmParameterException {
            if (!isX25519(curve)) {
                throw new InvalidAlgorithmParameterException("only X25519 is supported");
            }
            random = source;
        }

        @Override
        public KeyPair generateKeyPair() {
            byte[] secretKey = new byte[KEY_BYTES];
            byte[] publicKey = new byte[KEY_BYTES];
            (random == null ? new SecureRandom() : random).nextBytes(secretKey);
            try {
                if (Sodium.crypto_scalarmult_base(publicKey, secretKey) != 0) {
                    throw new ProviderException("libsodium made no key pair");
                }
                NamedParameterSpec curve = NamedParameterSpec.X25519;
                KeyFactory keys = KeyFactory.getInstance("XDH");
                return new KeyPair(
                        keys.generatePublic(
                                new XECPublicKeySpec(curve, new BigInteger(1, reversed(publicKey, KEY_BYTES)))),
                        keys.generatePrivate(new XECPrivateKeySpec(curve, secretKey)));
            } catch (GeneralSecurityException e) {
                throw new ProviderException(e);
            } finally {
                Arrays.fill(secretKey, (byte) 0);
            }
        }
    }

    private static final class Agreement extends KeyAgreementSpi {
        private byte @Nullable [] secretKey;
        private byte @Nullable [] secret;

        @Override
        protected void engineInit(Key key, @Nullable SecureRandom random) throws InvalidKeyException {
            if (!(key instanceof XECPrivateKey own) || !isX25519(own.getParams())) {
                throw new InvalidKeyException("not a private key for X25519");
            }
            secret = null;
            secretKey = own.getScalar()
                    .filter(scalar -> scalar.length == KEY_BYTES)
                    .orElseThrow(() -> new InvalidKeyException("the private key does not show its value"));
        }

        @Override
        protected void engineInit(Key key, @Nullable AlgorithmParameterSpec curve, @Nullable SecureRandom random)
                throws InvalidKeyException, InvalidAlgorithmParameterException {
            if (curve != null && !isX25519(curve)) {
                throw new InvalidAlgorithmParameterException("only X25519 is supported");
            }
            engineInit(key, random);
        }

        @Override
        protected @Nullable Key engineDoPhase(Key key, boolean last) throws InvalidKeyException {
            if (secretKey == null || secret != null || !last) {
                throw new IllegalStateException("a key agreement has one phase, after its start");
            }
            if (!(key instanceof XECPublicKey peer)
                    || !isX25519(((XECKey) peer).getParams())
                    || peer.getU().signum() < 0
                    || peer.getU().bitLength() > KEY_BITS) {
                throw new InvalidKeyException("not a public key for X25519");
            }
            byte[] agreed = new byte[KEY_BYTES];
            if (Sodium.crypto_scalarmult(agreed, secretKey, reversed(peer.getU().toByteArray(), KEY_BYTES)) != 0) {
                throw new InvalidKeyException("the peer's public key is weak: it yields no secret");
            }
            secret = agreed;
            return null;
        }

        @Override
        protected byte[] engineGenerateSecret() {
            byte[] result = secret;
            if (result == null) {
                throw new IllegalStateException("no secret is agreed");
            }
            secret = null;
            return result;
        }

        @Override
        protected int engineGenerateSecret(byte[] target, int offset) throws ShortBufferException {
            if (target.length - offset < KEY_BYTES) {
                throw new ShortBufferException("a secret has " + KEY_BYTES + " bytes");
            }
            System.arraycopy(engineGenerateSecret(), 0, target, offset, KEY_BYTES);
            return KEY_BYTES;
        }

        @Override
        protected SecretKey engineGenerateSecret(String algorithm) throws NoSuchAlgorithmException {
            if (!algorithm.equals("TlsPremasterSecret") && !algorithm.equals("Generic")) {
                throw new NoSuchAlgorithmException("a secret of X25519 is no key for " + algorithm);
            }
            byte[] bytes = engineGenerateSecret();
            SecretKey key = new SecretKeySpec(bytes, algorithm);
            Arrays.fill(bytes, (byte) 0);
            return key;
        }
    }
}
