package io.zitipekko.actors.controller.raft.artery;

import io.zitipekko.actors.controller.cluster.RemovedMembers;
import io.zitipekko.transport.identity.Identity;
import io.zitipekko.transport.tls.HandshakeLimit;
import io.zitipekko.transport.tls.RetiringEngine;
import io.zitipekko.transport.tls.SslEngines;
import io.zitipekko.transport.tls.UnprovedPeers;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.apache.pekko.remote.artery.tcp.SSLEngineProvider;
import org.apache.pekko.remote.artery.tcp.SSLEngineProviderSetup;
import scala.Option;

/**
 * TLS of the cluster port. Allows only TLS 1.3. Both sides present the client chain of their identity. A peer is
 * accepted only if its leaf leads to our anchors and names a controller of our trust domain
 * ({@code spiffe://<trust domain>/controller/…}) that was not removed. Routers and identities of the same network are refused. Each
 * handshake reads the key material anew, so a renewed certificate takes effect at once.
 *
 * <p>One method returns a Scala option, because Pekko's interface requires it.
 */
public final class ArteryTls implements SSLEngineProvider {
    private final Supplier<Identity> identity;
    private final ControllersOnly trust;
    private final SilentControllers silent;
    private final UnprovedPeers unproved;
    private final HandshakeLimit handshakeLimit;

    private ArteryTls(
            Supplier<Identity> identity,
            ControllersOnly trust,
            SilentControllers silent,
            UnprovedPeers unproved,
            HandshakeLimit handshakeLimit) {
        this.identity = identity;
        this.trust = trust;
        this.silent = silent;
        this.unproved = unproved;
        this.handshakeLimit = handshakeLimit;
    }

    /**
     * @param identity identity of this controller
     * @param trustDomain trust domain of the network, without {@code spiffe://}
     * @param former the removed controllers. Their open connections end as well
     * @param silent the controllers whose connections are lost
     */
    public static ArteryTls of(
            Supplier<Identity> identity, String trustDomain, RemovedMembers former, SilentControllers silent) {
        return of(
                identity, trustDomain, former, silent, new UnprovedPeers(), new HandshakeLimit(HandshakeLimit.DEFAULT));
    }

    static ArteryTls of(
            Supplier<Identity> identity,
            String trustDomain,
            RemovedMembers former,
            SilentControllers silent,
            UnprovedPeers unproved,
            HandshakeLimit handshakeLimit) {
        Objects.requireNonNull(identity, "identity");
        Objects.requireNonNull(trustDomain, "trustDomain");
        ControllersOnly trust = new ControllersOnly(identity, trustDomain, former);
        return new ArteryTls(identity, trust, silent, unproved, handshakeLimit);
    }

    /** The setup for an actor system with {@code pekko.remote.artery.transport = tls-tcp}. */
    public static SSLEngineProviderSetup setup(Supplier<Identity> identity, String trustDomain, RemovedMembers former) {
        return SSLEngineProviderSetup.create(system -> of(identity, trustDomain, former, SilentControllers.of(system)));
    }

    @Override
    public SSLEngine createServerSSLEngine(String hostname, int port) {
        WatchedEngine engine = engine(false, hostname, port);
        handshakeLimit.start(() -> UnprovedPeers.waits(engine));
        return unproved.admit(engine);
    }

    @Override
    public SSLEngine createClientSSLEngine(String hostname, int port) {
        WatchedEngine engine = engine(true, hostname, port);
        handshakeLimit.start(engine::isUnproved);
        return engine;
    }

    private WatchedEngine engine(boolean dials, String hostname, int port) {
        Identity own = identity.get();
        return new WatchedEngine(
                new RetiringEngine(
                        SslEngines.mutual(own, trust, dials, hostname, port), own.anchors(), trust::isCertifiedAgain),
                trust,
                silent);
    }

    /** Checks the peer again at the end of the handshake, because its CA may have lost its trust meanwhile. */
    @Override
    public Option<Throwable> verifyClientSession(String hostname, SSLSession session) {
        return verify(session);
    }

    @Override
    public Option<Throwable> verifyServerSession(String hostname, SSLSession session) {
        return verify(session);
    }

    private Option<Throwable> verify(SSLSession session) {
        try {
            trust.check(Stream.of(session.getPeerCertificates())
                    .map(X509Certificate.class::cast)
                    .toArray(X509Certificate[]::new));
            return Option.empty();
        } catch (CertificateException | SSLPeerUnverifiedException | RuntimeException e) {
            return Option.apply(e);
        }
    }
}
