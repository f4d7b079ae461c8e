package io.zitipekko.node;

import io.zitipekko.sdk.enroll.PinnedRoots;
import io.zitipekko.sdk.http.HttpAnswer;
import io.zitipekko.sdk.http.HttpsCalls;
import io.zitipekko.transport.dial.HttpProxy;
import io.zitipekko.transport.identity.ControllerCheck;
import io.zitipekko.transport.identity.RootPins;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.tls.PeerTrust;
import io.zitipekko.transport.tls.SslContexts;
import java.io.IOException;
import java.net.URI;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * Makes HTTPS calls before any authority is known. Remembers the leaf certificate of the first handshake and accepts
 * only this certificate afterwards. The caller must verify that leaf, by the signature of an enrollment token, before
 * it sends a request. Follows no redirects.
 */
public final class PinnedHttp {
    private static final Duration TIMEOUT = Duration.ofSeconds(15);
    private static final int MAX_BODY_SIZE = 4 << 20;

    private final Pin pin = new Pin();
    private final HttpsCalls http;
    private final String base;
    private final boolean underRoots;

    /** @param base scheme, host and port, e.g. {@code https://controller:1280} */
    public PinnedHttp(String base) {
        this(base, Optional.empty());
    }

    /**
     * As {@link #PinnedHttp(String)}.
     *
     * @param proxy the way to the host; without it, the JVM's settings decide
     */
    public PinnedHttp(String base, Optional<HttpProxy> proxy) {
        this.base = base;
        this.underRoots = false;
        this.http = new HttpsCalls(SslContexts.anonymousClient(pin), TIMEOUT, MAX_BODY_SIZE, proxy);
    }

    private PinnedHttp(String base, SSLContext tls, Optional<HttpProxy> proxy) {
        this.base = base;
        this.underRoots = true;
        this.http = new HttpsCalls(tls, TIMEOUT, MAX_BODY_SIZE, proxy);
    }

    /**
     * Calls that accept every server under these root CAs, in place of one leaf. Empty if the host has no such certificate.
     *
     * @throws NodeException when the host cannot be reached
     */
    public static Optional<PinnedHttp> under(RootPins roots, String base, Optional<HttpProxy> proxy) {
        try {
            return PinnedRoots.trustAt(base, roots, proxy).map(tls -> new PinnedHttp(base, tls, proxy));
        } catch (IOException e) {
            throw unreachable(base, e);
        } catch (InterruptedException e) {
            throw interrupted(e);
        }
    }

    /**
     * The certificate that the host presents. Sends no request.
     *
     * @throws NodeException when the host cannot be reached
     */
    public X509Certificate leaf() {
        try {
            http.handshakeAndWait(URI.create(base));
        } catch (IOException e) {
            throw unreachable(base, e);
        } catch (InterruptedException e) {
            throw interrupted(e);
        }
        return Objects.requireNonNull(pin.leaf, "a handshake always presents a certificate");
    }

    /** Whether the host has shown the SPIFFE id of a controller. */
    public boolean hasControllerId() {
        X509Certificate leaf = pin.leaf;
        return underRoots || (leaf != null && ControllerCheck.namesController(leaf));
    }

    /** @throws NodeException when the host cannot be reached */
    public HttpAnswer send(String method, String path, String contentType, String body) {
        try {
            return http.sendAndWait(
                    method,
                    URI.create(base + path),
                    body.isEmpty() ? Map.of() : Map.of("Content-Type", contentType),
                    body.isEmpty() ? null : body);
        } catch (IOException e) {
            throw unreachable(base, e);
        } catch (InterruptedException e) {
            throw interrupted(e);
        }
    }

    private static NodeException unreachable(String base, IOException e) {
        return new NodeException("cannot reach " + base + ": " + Explanation.of(e), e);
    }

    private static NodeException interrupted(InterruptedException e) {
        Thread.currentThread().interrupt();
        return new NodeException("interrupted", e);
    }

    /** Accepts the first certificate that the host presents, and from then on no other one. */
    private static final class Pin extends PeerTrust {
        private volatile @Nullable X509Certificate leaf;

        @Override
        protected void checkServer(X509Certificate[] chain, @Nullable String host) throws CertificateException {
            X509Certificate known = leaf;
            if (known == null) {
                leaf = chain[0];
            } else if (!known.equals(chain[0])) {
                throw new CertificateException("the host changed its certificate during the enrollment");
            }
        }
    }
}
