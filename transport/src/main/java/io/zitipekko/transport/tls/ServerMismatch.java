package io.zitipekko.transport.tls;

import io.zitipekko.transport.identity.CertificateNames;
import io.zitipekko.transport.identity.trust.UntrustedPeerException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Why a server's certificate is not the expected one, as far as the certificate itself tells. Each message about such a server takes its causes
 * and its advice from here. Nobody has verified the certificate, so it must choose nothing but words.
 */
public enum ServerMismatch {
    /** It has no SPIFFE id, so no node of an overlay has answered. */
    OTHER_PROGRAM,
    /** A node's certificate, or that of its CA, is not valid at this machine's time. */
    DATES,
    /** A node has answered, but with other keys. */
    OTHER_NETWORK;

    private static final int MAX_CAUSES = 10;

    /** A handshake has failed for this reason. */
    public static final class Refusal extends CertificateException {
        private static final long serialVersionUID = 1L;

        private final ServerMismatch mismatch;
        private final String finding;

        public Refusal(ServerMismatch mismatch, UntrustedPeerException cause, Instant now) {
            super(cause.getMessage() + ". " + mismatch.advice(now), cause);
            this.mismatch = mismatch;
            this.finding = cause.getMessage();
        }

        public static Optional<Refusal> in(Throwable failure) {
            return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                    .limit(MAX_CAUSES)
                    .filter(Refusal.class::isInstance)
                    .map(Refusal.class::cast)
                    .findFirst();
        }

        public ServerMismatch mismatch() {
            return mismatch;
        }

        /** The message without its advice. */
        public String finding() {
            return finding;
        }
    }

    public static ServerMismatch of(X509Certificate leaf, Instant now) {
        if (!isOfAnOverlay(leaf)) {
            return OTHER_PROGRAM;
        }
        return isCurrent(leaf, now) ? OTHER_NETWORK : DATES;
    }

    public static boolean isCurrent(X509Certificate leaf, Instant now) {
        return !now.isBefore(leaf.getNotBefore().toInstant())
                && !now.isAfter(leaf.getNotAfter().toInstant());
    }

    /** Empty if the failure needs no guess, as that of a retired key. */
    static Optional<ServerMismatch> of(UntrustedPeerException failure, X509Certificate leaf) {
        return switch (failure.fault()) {
            case DATES -> Optional.of(DATES);
            case UNKNOWN_ISSUER, OTHER_KEY -> Optional.of(isOfAnOverlay(leaf) ? OTHER_NETWORK : OTHER_PROGRAM);
            case OTHER -> Optional.empty();
        };
    }

    private static boolean isOfAnOverlay(X509Certificate leaf) {
        try {
            return CertificateNames.spiffeId(leaf).isPresent();
        } catch (UntrustedPeerException malformed) {
            return true;
        }
    }

    /** Sentences, without the last period. */
    public String advice(Instant now) {
        return switch (this) {
            case OTHER_PROGRAM ->
                "Another program may have answered. A reverse proxy, load balancer or firewall must pass TLS through, and not end it."
                        + " Behind a captive portal, log in there first. Otherwise check the port, and where the name leads";
            case DATES ->
                "By this machine's clock, it is " + LocalDate.ofInstant(now, ZoneOffset.UTC)
                        + " in UTC. If the date or the time is wrong, correct the clock. Otherwise the server's clock was wrong, or its certificate must be renewed";
            case OTHER_NETWORK -> "The server was reinstalled or has new keys, or its address leads to another network";
        };
    }
}
