package io.zitipekko.transport.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.zitipekko.transport.channel.ChannelKind;
import io.zitipekko.transport.identity.Identity;
import io.zitipekko.transport.identity.TestPki;
import java.util.List;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** The native engine starts no key update, so it must not use one AES-GCM key for ever. */
@Isolated
class KeyLimitTest {
    private static final Identity NODE = new TestPki("net").node("node");
    private static final String TEXT = "a".repeat(400);

    @BeforeEach
    void lowerTheLimit() {
        System.setProperty("ziti.tls.keyLimit", "1000");
    }

    @AfterEach
    void restoreIt() {
        System.clearProperty("ziti.tls.keyLimit");
    }

    private static EnginePair connected(ChannelKind kind) throws SSLException {
        SSLEngine server = NativeEngineTest.jdk(NODE, false, "TLSv1.3");
        SSLParameters parameters = server.getSSLParameters();
        parameters.setApplicationProtocols(new String[] {kind.alpn()});
        parameters.setCipherSuites(new String[] {"TLS_AES_128_GCM_SHA256"});
        server.setSSLParameters(parameters);
        EnginePair pair = new EnginePair(SslEngines.client(NODE, "localhost", 1, List.of(kind.alpn())), server);
        pair.handshake();
        assumeTrue(pair.client.getSession().getClass().getName().startsWith("org.conscrypt"));
        return pair;
    }

    @Test
    void linksAndControlChannelsEndAtTheLimit() throws SSLException {
        for (ChannelKind kind : List.of(ChannelKind.LINK, ChannelKind.CONTROL)) {
            try (EnginePair pair = connected(kind)) {
                assertThat(pair.echo(TEXT) + pair.echo(TEXT) + pair.echo(TEXT)).hasSize(1200);

                assertThatThrownBy(() -> pair.echo(TEXT)).hasMessageContaining("one TLS key has encrypted");
            }
        }
    }

    @Test
    void aKeyUpdateOfThePeerStartsTheCountAgain() throws SSLException {
        try (EnginePair pair = connected(ChannelKind.LINK)) {
            for (int i = 0; i < 6; i++) {
                pair.server.beginHandshake();

                assertThat(pair.echo(TEXT)).isEqualTo(TEXT);
            }
        }
    }

    @Test
    void anEdgeChannelKeepsItsConnections() throws SSLException {
        try (EnginePair pair = connected(ChannelKind.EDGE)) {
            for (int i = 0; i < 6; i++) {
                assertThat(pair.echo(TEXT)).isEqualTo(TEXT);
            }
        }
    }
}
