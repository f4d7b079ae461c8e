package io.zitipekko.actors.controller.enrollment;

import io.zitipekko.actors.controller.enrollment.EnrollmentException.Code;
import io.zitipekko.transport.pki.AlternativeNames;
import io.zitipekko.transport.pki.Csr;
import io.zitipekko.transport.pki.InvalidCsrException;
import java.security.PublicKey;
import java.security.interfaces.ECPublicKey;
import java.security.interfaces.RSAPublicKey;
import java.util.Locale;
import java.util.Set;

/**
 * Reads certificate requests from clients and routers. Limits their length, verifies their signature, and accepts only
 * strong keys of a reasonable size.
 */
public final class CertificateRequests {
    private static final int MAX_LENGTH = 64 * 1024;
    private static final Set<Integer> EC_BITS = Set.of(256, 384, 521);

    private CertificateRequests() {}

    /** @throws EnrollmentException {@code COULD_NOT_PROCESS_CSR} with the reason */
    public static Csr parse(String pem) {
        if (pem.isBlank()) {
            throw refused("the CSR is empty");
        }
        if (pem.length() > MAX_LENGTH) {
            throw refused("CSR of " + pem.length() + " characters (expected: at most " + MAX_LENGTH + ")");
        }
        Csr csr;
        try {
            csr = Csr.parse(pem);
        } catch (InvalidCsrException e) {
            throw refused(String.valueOf(e.getMessage()));
        }
        checkKey(csr.publicKey());
        return csr;
    }

    /**
     * The names that a router asks for.
     *
     * @throws EnrollmentException for a SPIFFE ID, which identifies its owner in this network
     */
    static AlternativeNames routerNames(Csr csr) {
        AlternativeNames asked = csr.requestedNames();
        if (asked.uris().stream().anyMatch(uri -> uri.toLowerCase(Locale.ROOT).startsWith("spiffe:"))) {
            throw new EnrollmentException(
                    Code.ROUTER_CSR_SPIFFE_ID_NOT_ALLOWED,
                    "a router may not request a SPIFFE ID: remove it from csr.sans.uri in its config file");
        }
        return asked;
    }

    private static void checkKey(PublicKey key) {
        if (key instanceof RSAPublicKey rsa) {
            int bits = rsa.getModulus().bitLength();
            if (bits < 2048 || bits > 8192) {
                throw refused("an RSA key of " + bits + " bits (expected: 2048 to 8192)");
            }
        } else if (key instanceof ECPublicKey ec) {
            int bits = ec.getParams().getCurve().getField().getFieldSize();
            if (!EC_BITS.contains(bits)) {
                throw refused("an EC key of " + bits + " bits (expected: P-256, P-384 or P-521)");
            }
        } else {
            throw refused("key type " + key.getAlgorithm() + " (expected: RSA or EC)");
        }
    }

    private static EnrollmentException refused(String why) {
        return new EnrollmentException(
                Code.COULD_NOT_PROCESS_CSR, "The supplied csr could not be processed", null, why);
    }
}
