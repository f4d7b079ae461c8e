package io.zitipekko.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.api.BugDetectors;
import com.code_intelligence.jazzer.api.SilentCloseable;
import com.code_intelligence.jazzer.junit.FuzzTest;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.zitipekko.fuzz.Pki;
import io.zitipekko.management.ManagementException;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.transport.identity.pem.Pem;
import io.zitipekko.transport.pki.AlternativeNames;
import io.zitipekko.transport.pki.CertificateSubject;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;

/**
 * Commands against a controller that answers anything: they end or fail with a message of their own, and print no
 * control character. An input is a command, a status, and the body of each answer. None of these commands connects to
 * an address from an answer.
 */
@Tag("slow")
class ControllerAnswerFuzzTest {
    private static final List<String> COMMANDS = List.of(
            "edge list identities",
            "edge list edge-routers --csv",
            "edge list services",
            "edge list service-policies",
            "edge list terminators",
            "edge list posture-checks",
            "edge list cas -j",
            "edge list summary",
            "fabric list circuits",
            "fabric list links",
            "fabric inspect links",
            "edge show config a",
            "edge policy-advisor services",
            "edge create service a",
            "edge update identity a -a b",
            "edge update service a -c b",
            "edge delete identity a",
            "ops cluster list",
            "status",
            "explain a b",
            "revoke a",
            "export");

    private static final int[] STATUSES = {200, 400, 401, 404, 500};
    /** Ends a list that claims more and more entities. */
    private static final int MOST_REQUESTS = 10;

    private static final AtomicInteger REQUESTS = new AtomicInteger();
    private static HttpsServer controller;
    private static volatile byte[] input;

    private static Path logins;

    @BeforeAll
    static void logIn(@TempDir Path folder) throws Exception {
        Certificate leaf = Pki.ROOT.issueServer(
                CertificateSubject.of(
                        "ctrl", Pki.LEAF_KEYS.getPublic(), AlternativeNames.hosts(List.of(), List.of("127.0.0.1"))),
                Duration.ofDays(1));
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        store.setKeyEntry("ctrl", Pki.LEAF_KEYS.getPrivate(), new char[0], new Certificate[] {leaf});
        KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(store, new char[0]);
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(keys.getKeyManagers(), null, null);
        System.setProperty("sun.net.httpserver.nodelay", "true");
        controller = HttpsServer.create(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0), 0);
        controller.setHttpsConfigurator(new HttpsConfigurator(tls));
        controller.createContext("/", ControllerAnswerFuzzTest::answer);
        controller.start();
        String url = "https://127.0.0.1:" + controller.getAddress().getPort();
        Files.writeString(
                folder.resolve("ziti-pekko.json"),
                new ObjectMapper()
                        .writeValueAsString(
                                Map.of("url", url, "token", "t", "caPem", Pem.write(Pki.ROOT.certificate()))));
        logins = folder;
    }

    @AfterAll
    static void stop() {
        controller.stop(0);
    }

    private static void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            exchange.getRequestBody().readAllBytes();
            String query = String.valueOf(exchange.getRequestURI().getQuery());
            // Otherwise most inputs would end at the lookup of the command's argument.
            byte[] body = query.contains("name=\"") && input[1] >= 0
                    ? json("{'data':[{'id':'a'}]}")
                    : Arrays.copyOfRange(input, 2, input.length);
            int status =
                    REQUESTS.incrementAndGet() > MOST_REQUESTS ? 400 : STATUSES[(input[1] & 0x7f) % STATUSES.length];
            // Each command has its own client, whose idle connections would pile up.
            exchange.getResponseHeaders().add("Connection", "close");
            exchange.sendResponseHeaders(status, body.length == 0 ? -1 : body.length);
            exchange.getResponseBody().write(body);
        }
    }

    static Stream<byte[]> answers() {
        String fields = "'id':'X','name':'X','createdAt':'X','roleAttributes':['X'],'errors':['X'],'success':true,"
                + "'values':[{'appId':'X','name':'X','value':'X'}],'routers':[{'name':'X','state':'X'}],"
                + "'steps':[{'name':'X','text':'X'}],'services':{'problems':[{'name':'X'}]},'data':{'X':'X'}";
        List<String> bodies = Stream.of(
                        "{'data':{" + fields + "}}",
                        "{'data':[{" + fields + "}],'meta':{'pagination':{'totalCount':2}}}",
                        "{'data':'X'}",
                        "{'data':[null]}",
                        "")
                .map(body -> body.replace("X", "a \\u001b\\u009b%"))
                .toList();
        Stream<byte[]> accepted = IntStream.range(0, COMMANDS.size())
                .boxed()
                .flatMap(command -> bodies.stream().map(body -> seed(command, 0, body)));
        return Stream.concat(
                accepted,
                Stream.of(
                        seed(11, 0x80, "{'data':{'a':1}}"),
                        seed(0, 1, "{'error':{'code':'X','cause':{'field':'a','reason':'b'}}}"),
                        seed(0, 4, "<html>")));
    }

    private static byte[] seed(int command, int status, String body) {
        byte[] bytes = json("  " + body);
        bytes[0] = (byte) command;
        bytes[1] = (byte) status;
        return bytes;
    }

    private static byte[] json(String text) {
        return text.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
    }

    @MethodSource("answers")
    @FuzzTest
    void noAnswerBreaksACommandOrTheTerminal(byte[] bytes) {
        if (bytes.length < 2) {
            return;
        }
        input = bytes;
        REQUESTS.set(0);
        String command = COMMANDS.get(Byte.toUnsignedInt(bytes[0]) % COMMANDS.size());
        List<Exception> failures = new ArrayList<>();

        String printed = run(command.split(" "), failures);

        assertThat(failures)
                .as(command)
                .allSatisfy(failure ->
                        assertThat(failure).isInstanceOfAny(CommandFailure.class, ManagementException.class));
        assertThat(printed).as(command).doesNotContainPattern("[\\p{Cc}&&[^\\r\\n\\t]]");
    }

    /** While fuzzing, Jazzer stops every other connection and reports it. */
    private static boolean isController(String host, int port) {
        return List.of("127.0.0.1", "localhost").contains(host)
                && port == controller.getAddress().getPort();
    }

    private static String run(String[] arguments, List<Exception> failures) {
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        PrintStream both = new PrintStream(printed, true, StandardCharsets.UTF_8);
        try (SilentCloseable _ = BugDetectors.allowNetworkConnections(ControllerAnswerFuzzTest::isController)) {
            CommandLine line = Main.commandLineFor(arguments);
            CommandLine.IExecutionExceptionHandler usual = line.getExecutionExceptionHandler();
            line.setExecutionExceptionHandler((failure, command, parsed) -> {
                failures.add(failure);
                return usual.handleExecutionException(failure, command, parsed);
            });
            line.setOut(new PrintWriter(both, true, StandardCharsets.UTF_8)).setErr(line.getOut());
            new Invocation(InputStream.nullInputStream(), both, both, logins).during(() -> line.execute(arguments));
        }
        assertThat(REQUESTS)
                .as("requests of the command that printed: %s", printed)
                .hasPositiveValue();
        return printed.toString(StandardCharsets.UTF_8);
    }
}
