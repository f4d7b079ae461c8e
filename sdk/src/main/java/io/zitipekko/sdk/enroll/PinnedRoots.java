package io.zitipekko.sdk.enroll;

import io.zitipekko.sdk.Internal;
import io.zitipekko.sdk.ZitiException;
import io.zitipekko.sdk.http.HttpAnswer;
import io.zitipekko.sdk.http.HttpsCalls;
import io.zitipekko.transport.dial.HttpProxy;
import io.zitipekko.transport.identity.RootPins;
import io.zitipekko.transport.identity.TrustAnchors;
import io.zitipekko.transport.pki.CertsOnlyPkcs7;
import io.zitipekko.transport.text.ConnectionFailure;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.tls.PeerTrust;
import io.zitipekko.transport.tls.SslContexts;
import java.io.IOException;
import java.net.URI;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Verifies a controller by the root CAs that an enrollment token names. Behind a load balancer each connection may reach
 * another controller, and only one of them has signed the token.
 */
@Internal
public final class PinnedRoots {
    private static final Logger LOG = LoggerFactory.getLogger(PinnedRoots.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(15);
    private static final int MAX_BUNDLE_SIZE = 4 << 20;

    private PinnedRoots() {}

    /**
     * A context that trusts only controllers under the token's roots. Blocks.
     *
     * @param controller {@code https://host:port}
     * @return empty if the token names no roots, or the server has no controller's certificate under them. The caller then has to verify
     *     the token's signature with the server's certificate
     * @throws IOException if the server cannot be reached
     */
    public static Optional<SSLContext> trustAt(String controller, RootPins pins, Optional<HttpProxy> proxy)
            throws IOException, InterruptedException {
        if (pins.digests().isEmpty()) {
            return Optional.empty();
        }
        URI uri = URI.create(controller + "/.well-known/est/cacerts");
        // The request has no secret, and only certificates with a pinned digest are taken from the answer.
        HttpAnswer unverified = new HttpsCalls(
                        SslContexts.anonymousClient(new AnyServer()), TIMEOUT, MAX_BUNDLE_SIZE, proxy)
                .sendAndWait("GET", uri, Map.of(), null);
        List<X509Certificate> roots;
        try {
            roots = pins.among(CertsOnlyPkcs7.decodeBase64(unverified.body()));
        } catch (IllegalArgumentException noBundle) {
            return Optional.empty();
        }
        if (roots.isEmpty()) {
            return Optional.empty();
        }
        // A router can get a certificate for any host name under these roots, but no SPIFFE id of a controller.
        SSLContext tls = SslContexts.anonymousClientOfControllers(TrustAnchors.of(roots));
        try {
            new HttpsCalls(tls, TIMEOUT, 0, proxy).handshakeAndWait(uri);
            return Optional.of(tls);
        } catch (IOException e) {
            if (ConnectionFailure.of(e) == ConnectionFailure.CERTIFICATE_REFUSED) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /**
     * The token for the first of its controllers that responds and is under its roots, so that it outlives the one that
     * issued it. Otherwise the token itself. Blocks.
     */
    static EnrollmentToken atReachableController(EnrollmentToken token) {
        List<EnrollmentToken> others = token.roots().digests().isEmpty() ? List.of() : token.atOthers();
        for (EnrollmentToken each : others.isEmpty()
                ? others
                : Stream.concat(Stream.of(token), others.stream()).toList()) {
            try {
                if (trustAt(each.issuer().toString(), token.roots(), Optional.empty())
                                .isPresent()
                        || each.equals(token)) {
                    return each;
                }
            } catch (IOException e) {
                LOG.debug(
                        "the controller at {} cannot be reached: {}",
                        each.issuer().getAuthority(),
                        Explanation.of(e));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new ZitiException("interrupted while enrolling", e);
            }
        }
        return token;
    }

    /** What the server presents, for a message about it. Sends no request. Blocks. */
    static X509Certificate leafAt(URI server) throws IOException, InterruptedException {
        AnyServer any = new AnyServer();
        new HttpsCalls(SslContexts.anonymousClient(any), TIMEOUT, 0).handshakeAndWait(server);
        return Objects.requireNonNull(any.leaf, "a handshake always presents a certificate");
    }

    private static final class AnyServer extends PeerTrust {
        private volatile @Nullable X509Certificate leaf;

        @Override
        protected void checkServer(X509Certificate[] chain, @Nullable String host) {
            leaf = chain[0];
        }
    }
}
