package io.zitipekko.transport.tls;

import io.zitipekko.transport.identity.Identity;
import io.zitipekko.transport.identity.TrustAnchors;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.SecureRandom;
import java.time.Clock;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/**
 * SSL contexts for code that uses TLS through the JDK, such as {@code java.net.http.HttpClient}. Every connection
 * checks the server's chain and host name, even if that code does not ask for it. A connection is refused when JSSE
 * does not know the host.
 */
public final class SslContexts {
    private static final SecureRandom RANDOM = new SecureRandom();

    private SslContexts() {}

    /** Presents the identity's client chain. Trusts its anchors, or the system's roots when it has none. */
    public static SSLContext client(Identity identity) {
        return create(
                new OwnKey(identity.clientChain(), identity.clientKey()), trust(identity.anchors(), identity.clock()));
    }

    /** Presents no certificate. Trusts these anchors, or the system's roots when there are none. */
    public static SSLContext anonymousClient(TrustAnchors anchors) {
        return create(null, trust(anchors, Clock.systemUTC()));
    }

    /**
     * As {@link #anonymousClient(TrustAnchors)}.
     *
     * @param clock decides whether the server's certificates are valid
     */
    public static SSLContext anonymousClient(TrustAnchors anchors, Clock clock) {
        return create(null, trust(anchors, clock));
    }

    /** Presents no certificate. Trusts only servers under these anchors that have the SPIFFE id of a controller. */
    public static SSLContext anonymousClientOfControllers(TrustAnchors anchors) {
        return create(null, new ServerVerification(anchors, Clock.systemUTC(), true));
    }

    private static TrustManager trust(TrustAnchors anchors, Clock clock) {
        return anchors.isEmpty() ? systemTrust() : new ServerVerification(anchors, clock);
    }

    static SSLContext create(@Nullable KeyManager own, TrustManager trust) {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(own == null ? null : new KeyManager[] {own}, new TrustManager[] {trust}, RANDOM);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JDK has no TLS", e);
        }
    }

    /** A context without keys, used to ask for the JDK's supported features. */
    static SSLContext plain() {
        return create(null, new ServerVerification(TrustAnchors.none(), Clock.systemUTC()));
    }

    /**
     * The JDK's own check with the system's roots. It checks host names only if the caller asks for that, as HttpClient
     * does.
     */
    static X509ExtendedTrustManager systemTrust() {
        try {
            TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            factory.init((KeyStore) null);
            for (TrustManager manager : factory.getTrustManagers()) {
                if (manager instanceof X509ExtendedTrustManager extended) {
                    return extended;
                }
            }
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("the system's trusted roots cannot be read", e);
        }
        throw new IllegalStateException("this JDK has no X.509 trust manager");
    }
}
