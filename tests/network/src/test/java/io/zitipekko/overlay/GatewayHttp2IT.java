package io.zitipekko.overlay;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.zitipekko.overlay.Http2Client.Stream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Browsers get HTTP/2. These tests also notice when the internals of Pekko HTTP that the gateway uses have changed. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Execution(ExecutionMode.SAME_THREAD)
@Tag("slow")
final class GatewayHttp2IT {
    private static final int NO_ERROR = 0;
    private static final int PROTOCOL_ERROR = 1;
    private static final int INTERNAL_ERROR = 2;
    private static final int FLOW_CONTROL_ERROR = 3;
    private static final int FRAME_SIZE_ERROR = 6;
    private static final int REFUSED_STREAM = 7;
    private static final int ENHANCE_YOUR_CALM = 11;
    private static final String PART = "x".repeat(Http2Client.FRAME);

    private WebNetwork net;
    /** The socket of the app {@link #raw}, whose part the tests play. */
    private ServerSocket listener;

    private String wiki;
    private String raw;
    private WebClient ann;

    @BeforeAll
    void start() throws IOException {
        net = new WebNetwork("{}");
        listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        listener.setSoTimeout((int) MiniOverlay.PATIENCE.toMillis());
        net.expose("wiki", "--allow", "group:staff");
        net.exposeAt("raw", "127.0.0.1:" + listener.getLocalPort(), "--allow", "group:staff");
        wiki = net.origin("wiki");
        raw = net.origin("raw");
        ann = net.visitor("wiki", "ann");
        // The last redirect would wait for the app.
        String ticket = ann.get(ann.get(raw + "/", WebClient.NAVIGATION).value("location"), WebClient.NAVIGATION)
                .value("location");
        ann.get(ticket, WebClient.NAVIGATION);
    }

    @AfterAll
    void stop() throws IOException {
        listener.close();
        net.close();
    }

    /** Returns when a request's head has arrived. */
    private Socket accept() throws IOException {
        while (true) {
            Socket app = listener.accept();
            app.setSoTimeout((int) MiniOverlay.PATIENCE.toMillis());
            if (app.getInputStream().read() > 0
                    && WebServer.head(app.getInputStream()).contains("Ziti-Assertion")) {
                return app;
            }
            app.close();
        }
    }

    private static void write(Socket app, String text) throws IOException {
        app.getOutputStream().write(text.getBytes(ISO_8859_1));
    }

    /** Fails if the circuit stays open. */
    private static String rest(Socket app) throws IOException {
        try (app) {
            return new String(app.getInputStream().readAllBytes(), ISO_8859_1);
        } catch (SocketException reset) {
            return "";
        }
    }

    @Test
    void aRequestReachesTheAppAsItWasSentAndTheNextOneUsesItsCircuit() throws IOException {
        try (Http2Client client = new Http2Client(ann, wiki)) {
            Stream first = client.open(
                            "PROPFIND",
                            wiki + "/a%2Fb/../%7e|[?q=%zz&|",
                            false,
                            "content-type: not a type",
                            "x-name: \u00c3\u00a4",
                            "cookie: a=1",
                            "cookie: b=\"2",
                            "content-length: 2")
                    .send("a", false)
                    .send("b", true);
            assertThat(first.await().body)
                    .startsWith("PROPFIND /a%2Fb/../%7e|[?q=%zz&| HTTP/1.1\r\nHost: wiki.")
                    .contains("\r\nContent-Type: not a type\r\nX-Name: \u00c3\u00a4\r\nCookie: a=1; b=\"2\r\n")
                    .endsWith("Content-Length: 2\r\n\r\nab");
            int circuits = net.app.accepted.get();

            assertThat(client.open("POST", wiki + "/", false).send("abc", true).await().body)
                    .endsWith("Transfer-Encoding: chunked\r\n\r\n3\r\nabc\r\n0\r\n\r\n");
            assertThat(net.app.accepted).hasValue(circuits);
            assertThat(client.settings).containsEntry(3, 100).doesNotContainKey(8);
        }
    }

