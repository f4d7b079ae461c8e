package io.zitipekko.transport.identity.trust;

import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Finds what depends on a CA. This is no check of trust: {@link CertificatePath} does that. */
public final class Descent {
    private Descent() {}

    /** Whether {@code issuer} has issued {@code certificate}. Checks the signature only if there are no key ids. */
    public static boolean issued(X509Certificate issuer, X509Certificate certificate) {
        if (issuer.getBasicConstraints() < 0
                || !certificate.getIssuerX500Principal().equals(issuer.getSubjectX500Principal())) {
            return false;
        }
        byte[] wanted = KeyIdentifiers.ofIssuer(certificate);
        byte[] found = KeyIdentifiers.stated(issuer);
        if (wanted != null && found != null) {
            return MessageDigest.isEqual(wanted, found);
        }
        try {
            certificate.verify(issuer.getPublicKey());
            return true;
        } catch (GeneralSecurityException ofAnotherKey) {
            return false;
        }
    }

    /** {@code top}, and those of {@code pool} that descend from one of them. */
    public static Set<X509Certificate> below(Collection<X509Certificate> top, Collection<X509Certificate> pool) {
        Set<X509Certificate> found = new LinkedHashSet<>(top);
        List<X509Certificate> open = new ArrayList<>(found);
        while (!open.isEmpty()) {
            X509Certificate issuer = open.remove(open.size() - 1);
            for (X509Certificate each : pool) {
                if (issued(issuer, each) && found.add(each)) {
                    open.add(each);
                }
            }
        }
        return found;
    }
}
