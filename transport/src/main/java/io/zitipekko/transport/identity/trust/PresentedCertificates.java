package io.zitipekko.transport.identity.trust;

import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;

/**
 * The certificates that a peer presented in its TLS handshake. TLS proved that the peer has the key of the first one,
 * the leaf. The others are unproved and only help to build a path. {@link LeafVerifier} decides about trust.
 *
 * @param chain in the order presented; empty when the peer presented none. Each counts once, because OpenZiti's C SDK adds its
 *     intermediate CA again at each login. The TLS engines bound the bytes
 * @param copies how many were left out for that reason
 */
public record PresentedCertificates(List<X509Certificate> chain, int copies) {
    public static final PresentedCertificates NONE = new PresentedCertificates(List.of());

    public PresentedCertificates {
        chain = List.copyOf(chain);
    }

    public PresentedCertificates(List<X509Certificate> presented) {
        this(presented, presented.stream().distinct().toList());
    }

    private PresentedCertificates(List<X509Certificate> presented, List<X509Certificate> distinct) {
        this(distinct, presented.size() - distinct.size());
    }

    /** The certificate whose private key the handshake proved. */
    public Optional<X509Certificate> leaf() {
        return chain.isEmpty() ? Optional.empty() : Optional.of(chain.getFirst());
    }
}
