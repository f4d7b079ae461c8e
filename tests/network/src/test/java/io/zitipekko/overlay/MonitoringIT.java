package io.zitipekko.overlay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.opentelemetry.proto.trace.v1.Status.StatusCode;
import io.zitipekko.actors.controller.ControllerContext;
import io.zitipekko.actors.controller.event.access.WebRequest;
import io.zitipekko.actors.controller.history.History;
import io.zitipekko.actors.controller.history.HistoryQuery;
import io.zitipekko.actors.controller.history.HistoryQueryBuilder;
import io.zitipekko.actors.controller.history.HistoryRecord;
import io.zitipekko.actors.controller.history.Named;
import io.zitipekko.actors.model.type.Services;
import io.zitipekko.local.NetworkHome;
import io.zitipekko.management.ManagementClient;
import io.zitipekko.node.PinnedHttp;
import io.zitipekko.overlay.TestCollector.Received;
import io.zitipekko.transport.address.FreePorts;
import io.zitipekko.transport.identity.TrustAnchors;
import io.zitipekko.transport.identity.pem.Pem;
import io.zitipekko.transport.tls.SslContexts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An operator watches a network with one dial: measurements, usage, health and the trace. */
@Tag("slow")
final class MonitoringIT {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String COLLECTOR = "otel.exporter.otlp.endpoint";
    private static final String EXPORT_DELAY = "otel.bsp.schedule.delay";
    private static final int BYTES = 100_000;

    private static TestCollector collector;
    private static int routerWeb;
    private static Path events;
    private static MiniOverlay overlay;
    private static JsonNode inspected;

    @BeforeAll
    static void dialOnce() throws IOException {
        collector = new TestCollector();
        System.setProperty(COLLECTOR, collector.endpoint());
        System.setProperty(EXPORT_DELAY, "100");
        overlay = MiniOverlay.start(MonitoringIT::watched);
        overlay.hostEcho();
        try (OverlayCircuit circuit = overlay.open(overlay.connect(overlay.client("client")), MiniOverlay.ECHO)) {
            circuit.assertEchoes("x".repeat(BYTES));
            inspected = inspectOnlyCircuit();
        }
    }

    private static void watched(NetworkHome home) {
        events = home.folder().resolve("events.json");
        routerWeb = FreePorts.neighbors(2);
        append(home.controllerFile(), """
                      - binding: metrics
                        options: {allowAnyone: true}
                      - binding: health-checks
                maxStaleness: 1h
                fleet: {host: 127.0.0.1, port: %s}
                events:
                  log:
                    subscriptions: [{type: usage, version: 3}, {type: metrics, metricFilter: edge.connections}, {type: entityCount, interval: 1s}]
                    handler: {type: file, format: json, path: "%s"}
                """.formatted(FreePorts.neighbors(1), events));
        for (int i = 0; i < 2; i++) {
            append(home.routerFile(i), """
                    metrics: {reportInterval: 1s}
                    healthChecks: {linkCheck: {minLinks: %s}}
                    web:
                      - name: watching
                        bindPoints: [{interface: "127.0.0.1:%s", address: "localhost:%s"}]
                        apis: [{binding: health-checks}, {binding: metrics}]
                    """.formatted(i == 0 ? 1 : 2, routerWeb + i, routerWeb + i));
        }
    }

