package io.zitipekko.transport.pki;

import io.zitipekko.transport.identity.pem.Pem;
import java.security.Key;
import java.security.interfaces.ECKey;
import org.bouncycastle.asn1.DERNull;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;

/** Chooses the signature algorithm for a key. */
final class SignatureAlgorithms {
    private static final int P256_BITS = 256;

    private SignatureAlgorithms() {}

    /** The JCA name. The hash is as strong as the key. */
    static String of(Key key) {
        return switch (key.getAlgorithm()) {
            case "RSA" -> "SHA256withRSA";
            case "EC" ->
                key instanceof ECKey ec && ec.getParams().getOrder().bitLength() > P256_BITS
                        ? "SHA384withECDSA"
                        : "SHA256withECDSA";
            case "EdDSA", "Ed25519" -> "Ed25519";
            default ->
                throw new IllegalArgumentException("key algorithm " + key.getAlgorithm() + " (expected: EC or RSA)");
        };
    }

    /** The identifier for a result of {@link #of}. Only RSA has parameters (RFC 4055 section 5). */
    static AlgorithmIdentifier identifier(String name) {
        return switch (name) {
            case "SHA256withRSA" ->
                new AlgorithmIdentifier(PKCSObjectIdentifiers.sha256WithRSAEncryption, DERNull.INSTANCE);
            case "SHA256withECDSA" -> new AlgorithmIdentifier(X9ObjectIdentifiers.ecdsa_with_SHA256);
            case "SHA384withECDSA" -> new AlgorithmIdentifier(X9ObjectIdentifiers.ecdsa_with_SHA384);
            case "Ed25519" -> new AlgorithmIdentifier(Pem.ED25519);
            default -> throw new IllegalArgumentException("signature algorithm " + name);
        };
    }
}
