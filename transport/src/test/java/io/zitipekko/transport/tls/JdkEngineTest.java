package io.zitipekko.transport.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.transport.provider.NativeCryptography;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.parallel.Isolated;

/** Repeats the tests of connections with the JDK's engine, which serves where the native one is missing. */
@Isolated
class JdkEngineTest {
    @BeforeAll
    static void turnNativeCodeOff() {
        System.setProperty(NativeCryptography.PROPERTY, "jdk");
        assertThat(SslEngines.hasHybridGroup()).isFalse();
    }

    @AfterAll
    static void reset() {
        System.clearProperty(NativeCryptography.PROPERTY);
    }

    @Nested
    class Stage extends TlsStageTest {}

    @Nested
    class Connections extends TlsConnectionTest {}

    @Nested
    class UntrustedClients extends UntrustedClientsTest {}

    @Nested
    class SessionTickets extends SessionTicketTest {}
}
