package io.zitipekko.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.zitipekko.actors.model.id.RouterId;
import io.zitipekko.actors.router.RouterSettings;
import io.zitipekko.actors.tunneler.allow.AllowList;
import io.zitipekko.actors.tunneler.intercept.InterceptionSettings;
import io.zitipekko.transport.address.TransportAddress;
import io.zitipekko.transport.channel.ChannelOptions;
import io.zitipekko.transport.dial.HttpProxy;
import io.zitipekko.transport.dial.LocalInterface;
import io.zitipekko.transport.retry.Backoff;
import io.zitipekko.transport.tls.listener.TlsVersions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Router files in OpenZiti's schema (protocol/07 sections 10 to 14). */
final class RouterConfigReaderTest {
    @TempDir
    static Path pkiFolder;

    private static NodePki pki;

    /** A file as OpenZiti generates it. */
    private static final String FULL = """
            v: 3
            identity:
              cert: "CERT"
              server_cert: "CERT"
              key: "KEY"
              ca: "CA"
            ctrl:
              endpoint: tls:$CTRL:6262
              heartbeats:
                closeUnresponsiveTimeout: 20s
            link:
              dialers:
                - binding: transport
                  split: false
                  startupDelay: 7s
                  groups: [west, east]
                  maxDefaultConnections: 2
                  healthyDialBackoff: {minRetryInterval: 2s, maxRetryInterval: 1m, retryBackoffFactor: 2.0}
              listeners:
                - binding: transport
                  bind: tls:0.0.0.0:10080
                  advertise: tls:localhost:10080
                  options:
                    outQueueSize: 4
            listeners:
              - binding: edge
                address: tls:0.0.0.0:3022
                options:
                  advertise: localhost:3022
                  connectTimeoutMs: 5000
                  getSessionTimeout: 60
                  txPortalMaxSize: 1048576
              - binding: tunnel
                options:
                  mode: host
            dialers:
              - binding: edge
              - binding: transport
                options:
                  connectTimeout: 3s
            edge:
              heartbeatIntervalSeconds: 30
              csr:
                country: US
                province: NC
                locality: Charlotte
                organization: NetFoundry
                organizationalUnit: Ziti
                sans:
                  dns:
                    - localhost
                  ip:
                    - "127.0.0.1"
            forwarder:
              latencyProbeInterval: 0
              xgressDialQueueLength: 500
              xgressDialWorkerCount: 64
              linkDialQueueLength: 1000
              linkDialWorkerCount: 32
              idleCircuitTimeout: 90000
            metrics:
              reportInterval: 15s
              messageQueueSize: 10
            """;

    @TempDir
    Path folder;

    private final List<String> warnings = new ArrayList<>();

    @BeforeAll
    static void makeCertificates() {
        pki = new NodePki(pkiFolder);
    }

    private Path write(String yaml) throws IOException {
        return NodePki.write(folder, "router.yml", pki.fill("r1", yaml));
    }

    private RouterSettings read(String yaml) throws IOException {
        return RouterConfigReader.readForRun(write(yaml), Map.of("CTRL", "localhost")::get, warnings);
    }

    private void refused(String yaml, String... parts) {
        assertThatThrownBy(() -> read(yaml))
                .isInstanceOf(ConfigException.class)
                .satisfies(e -> assertThat(e.getMessage()).contains(parts).doesNotContain("\n"));
    }

    @Test
    void theOwnersLimitsAreReadAndASlipOpensNothing() throws IOException {
        RouterSettings settings =
                read(FULL + "allow: {targets: ['192.0.2.0/24:80', nas.test], names: [], routes: []}\n");

        assertThat(read(FULL).allowed().isOpen()).isTrue();
        assertThat(settings.allowed()).hasToString("targets 192.0.2.0/24:80, nas.test; names none; routes none");
        assertThat(settings.allowing(AllowList.parse("--no-host")).allowed())
                .hasToString("targets none; names none; routes none");
        refused(FULL + "allow: {target: [nas.test]}\n", "allow.target is unknown");
        refused(FULL + "allow: {routes: nas.test}\n", "allow.routes: 'nas.test'");
    }

    @Test
    void theLogFormatIsChecked() throws IOException {
        read(FULL + "log: {format: json}\n");

        assertThat(warnings).noneMatch(warning -> warning.contains(": log"));
        refused(FULL + "log: {format: xml}\n", "log.format: 'xml' (expected: text or json)");
    }

