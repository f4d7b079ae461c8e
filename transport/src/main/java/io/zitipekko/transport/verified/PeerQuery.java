package io.zitipekko.transport.verified;

import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.channel.message.Headers;
import io.zitipekko.transport.channel.message.Results;
import io.zitipekko.transport.control.ControlContentType;
import io.zitipekko.transport.edge.EdgeHeader;
import io.zitipekko.transport.identity.InvalidIdentityException;
import io.zitipekko.transport.identity.pem.Pem;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;

/**
 * Asks a controller whose certificate this is, and whether that identity may use a service. Without a certificate, asks
 * whether the peer needs no proof.
 *
 * @param hosts whether the peer is the host, which must be allowed to bind. Otherwise it must be allowed to dial
 * @param chain leaf first
 * @param instance that the dial names, if the peer is the host; else empty
 * @param voucher {@link Voucher#shown}, if a dialer without proof has one; else empty
 * @param router name of the router through which an SDK has dialed a host without proof; else empty
 * @param identity of the certificate when the connection was opened, if that resumes now; else empty
 */
public record PeerQuery(
        String serviceId,
        boolean hosts,
        List<X509Certificate> chain,
        String instance,
        String voucher,
        String router,
        String identity) {
    /** The answer if the peer needs no proof. */
    public static final VerifiedPeer ANYONE = new VerifiedPeer("", "");

    public PeerQuery(String serviceId, boolean hosts, List<X509Certificate> chain) {
        this(serviceId, hosts, chain, "", "", "", "");
    }

    public PeerQuery about(String dialedInstance, String shownVoucher) {
        return new PeerQuery(serviceId, hosts, chain, dialedInstance, shownVoucher, router, identity);
    }

    public PeerQuery through(String firstRouter) {
        return new PeerQuery(serviceId, hosts, chain, instance, voucher, firstRouter, identity);
    }

    /** For a resume. The peer may have renewed its certificate since. */
    public PeerQuery provedBy(String identityId) {
        return new PeerQuery(serviceId, hosts, chain, instance, voucher, router, identityId);
    }

    /** @throws IllegalArgumentException unless the text has some certificates */
    public static PeerQuery of(String serviceId, boolean hosts, String pem) {
        List<X509Certificate> chain;
        try {
            chain = pem.length() > 2 * Step.MAX_BYTES ? List.of() : Pem.certificates(pem);
        } catch (InvalidIdentityException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
        if (chain.isEmpty()) {
            throw new IllegalArgumentException("expected: certificates as PEM, at most 64 KiB");
        }
        return new PeerQuery(serviceId, hosts, chain);
    }

    /** @throws IllegalArgumentException if the message is malformed */
    public static PeerQuery from(Message request) {
        Headers headers = request.headers();
        String service = headers.string(EdgeHeader.SERVICE_ID).orElse("");
        boolean hosts = headers.bool(EdgeHeader.PEER_HOSTS);
        return (request.body().isEmpty()
                        ? new PeerQuery(service, hosts, List.of())
                        : of(service, hosts, request.bodyText()))
                .about(
                        headers.string(EdgeHeader.PEER_INSTANCE).orElse(""),
                        headers.string(EdgeHeader.PEER_TRIAL).orElse(""))
                .provedBy(headers.string(EdgeHeader.PEER_IDENTITY).orElse(""));
    }

    /** The request of a router's tunneler. */
    public Message toMessage() {
        Headers headers = Headers.builder()
                .string(EdgeHeader.SERVICE_ID, serviceId)
                .bool(EdgeHeader.PEER_HOSTS, hosts)
                .string(EdgeHeader.PEER_INSTANCE, instance)
                .string(EdgeHeader.PEER_TRIAL, voucher)
                .string(EdgeHeader.PEER_IDENTITY, identity)
                .build();
        return Message.of(ControlContentType.VERIFY_PEER, headers, Pem.write(chain));
    }

    public static Message reply(Optional<VerifiedPeer> peer) {
        return Results.success(peer.map(known -> known.identityId() + "\n" + known.identityName())
                .orElse(""));
    }

    /** @throws IllegalStateException if the controller has not decided */
    public static Optional<VerifiedPeer> peerIn(Message reply) {
        if (!Results.isSuccess(reply)) {
            throw new IllegalStateException(reply.bodyText());
        }
        String text = reply.bodyText();
        int end = text.indexOf('\n');
        return end < 0
                ? Optional.empty()
                : Optional.of(new VerifiedPeer(text.substring(0, end), text.substring(end + 1)));
    }
}
