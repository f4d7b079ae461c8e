package io.zitipekko.transport.identity.trust;

import io.zitipekko.transport.identity.TrustAnchors;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.cert.CertificateEncodingException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Verifies peers that connect again and again, as {@link LeafVerifier} does. Checking the signatures of a chain costs a
 * millisecond, so this class remembers chains that led to an anchor. An expired leaf passes, because each session judges
 * the expiry of its certificate later. The result depends on four things:
 *
 * <ul>
 *   <li>the presented certificates: the cache key is SHA-256 over all of them, in their order;
 *   <li>the anchors and the intermediates, which are fixed for the lifetime of this object;
 *   <li>the retirements of the anchors: a path is checked again when they have changed;
 *   <li>the dates of the issuers on the path, anchor included, which are checked each time.
 * </ul>
 *
 * <p>Refusals are not remembered. Callers check whether the peer is known, may log in, and has a certificate that is
 * still valid. Thread-safe.
 */
public final class ProvedPaths {
    private static final int REMEMBERED = 10_000;

    private final TrustAnchors anchors;
    private final List<X509Certificate> intermediates;
    private final Map<String, Proved> proved;

    private record Proved(CertificatePath.Validity issuers, String retirements) {}

    public ProvedPaths(TrustAnchors anchors) {
        this(anchors, List.of());
    }

    /** @param intermediates further certificates that may be part of a path; this does not make them trusted */
    public ProvedPaths(TrustAnchors anchors, List<X509Certificate> intermediates) {
        this(anchors, intermediates, REMEMBERED);
    }

    ProvedPaths(TrustAnchors anchors, List<X509Certificate> intermediates, int remembered) {
        this.anchors = anchors;
        this.intermediates = intermediates;
        this.proved = new LinkedHashMap<>(64, 0.75f, true) {
            private static final long serialVersionUID = 1L;

            @Override
            protected boolean removeEldestEntry(Map.Entry<String, Proved> eldest) {
                return size() > remembered;
            }
        };
    }

    /** @throws UntrustedPeerException as {@link LeafVerifier#verify} */
    public PeerIdentity verifyIgnoringLeafDates(PresentedCertificates presented, Instant now)
            throws UntrustedPeerException {
        String key = digest(presented.chain());
        String retirements = anchors.retirements().get().digest();
        Proved known = get(key);
        if (known != null
                && known.retirements().equals(retirements)
                && known.issuers().holdsAt(now)) {
            return LeafVerifier.proved(presented);
        }
        CertificatePath.Validity issuers = CertificatePath.check(presented, anchors, intermediates, now, false);
        PeerIdentity peer = LeafVerifier.proved(presented);
        put(key, new Proved(issuers, retirements));
        return peer;
    }

    private @Nullable Proved get(String key) {
        synchronized (proved) {
            return proved.get(key);
        }
    }

    private void put(String key, Proved path) {
        synchronized (proved) {
            proved.put(key, path);
        }
    }

    int remembered() {
        synchronized (proved) {
            return proved.size();
        }
    }

    /** DER says where each certificate ends, so their concatenation is unambiguous. */
    private static String digest(List<X509Certificate> chain) throws UntrustedPeerException {
        try {
            MessageDigest sha256 = MessageDigest.getInstance("SHA-256");
            for (X509Certificate certificate : chain) {
                sha256.update(certificate.getEncoded());
            }
            return HexFormat.of().formatHex(sha256.digest());
        } catch (CertificateEncodingException e) {
            throw new UntrustedPeerException("a certificate that cannot be encoded: " + e.getMessage());
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError("every JDK has SHA-256", e);
        }
    }
}
