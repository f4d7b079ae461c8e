package io.zitipekko.transport.tls;

import io.zitipekko.transport.identity.CertificateNames;
import io.zitipekko.transport.identity.Identity;
import io.zitipekko.transport.identity.ServerChain;
import io.zitipekko.transport.identity.TrustAnchors;
import io.zitipekko.transport.tls.listener.ClientAdmission;
import io.zitipekko.transport.tls.listener.TlsServerProtocol;
import io.zitipekko.transport.tls.listener.TlsVersions;
import java.net.IDN;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import javax.net.ssl.SNIServerName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.StandardConstants;
import javax.net.ssl.TrustManager;

/**
 * Creates TLS engines of the JDK, each for one connection. Every engine has its own context. Contexts remember TLS
 * sessions, and a resumed session would skip the check of the peer's certificate (protocol/01 section 13, S9).
 */
public final class SslEngines {
    /**
     * In order of preference. AES-128 is the fastest on all processors with AES instructions; ChaCha is the slowest on
     * JDK 17.
     */
    private static final List<String> SUITES = List.of(
            "TLS_AES_128_GCM_SHA256",
            "TLS_AES_256_GCM_SHA384",
            "TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256",
            "TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256",
            "TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384",
            "TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384",
            "TLS_CHACHA20_POLY1305_SHA256",
            "TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305_SHA256",
            "TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305_SHA256");

    private static final String[] SUPPORTED_SUITES = supportedSuites();

    /**
     * Longer than a ticket may live. With this value the JDK sends no session tickets, which no client could use here.
     */
    private static final int NO_TICKETS_SECONDS = 604_801;

    private SslEngines() {}

    /**
     * An engine for a server. Answers exactly one ALPN name, or none for {@link TlsServerProtocol#NO_ALPN}.
     *
     * @param tls13 whether the client can do TLS 1.3
     */
    public static SSLEngine server(TlsServerProtocol protocol, String alpn, ServerChain chain, boolean tls13) {
        SSLContext context =
                SslContexts.create(new OwnKey(chain.chain(), chain.key()), new ClientAdmission(protocol.admit()));
        if (tls13 && protocol.versions() != TlsVersions.ONLY_1_2) {
            context.getServerSessionContext().setSessionTimeout(NO_TICKETS_SECONDS);
        } // In TLS 1.2 the JDK promises a ticket before it looks at the timeout, and clients insist on it.
        SSLEngine engine = context.createSSLEngine();
        engine.setUseClientMode(false);
        SSLParameters parameters = parameters(alpn.isEmpty() ? List.of() : List.of(alpn));
        parameters.setProtocols(protocol.versions().protocols());
        switch (protocol.clientAuth()) {
            case NONE -> parameters.setNeedClientAuth(false);
            case REQUEST -> parameters.setWantClientAuth(true);
            case REQUIRE -> parameters.setNeedClientAuth(true);
        }
        engine.setSSLParameters(parameters);
        return engine;
    }

    /**
     * An engine for a client. Presents the identity's client chain and checks the server's certificate for this host.
     */
    public static SSLEngine client(Identity identity, String host, int port, List<String> alpn) {
        TrustAnchors anchors = identity.anchors();
        boolean systemRoots = anchors.isEmpty();
        TrustManager trust =
                systemRoots ? SslContexts.systemTrust() : new ServerVerification(anchors, identity.clock());
        SSLContext context = SslContexts.create(new OwnKey(identity.clientChain(), identity.clientKey()), trust);
        SSLEngine engine = context.createSSLEngine(host, port);
        engine.setUseClientMode(true);
        SSLParameters parameters = parameters(alpn);
        if (systemRoots) {
            parameters.setEndpointIdentificationAlgorithm("HTTPS");
        }
        if (CertificateNames.literalAddress(host) == null) {
            parameters.setServerNames(List.of(serverName(host)));
        }
        engine.setSSLParameters(parameters);
        return engine;
    }

    /**
     * The name for the ClientHello. {@code SNIHostName} would refuse underscores, which names of containers and Windows
     * machines often have.
     */
    public static SNIServerName serverName(String host) {
        String name = host.endsWith(".") ? host.substring(0, host.length() - 1) : host;
        return new SNIServerName(
                StandardConstants.SNI_HOST_NAME, IDN.toASCII(name).getBytes(StandardCharsets.US_ASCII)) {};
    }

    /**
     * An engine for a connection between nodes that both present their client chain. Uses TLS 1.3 only.
     *
     * @param trust judges the other node, whichever side dialed
     * @param dials whether this side dialed
     */
    public static SSLEngine mutual(Identity identity, PeerTrust trust, boolean dials, String host, int port) {
        SSLContext context = SslContexts.create(new OwnKey(identity.clientChain(), identity.clientKey()), trust);
        context.getServerSessionContext().setSessionTimeout(NO_TICKETS_SECONDS);
        SSLEngine engine = context.createSSLEngine(host, port);
        engine.setUseClientMode(dials);
        if (!dials) {
            engine.setNeedClientAuth(true);
        }
        engine.setEnabledProtocols(TlsVersions.ONLY_1_3.protocols());
        return engine;
    }

    private static SSLParameters parameters(List<String> alpn) {
        SSLParameters parameters = new SSLParameters(SUPPORTED_SUITES.clone(), TlsVersions.BOTH.protocols());
        parameters.setUseCipherSuitesOrder(true);
        parameters.setApplicationProtocols(alpn.toArray(new String[0]));
        return parameters;
    }

    private static String[] supportedSuites() {
        Set<String> supported = new HashSet<>(
                Arrays.asList(SslContexts.plain().getSupportedSSLParameters().getCipherSuites()));
        List<String> usable = new ArrayList<>(SUITES);
        usable.retainAll(supported);
        return usable.toArray(new String[0]);
    }
}
