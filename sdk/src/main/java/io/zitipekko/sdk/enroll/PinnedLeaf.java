package io.zitipekko.sdk.enroll;

import io.zitipekko.sdk.ZitiException;
import io.zitipekko.sdk.http.HttpsCalls;
import io.zitipekko.transport.identity.CertificateNames;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.tls.PeerTrust;
import io.zitipekko.transport.tls.ServerMismatch;
import io.zitipekko.transport.tls.SslContexts;
import java.net.URI;
import java.security.MessageDigest;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicReference;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * Connects to a controller that cannot be verified yet. First gets the certificate that the controller presents, and
 * uses it only to check the signature of an enrollment token. If the signature is good, an SSL context trusts exactly
 * its key, because the controller may renew the certificate meanwhile. The certificate must name the host both times.
 */
final class PinnedLeaf {
    private PinnedLeaf() {}

    /** The certificate that the server at this address presents. Blocks. */
    static X509Certificate presentedAt(URI address, Duration timeout) {
        AtomicReference<X509Certificate> leaf = new AtomicReference<>();
        try {
            // Do only the handshake, because nobody has verified this server yet.
            new HttpsCalls(SslContexts.anonymousClient(new Leaf(null, leaf)), timeout, 0)
                    .handshake(address)
                    .toCompletableFuture()
                    .join();
        } catch (CompletionException e) {
            Throwable cause = ZitiException.unwrapped(e);
            throw new ZitiException(
                    "the controller at " + address.getAuthority() + " cannot be reached: " + Explanation.of(cause),
                    cause);
        }
        X509Certificate presented = leaf.get();
        if (presented == null) {
            throw new ZitiException("the controller at " + address.getAuthority() + " presented no certificate");
        }
        return presented;
    }

    /** An SSL context that trusts only this certificate's key. */
    static SSLContext trusting(X509Certificate leaf) {
        return SslContexts.anonymousClient(new Leaf(leaf, new AtomicReference<>()));
    }

    /** Trusts one key, or any when {@code expected} is null. The JDK's check of names would refuse underscores. */
    private static final class Leaf extends PeerTrust {
        private final @Nullable X509Certificate expected;
        private final AtomicReference<X509Certificate> seen;

        Leaf(@Nullable X509Certificate expected, AtomicReference<X509Certificate> seen) {
            this.expected = expected;
            this.seen = seen;
        }

        @Override
        protected void checkServer(X509Certificate[] chain, @Nullable String host) throws CertificateException {
            if (chain.length == 0) {
                throw new CertificateException("the controller presented no certificate");
            }
            if (expected != null
                    && !MessageDigest.isEqual(
                            expected.getPublicKey().getEncoded(),
                            chain[0].getPublicKey().getEncoded())) {
                throw new CertificateException(
                        "the controller presented a different key from the one that signed the token");
            }
            if (host == null || !CertificateNames.covers(chain[0], host)) {
                throw new CertificateException("its certificate is not for host '" + host + "' but for "
                        + CertificateNames.hosts(chain[0]) + causes(chain[0]));
            }
            seen.set(chain[0]);
        }

        private static String causes(X509Certificate leaf) {
            Instant now = Instant.now();
            ServerMismatch mismatch = ServerMismatch.of(leaf, now);
            return mismatch == ServerMismatch.OTHER_PROGRAM ? ". " + mismatch.advice(now) : "";
        }
    }
}