    @Test
    void aStricterSettingTakesEffectOrStopsTheStart() throws IOException {
        String web = FULL + """
                web:
                  - name: health
                    bindPoints: [{interface: "127.0.0.1:8081", address: "localhost:8081"}]
                    apis: [{binding: health-checks}]
                    options: {minTLSVersion: TLS1.3, readTimeout: 5000ms}
                """;

        assertThat(read(web).watching().web().get(0).tlsVersions()).isEqualTo(TlsVersions.ONLY_1_3);
        assertThat(read(FULL.replace("split: false", "bindInterface: eth1"))
                        .link()
                        .dialers()
                        .get(0)
                        .from())
                .contains(new LocalInterface("eth1"));
        refused(web.replace("5000ms", "1s"), "web[0].options.readTimeout");
        assertThat(read(FULL + "tls: {handshakeTimeout: 1s}\n").listenerLimits().handshakeTimeout())
                .hasSeconds(1);
        refused(FULL + "transport: {wss: {readTimeout: 1}}\n", "transport.wss.readTimeout");
        refused(
                FULL.replace("outQueueSize: 4", "maxOutstandingConnects: 2"),
                "link.listeners[0].options.maxOutstandingConnects");
        refused(
                FULL.replace("getSessionTimeout: 60", "maxOutstandingConnects: 2"),
                "listeners[0].options.maxOutstandingConnects");
    }

    @Test
    void aRouterWithAReadOnlyConfigFolderKeepsItsControllersBesideItsCertificate() throws IOException {
        Path file = write(FULL.replace("$CTRL", "localhost"));
        TransportAddress enrolled = TransportAddress.tls("localhost", 1281);
        new EndpointsFile(folder.resolve("endpoints.yml")).write(List.of(enrolled));

        RouterConfig router = RouterConfigReader.readForEnrollment(file, _ -> false);

        assertThat(router.endpointsFile()).isEqualTo(Path.of(router.identity().cert() + ".endpoints.yml"));
        assertThat(router.endpoints()).containsExactly(enrolled);
    }

    @Test
    void aTruncatedEndpointsFileDoesNotHideTheConfiguredController() throws IOException {
        Path file = folder.resolve("endpoints.yml");
        TransportAddress stored = TransportAddress.tls("stored", 1280);
        List<TransportAddress> configured = List.of(TransportAddress.tls("configured", 1280));
        new EndpointsFile(file).write(List.of(stored), true);
        assertThat(new EndpointsFile(file).readOr(configured)).containsExactly(stored);

        Files.writeString(file, "endpoints:\n  - tls:stored:128");

        assertThat(new EndpointsFile(file).readOr(configured)).containsAll(configured);
    }

    @Test
    void aRouterMayHaveWebServersForHealthAndMeasurements() throws IOException {
        assertThat(read(FULL).watching()).isEqualTo(RouterSettings.Monitoring.NONE);

        RouterSettings.Monitoring watching = read(FULL + """
                        healthChecks:
                          ctrlPingCheck: {interval: 30s}
                          linkCheck: {minLinks: 2, interval: 5s}
                        web:
                          - name: health
                            bindPoints: [{interface: "127.0.0.1:8081", address: "localhost:8081"}]
                            apis: [{binding: health-checks}, {binding: edge-client}]
                        """).watching();

        assertThat(watching.minLinks()).isEqualTo(2);
        RouterSettings.WebServer server = watching.web().get(0);
        assertThat(server.bind()).containsExactly(TransportAddress.tls("127.0.0.1", 8081));
        assertThat(server.health()).isTrue();
        assertThat(server.metrics()).isFalse();
        assertThat(warnings).anyMatch(w -> w.contains("edge-client is not supported"));
    }

    @Test
    void dialersHaveTimeForASlowLineUnlessTheFileSetsATime() throws IOException {
        RouterSettings usual = read(FULL);

        assertThat(List.of(
                        usual.controllers().options(),
                        usual.link().dialers().get(0).options()))
                .allSatisfy(options -> {
                    assertThat(options.connectTimeout()).isEqualTo(Duration.ofSeconds(5));
                    assertThat(options.helloTimeout()).isEqualTo(Duration.ofSeconds(20));
                });
        assertThat(usual.link().listeners().get(0).options().helloTimeout()).isEqualTo(Duration.ofSeconds(5));

        ChannelOptions set = read(FULL.replace("split: false", "options: {connectTimeout: 9s}"))
                .link()
                .dialers()
                .get(0)
                .options();
        assertThat(set.connectTimeout()).isEqualTo(Duration.ofSeconds(9));
        assertThat(set.helloTimeout()).isEqualTo(Duration.ofSeconds(9));
    }

