package io.zitipekko.transport.pkcs11;

import io.zitipekko.transport.pkcs11.Cryptoki.TokenInfo;
import io.zitipekko.transport.pkcs11.Cryptoki.Typed;
import io.zitipekko.transport.text.Cause;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.MessageDigest;
import java.security.PublicKey;
import java.security.spec.RSAPublicKeySpec;
import java.security.spec.X509EncodedKeySpec;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.ASN1OctetString;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;

/** An open session with a token: its login and its keys, by their ids in hex. Used under the {@link Driver}'s lock. */
final class TokenSession {
    private static final long CKA_CLASS = 0x0;
    private static final long CKA_TOKEN = 0x1;
    private static final long CKA_PRIVATE = 0x2;
    private static final long CKA_LABEL = 0x3;
    private static final long CKA_KEY_TYPE = 0x100;
    private static final long CKA_ID = 0x102;
    private static final long CKA_SENSITIVE = 0x103;
    private static final long CKA_SIGN = 0x108;
    private static final long CKA_VERIFY = 0x10A;
    private static final long CKA_MODULUS = 0x120;
    private static final long CKA_PUBLIC_EXPONENT = 0x122;
    private static final long CKA_EXTRACTABLE = 0x162;
    private static final long CKA_EC_PARAMS = 0x180;
    private static final long CKA_EC_POINT = 0x181;
    private static final long CKO_PUBLIC_KEY = 2;
    private static final long CKO_PRIVATE_KEY = 3;
    private static final long CKK_RSA = 0;
    private static final long CKK_EC = 3;
    private static final long CKM_EC_KEY_PAIR_GEN = 0x1040;
    private static final long CKF_LOGIN_REQUIRED = 0x4;
    private static final long CKR_USER_ALREADY_LOGGED_IN = 0x100;
    /** CKR_PIN_INCORRECT, CKR_PIN_INVALID and CKR_PIN_LEN_RANGE. */
    private static final Set<Long> WRONG_PIN = Set.of(0xA0L, 0xA1L, 0xA2L);

    private static final byte[] P256 = HexFormat.of().parseHex("06082a8648ce3d030107");
    /** Of uncompressed points on P-256, P-384 and P-521. */
    private static final Set<Integer> POINT_LENGTHS = Set.of(65, 97, 133);

    private final Cryptoki cryptoki;
    private final TokenInfo token;
    private final long handle;
    private final Map<String, Long> privateKeys = new HashMap<>();
    private byte[] acceptedPin = {};

    TokenSession(Cryptoki cryptoki, TokenInfo token, long handle) {
        this.cryptoki = cryptoki;
        this.token = token;
        this.handle = handle;
    }

    long slot() {
        return token.slot();
    }

    /** Logs in again for another PIN. Otherwise a wrong one would seem to work until the next restart. */
    void login(byte[] pin) {
        if (pin.length == 0 || MessageDigest.isEqual(pin, acceptedPin)) {
            return;
        }
        RefusedPins refused = RefusedPins.ofThisUser();
        refused.requireWorthTrying(cryptoki.token(slot()), pin);
        if (acceptedPin.length > 0) {
            cryptoki.logout(handle);
            privateKeys.clear();
        }
        long result = cryptoki.login(handle, pin);
        if (WRONG_PIN.contains(result)) {
            throw refused.add(token, pin);
        }
        if (result != Cryptoki.CKR_OK && result != CKR_USER_ALREADY_LOGGED_IN) {
            throw new Pkcs11Exception("the login at " + token + " failed with " + Cryptoki.describe(result), true);
        }
        acceptedPin = pin;
    }

    void close() {
        cryptoki.closeSession(handle);
    }

    boolean signsWith(long mechanism) {
        return cryptoki.signsWith(slot(), mechanism);
    }

    byte[] sign(String id, Typed mechanism, byte[] input) {
        return cryptoki.sign(handle, privateKeys.computeIfAbsent(id, this::privateKey), mechanism, input);
    }