    @Test
    void aResponseKeepsItsTrailers() throws IOException {
        for (String chunks : List.of("2\r\nab\r\n", "")) {
            try (Http2Client client = new Http2Client(ann, raw)) {
                Stream stream = client.get(raw + "/");
                try (Socket app = accept()) {
                    write(
                            app,
                            "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n" + chunks
                                    + "0\r\nServer-Timing: db;dur=53\r\n\r\n");

                    assertThat(stream.await().body).hasToString(chunks.isEmpty() ? "" : "ab");
                    assertThat(stream.fields).endsWith("server-timing: db;dur=53");
                }
            }
        }
    }

    @Test
    void aResponseReachesTheBrowserAsItWasSent() throws IOException {
        String name = "\u00c3\u009c".repeat(10_000);
        try (Http2Client client = new Http2Client(ann, raw)) {
            Stream stream = client.get(raw + "/");
            try (Socket app = accept()) {
                write(
                        app,
                        "HTTP/1.1 103 Early Hints\r\nLink: </a>\r\n\r\nHTTP/1.1 299 Odd\r\nSet-Cookie: a=1\r\nSet-Cookie: b=2\r\n"
                                + "Name: " + name + "\r\nTransfer-Encoding: chunked\r\n\r\n2\r\nab\r\n");
                client.until(() -> stream.body.length() == 2);
                write(app, "1\r\nc\r\n0\r\n\r\n");
                assertThat(stream.await().body).hasToString("abc");
                assertThat(stream.fields)
                        .filteredOn(field -> !field.matches("(via|strict-transport-security): .*"))
                        .containsExactly(
                                ":status: 103",
                                "link: </a>",
                                ":status: 299",
                                "set-cookie: a=1",
                                "set-cookie: b=2",
                                "name: " + name);

                for (String method : List.of("HEAD", "GET")) {
                    Stream empty = client.open(method, raw + "/", true);
                    WebServer.head(app.getInputStream());
                    write(app, "HTTP/1.1 " + (method.equals("HEAD") ? 200 : 304) + " OK\r\nContent-Length: 7\r\n\r\n");
                    assertThat(empty.await().ended).isTrue();
                    assertThat(empty.fields.contains("content-length: 7")).isEqualTo(method.equals("HEAD"));
                }

                Stream unbounded = client.get(raw + "/");
                WebServer.head(app.getInputStream());
                write(app, "HTTP/1.0 200 OK\r\n\r\nall");
                app.shutdownOutput();
                assertThat(unbounded.await().ended).isTrue();
                assertThat(unbounded.body).hasToString("all");
            }
        }
    }

    @Test
    void aResponseThatBreaksOffIsAReset() throws IOException {
        try (Http2Client client = new Http2Client(ann, raw)) {
            for (String framing :
                    List.of("Content-Length: 9\r\n\r\nab", "Transfer-Encoding: chunked\r\n\r\n2\r\nab\r\n")) {
                Stream stream = client.get(raw + "/");
                try (Socket app = accept()) {
                    write(app, "HTTP/1.1 200 OK\r\n" + framing);
                    client.until(() -> stream.body.length() == 2);
                }
                assertThat(stream.await().reset).isEqualTo(INTERNAL_ERROR);
                assertThat(stream.ended).isFalse();
            }
        }
    }

    @Test
    void aRequestThatCrossesTheEndOfAnIdleCircuitMayBeRepeated() throws IOException {
        try (Http2Client client = new Http2Client(ann, raw)) {
            Stream first = client.get(raw + "/");
            Stream second;
            try (Socket app = accept()) {
                write(app, "HTTP/1.1 204 No Content\r\n\r\n");
                first.await();
                second = client.get(raw + "/");
                WebServer.head(app.getInputStream());
            }
            assertThat(second.await().reset).isEqualTo(REFUSED_STREAM);
        }
    }