    @Test
    void aFullFileIsRead() throws IOException {
        RouterSettings settings = read(FULL);

        assertThat(settings.id()).isEqualTo(new RouterId("r1"));
        assertThat(settings.controllers().endpoints()).containsExactly(TransportAddress.tls("localhost", 6262));
        assertThat(settings.controllers().endpointsFile()).isEqualTo(folder.resolve("endpoints.yml"));
        assertThat(settings.controllers().options().closeUnresponsive()).isEqualTo(Duration.ofSeconds(20));
        RouterSettings.LinkDialer dialer = settings.link().dialers().get(0);
        assertThat(dialer.groups()).containsExactly("west", "east");
        assertThat(dialer.options().startupDelay()).isEqualTo(Duration.ofSeconds(7));
        assertThat(warnings)
                .anyMatch(w -> w.endsWith("link.dialers[0].split has no effect"))
                .noneMatch(w -> w.contains("edge.heartbeatIntervalSeconds"));
        assertThat(dialer.maxDefaultConnections()).isEqualTo(2);
        assertThat(dialer.healthy())
                .isEqualTo(
                        new Backoff.Policy(Duration.ofSeconds(2), Duration.ofMinutes(1), 2.0, Backoff.Jitter.FACTOR));
        assertThat(dialer.unhealthy()).isEqualTo(RouterSettings.LinkDialer.DEFAULT.unhealthy());
        RouterSettings.LinkListener listener = settings.link().listeners().get(0);
        assertThat(listener.bind()).isEqualTo(TransportAddress.tls("0.0.0.0", 10080));
        assertThat(listener.advertise()).isEqualTo(TransportAddress.tls("localhost", 10080));
        assertThat(listener.groups()).containsExactly("default");
        RouterSettings.Edge edge = settings.edge().orElseThrow();
        assertThat(edge.apiSessionHeartbeat()).isEqualTo(Duration.ofSeconds(30));
        assertThat(edge.listeners()).hasSize(1);
        assertThat(edge.listeners().get(0).advertise()).isEqualTo(TransportAddress.tls("localhost", 3022));
        assertThat(edge.listeners().get(0).xgress().windowMax()).isEqualTo(1 << 20);
        assertThat(edge.listeners().get(0).xgress().peerBuffer()).isEqualTo(1 << 20);
        assertThat(settings.transport().connectTimeout()).isEqualTo(Duration.ofSeconds(3));
        assertThat(settings.forwarder().idleCircuitTimeout()).isEqualTo(Duration.ofSeconds(90));
        assertThat(settings.metricsInterval()).isEqualTo(Duration.ofSeconds(15));
        assertThat(settings.csr().country()).isEqualTo("US");
        assertThat(settings.csr().dnsNames()).containsExactly("localhost");
        assertThat(settings.csr().ipAddresses()).containsExactly("127.0.0.1");
    }

    @Test
    void aTimeForHeartbeatsUnderHalfAMinuteIsRefused() {
        for (String time : List.of("0s", "5s")) {
            refused(
                    FULL.replace("link:\n", "link:\n  heartbeats: {closeUnresponsiveTimeout: " + time + "}\n"),
                    "link.heartbeats.closeUnresponsiveTimeout",
                    "at least 30s");
        }
    }

    @Test
    void warnsOfALinkListenerThatNoRouterCanDial() throws IOException {
        read(FULL.replace("advertise: tls:localhost:10080", "advertise: tcp:localhost:10080"));

        assertThat(warnings).anyMatch(w -> w.contains("tcp:localhost:10080") && w.contains("starts with tls:"));
    }

    @Test
    void warnsAboutEachKeyWithoutEffect() throws IOException {
        read(FULL + "colour: red\n");

        assertThat(warnings)
                .anyMatch(w -> w.contains("colour has no effect"))
                .anyMatch(w -> w.contains("these keys have no effect here") && w.contains("metrics.messageQueueSize"))
                .anyMatch(w -> w.contains("these keys have no effect here")
                        && w.contains("link.listeners[0].options.outQueueSize"))
                .allMatch(w -> w.contains("router.yml"));
    }

