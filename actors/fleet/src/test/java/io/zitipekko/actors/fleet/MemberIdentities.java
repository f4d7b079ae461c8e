package io.zitipekko.actors.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.transport.identity.Identity;
import io.zitipekko.transport.identity.SpiffeId;
import io.zitipekko.transport.identity.TrustAnchors;
import io.zitipekko.transport.pki.AlternativeNames;
import io.zitipekko.transport.pki.CertificateAuthority;
import io.zitipekko.transport.pki.CertificateSubject;
import io.zitipekko.transport.pki.KeyPairs;
import java.nio.ByteBuffer;
import java.security.KeyPair;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLException;

/** Identities of one network for members of an actor cluster, and TLS handshakes between them. */
public final class MemberIdentities {
    public static final String TRUST_DOMAIN = "zp.test";
    public static final CertificateAuthority ROOT = root();

    private MemberIdentities() {}

    public static CertificateAuthority root() {
        return CertificateAuthority.selfSignedRoot(
                CertificateSubject.commonName("root"), KeyPairs.p256(), TRUST_DOMAIN, Duration.ofDays(1));
    }

    public static Identity identity(SpiffeId name) {
        return identity(ROOT, ROOT, AlternativeNames.of(name));
    }

    public static Identity identity(CertificateAuthority issuer, CertificateAuthority anchor, AlternativeNames names) {
        KeyPair keys = KeyPairs.p256();
        X509Certificate leaf =
                issuer.issueClient(CertificateSubject.of("peer", keys.getPublic(), names), Duration.ofHours(1));
        return Identity.of(
                issuer.presented(leaf), keys.getPrivate(), List.of(), TrustAnchors.of(List.of(anchor.certificate())));
    }

    /** Passes bytes between the engines until both have finished. If one refuses, it throws an exception. */
    public static void drive(SSLEngine a, SSLEngine b) throws SSLException {
        ByteBuffer toB = ByteBuffer.allocate(1 << 16);
        ByteBuffer toA = ByteBuffer.allocate(1 << 16);
        a.beginHandshake();
        b.beginHandshake();
        for (int turn = 0; turn < 100 && (unfinished(a) || unfinished(b)); turn++) {
            step(a, toA, toB);
            step(b, toB, toA);
        }
        assertThat(unfinished(a) || unfinished(b)).as("the handshake ends").isFalse();
    }

    private static boolean unfinished(SSLEngine engine) {
        return engine.getHandshakeStatus() != HandshakeStatus.NOT_HANDSHAKING;
    }

    private static void step(SSLEngine engine, ByteBuffer in, ByteBuffer out) throws SSLException {
        for (Runnable task; (task = engine.getDelegatedTask()) != null; ) {
            task.run();
        }
        if (engine.getHandshakeStatus() == HandshakeStatus.NEED_WRAP) {
            engine.wrap(ByteBuffer.allocate(0), out);
        } else {
            in.flip();
            engine.unwrap(in, ByteBuffer.allocate(1 << 16));
            in.compact();
        }
    }
}
