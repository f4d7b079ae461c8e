package io.zitipekko.transport.tls.stage;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.transport.tls.stage.NegotiatedTls.Group;
import io.zitipekko.transport.tls.stage.NegotiatedTls.Version;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The handshakes are Go's, and so are the expected values. */
class ServerHelloReaderTest {
    private static String recorded(String name) throws IOException {
        try (InputStream in = ServerHelloReaderTest.class.getResourceAsStream("/tls/go-server-handshakes.properties")) {
            Properties handshakes = new Properties();
            handshakes.load(in);
            return handshakes.getProperty(name);
        }
    }

    private static NegotiatedTls read(String hex, int piece) {
        byte[] bytes = HexFormat.of().parseHex(hex);
        ServerHelloReader reader = new ServerHelloReader();
        for (int at = 0; at < bytes.length; at += piece) {
            reader.read(ByteBuffer.wrap(bytes, at, Math.min(piece, bytes.length - at)));
        }
        return reader.negotiated();
    }

    @ParameterizedTest
    @CsvSource({
        "hybrid, TLS 1.3 X25519MLKEM768",
        "retry, TLS 1.3 P-384",
        "tls12, TLS 1.2 P-256",
        "resumed, TLS 1.2 (group unknown)"
    })
    void readsVersionAndGroupHoweverTheBytesAreCut(String handshake, String expected) throws IOException {
        for (int piece : new int[] {1, 3, 100, 10_000}) {
            assertThat(read(recorded(handshake), piece)).hasToString(expected);
        }
    }

    @Test
    void readsAServerHelloThatSpansManyRecords() throws IOException {
        String hello = recorded("hybrid").substring(2 * 5, 2 * (5 + 0x04ba));

        assertThat(read(hello.replaceAll("..", "1603030001$0"), 7)).hasToString("TLS 1.3 X25519MLKEM768");
    }

    @Test
    void aHelloRetryRequestAloneTellsNothing() throws IOException {
        assertThat(read(recorded("retry").substring(0, 2 * (5 + 0x58)), 1000)).isEqualTo(NegotiatedTls.UNKNOWN);
    }

    @Test
    void takesNoCurveFromTheKeyExchangeOfAnotherCipherSuite() throws IOException {
        String dhe = recorded("tls12").replaceFirst("00c02b00", "00009e00");

        assertThat(read(dhe, 1000)).hasToString("TLS 1.2 (group unknown)");
    }

    @ParameterizedTest
    @ValueSource(strings = {"15030300020228", "485454502f312e31", "1603030006020000020303", "160303000402ffffff"})
    void whatIsNoServerHelloStaysUnknown(String bytes) {
        assertThat(read(bytes, 1000)).isEqualTo(NegotiatedTls.UNKNOWN);
    }

    @Test
    void aReportIsReadBackAndUnknownWordsAreDropped() {
        for (Version version : Version.values()) {
            for (Group group : Group.values()) {
                NegotiatedTls tls = new NegotiatedTls(version, group);
                assertThat(NegotiatedTls.parse(tls.toString())).isEqualTo(tls);
            }
        }
        assertThat(NegotiatedTls.parse("TLS 1.3 <b>")).hasToString("TLS 1.3 (group unknown)");
        assertThat(NegotiatedTls.parse("")).isEqualTo(NegotiatedTls.UNKNOWN);
    }
}
