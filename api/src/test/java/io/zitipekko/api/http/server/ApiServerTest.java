package io.zitipekko.api.http.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.typesafe.config.ConfigFactory;
import io.zitipekko.actors.controller.event.EventBus;
import io.zitipekko.actors.controller.event.access.AccessRefused;
import io.zitipekko.actors.controller.login.AuthQuery;
import io.zitipekko.actors.model.ModelException;
import io.zitipekko.actors.model.id.ApiSessionId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.writer.InMemoryModel;
import io.zitipekko.api.http.ApiContext;
import io.zitipekko.api.http.ApiHandler;
import io.zitipekko.api.http.ApiRoutes;
import io.zitipekko.api.http.ApiSettings;
import io.zitipekko.api.http.Json;
import io.zitipekko.api.http.TestListener;
import io.zitipekko.api.http.answer.ApiResponse;
import io.zitipekko.api.http.caller.Access;
import io.zitipekko.api.http.caller.Caller;
import io.zitipekko.api.http.caller.CallerResolver;
import io.zitipekko.api.http.caller.Challenge;
import io.zitipekko.transport.RealTime;
import io.zitipekko.transport.tcp.KeptConnections;
import io.zitipekko.transport.text.Cause;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.net.SocketException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Phaser;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.zip.GZIPInputStream;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ApiServerTest {
    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final HttpLimits LONG = new HttpLimits(1 << 20, MINUTE, MINUTE, MINUTE, MINUTE);
    /** For tests that wait until such a time is over. */
    private static final HttpLimits SHORT = new HttpLimits(
            1 << 20, Duration.ofMillis(600), Duration.ofSeconds(2), Duration.ofSeconds(20), Duration.ofMillis(500));

    private static final EventBus EVENTS = new EventBus();
    private static final AtomicInteger COUNTED = new AtomicInteger();
    /** Those who ask for it wait for each other, and for the test. */
    private static final Phaser LONG_ONES = new Phaser(1);

    private static ActorTestKit kit;
    private static TestListener listener;
    private static TestListener impatient;
    private static HttpClient client;

    @BeforeAll
    static void start() {
        // After a body that is cut short, Pekko would wait only 100 ms for the answer.
        kit = ActorTestKit.create(ConfigFactory.parseString("pekko.http.server.stream-cancellation-delay = 25s")
                .withFallback(ConfigFactory.load("application-test")));
        ApiRoutes edge = ApiRoutes.under("/edge/client/v1")
                .get(
                        "version",
                        Access.ANONYMOUS,
                        ApiHandler.direct(r -> ApiResponse.ok(Json.object()
                                .put("path", r.path())
                                .put("who", r.caller().map(Caller::name).orElse("nobody"))
                                .put("q", r.parameter("q").orElse("")))))
                .get(
                        "things/{id}",
                        Access.AUTHENTICATED,
                        ApiHandler.direct(r -> ApiResponse.ok(Json.object().put("id", r.variable("id")))))
                .get("things/special", Access.ANONYMOUS, ApiHandler.direct(_ -> ApiResponse.empty()))
                .post("things", Access.ANONYMOUS, ApiHandler.direct(r -> ApiResponse.ok(r.jsonObject())))
                .get("counted", Access.ANONYMOUS, ApiHandler.direct(_ -> {
                    COUNTED.incrementAndGet();
                    return ApiResponse.ok(Json.object().put("text", "x".repeat(2000)));
                }))
                .get("slow", Access.ANONYMOUS, _ -> new CompletableFuture<>())
                .get("long", Access.ANONYMOUS, ApiHandler.direct(_ -> {
                    LONG_ONES.arriveAndAwaitAdvance();
                    LONG_ONES.arriveAndDeregister();
                    return ApiResponse.empty();
                }))
                .get(
                        "prolonged",
                        Access.ANONYMOUS,
                        ApiHandler.slow(
                                MINUTE,
                                _ -> new CompletableFuture<ApiResponse>()
                                        .completeOnTimeout(ApiResponse.ok(Json.object()), 1, TimeUnit.SECONDS)))
                .get("broken", Access.ANONYMOUS, _ -> {
                    throw new IllegalStateException("secret detail");
                })
                .get(
                        "taken",
                        Access.ANONYMOUS,
                        _ -> CompletableFuture.failedFuture(
                                new ModelException(ModelException.Kind.NOT_UNIQUE, "duplicate", "name", "x")))
                .build();
        ApiRoutes management = ApiRoutes.under("/edge/management/v1")
                .get(
                        "version",
                        Access.ANONYMOUS,
                        ApiHandler.direct(r -> ApiResponse.ok(Json.object().put("path", r.path()))))
                .get("identities", Access.ADMIN, ApiHandler.direct(_ -> ApiResponse.empty()))
                .get(
                        "services",
                        Access.permission("service", Access.Action.READ),
                        ApiHandler.direct(_ -> ApiResponse.empty()))
                .build();
        listener = listen(LONG, edge, management);
        impatient = listen(SHORT, edge, management);
        client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    }

    private static TestListener listen(HttpLimits limits, ApiRoutes... routes) {
        ApiSettings settings =
                new ApiSettings("v2.1.0", "r", "d", "ctrl", "ctrl:1280", Map.of(), List.of(), "instance-1", limits);
        ApiContext context = new ApiContext(
                kit.system(), settings, InMemoryModel.create(), ApiServerTest::resolve, EVENTS, InstantSource.system());
        return TestListener.bind(kit.system(), ApiServer.handler(context, List.of(routes)));
    }

    @AfterAll
    static void stop() {
        listener.close();
        impatient.close();
        kit.shutdownTestKit();
    }

    @Test
    void everyAliasOfVersionAnswers() throws Exception {
        for (String path : List.of(
                "/",
                "/version",
                "//version",
                "/edge/client/v1/version",
                "/edge/v1/version",
                "/edge/client/v1",
                "/edge/client/v1/./x/../version/",
                "/edge/client//v1/version//")) {
            assertThat(data(get(path)).get("path").asText()).as(path).isEqualTo("/edge/client/v1/version");
        }
        assertThat(data(get("/edge/management/v1/")).get("path").asText()).isEqualTo("/edge/management/v1/version");
    }

    @Test
    void onlyAClientWithASessionKeepsItsConnectionBeyondTheIdleTimeout() throws Exception {
        HttpLimits limits = new HttpLimits(1 << 20, MINUTE, MINUTE, Duration.ofMillis(500), MINUTE);
        ApiRoutes routes = ApiRoutes.under("/edge/client/v1")
                .get("version", Access.ANONYMOUS, ApiHandler.direct(_ -> ApiResponse.empty()))
                .get("things", Access.AUTHENTICATED, ApiHandler.direct(_ -> ApiResponse.empty()))
                .build();
        String keep = KeptConnections.HEADER + ": true";
        String things = "GET /edge/client/v1/things HTTP/1.1";
        try (TestListener brief = listen(limits, routes)) {
            RealTime.untilInTime(() -> {
                try (Socket kept = connect(brief)) {
                    if (!isAnswered(kept, head(things, "zt-session: user", keep))) {
                        return false;
                    }

                    for (byte[] request :
                            List.of(head("GET /version HTTP/1.1", keep), head(things, "zt-session: user"))) {
                        try (Socket other = connect(brief)) {
                            other.getOutputStream().write(request);
                            readWhatIsThere(other);
                        }
                    }

                    kept.getOutputStream().write(head(things, "zt-session: ended", keep));
                    assertThat(readWhatIsThere(kept)).contains("HTTP/1.1 401");
                    return true;
                }
            });
        }
    }

    /** False if the server has closed the connection as idle before it has read the request. */
    private static boolean isAnswered(Socket socket, byte[] request) throws IOException {
        try {
            socket.getOutputStream().write(request);
            return socket.getInputStream().read() > 0;
        } catch (SocketException _) {
            return false;
        }
    }

    @Test
    void longRequestsHoldNoThreadThatOthersNeed() throws Exception {
        int threads = kit.system()
                .settings()
                .config()
                .getInt("pekko.actor.default-dispatcher.fork-join-executor.parallelism-min");
        LONG_ONES.bulkRegister(threads);
        List<CompletableFuture<HttpResponse<String>>> waiting = IntStream.range(0, threads)
                .mapToObj(_ ->
                        client.sendAsync(request("/edge/client/v1/long").build(), HttpResponse.BodyHandlers.ofString()))
                .toList();
        try {
            Awaitility.await().until(() -> LONG_ONES.getArrivedParties() == threads);

            assertThat(get("/version").statusCode()).isEqualTo(200);
        } finally {
            LONG_ONES.arrive();
        }
        for (CompletableFuture<HttpResponse<String>> answer : waiting) {
            assertThat(answer.get().statusCode()).isEqualTo(200);
        }
    }

    @Test
    void aRequestThatWaitedTooLongForAThreadIsNotComputed() {
        RealTime.untilInTime(this::isRefusedAfterItsWait);
    }

    /** False if the request has reached the server too late to wait that long. */
    private boolean isRefusedAfterItsWait() throws Exception {
        int threads =
                kit.system().settings().config().getInt("ziti.api.dispatcher.thread-pool-executor.fixed-pool-size");
        LONG_ONES.bulkRegister(threads);
        List<CompletableFuture<HttpResponse<String>>> waiting = IntStream.range(0, threads)
                .mapToObj(_ ->
                        client.sendAsync(request("/edge/client/v1/long").build(), HttpResponse.BodyHandlers.ofString()))
                .toList();
        CompletableFuture<HttpResponse<String>> late;
        int before = COUNTED.get();
        try {
            Awaitility.await().until(() -> LONG_ONES.getArrivedParties() == threads);

            late = client.sendAsync(request(impatient, "/counted").build(), HttpResponse.BodyHandlers.ofString());
            Awaitility.await().pollDelay(SHORT.handlerTimeout().multipliedBy(3)).until(() -> !late.isDone());
        } finally {
            LONG_ONES.arrive();
        }

        for (CompletableFuture<HttpResponse<String>> answer : waiting) {
            assertThat(answer.get().statusCode()).isEqualTo(200);
        }
        if (late.get().statusCode() == 200) {
            return false;
        }
        assertError(late.get(), 503, "TIMEOUT");
        assertThat(COUNTED).hasValue(before);
        return true;
    }

    @Test
    void everyAnswerCarriesTheHeadersThatSdksRead() throws Exception {
        HttpResponse<String> response = get("/version");

        assertThat(response.headers().firstValue("content-type")).hasValue("application/json");
        assertThat(response.headers().firstValue("ziti-instance-id")).hasValue("instance-1");
        assertThat(response.headers().firstValue("server")).hasValue("ziti-controller/v2.1.0");
        assertThat(response.headers().firstValue("access-control-allow-origin")).isEmpty();
    }

    @Test
    void aBrowserOfAnyOriginIsAdmitted() throws Exception {
        HttpResponse<String> preflight = preflight("PUT", "zt-session, Content-Type");

        assertThat(preflight.statusCode()).isEqualTo(200);
        assertThat(preflight.headers().firstValue("access-control-allow-origin"))
                .hasValue("*");
        assertThat(preflight.headers().firstValue("access-control-allow-headers"))
                .hasValue("zt-session,content-type");
        assertThat(preflight.headers().firstValue("access-control-allow-methods"))
                .hasValue("PUT");
        HttpResponse<String> answer = send(request("/version").setHeader("Origin", "https://console.example"));
        assertThat(answer.headers().firstValue("access-control-allow-origin")).hasValue("*");
        assertThat(answer.headers().firstValue("access-control-allow-methods")).isEmpty();
    }

    @Test
    void aBrowserIsRefusedMethodsAndHeadersThatNoOperationHas() throws Exception {
        assertThat(preflight("TRACE", "").statusCode()).isEqualTo(405);
        assertThat(preflight("PUT", "x-own").statusCode()).isEqualTo(403);
        assertThat(preflight("", "").statusCode()).isEqualTo(400);
    }

    private static HttpResponse<String> preflight(String method, String headers) throws Exception {
        return send(request("/edge/client/v1/things")
                .method("OPTIONS", HttpRequest.BodyPublishers.noBody())
                .setHeader("Origin", "https://console.example")
                .setHeader("Access-Control-Request-Method", method)
                .setHeader("Access-Control-Request-Headers", headers));
    }

    @Test
    void anAnswerIsCompressedForWhoAsksForIt() throws Exception {
        HttpResponse<byte[]> compressed = client.send(
                request("/counted")
                        .setHeader("Accept-Encoding", "br, gzip;q=0.5")
                        .build(),
                HttpResponse.BodyHandlers.ofByteArray());

        assertThat(compressed.headers().firstValue("content-encoding")).hasValue("gzip");
        byte[] plain = new GZIPInputStream(new ByteArrayInputStream(compressed.body())).readAllBytes();
        assertThat(Json.read(plain)).isEqualTo(json(get("/counted")));
        assertThat(send(request("/counted").setHeader("Accept-Encoding", "gzip;q=0"))
                        .headers()
                        .firstValue("content-encoding"))
                .isEmpty();
        assertThat(send(request("/version").setHeader("Accept-Encoding", "gzip"))
                        .headers()
                        .firstValue("content-encoding"))
                .as("of an answer that fits into one packet")
                .isEmpty();
    }

    @Test
    void aBodyOfAnotherTypeIsRefused() throws Exception {
        HttpResponse<String> refused = send(request("/things")
                .POST(HttpRequest.BodyPublishers.ofString("{}"))
                .setHeader("Content-Type", "text/plain"));

        assertError(refused, 415, "COULD_NOT_VALIDATE");
        assertThat(json(refused).at("/error/cause/field").asText()).isEqualTo("Content-Type");
        assertThat(post("/things", "{}").statusCode()).isEqualTo(200);
    }

    @Test
    void unknownPathsAndWrongVerbsAreAnsweredInTheEnvelope() throws Exception {
        assertError(get("/edge/client/v1/no-such-thing"), 404, "NOT_FOUND");
        assertError(get("/edge/nope"), 404, "NOT_FOUND");
        assertError(get("/nope"), 404, "NOT_FOUND");
        assertThat(json(get("/nope")).at("/error/cause/message").asText())
                .isEqualTo("path /edge/client/v1/nope was not found");
        assertThat(json(get("/metrics")).at("/error/cause/message").asText()).contains("add '- binding: metrics'");
        assertError(send(request("/version").DELETE()), 405, "METHOD_NOT_ALLOWED");
    }

    @Test
    void aLiteralSegmentWinsOverAVariable() throws Exception {
        assertThat(get("/things/special").statusCode()).isEqualTo(200);
        assertError(get("/things/other"), 401, "UNAUTHORIZED");
    }

    @Test
    void anEncodedSlashStaysInsideItsVariable() throws Exception {
        HttpResponse<String> response = send(request("/things/a%2Fb%20c").setHeader("zt-session", "user"));

        assertThat(data(response).get("id").asText()).isEqualTo("a/b c");
    }

    @Test
    void queriesAreDecodedOnce() throws Exception {
        assertThat(data(get("/version?q=name%3D%22a%2Bb%22+x")).get("q").asText())
                .isEqualTo("name=\"a+b\" x");
    }

    @Test
    void withoutATokenBothChallengesAreSent() throws Exception {
        HttpResponse<String> response = get("/things/1");

        assertError(response, 401, "UNAUTHORIZED");
        assertThat(response.headers().allValues("www-authenticate"))
                .containsExactly("zt-session realm=\"zt-session\" error=\"missing\" "
                        + "error_description=\"no matching token was provided\",Bearer realm=\"openziti-oidc\" "
                        + "error=\"missing\" error_description=\"no matching token was provided\"");
    }

    @Test
    void aBadTokenIsChallengedWhereItMattersAndIgnoredWhereItDoesNot() throws Exception {
        HttpResponse<String> refused = send(request("/things/1").setHeader("zt-session", "bad"));

        assertThat(refused.headers().firstValue("www-authenticate"))
                .hasValue("zt-session realm=\"zt-session\" error=\"invalid\" error_description=\"token is invalid\"");
        HttpResponse<String> open = send(request("/version").setHeader("zt-session", "bad"));
        assertThat(data(open).get("who").asText()).isEqualTo("nobody");
    }

    @Test
    void onlyWhoHasTheRightPasses() throws Exception {
        assertThat(asCaller("admin", "/edge/management/v1/identities").statusCode())
                .isEqualTo(200);
        assertError(asCaller("user", "/edge/management/v1/identities"), 401, "UNAUTHORIZED");
        assertError(asCaller("reader", "/edge/management/v1/identities"), 401, "UNAUTHORIZED");
        assertThat(asCaller("reader", "/edge/management/v1/services").statusCode())
                .isEqualTo(200);
        assertError(asCaller("partial", "/edge/client/v1/things/1"), 401, "UNAUTHORIZED");
    }

    @Test
    void aRefusedCallIsAnEventThatSaysWhoWhenceWhatAndWhy() throws Exception {
        List<AccessRefused> told = new CopyOnWriteArrayList<>();
        try (EventBus.Subscription _ = EVENTS.subscribe(AccessRefused.class, told::add)) {
            asCaller("user", "/edge/management/v1/identities?token=TOPSECRET");
            asCaller("forged", "/edge/management/v1/identities");
            asCaller("admin", "/edge/management/v1/identities");
        }

        assertThat(told).hasSize(2).allSatisfy(event -> {
            assertThat(event.kind()).isEqualTo(AccessRefused.RequestKind.API);
            assertThat(event.from()).startsWith("127.0.0.1:");
            assertThat(event.object()).isEqualTo("GET /edge/management/v1/identities");
        });
        assertThat(told.get(0).subject()).startsWith("identity ");
        assertThat(told.get(0).reason()).contains("permission");
        assertThat(told.get(1).subject()).isEqualTo("unauthenticated client");
        assertThat(told.get(1).reason()).contains("no such session");
    }

    @Test
    void brokenJsonIsRefusedWithItsReason() throws Exception {
        for (String body : List.of("{\"a\":", "[]", "{} x", "{\"a\":NaN}", "\u0000")) {
            assertError(post("/things", body), 400, "COULD_NOT_PARSE_BODY");
        }
    }

    @Test
    void anEmptyBodyIsMissedAndNullHasNoFields() throws Exception {
        assertError(post("/things", ""), 400, "COULD_NOT_VALIDATE");
        assertThat(data(post("/things", "null")).isEmpty()).isTrue();
    }

    @Test
    void nestingBombsAndHugeNumbersAreRefused() throws Exception {
        assertError(post("/things", "{\"a\":" + "[".repeat(100_000)), 400, "COULD_NOT_PARSE_BODY");
        assertError(post("/things", "{\"a\":" + "{\"a\":".repeat(100_000)), 400, "COULD_NOT_PARSE_BODY");
        assertError(post("/things", "{\"a\":" + "9".repeat(500_000) + "}"), 400, "COULD_NOT_PARSE_BODY");
        assertError(post("/things", "{\"a\":[{\"b\":1e400}]}"), 400, "COULD_NOT_PARSE_BODY");
        assertError(post("/things", "{\"a\":[{}" + ",{}".repeat(300_000) + "]}"), 400, "COULD_NOT_PARSE_BODY");
        assertThat(post("/things", "{\"a\":[0" + ",{\"low\":1,\"high\":2}".repeat(20_000) + "]}")
                        .statusCode())
                .isEqualTo(200);
    }

    @Test
    void aBodyThatIsCutShortIsNoErrorOfTheServer() throws Exception {
        for (String framing : List.of("Content-Length: 100", "Transfer-Encoding: chunked")) {
            try (Socket socket = connect()) {
                socket.getOutputStream().write(head("POST /things HTTP/1.1", framing));
                socket.getOutputStream().write("9\r\n{".getBytes(StandardCharsets.US_ASCII));
                socket.shutdownOutput();

                assertThat(readWhatIsThere(socket)).startsWith("HTTP/1.1 4");
            }
        }
    }

    @Test
    void aBodyOverTheLimitIsRefusedBareAndEndsTheConnection() throws Exception {
        HttpResponse<String> response = post("/things", "{\"a\":\"" + "x".repeat(1 << 20) + "\"}");

        assertThat(response.statusCode()).isEqualTo(413);
        assertThat(response.headers().firstValue("connection").orElse("")).isEqualToIgnoringCase("close");
        JsonNode body = Json.read(response.body().getBytes(StandardCharsets.UTF_8));
        assertThat(body.get("code").asText()).isEqualTo("REQUEST_ENTITY_TOO_LARGE");
        assertThat(body.get("cause").isNull()).isTrue();
        assertThat(post("/things", "{\"a\":\"" + "x".repeat((1 << 20) - 8) + "\"}")
                        .statusCode())
                .isEqualTo(200);
    }

    @Test
    @DisplayName("GHSA-q8g9-jc4c-jp6q, GHSA-j952-6x8x-jmj6: bodies were buffered whole before anything was checked")
    void anEndlessChunkedBodyIsCutOffWithoutFillingMemory() throws Exception {
        byte[] chunk = ("10000\r\n" + "x".repeat(0x10000) + "\r\n").getBytes(StandardCharsets.US_ASCII);
        long sent = 0;
        String answer;
        try (Socket socket = connect()) {
            OutputStream out = socket.getOutputStream();
            out.write(head("POST /things HTTP/1.1", "Transfer-Encoding: chunked"));
            try {
                while (sent < 1L << 30) {
                    out.write(chunk);
                    sent += 0x10000;
                }
            } catch (IOException e) {
                assertThat(Cause.text(e)).matches("(?i).*(reset|pipe|abort|closed).*");
            }
            answer = readWhatIsThere(socket);
        }

        assertThat(sent).isLessThan(64L << 20);
        assertThat(answer)
                .satisfiesAnyOf(
                        text -> assertThat(text).startsWith("HTTP/1.1 413"),
                        text -> assertThat(text).isEmpty());
    }

    @Test
    void aDeclaredLengthOverTheLimitIsRefusedBeforeAnyByteOfTheBody() throws Exception {
        try (Socket socket = connect()) {
            socket.getOutputStream()
                    .write(head("POST /things HTTP/1.1", "Content-Length: 1073741824", "Expect: 100-continue"));

            assertThat(readWhatIsThere(socket)).startsWith("HTTP/1.1 413").contains("REQUEST_ENTITY_TOO_LARGE");
        }
    }

    @Test
    void headersThatDribbleInAreCutOff() throws Exception {
        try (Socket socket = connect(impatient)) {
            socket.getOutputStream()
                    .write("GET /version HTTP/1.1\r\nHost: x\r\nX-Slow: ".getBytes(StandardCharsets.US_ASCII));

            assertThat(readWhatIsThere(socket)).doesNotContain("200");
        }
    }

    @Test
    void aBodyThatNeverEndsIsGivenUp() throws Exception {
        try (Socket socket = connect(impatient)) {
            socket.getOutputStream().write(head("POST /things HTTP/1.1", "Content-Length: 100", "X: y"));

            assertThat(readWhatIsThere(socket)).startsWith("HTTP/1.1 408").contains("COULD_NOT_READ_BODY");
        }
    }

    @Test
    void oversizedHeadersAreRefused() throws Exception {
        try (Socket socket = connect()) {
            socket.getOutputStream().write(head("GET /version HTTP/1.1", "X-Big: " + "y".repeat(80_000)));

            assertThat(readWhatIsThere(socket)).startsWith("HTTP/1.1 431");
        }
    }

    @Test
    void manyLongHeadersEndTheConnection() throws Exception {
        String[] lines = new String[21];
        Arrays.fill(lines, "X-Big: " + "y".repeat(60_000));
        lines[0] = "GET /version HTTP/1.1";
        try (Socket socket = connect()) {
            try {
                socket.getOutputStream().write(head(lines));
            } catch (IOException e) {
                assertThat(Cause.text(e)).matches("(?i).*(reset|pipe|abort|closed).*");
            }

            assertThat(readWhatIsThere(socket)).isEmpty();
        }
    }

    @Test
    void aHandlerThatDoesNotAnswerIsAnsweredFor() throws Exception {
        assertError(send(request(impatient, "/slow")), 503, "TIMEOUT");
    }

    @Test
    void aHandlerWithExtraTimeMayOutlastTheTimeout() throws Exception {
        assertThat(send(request(impatient, "/prolonged")).statusCode()).isEqualTo(200);
    }

    @Test
    void anUnforeseenFailureShowsItsRequestIdAndNothingElse() throws Exception {
        HttpResponse<String> response = get("/broken");

        assertError(response, 500, "UNHANDLED");
        assertThat(response.body()).doesNotContain("secret detail").contains("requestId");
    }

    @Test
    void aRefusalOfTheModelNamesTheField() throws Exception {
        HttpResponse<String> response = get("/taken");

        assertError(response, 400, "COULD_NOT_VALIDATE");
        JsonNode cause = json(response).get("error").get("cause");
        assertThat(cause.get("field").asText()).isEqualTo("name");
        assertThat(cause.get("value").asText()).isEqualTo("x");
    }

    @Test
    void oneConnectionServesManyRequests() throws Exception {
        try (Socket socket = connect()) {
            for (int i = 0; i < 3; i++) {
                socket.getOutputStream().write(head("GET /version HTTP/1.1", "X: y"));
                byte[] some = new byte[4096];
                int n = socket.getInputStream().read(some);
                assertThat(new String(some, 0, n, StandardCharsets.US_ASCII)).startsWith("HTTP/1.1 200");
            }
        }
    }

    /** Each request's own time counts, not that of all before it on the same connection. */
    @Test
    void aConnectionOutlivesTheTimeThatOneRequestMayTake() throws Exception {
        long end = System.nanoTime() + SHORT.headTimeout().multipliedBy(3).toNanos();
        byte[] some = new byte[4096];
        try (Socket socket = connect(impatient)) {
            while (System.nanoTime() < end) {
                socket.getOutputStream().write(head("GET /version HTTP/1.1", "X: y"));
                assertThat(socket.getInputStream().read(some)).isPositive();
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"text/html", "application/x-pem-file, text/*;q=0.5", "application/json;q=0", "nonsense"})
    void anAnswerThatIsNotAcceptedIsRefused(String accepted) throws Exception {
        HttpResponse<String> refused = send(request("/version").setHeader("Accept", accepted));

        assertError(refused, 406, "COULD_NOT_VALIDATE");
        assertThat(json(refused).at("/error/cause/field").asText()).isEqualTo("Accept");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"*/*", "application/*", "text/html, application/json;q=0.5", "Application/JSON; charset=utf-8"})
    void everyRangeThatJsonFallsUnderIsAccepted(String accepted) throws Exception {
        assertThat(send(request("/version").setHeader("Accept", accepted)).statusCode())
                .isEqualTo(200);
    }

    private static CompletionStage<CallerResolver.Resolution> resolve(CallerResolver.Credentials credentials) {
        return CompletableFuture.completedFuture(resolved(credentials));
    }

    private static CallerResolver.Resolution resolved(CallerResolver.Credentials credentials) {
        if (credentials.ztSession().isEmpty()) {
            return new CallerResolver.Nobody();
        }
        String token = credentials.ztSession().get();
        return switch (token) {
            case "admin", "user", "reader", "partial" ->
                new CallerResolver.Known(new Caller(
                        new IdentityId(token),
                        token,
                        new ApiSessionId("s"),
                        token.equals("admin"),
                        token.equals("reader") ? Set.of("admin_readonly") : Set.of(),
                        token.equals("partial") ? List.of(new AuthQuery.Totp(true)) : List.of()));
            default -> new CallerResolver.Refused(List.of(Challenge.INVALID_SESSION));
        };
    }

    private static HttpRequest.Builder request(String path) {
        return request(listener, path);
    }

    private static HttpRequest.Builder request(TestListener at, String path) {
        return HttpRequest.newBuilder(URI.create(at.url(path))).timeout(MINUTE);
    }

    private static HttpResponse<String> get(String path) throws Exception {
        return send(request(path));
    }

    private static HttpResponse<String> asCaller(String token, String path) throws Exception {
        return send(request(path).setHeader("zt-session", token));
    }

    private static HttpResponse<String> post(String path, String body) throws Exception {
        return send(request(path).POST(HttpRequest.BodyPublishers.ofString(body)));
    }

    private static HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
        return client.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }

    private static JsonNode json(HttpResponse<String> response) {
        return Json.read(response.body().getBytes(StandardCharsets.UTF_8));
    }

    private static JsonNode data(HttpResponse<String> response) {
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return json(response).get("data");
    }

    private static void assertError(HttpResponse<String> response, int status, String code) {
        assertThat(response.statusCode()).as(response.body()).isEqualTo(status);
        JsonNode error = json(response).get("error");
        assertThat(error.get("code").asText()).isEqualTo(code);
        assertThat(error.get("requestId").asText()).isNotEmpty();
        assertThat(json(response).get("meta").get("apiVersion").asText()).isEqualTo("0.0.1");
    }

    @Test
    void aQueryMayHaveLettersWithoutEscapes() throws Exception {
        try (Socket socket = connect()) {
            byte[] body = "{\"name\":\"Köln\"}".getBytes(StandardCharsets.UTF_8);
            OutputStream out = socket.getOutputStream();
            out.write(head("POST /edge/client/v1/things HTTP/1.1", "Content-Length: " + body.length));
            out.write(body);
            out.write("GET /version?q=name=\"Zürich\" HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n"
                    .getBytes(StandardCharsets.UTF_8));

            String answers = new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertThat(answers).contains("\"Köln\"", "\"name=\\\"Zürich\\\"\"");
        }
    }

    @Test
    void aQueryMayHaveAPercentSignThatBeginsNoEscape() throws Exception {
        for (String cutAfter : List.of("100", "100%", "100%%", "100%%2")) {
            try (Socket socket = connect()) {
                socket.setTcpNoDelay(true);
                String request = "GET /version?q=100%%22 HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n";
                int cut = request.indexOf(cutAfter) + cutAfter.length();
                socket.getOutputStream().write(request.substring(0, cut).getBytes(StandardCharsets.US_ASCII));
                socket.getOutputStream().write(request.substring(cut).getBytes(StandardCharsets.US_ASCII));

                assertThat(new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                        .contains("\"100%\\\"\"");
            }
        }
    }

    private static Socket connect() throws IOException {
        return connect(listener);
    }

    private static Socket connect(TestListener to) throws IOException {
        Socket socket = new Socket("127.0.0.1", to.address().getPort());
        // Less than the limits, which would end the connection, too.
        socket.setSoTimeout(25_000);
        return socket;
    }

    private static byte[] head(String... lines) {
        return (String.join("\r\n", lines) + "\r\nHost: localhost\r\n\r\n").getBytes(StandardCharsets.US_ASCII);
    }

    private static String readWhatIsThere(Socket socket) {
        StringBuilder out = new StringBuilder();
        byte[] some = new byte[8192];
        try {
            int n;
            while ((n = socket.getInputStream().read(some)) > 0) {
                out.append(new String(some, 0, n, StandardCharsets.US_ASCII));
            }
        } catch (java.net.SocketTimeoutException e) {
            throw new AssertionError("the connection stayed open; read so far: " + out, e);
        } catch (IOException _) {
            return out.toString();
        }
        return out.toString();
    }
}
