package io.zitipekko.transport.tls;

import io.zitipekko.transport.address.AddressText;
import io.zitipekko.transport.identity.trust.PresentedCertificates;
import io.zitipekko.transport.tcp.Keepalive;
import io.zitipekko.transport.tls.stage.NegotiatedTls;
import io.zitipekko.transport.tls.stage.TlsHandshake;
import java.net.InetSocketAddress;

/**
 * The other side of a connection after the TLS handshake.
 *
 * @param remote the peer's socket address
 * @param local our end
 * @param alpn the agreed protocol; empty when the client offered none
 * @param certificates the peer's certificates. The leaf's key is proved, but its trust is not checked yet
 * @param tls the version and group of this connection
 * @param keepalive only an accepted connection has one
 */
public record TlsPeer(
        InetSocketAddress remote,
        InetSocketAddress local,
        String alpn,
        PresentedCertificates certificates,
        NegotiatedTls tls,
        Keepalive keepalive) {

    /** A peer whose handshake was not watched. */
    public TlsPeer(InetSocketAddress remote, InetSocketAddress local, String alpn, PresentedCertificates certificates) {
        this(remote, local, alpn, certificates, NegotiatedTls.UNKNOWN, Keepalive.NONE);
    }

    public static TlsPeer of(InetSocketAddress remote, InetSocketAddress local, TlsHandshake handshake) {
        return new TlsPeer(
                remote, local, handshake.alpn(), handshake.certificates(), handshake.negotiated(), Keepalive.NONE);
    }

    public TlsPeer with(Keepalive other) {
        return new TlsPeer(remote, local, alpn, certificates, tls, other);
    }

    /** The peer's address as {@code host:port}, for people. Makes no name look-up. */
    public String remoteAddress() {
        return AddressText.of(remote);
    }

    /** Our end as {@code host:port}. */
    public String localAddress() {
        return AddressText.of(local);
    }
}
