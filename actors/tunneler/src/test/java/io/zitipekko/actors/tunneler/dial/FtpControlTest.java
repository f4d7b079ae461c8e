package io.zitipekko.actors.tunneler.dial;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.actors.tunneler.overlay.Client;
import io.zitipekko.actors.tunneler.overlay.Protocol;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The service has the ports 30000 to 30099 of its name, and another one has 198.51.100.7. */
final class FtpControlTest {
    private static final ActorSystem SYSTEM = ActorSystem.create("ftp");
    private static final String HELLO = "220-Grüße\r\n220 ready\r\n";
    private static final String PASSIVE = "227 Entering Passive Mode (192,0,2,20,117,49).\r\n";

    private final List<String> problems = new CopyOnWriteArrayList<>();
    private final FtpControl control = new FtpControl(
            new Client(Protocol.TCP, new InetSocketAddress(1), new InetSocketAddress("100.64.0.3", 21), "ftp.ziti"),
            other -> other.hostname().equals("ftp.ziti")
                    ? other.destination().getPort() / 100 == 300
                    : other.destination().getHostString().equals("198.51.100.7"),
            problems::add);

    @AfterAll
    static void stop() {
        SYSTEM.terminate();
    }

    /** The circuit returns what it gets, so each part is a command and then a reply. */
    private Source<String, ?> through(Source<String, ?> parts) {
        return parts.map(part -> ByteString.fromString(part, StandardCharsets.ISO_8859_1))
                .via(control.around(Flow.of(ByteString.class)))
                .map(bytes -> bytes.decodeString(StandardCharsets.ISO_8859_1));
    }

    private String received(String... parts) {
        return first(through(Source.from(List.of(parts))).fold("", String::concat));
    }

    private static String first(Source<String, ?> texts) {
        return texts.runWith(Sink.head(), SYSTEM)
                .toCompletableFuture()
                .orTimeout(30, TimeUnit.SECONDS)
                .join();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 7, 1_000})
    void theServersAddressBecomesTheDialedOneInPiecesOfAnySize(int size) {
        String all = HELLO + PASSIVE + "221 bye";

        assertThat(received(all.split("(?s)(?<=\\G.{" + size + "})")))
                .isEqualTo(all.replace("192,0,2,20", "100,64,0,3"));
        assertThat(problems).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                HELLO + "227 Entering Passive Mode (198,51,100,7,4,1)\r\n",
                HELLO + "227 Entering Passive Mode (999,0,2,20,117,49)\r\n",
                HELLO + "227 Entering Passive Mode (192,0,2,20,999,999)\r\n",
                HELLO + "229 Entering Extended Passive Mode (|||30001|)\r\n",
                HELLO + "234 Proceed with negotiation.\r\n" + PASSIVE,
                "SSH-2.0-OpenSSH\r\n" + PASSIVE
            })
    void allElsePassesAsItIs(String replies) {
        assertThat(received(replies)).isEqualTo(replies);
        assertThat(problems).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"\26\3\3\0", "2\0", "x"})
    void anotherProtocolIsNotHeldBack(String bytes) {
        assertThat(first(through(Source.single(bytes).concat(Source.never())))).isEqualTo(bytes);
    }

    @Test
    void theDialedServiceWinsOverOneThatHasTheServersAddress() {
        assertThat(received(HELLO, "227 (198,51,100,7,117,49)\r\n")).contains("(100,64,0,3,117,49)");
    }

    @Test
    void aTransferThatMustFailGetsItsCause() {
        String[] parts = {
            HELLO, "227 (192,0,2,20,4,1)\r\n", "229 Passive (|||1025|)\r\n", "EPRT |1|100.64.0.1|5000|\r\n"
        };

        assertThat(received(parts)).isEqualTo(String.join("", parts));
        assertThat(Stream.of("passive ports", "passive ports", "active mode"))
                .zipSatisfy(problems, (words, problem) -> assertThat(problem).contains(words));
    }
}