    @Test
    void aMalformedRequestReachesNoApp() throws IOException {
        try (Http2Client client = new Http2Client(ann, wiki)) {
            int before = net.app.requests.size();
            List<Stream> streams = new ArrayList<>();
            for (String field : List.of(
                    "a: b\r\nc: d",
                    "a: b\nc",
                    "a: \0",
                    "a\r\nb: c",
                    "a b: c",
                    "a:b: c",
                    "Upper: a",
                    ":path: /b",
                    ":protocol: websocket",
                    "transfer-encoding: chunked",
                    "connection: upgrade",
                    "upgrade: websocket",
                    "te: gzip",
                    "host: other",
                    "content-length: 1",
                    "content-length: +0",
                    "cookie: a\r\nb: c")) {
                streams.add(client.get(wiki + "/", field));
            }
            for (String path : List.of("/ HTTP/1.1\r\n\r\nGET /", "/a b", "/a\tb")) {
                streams.add(client.get(wiki + path));
            }
            streams.add(client.open("GET /a", wiki + "/", true));
            streams.add(client.open(List.of(":method: GET", ":scheme: https", ":path: /"), true));

            for (Stream stream : streams) {
                assertThat(stream.await().reset).as("stream " + stream.id).isEqualTo(PROTOCOL_ERROR);
            }
            assertThat(client.get(wiki + "/").status()).isEqualTo("200");
            assertThat(net.app.requests).hasSize(before + 1);
        }
    }

    @Test
    void aBodyWithAWrongLengthNeverArrivesWhole() throws IOException {
        try (Http2Client client = new Http2Client(ann, raw)) {
            for (boolean longer : List.of(true, false)) {
                Stream stream = client.open("POST", raw + "/", false, "content-length: 3")
                        .send("a", false);
                Socket app = accept();
                stream.send(longer ? "bc" : "", false);
                // The answer follows what the gateway might have passed on.
                assertThat(client.get(wiki + "/").status()).isEqualTo("200");
                stream.send("d", true);

                assertThat(stream.await().reset).isEqualTo(PROTOCOL_ERROR);
                assertThat(rest(app)).isIn("", "a");
            }
        }
    }

    @Test
    void aWrongLengthInTheFirstDataGetsNoAnswer() throws IOException {
        try (Http2Client client = new Http2Client(ann, raw)) {
            Stream stream = client.open("POST", raw + "/.ziti/jwks.json", false, "content-length: 1");
            // The gateway would have answered the head by now.
            assertThat(client.get(wiki + "/").status()).isEqualTo("200");

            assertThat(stream.send("test", true).await().reset).isEqualTo(PROTOCOL_ERROR);
        }
    }

    @Test
    void eachRequestNeedsTheSessionOfItsOwnNameAndThePortalIsServedToo() throws IOException {
        WebClient bob = net.visitor("wiki", "bob");
        String cookie = bob.cookieHeader(wiki).replace("Cookie", "cookie");
        try (Http2Client client = new Http2Client(bob, raw)) {
            assertThat(client.get(wiki + "/").status()).isEqualTo("200");
            assertThat(client.get(raw + "/").status()).isEqualTo("403");
            assertThat(client.get(raw + "/", cookie).status()).isEqualTo("401");
            assertThat(client.get(net.origin("unknown") + "/", cookie).status()).isEqualTo("421");
            assertThat(client.get("https://wiki.net.example.com:1/").status()).isEqualTo("421");
            assertThat(client.get(
                                    net.portal() + "/portal/data/me",
                                    net.portalSession("bob", "staff").replace("Auth", "auth"))
                            .await()
                            .body)
                    .contains("bob@example.com");

            bob.cookiesOf(wiki).clear();
            assertThat(client.get(wiki + "/").status()).isEqualTo("403");
        }
    }

