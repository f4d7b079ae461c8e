package io.zitipekko.transport.tls;

import java.security.SecureRandom;
import java.security.Security;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLContextSpi;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLServerSocketFactory;
import javax.net.ssl.SSLSessionContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/**
 * A context that remembers its key and trust, so that {@link SslContexts#secure} can give them to the native engine. To
 * all other code it is a context of the JDK, which is only built when needed: that saves a command's time.
 */
final class HttpsContext extends SSLContext {
    final @Nullable OwnKey own;
    final X509ExtendedTrustManager trust;

    HttpsContext(@Nullable OwnKey own, X509ExtendedTrustManager trust) {
        super(new OfTheJdk(own, trust), Security.getProvider("SunJSSE"), "TLS");
        this.own = own;
        this.trust = trust;
    }

    private static final class OfTheJdk extends SSLContextSpi {
        private final @Nullable OwnKey own;
        private final X509ExtendedTrustManager trust;
        private @Nullable SSLContext context;
        /** The digest of the retirements with which the context's sessions were checked. */
        private String checked = "";

        OfTheJdk(@Nullable OwnKey own, X509ExtendedTrustManager trust) {
            this.own = own;
            this.trust = trust;
        }

        private synchronized SSLContext context() {
            // The JDK resumes a session without asking the trust manager, so a change needs a context without sessions.
            X509ExtendedTrustManager paths = trust instanceof ControllerVerification outer ? outer.servers : trust;
            String retirements = paths instanceof ServerVerification ours
                    ? ours.retirements().digest()
                    : "";
            if (context == null || !retirements.equals(checked)) {
                checked = retirements;
                context = SslContexts.create(own, trust);
            }
            return context;
        }

        @Override
        protected void engineInit(KeyManager[] keys, TrustManager[] trusted, SecureRandom random) {
            throw new UnsupportedOperationException("this context is initialized already");
        }

        @Override
        protected SSLSocketFactory engineGetSocketFactory() {
            return context().getSocketFactory();
        }

        @Override
        protected SSLServerSocketFactory engineGetServerSocketFactory() {
            return context().getServerSocketFactory();
        }

        @Override
        protected SSLEngine engineCreateSSLEngine() {
            return context().createSSLEngine();
        }

        @Override
        protected SSLEngine engineCreateSSLEngine(String host, int port) {
            return context().createSSLEngine(host, port);
        }

        @Override
        protected SSLSessionContext engineGetServerSessionContext() {
            return context().getServerSessionContext();
        }

        @Override
        protected SSLSessionContext engineGetClientSessionContext() {
            return context().getClientSessionContext();
        }

        @Override
        protected SSLParameters engineGetDefaultSSLParameters() {
            return context().getDefaultSSLParameters();
        }

        @Override
        protected SSLParameters engineGetSupportedSSLParameters() {
            return context().getSupportedSSLParameters();
        }
    }
}