    private static void append(Path file, String text) {
        try {
            Files.writeString(file, text, StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @AfterAll
    static void stop() {
        System.clearProperty(COLLECTOR);
        System.clearProperty(EXPORT_DELAY);
        if (overlay != null) {
            overlay.close();
        }
        collector.close();
    }

    private static String get(String base, String path, int status) {
        var answer = new PinnedHttp(base).send("GET", path, "", "");
        assertThat(answer.status()).as(path).isEqualTo(status);
        return answer.body();
    }

    private static String atRouter(int router, String path, int status) {
        return get("https://localhost:" + (routerWeb + router), path, status);
    }

    private static Set<String> names(String scraped) {
        return scraped.lines()
                .filter(line -> !line.startsWith("#"))
                .map(line -> line.split("[{ ]", 2)[0])
                .collect(Collectors.toCollection(TreeSet::new));
    }

    @Test
    void theDialIsOneTraceThroughAllNodes() {
        List<String> steps = List.of("dial", "connect", "create circuit", "dial host", "accept");
        await().atMost(MiniOverlay.PATIENCE).until(() -> collector.received().size() >= steps.size());

        List<Received> spans = collector.received();
        Map<String, Received> byName = new HashMap<>();
        spans.forEach(got -> byName.put(got.span().getName(), got));

        assertThat(byName.keySet()).containsExactlyInAnyOrderElementsOf(steps);
        assertThat(spans.stream().map(got -> got.span().getTraceId()).distinct())
                .hasSize(1);
        for (int i = 1; i < steps.size(); i++) {
            assertThat(byName.get(steps.get(i)).span().getParentSpanId())
                    .as("parent of '%s'", steps.get(i))
                    .isEqualTo(byName.get(steps.get(i - 1)).span().getSpanId());
        }
        assertThat(steps.stream().map(step -> byName.get(step).resource().get("service.name")))
                .containsExactly(
                        "ziti-application", "ziti-router", "ziti-controller", "ziti-router", "ziti-application");
        assertThat(spans).allMatch(got -> got.span().getStatus().getCode() == StatusCode.STATUS_CODE_UNSET);
    }

    @Test
    void usageTellsTheBytesOfTheCircuitAtBothEnds() {
        // Each node reports its own part, in its own time.
        await().atMost(MiniOverlay.PATIENCE).untilAsserted(() -> {
            Map<String, Long> bytes = new HashMap<>();
            try (Stream<String> lines = Files.lines(events)) {
                for (String line : lines.filter(l -> l.contains("\"usage\":{")).toList()) {
                    JSON.readTree(line)
                            .path("usage")
                            .fields()
                            .forEachRemaining(one ->
                                    bytes.merge(one.getKey(), one.getValue().asLong(), Long::sum));
                }
            }
            assertThat(bytes.getOrDefault("ingress.tx", 0L)).isGreaterThanOrEqualTo(BYTES);
            assertThat(bytes.getOrDefault("egress.tx", 0L)).isGreaterThanOrEqualTo(BYTES);
            assertThat(bytes.get("ingress.rx")).isEqualTo(bytes.get("egress.tx"));
            assertThat(bytes.get("fabric.rx")).isEqualTo(bytes.get("fabric.tx"));
        });
    }

    @Test
    void theHistoryHasTheDialWithItsPolicyEndAndBytes() {
        History history = overlay.network().controller().context().history();
        HistoryQuery query = HistoryQueryBuilder.builder()
                .service(new Named("", MiniOverlay.ECHO))
                .kinds(Set.of(HistoryRecord.Kind.CONNECTION))
                .results(Set.of(HistoryRecord.Result.OK))
                .build();

        await().atMost(MiniOverlay.PATIENCE)
                .untilAsserted(() -> assertThat(history.query(query)
                                .toCompletableFuture()
                                .join()
                                .records())
                        .singleElement()
                        .satisfies(record -> {
                            assertThat(record.device().name()).isEqualTo("client");
                            assertThat(record.host().name()).isNotEmpty();
                            assertThat(record.allowedBy()).hasSize(1);
                            assertThat(record.duration()).isPositive();
                            assertThat(record.sent()).isGreaterThanOrEqualTo(BYTES);
                            assertThat(record.received()).isGreaterThanOrEqualTo(BYTES);
                        }));
    }

    @Test
    void theControllerHasTheDialAndItsBytesByService() {
        String labels = "service=\"echo\",source_id=\"[^\"]+\"} ";
        await().atMost(MiniOverlay.PATIENCE)
                .untilAsserted(() -> assertThat(get(
                                "https://localhost:" + overlay.network().home().controllerPort(0), "/metrics", 200))
                        .containsPattern("ziti_service_dials_total\\{result=\"success\"," + labels + "1.0")
                        .containsPattern("ziti_service_connections\\{" + labels + "0.0")
                        .containsPattern("ziti_service_bytes_total\\{direction=\"to_host\"," + labels + "10\\d{4}\\.0")
                        .containsPattern(
                                "ziti_service_bytes_total\\{direction=\"to_client\"," + labels + "10\\d{4}\\.0"));
    }

    @Test
    void theFileOfEventsCountsTheEntities() {
        await().atMost(MiniOverlay.PATIENCE).untilAsserted(() -> {
            try (Stream<String> lines = Files.lines(events)) {
                assertThat(lines.filter(line -> line.startsWith("{\"namespace\":\"entityCount\"")))
                        .anyMatch(line -> line.contains("\"routers\":2,"));
            }
        });
    }

    @Test
    void anInspectionFindsACircuitAtBothRouters() {
        assertThat(inspected.path("success").asBoolean()).isTrue();
        assertThat(inspected.findValues("forwards")).hasSize(2).allMatch(ways -> ways.size() == 2);
        assertThat(inspected.findValues("dialAddress")).as("their link").hasSize(2);
        assertThat(inspected.findValuesAsText("originator"))
                .as("the SDKs at both ends")
                .containsExactlyInAnyOrder("Initiator", "Terminator");
        assertThat(inspected.findValues("windowSize")).hasSize(2).allMatch(window -> window.asLong() > 0);
    }

    /** The answer has no envelope, so the management client does not read it. */
    private static JsonNode inspectOnlyCircuit() throws IOException {
        String id = overlay.management().circuits().findValuesAsText("id").get(0);
        String url = overlay.network().home().apiUrl();
        String authorities = Files.readString(overlay.network().home().authorities());
        HttpRequest request = HttpRequest.newBuilder(URI.create(url + "/fabric/v1/inspections"))
                .header("zt-session", ManagementClient.login(url, authorities, MiniOverlay.USER, MiniOverlay.PASSWORD))
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(
                        "{\"appRegex\":\".*\",\"requestedValues\":[\"circuit:" + id + "\"]}"))
                .build();
        return JSON.readTree(HttpClient.newBuilder()
                .sslContext(SslContexts.anonymousClient(TrustAnchors.of(Pem.certificates(authorities))))
                .build()
                .sendAsync(request, HttpResponse.BodyHandlers.ofString())
                .join()
                .body());
    }

    @Test
    void dashboardAndAlertsAskForNamesThatTheNodesServe() throws IOException {
        Path packaging = Path.of("../..", "packaging");
        List<String> expressions = new java.util.ArrayList<>();
        JSON.readTree(packaging.resolve("grafana/ziti-pekko.json").toFile())
                .findValues("expr")
                .forEach(expression -> expressions.add(expression.asText()));
        String alerts = Files.readString(packaging.resolve("prometheus/alerts.yml"));
        Matcher rule =
                Pattern.compile("(?m)expr: (?:>-\\n)?((?:.*\\n)*?) +for:").matcher(alerts);
        rule.results().forEach(found -> expressions.add(found.group(1)));
        assertThat(expressions).hasSizeGreaterThan(30);

        Set<String> wanted = new TreeSet<>();
        for (String expression : expressions) {
            Matcher name = Pattern.compile("\\b(ziti|jvm|process)_\\w+").matcher(expression);
            int before = wanted.size();
            name.results().forEach(found -> wanted.add(found.group()));
            assertThat(wanted.size() > before
                            || expression.contains("up{")
                            || name.reset().find())
                    .as("a name in '%s'", expression)
                    .isTrue();
        }

        // This network has no gateway, and a service gets its series with its first failure.
        ControllerContext controller = overlay.network().controller().context();
        controller
                .model()
                .view()
                .all(Services.TYPE)
                .forEach(service -> controller
                        .events()
                        .publish(new WebRequest(
                                Instant.now(),
                                Duration.ZERO,
                                "app",
                                service,
                                null,
                                "",
                                "GET",
                                "/",
                                502,
                                0,
                                0,
                                false,
                                WebRequest.Cause.DIAL,
                                "")));

        await().atMost(MiniOverlay.PATIENCE)
                .untilAsserted(
                        () -> assertThat(names(get(overlay.network().home().apiUrl(), "/metrics", 200)))
                                .containsAll(wanted));
        assertThat(names(atRouter(0, "/metrics", 200)))
                .contains("ziti_ingress_rx_bytesrate", "ziti_router_ready", "jvm_memory_used_bytes");
    }

    @Test
    void connectionsAreCountedByTlsVersionAndGroup() {
        String counted =
                "ziti_tls_connections\\{group=\"X25519\\w*\",kind=\"%s\",version=\"1.3\",source_id=\"%s\"} [1-9]";
        String controller = overlay.network().controller().context().settings().nodeId();

        await().atMost(MiniOverlay.PATIENCE)
                .untilAsserted(() -> assertThat(get(overlay.network().home().apiUrl(), "/metrics", 200))
                        .containsPattern("ziti_api_connections_total\\{group=\"X25519")
                        .containsPattern(counted.formatted("control", controller))
                        .containsPattern(counted.formatted("link", ".+"))
                        .containsPattern(counted.formatted("edge", ".+")));
    }

    /** A health checker for pairs of routers takes the IP address between the colons. */
    @Test
    void theHealthOfALinkTellsItsAddresses() throws IOException {
        for (int router = 0; router < 2; router++) {
            JsonNode links =
                    JSON.readTree(atRouter(router, "/health-checks", 200)).at("/data/checks/1/details");
            assertThat(links)
                    .isNotEmpty()
                    .allSatisfy(link -> assertThat(
                                    link.at("/addresses/ack/remoteAddr").asText())
                            .matches("tcp:127\\.0\\.0\\.1:\\d+"));
        }
    }

    @Test
    void onlyARouterWithEnoughLinksIsReady() throws IOException {
        assertThat(JSON.readTree(atRouter(0, "/health-checks/ready", 200))
                        .at("/data/healthy")
                        .asBoolean())
                .isTrue();

        JsonNode lonely = JSON.readTree(atRouter(1, "/health-checks/ready", 503));
        assertThat(lonely.at("/data/checks/1/err/message").asText())
                .isEqualTo("link count 1 less than configured minimum of 2");
        atRouter(1, "/health-checks", 200);
        atRouter(1, "/health-checks/live", 200);
        get(overlay.network().home().apiUrl(), "/health-checks/ready", 200);
    }
}