    @Test
    void fiftyEventStreamsBlockNothingAndALogoutResetsThem() throws IOException {
        WebClient eve = net.visitor("wiki", "eve");
        try (Http2Client client = new Http2Client(eve, wiki)) {
            List<Stream> events = new ArrayList<>();
            for (int i = 0; i < 50; i++) {
                events.add(client.get(wiki + "/events"));
            }
            client.until(() -> events.stream().allMatch(stream -> stream.body.length() > 0));
            assertThat(client.get(wiki + "/").status()).isEqualTo("200");

            net.data(eve, "POST", "logout", "{}", "Accept: */*");
            long loggedOut = System.nanoTime();
            client.until(() -> events.stream().allMatch(stream -> stream.reset >= 0));

            assertThat(Duration.ofNanos(System.nanoTime() - loggedOut)).isLessThan(Duration.ofSeconds(1));
            assertThat(events).noneMatch(stream -> stream.ended);
        }
    }

    @Test
    void aResetFreesTheCircuitAlsoBeforeTheResponse() throws IOException {
        try (Http2Client client = new Http2Client(ann, raw)) {
            Stream stream = client.get(raw + "/");
            Socket app = accept();
            stream.cancel();
            assertThat(rest(app)).isEmpty();

            client.get(raw + "/");
            app = accept();
            client.frame(Http2Client.CONTINUATION, 0, 1, new byte[0]);
            assertThat(client.awaitGoAway()).isEqualTo(PROTOCOL_ERROR);
            assertThat(rest(app)).isEmpty();
        }
    }

    @Test
    void cancelledUploadsLeaveTheWindowWhole() throws IOException {
        try (Http2Client client = new Http2Client(ann, wiki)) {
            for (int i = 0; i < 100; i++) {
                // The gateway holds each body, because the stream does not end.
                Stream upload = client.open("PUT", wiki + "/.ziti/none", false, "content-length: " + PART.length());
                upload.send(PART, false).cancel();
                upload.send(PART, false);
            }
            client.until(() -> client.window == 2 << 20);

            Stream upload = client.open("PUT", wiki + "/slow", false, "content-length: " + (4 << 20));
            net.app.reading.complete(null);
            for (int i = 1; i <= 256; i++) {
                upload.send(PART, i == 256);
            }
            assertThat(upload.await().body).hasToString("took " + (4 << 20));
        }
    }

    @Test
    void aDownloadWaitsForItsReaderAndBlocksNoOtherStream() throws Exception {
        try (Http2Client client = new Http2Client(ann, raw)) {
            Stream download = client.get(raw + "/");
            try (Socket app = accept()) {
                AtomicLong written = new AtomicLong();
                FutureTask<Void> writing = new FutureTask<>(() -> {
                    write(app, "HTTP/1.1 200 OK\r\nContent-Length: " + (48 << 20) + "\r\n\r\n");
                    while (written.addAndGet(PART.length()) <= 48 << 20) {
                        write(app, PART);
                    }
                    return null;
                });
                new Thread(writing).start();
                client.until(() -> download.body.length() == 65_535);
                long[] last = {-1};
                await().pollInterval(Duration.ofMillis(200)).until(() -> last[0] == (last[0] = written.get()));

                assertThat(writing).isNotDone();
                assertThat(client.get(wiki + "/").status()).isEqualTo("200");
                client.frame(Http2Client.WINDOW_UPDATE, 0, download.id, Http2Client.number(1 << 30));
                assertThat(download.await().body.length()).isEqualTo(48 << 20);
                writing.get();
            }
        }
    }

    @Test
    void aClientCannotEnlargeTheGatewaysBuffers() throws IOException {
        try (Http2Client client = new Http2Client(ann, wiki)) {
            // The largest frame size.
            client.frame(Http2Client.SETTINGS, 0, 0, new byte[] {0, 5, 0, -1, -1, -1});
            // The largest table size. The client's decoder fails if the gateway takes it.
            client.frame(Http2Client.SETTINGS, 0, 0, new byte[] {0, 1, 127, -1, -1, -1});

            assertThat(client.get(wiki + "/", "a: " + PART).await().body).contains(PART);
            assertThat(client.largestFrame).isLessThanOrEqualTo(Http2Client.FRAME);
        }
    }