    /** Creates a P-256 key that cannot leave the token, unless the id is in use. */
    void generateIfAbsent(String id) {
        requireLogin();
        if (find(CKO_PRIVATE_KEY, id).isPresent() || find(CKO_PUBLIC_KEY, id).isPresent()) {
            return;
        }
        Typed name = new Typed(CKA_ID, HexFormat.of().parseHex(id));
        Typed label = new Typed(CKA_LABEL, ("ziti-" + id).getBytes(StandardCharsets.US_ASCII));
        Typed stored = Typed.of(CKA_TOKEN, true);
        Typed[] ofPublic = {
            name,
            label,
            stored,
            Typed.of(CKA_PRIVATE, false),
            Typed.of(CKA_VERIFY, true),
            new Typed(CKA_EC_PARAMS, P256)
        };
        Typed[] ofPrivate = {
            name,
            label,
            stored,
            Typed.of(CKA_PRIVATE, true),
            Typed.of(CKA_SIGN, true),
            Typed.of(CKA_SENSITIVE, true),
            Typed.of(CKA_EXTRACTABLE, false)
        };
        cryptoki.generateKeyPair(handle, Typed.of(CKM_EC_KEY_PAIR_GEN), ofPublic, ofPrivate);
    }

    /** The public half of the private key with this id. */
    PublicKey publicKey(String id) {
        privateKeys.put(id, privateKey(id));
        long key = find(CKO_PUBLIC_KEY, id)
                .orElseThrow(() -> new Pkcs11Exception(
                        token + " has a private key with this id, but no public key: store it under the same id"));
        byte[] type = cryptoki.attribute(handle, key, CKA_KEY_TYPE);
        try {
            if (MessageDigest.isEqual(type, Typed.of(CKA_KEY_TYPE, CKK_EC).value())) {
                return ecKey(
                        cryptoki.attribute(handle, key, CKA_EC_PARAMS), cryptoki.attribute(handle, key, CKA_EC_POINT));
            }
            if (MessageDigest.isEqual(type, Typed.of(CKA_KEY_TYPE, CKK_RSA).value())) {
                return KeyFactory.getInstance("RSA")
                        .generatePublic(new RSAPublicKeySpec(
                                new BigInteger(1, cryptoki.attribute(handle, key, CKA_MODULUS)),
                                new BigInteger(1, cryptoki.attribute(handle, key, CKA_PUBLIC_EXPONENT))));
            }
        } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
            throw new Pkcs11Exception("the public key in " + token + " cannot be read: " + Cause.text(e));
        }
        throw new Pkcs11Exception("the key in " + token + " has an unsupported type (expected: EC or RSA)");
    }

    /** The standard wraps the point in an OCTET STRING, but some drivers do not. */
    private static PublicKey ecKey(byte[] curve, byte[] point) throws IOException, GeneralSecurityException {
        SubjectPublicKeyInfo info = new SubjectPublicKeyInfo(
                new AlgorithmIdentifier(X9ObjectIdentifiers.id_ecPublicKey, ASN1ObjectIdentifier.getInstance(curve)),
                POINT_LENGTHS.contains(point.length)
                        ? point
                        : ASN1OctetString.getInstance(point).getOctets());
        return KeyFactory.getInstance("EC").generatePublic(new X509EncodedKeySpec(info.getEncoded()));
    }

    private long privateKey(String id) {
        return find(CKO_PRIVATE_KEY, id).orElseThrow(() -> {
            requireLogin();
            return new Pkcs11Exception(token + " has no private key with this id: check the slot and the id");
        });
    }

    /** Without a login, private keys are invisible. */
    private void requireLogin() {
        if (acceptedPin.length == 0 && token.has(CKF_LOGIN_REQUIRED)) {
            throw new Pkcs11Exception(
                    token + " needs a PIN: add the parameter pin, and quote the URL in a shell", true);
        }
    }

    private Optional<Long> find(long kind, String id) {
        List<Long> found = cryptoki.find(
                handle,
                Typed.of(CKA_CLASS, kind),
                new Typed(CKA_ID, HexFormat.of().parseHex(id)));
        if (found.size() > 1) {
            throw new Pkcs11Exception(token + " has several keys with this id: delete the wrong one");
        }
        return found.stream().findAny();
    }
}
