package io.zitipekko.transport.pkcs11;

import io.zitipekko.transport.pkcs11.Cryptoki.Typed;
import java.security.AlgorithmParameters;
import java.security.InvalidKeyException;
import java.security.Key;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.security.spec.AlgorithmParameterSpec;
import java.util.Arrays;
import java.util.Objects;
import javax.crypto.Cipher;
import javax.crypto.CipherSpi;
import javax.crypto.NoSuchPaddingException;
import org.jspecify.annotations.Nullable;

/** Conscrypt asks for an RSA signature by "encrypting" one block with the private key. This does nothing else. */
final class RsaSigningCipher extends CipherSpi {
    private final long mechanism;
    private Pkcs11Key.@Nullable Rsa key;

    RsaSigningCipher(long mechanism) {
        this.mechanism = mechanism;
    }

    @Override
    protected void engineInit(int mode, Key given, SecureRandom random) throws InvalidKeyException {
        if (mode != Cipher.ENCRYPT_MODE || !(given instanceof Pkcs11Key.Rsa own)) {
            throw new InvalidKeyException("this cipher only signs, with a key in a PKCS #11 token");
        }
        key = own;
    }

    @Override
    protected void engineInit(int mode, Key given, AlgorithmParameterSpec none, SecureRandom random)
            throws InvalidKeyException {
        engineInit(mode, given, random);
    }

    @Override
    protected void engineInit(int mode, Key given, AlgorithmParameters none, SecureRandom random)
            throws InvalidKeyException {
        engineInit(mode, given, random);
    }

    @Override
    protected byte[] engineDoFinal(byte[] input, int offset, int length) {
        return Objects.requireNonNull(key)
                .sign(Typed.of(mechanism), Arrays.copyOfRange(input, offset, offset + length));
    }

    @Override
    protected int engineDoFinal(byte[] input, int offset, int length, byte[] output, int outputOffset) {
        throw onlyOneBlock();
    }

    @Override
    protected byte[] engineUpdate(byte[] input, int offset, int length) {
        throw onlyOneBlock();
    }

    @Override
    protected int engineUpdate(byte[] input, int offset, int length, byte[] output, int outputOffset) {
        throw onlyOneBlock();
    }

    private static UnsupportedOperationException onlyOneBlock() {
        return new UnsupportedOperationException("this cipher has only doFinal(byte[])");
    }

    @Override
    protected void engineSetMode(String mode) throws NoSuchAlgorithmException {
        throw new NoSuchAlgorithmException(mode);
    }

    @Override
    protected void engineSetPadding(String padding) throws NoSuchPaddingException {
        throw new NoSuchPaddingException(padding);
    }

    @Override
    protected int engineGetBlockSize() {
        return 0;
    }

    @Override
    protected int engineGetOutputSize(int inputLength) {
        return (Objects.requireNonNull(key).getModulus().bitLength() + 7) / 8;
    }

    @Override
    protected byte @Nullable [] engineGetIV() {
        return null;
    }

    @Override
    protected @Nullable AlgorithmParameters engineGetParameters() {
        return null;
    }
}