    @Test
    void anEarlyAnswerStopsTheUpload() throws IOException {
        try (Http2Client client = new Http2Client(net.browser(), wiki)) {
            Stream upload = client.open("PUT", wiki + "/", false).send("a", false);
            client.until(() -> upload.reset >= 0);

            assertThat(upload.status()).isEqualTo("403");
            assertThat(upload.ended).isTrue();
            assertThat(upload.reset).isEqualTo(NO_ERROR);
        }
    }

    @Test
    void streamsAndResetsHaveLimits() throws IOException {
        try (Http2Client client = new Http2Client(ann, wiki)) {
            List<Stream> open = new ArrayList<>();
            for (int i = 0; i <= 100; i++) {
                open.add(client.open("POST", wiki + "/", false, "content-length: 0"));
            }
            assertThat(open.remove(100).await().reset).isEqualTo(REFUSED_STREAM);
            assertThat(open).allMatch(stream -> stream.reset < 0);
            for (Stream stream : open) {
                stream.cancel();
            }
            for (int i = 0; i < 399; i++) {
                client.get(wiki + "/.ziti/none").cancel();
            }
            client.ping();
            assertThat(client.goAway).isNegative();

            for (int i = 0; i < 501; i++) {
                client.open("POST", wiki + "/", false, "content-length: 0").cancel();
            }
            assertThat(client.awaitGoAway()).isEqualTo(ENHANCE_YOUR_CALM);
        }
    }

    @Test
    void headersAndFramesHaveLimits() throws IOException {
        try (Http2Client client = new Http2Client(ann, wiki)) {
            assertThat(client.get(wiki + "/", "a: " + PART).status()).isEqualTo("200");
            assertThat(client.get(wiki + "/", "a: " + PART.repeat(3)).status()).isEqualTo("431");
            client.get(wiki + "/", "a: " + PART.repeat(4));
            assertThat(client.awaitGoAway()).isEqualTo(ENHANCE_YOUR_CALM);
        }
        try (Http2Client client = new Http2Client(net.browser(), wiki)) {
            // Each byte stands for a field of the static table.
            byte[] block = new byte[2_000];
            Arrays.fill(block, (byte) 0x90);
            client.frame(Http2Client.HEADERS, Http2Client.END_HEADERS, 1, block);
            assertThat(client.awaitGoAway()).isEqualTo(ENHANCE_YOUR_CALM);
        }
        try (Http2Client client = new Http2Client(net.browser(), wiki)) {
            for (int i = 0; i < 7_300; i++) {
                client.frame(i == 0 ? Http2Client.HEADERS : Http2Client.CONTINUATION, 0, 1, new byte[0]);
            }
            assertThat(client.awaitGoAway()).isEqualTo(ENHANCE_YOUR_CALM);
        }
        try (Http2Client client = new Http2Client(net.browser(), wiki)) {
            client.ping();
            client.frame(0xff, 0, 0, new byte[Http2Client.FRAME + 1]);
            assertThat(client.awaitGoAway()).isEqualTo(FRAME_SIZE_ERROR);
        }
    }

    @Test
    void aStrangerGetsFewRequestsAndASmallWindow() throws IOException {
        try (Http2Client client = new Http2Client(net.browser(), wiki)) {
            for (int i = 0; i < 32; i++) {
                assertThat(client.get(wiki + "/").status()).isEqualTo("403");
            }
            assertThat(client.get(wiki + "/").await().reset).isEqualTo(REFUSED_STREAM);
            assertThat(client.goAway).isEqualTo(NO_ERROR);
            assertThat(client.window).isEqualTo(65_535);
            client.awaitGoAway();
        }
    }

    @Test
    void anUploadThatIgnoresItsWindowEndsTheConnection() throws IOException {
        try (Http2Client client = new Http2Client(ann, raw)) {
            Stream upload = client.open("PUT", raw + "/", false);
            try (Socket _ = accept()) {
                for (int i = 0; i < 2_500; i++) {
                    client.frame(Http2Client.DATA, 0, upload.id, PART.getBytes(ISO_8859_1));
                }
                assertThat(client.awaitGoAway()).isEqualTo(FLOW_CONTROL_ERROR);
            }
        }
    }
}