    @Test
    void readsTheModeOfTheTunneler() throws IOException {
        assertThat(read(FULL).tunnel()).contains(RouterSettings.Tunnel.HOST);

        assertThat(read(FULL.replace("mode: host", "mode: proxy\n      services: ['web:8080', 'dns:53:udp']"))
                        .tunnel()
                        .orElseThrow()
                        .ports())
                .extracting(port -> port.target() + " " + port.bind())
                .containsExactly("web tcp:127.0.0.1:8080", "dns udp:127.0.0.1:53");
        RouterSettings.Tunnel open = read(FULL.replace(
                        "mode: host", "mode: proxy\n      bind: 0.0.0.0\n      services: ['web:8080']"))
                .tunnel()
                .orElseThrow();
        assertThat(List.of(open.bind(), open.ports().getFirst().bind().host())).containsOnly("0.0.0.0");
        refused(FULL.replace("mode: host", "mode: hosts"), "listeners[1].options.mode", "host, proxy or tproxy");
        refused(
                FULL.replace("mode: host", "mode: proxy\n      services: ['web']"),
                "listeners[1].options.services: 'web'",
                "SERVICE:PORT");

        assertThat(read(FULL.replace("mode: host", "mode: tproxy"))
                        .tunnel()
                        .orElseThrow()
                        .interception())
                .isPresent();
        assertThat(read(FULL.replace("    options:\n      mode: host\n", ""))
                        .tunnel()
                        .orElseThrow()
                        .interception())
                .isPresent();
    }

    @Test
    void readsTheOptionsOfInterception() throws IOException {
        InterceptionSettings settings = interception(
                        "tproxy",
                        "lanIf: [eth1, eth2]",
                        "resolver: [udp://192.168.1.1:53, 'udp://:5353']",
                        "dnsSvcIpRange: 198.18.0.1/15",
                        "dnsUpstream: tcp://10.0.0.2:53",
                        "dnsUnanswerable: ServFail")
                .orElseThrow();

        assertThat(settings.lanInterfaces()).containsExactly("eth1", "eth2");
        assertThat(settings.pools().get(0)).hasToString("198.18.0.0/15");
        assertThat(settings.nameServer())
                .hasToString("NameServerSettings[addresses=[/192.168.1.1:53, /0.0.0.0:5353],"
                        + " upstreams=[tcp://10.0.0.2:53], mode=PARALLEL, unanswerable=SERVFAIL]");
    }

    @Test
    void aRouterWithOpenZitisOtherWaysToInterceptStillStartsButNotWithAWrongValue() throws IOException {
        assertThat(interception("tproxy", "resolver: file:///etc/hosts")).isEmpty();
        assertThat(warnings).anyMatch(w -> w.contains("only hosts, because it writes no hosts file"));
        assertThatThrownBy(() -> interception("tproxy", "dnsSvcIpRange: nonsense"))
                .hasMessageContaining("options.dnsSvcIpRange: invalid address pool 'nonsense'");
        assertThat(interception("tproxy:/opt/zfw")).isEmpty();
        assertThat(warnings).anyMatch(w -> w.contains("only hosts, because it runs no diverter"));
    }

    private Optional<InterceptionSettings> interception(String mode, String... options) throws IOException {
        return read(FULL.replace("mode: host", "mode: " + mode + "\n      " + String.join("\n      ", options)))
                .tunnel()
                .orElseThrow()
                .interception();
    }

    @Test
    void listensForBrowsersWithACertificateOfTheirOwn() throws IOException {
        String listener =
                "  - binding: edge\n    address: wss:0.0.0.0:3023\n    options: {advertise: 'localhost:3023'}\n";
        RouterSettings settings = read(FULL.replaceFirst("  - binding: edge\n", listener + "  - binding: edge\n")
                + "transport:\n  wss:\n    pingInterval: 20\n    identity: {server_cert: 'CERT', server_key: 'KEY'}\n");

        RouterSettings.EdgeListener browsers =
                settings.edge().orElseThrow().listeners().get(0);
        assertThat(browsers.bind()).hasToString("wss:0.0.0.0:3023");
        assertThat(browsers.advertise()).hasToString("wss:localhost:3023");
        assertThat(browsers.browsers().orElseThrow().options().pingInterval()).isEqualTo(Duration.ofSeconds(20));
        assertThat(browsers.browsers().orElseThrow().identity().get().serverChains())
                .isNotEmpty();
        assertThat(settings.edge().orElseThrow().listeners().get(1).browsers()).isEmpty();
        refused(
                FULL.replaceFirst("  - binding: edge\n", listener + "  - binding: edge\n")
                        + "transport: {wss: {pongTimeout: 5}}\n",
                "transport.wss.pongTimeout",
                "54");
    }

