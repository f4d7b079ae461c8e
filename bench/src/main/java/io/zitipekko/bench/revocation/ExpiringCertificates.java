package io.zitipekko.bench.revocation;

import io.zitipekko.local.LocalNetwork;
import io.zitipekko.transport.identity.SpiffeId;
import io.zitipekko.transport.pki.AlternativeNames;
import io.zitipekko.transport.pki.CertificateAuthority;
import io.zitipekko.transport.pki.CertificateSubject;
import io.zitipekko.transport.pki.KeyPairs;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.locks.LockSupport;

/**
 * Certificates for identities from the network's own authority. They expire one second after another, because
 * certificate dates have no smaller unit. The first one lives long enough to create and connect all identities. Not
 * thread-safe.
 */
final class ExpiringCertificates {
    private static final Duration MIN_NOTICE = Duration.ofSeconds(8);
    private static final Duration FOR_EACH_OWNER = Duration.ofMillis(400);
    private static final Duration APART = Duration.ofSeconds(1);

    private final LocalNetwork network;
    private final CertificateAuthority authority;
    private final Duration first;
    private Instant last = Instant.EPOCH;

    /** @param owners highest number of certificates in use at the same time */
    ExpiringCertificates(LocalNetwork network, int owners) {
        this.network = network;
        this.first = MIN_NOTICE.plus(FOR_EACH_OWNER.multipliedBy(owners));
        this.authority = network.home().authority();
    }

    /**
     * A certificate that expires soon.
     *
     * @param file identity file with the certificate
     * @param end last moment of its validity
     */
    record Expiring(Path file, Instant end) {
        /** Waits until the certificate expires. @return the monotonic time of that moment */
        long await() {
            for (Duration left = left(); !left.isNegative(); left = left()) {
                LockSupport.parkNanos(left.toNanos() + 1);
            }
            // Read both clocks together, so that an adjustment of one of them makes no difference.
            return System.nanoTime() + left().toNanos();
        }

        private Duration left() {
            return Duration.between(Instant.now(), end);
        }
    }

    /** Issues a certificate for this identity. */
    Expiring issue(String identity) {
        Instant now = Instant.now();
        Instant end = now.plus(first).isAfter(last.plus(APART)) ? now.plus(first) : last.plus(APART);
        KeyPair keys = KeyPairs.p256();
        SpiffeId name = new SpiffeId(authority.spiffeId().orElseThrow().trustDomain(), "/identity/" + identity);
        X509Certificate leaf = authority.issueClient(
                CertificateSubject.of(identity, keys.getPublic(), AlternativeNames.of(name)),
                Duration.between(now, end));
        last = leaf.getNotAfter().toInstant();
        String file = "expiring-" + identity;
        network.keepIdentity(file, authority.presented(leaf), keys.getPrivate());
        return new Expiring(network.home().identityFile(file), last);
    }
}
