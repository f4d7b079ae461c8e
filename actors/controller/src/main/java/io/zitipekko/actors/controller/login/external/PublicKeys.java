package io.zitipekko.actors.controller.login.external;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.KeyUse;
import com.nimbusds.jose.jwk.OctetKeyPair;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.util.Base64;
import com.nimbusds.jose.util.JSONObjectUtils;
import com.nimbusds.jose.util.X509CertUtils;
import io.zitipekko.actors.token.ForeignSignature;
import io.zitipekko.transport.identity.Fingerprint;
import io.zitipekko.transport.identity.InvalidIdentityException;
import io.zitipekko.transport.identity.pem.Pem;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.security.spec.X509EncodedKeySpec;
import java.text.ParseException;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads the keys of a signer from a certificate or from a JSON Web Key Set (RFC 7517). The result maps key ids to keys.
 * Without side effects.
 */
final class PublicKeys {
    /** The bytes before the 32 bytes of an Ed25519 key in its X.509 form. */
    private static final byte[] ED25519 = HexFormat.of().parseHex("302a300506032b6570032100");

    private static final int ED25519_BYTES = 32;

    private PublicKeys() {}

    /** @param kid key id; null for the fingerprint of the certificate */
    static Map<String, PublicKey> ofCertificate(String pem, @Nullable String kid) throws IOException {
        try {
            X509Certificate certificate = Pem.certificates(pem).get(0);
            return Map.of(kid == null ? Fingerprint.of(certificate).hex() : kid, certificate.getPublicKey());
        } catch (InvalidIdentityException e) {
            throw new IOException("its certificate cannot be read: " + e.getMessage(), e);
        }
    }

    /** Ignores keys without an id, keys for encryption, keys of an unknown type and invalid keys. */
    static Map<String, PublicKey> ofKeySet(String json) throws IOException {
        Map<String, Object>[] listed;
        try {
            listed = JSONObjectUtils.getJSONObjectArray(JSONObjectUtils.parse(json), "keys");
        } catch (ParseException e) {
            throw new IOException("the answer is no key set: " + e.getMessage(), e);
        }
        if (listed == null) {
            throw new IOException("the answer is no key set: it has no 'keys'");
        }
        Map<String, PublicKey> keys = new LinkedHashMap<>();
        for (Map<String, Object> one : listed) {
            if (one != null && !one.containsKey("kty")) {
                ofItsCertificate(one, keys);
            } else if (one != null) {
                read(one).filter(jwk -> jwk.getKeyID() != null).ifPresent(jwk -> key(jwk).ifPresent(
                                key -> keys.putIfAbsent(jwk.getKeyID(), key)));
            }
        }
        return Map.copyOf(keys);
    }

    /** Some providers send only a certificate and a key id, although the RFC demands the type of the key. */
    private static void ofItsCertificate(Map<String, Object> one, Map<String, PublicKey> keys) {
        try {
            String kid = JSONObjectUtils.getString(one, "kid");
            List<String> chain = JSONObjectUtils.getStringList(one, "x5c");
            X509Certificate leaf =
                    chain == null || chain.isEmpty() ? null : X509CertUtils.parse(new Base64(chain.get(0)).decode());
            if (kid != null
                    && leaf != null
                    && !KeyUse.ENCRYPTION.getValue().equals(one.get("use"))
                    && ForeignSignature.isPossible(leaf.getPublicKey())) {
                keys.putIfAbsent(kid, leaf.getPublicKey());
            }
        } catch (ParseException | RuntimeException e) {
            // An invalid key is ignored, as in every other form.
        }
    }

    private static Optional<JWK> read(Map<String, Object> one) {
        try {
            return Optional.of(JWK.parse(one));
        } catch (ParseException | RuntimeException e) {
            return Optional.empty();
        }
    }

    private static Optional<PublicKey> key(JWK jwk) {
        if (KeyUse.ENCRYPTION.equals(jwk.getKeyUse())) {
            return Optional.empty();
        }
        try {
            PublicKey key = null;
            if (jwk instanceof RSAKey rsa) {
                key = rsa.toRSAPublicKey();
            } else if (jwk instanceof ECKey ec) {
                key = ec.toECPublicKey();
            } else if (jwk instanceof OctetKeyPair pair && Curve.Ed25519.equals(pair.getCurve())) {
                key = ed25519(pair.getX().decode());
            }
            return Optional.ofNullable(key).filter(ForeignSignature::isPossible);
        } catch (JOSEException | GeneralSecurityException e) {
            return Optional.empty();
        }
    }

    private static PublicKey ed25519(byte[] x) throws GeneralSecurityException {
        if (x.length != ED25519_BYTES) {
            throw new GeneralSecurityException("an Ed25519 key of " + x.length + " bytes");
        }
        byte[] encoded = new byte[ED25519.length + x.length];
        System.arraycopy(ED25519, 0, encoded, 0, ED25519.length);
        System.arraycopy(x, 0, encoded, ED25519.length, x.length);
        return KeyFactory.getInstance("Ed25519").generatePublic(new X509EncodedKeySpec(encoded));
    }
}