    @Test
    void omitsAListenerOfAnotherTypeWithAWarning() throws IOException {
        RouterSettings settings = read(FULL.replaceFirst(
                "  - binding: edge\n",
                "  - binding: edge\n    address: dtls:0.0.0.0:3023\n    options: {advertise: 'localhost:3023'}\n"
                        + "  - binding: edge\n"));

        assertThat(settings.edge().orElseThrow().listeners()).hasSize(1);
        assertThat(warnings).anyMatch(w -> w.contains("listeners[0].address") && w.contains("dtls"));
    }

    @Test
    void readsTheWayToControllersAndRouters() throws IOException {
        String proxy = "proxy: {type: http, address: 'proxy.example:3128', username: me, password: secret}\n";
        RouterSettings settings = read(
                proxy + FULL.replace("ctrl:\n", "ctrl:\n  bind: eth1\n").replace("split: false", "bind: 10.0.0.7"));

        assertThat(settings.controllers().proxy()).contains(HttpProxy.of("proxy.example", 3128, "me", "secret"));
        assertThat(settings.controllers().toString()).doesNotContain("bWU6c2VjcmV0");
        assertThat(settings.controllers().from()).contains(new LocalInterface("eth1"));
        assertThat(settings.link().dialers().get(0).from()).contains(new LocalInterface("10.0.0.7"));
        assertThat(read("proxy: {type: none}\n" + FULL).controllers().proxy()).isEmpty();
        refused("proxy: {type: socks}\n" + FULL, "proxy.type", "socks");
        refused("proxy: {type: http}\n" + FULL, "proxy.address is missing");
    }

    @Test
    void reportsAnErrorInOneLineWithItsKey() {
        refused(FULL.replace("v: 3\n", "v: 4\n"), "v: 4", "expected: 3");
        refused(FULL.replace("ctrl:\n", "control:\n"), "control.heartbeats", "in the wrong place");
        refused(FULL.replace("tls:$CTRL:6262", "localhost"), "ctrl.endpoint", "localhost");
        refused(FULL.replace("  server_cert: \"CERT\"\n", ""), "identity.server_cert is missing", "enroll");
        refused(
                FULL.replace("advertise: tls:localhost:10080", "advertise: tls:example.org:10080"),
                "link.listeners[0].advertise",
                "example.org");
        refused(
                FULL.replace("advertise: localhost:3022", "advertise: example.org:3022"),
                "listeners[0].options.advertise",
                "example.org");
        refused(FULL.replace("binding: tunnel", "binding: tunnle"), "listeners[1].binding", "tunnle");
        refused(
                FULL.replace("maxDefaultConnections: 2", "maxDefaultConnections: 0"),
                "link.dialers[0].maxDefaultConnections",
                "1 to 100");
        refused(
                FULL.replace("connectTimeoutMs: 5000", "connectTimeoutMs: 5"),
                "listeners[0].options.connectTimeoutMs: '5' (expected: 30 to 60000)");
        refused(
                FULL.replace("connectTimeoutMs: 5000", "connectTimeout: 90s"),
                "listeners[0].options.connectTimeout: '90s' (expected: 30ms to 60s)");
        refused(FULL.replace("reportInterval: 15s", "reportInterval: often"), "metrics.reportInterval", "often");
        refused(FULL.replace("    sans:\n", "    colours:\n"), "edge.csr");
    }

    @Test
    void enrollmentNeedsNoCertificates() throws IOException {
        Path file = write("proxy: {type: http, address: 'proxy.example:3128'}\n"
                + FULL.replace("CERT", "/no/such/cert")
                        .replace("KEY", "/no/such/key")
                        .replace("$CTRL", "c1"));

        RouterConfig read = RouterConfigReader.readForEnrollment(file);

        assertThat(read.proxy()).contains(new HttpProxy("proxy.example", 3128, Optional.empty()));
        assertThat(read.endpoints()).containsExactly(TransportAddress.tls("c1", 6262));
        assertThat(read.csr().locality()).isEqualTo("Charlotte");
        assertThat(read.identity().cert()).isEqualTo("/no/such/cert");
    }

    @Test
    void aTransitRouterHasNoEdge() throws IOException {
        RouterSettings settings = read(FULL.replaceFirst("(?m)^edge:\n  heartbeatIntervalSeconds: 30\n  csr:", "csr:")
                .replaceFirst("(?s)listeners:\n  - binding: edge.*?dialers:", "dialers:"));

        assertThat(settings.edge()).isEmpty();
        assertThat(settings.csr().organization()).isEqualTo("NetFoundry");
    }
}
