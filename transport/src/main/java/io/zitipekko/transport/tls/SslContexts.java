package io.zitipekko.transport.tls;

import io.zitipekko.transport.identity.ControllerCheck;
import io.zitipekko.transport.identity.Identity;
import io.zitipekko.transport.identity.TrustAnchors;
import io.zitipekko.transport.identity.pem.Pem;
import io.zitipekko.transport.text.Cause;
import io.zitipekko.transport.tls.engine.EngineSocket;
import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.Optional;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/**
 * SSL contexts for HTTP clients. Every connection checks the server's chain and host name, even if the client does not
 * ask for it. A connection is refused when JSSE does not know the host. Only the sockets of {@link #secure} have the
 * hybrid post-quantum group.
 */
public final class SslContexts {
    private static final SecureRandom RANDOM = new SecureRandom();

    private SslContexts() {}

    /** Presents the identity's client chain. Trusts its anchors, or the system's roots when it has none. */
    public static SSLContext client(Identity identity) {
        return new HttpsContext(new OwnKey(identity.clientChain(), identity.clientKey()), trust(identity));
    }

    /** Presents no certificate. Trusts these anchors, or the system's roots when there are none. */
    public static SSLContext anonymousClient(TrustAnchors anchors) {
        return anonymousClient(trust(anchors, Clock.systemUTC()));
    }

    /**
     * As {@link #anonymousClient(TrustAnchors)}.
     *
     * @param clock decides whether the server's certificates are valid
     */
    public static SSLContext anonymousClient(TrustAnchors anchors, Clock clock) {
        return anonymousClient(trust(anchors, clock));
    }

    /** Presents no certificate. The trust manager alone judges the server, its name included. */
    public static SSLContext anonymousClient(X509ExtendedTrustManager trust) {
        return new HttpsContext(null, trust);
    }

    /** Presents no certificate. Trusts only servers under these anchors that have the SPIFFE id of a controller. */
    public static SSLContext anonymousClientOfControllers(TrustAnchors anchors) {
        return anonymousClient(new ControllerVerification(
                new ServerVerification(anchors, Clock.systemUTC()), ControllerCheck.idOnly()));
    }

    /** Like {@link #anonymousClient(TrustAnchors, Clock)}, for servers that must be controllers. */
    public static SSLContext anonymousClientOfControllers(TrustAnchors anchors, Clock clock, ControllerCheck check) {
        return anonymousClient(new ControllerVerification(trust(anchors, clock), check));
    }

    /** Presents no certificate. Trusts the controllers under the CAs of this PEM text, which may require their id. */
    public static SSLContext anonymousClientOfControllers(String caPem) {
        return anonymousClientOfControllers(
                TrustAnchors.of(Pem.certificates(caPem)), Clock.systemUTC(), ControllerCheck.of(caPem));
    }

    /**
     * A TLS client over a connected socket, which it closes in the end. Prefers the hybrid group if the context is from
     * this class.
     */
    public static SSLSocket secure(SSLContext context, Socket connected, String host, int port) throws IOException {
        if (context instanceof HttpsContext client) {
            Optional<SSLEngine> engine;
            try {
                engine = SslEngines.nativeClient(client.own, client.trust, host, port);
            } catch (IllegalStateException | IllegalArgumentException e) {
                throw new SSLException(Cause.text(e), e);
            }
            if (engine.isPresent()) {
                return new EngineSocket(connected, engine.get());
            }
        }
        return (SSLSocket) context.getSocketFactory().createSocket(connected, host, port, true);
    }

    /** The CAs that a context trusts. None if it trusts the system's roots or one certificate, or is not from this class. */
    public static TrustAnchors anchorsOf(SSLContext context) {
        X509ExtendedTrustManager trust = context instanceof HttpsContext client ? client.trust : null;
        X509ExtendedTrustManager paths = trust instanceof ControllerVerification outer ? outer.servers : trust;
        return paths instanceof ServerVerification ours ? ours.anchors : TrustAnchors.none();
    }

    /** Judges the servers that this identity dials. */
    static X509ExtendedTrustManager trust(Identity identity) {
        X509ExtendedTrustManager servers = trust(identity.anchors(), identity.clock());
        return identity.controllerCheck()
                .<X509ExtendedTrustManager>map(check -> new ControllerVerification(servers, check))
                .orElse(servers);
    }

    private static X509ExtendedTrustManager trust(TrustAnchors anchors, Clock clock) {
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
