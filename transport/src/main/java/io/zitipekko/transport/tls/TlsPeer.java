package io.zitipekko.transport.tls;

import io.zitipekko.transport.address.AddressText;
import io.zitipekko.transport.identity.trust.PresentedCertificates;
import java.net.InetSocketAddress;

/**
 * The other side of a connection after the TLS handshake.
 *
 * @param remote the peer's socket address
 * @param local our end
 * @param alpn the agreed protocol; empty when the client offered none
 * @param certificates the peer's certificates. The leaf's key is proved, but its trust is not checked yet
 */
public record TlsPeer(
        InetSocketAddress remote, InetSocketAddress local, String alpn, PresentedCertificates certificates) {

    /** The peer's address as {@code host:port}, for people. Makes no name look-up. */
    public String remoteAddress() {
        return AddressText.of(remote);
    }

    /** Our end as {@code host:port}. */
    public String localAddress() {
        return AddressText.of(local);
    }
}
