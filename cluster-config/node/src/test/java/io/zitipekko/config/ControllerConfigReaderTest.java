package io.zitipekko.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.zitipekko.actors.controller.event.output.EventOutputSettings;
import io.zitipekko.actors.controller.event.output.EventSubscription;
import io.zitipekko.actors.controller.settings.ControllerSettings;
import io.zitipekko.actors.controller.settings.KeyFetchSettings;
import io.zitipekko.actors.controller.settings.NetworkTuning;
import io.zitipekko.actors.controller.settings.TokenDurations;
import io.zitipekko.actors.model.entity.Controller;
import io.zitipekko.transport.address.AddressRange;
import io.zitipekko.transport.address.TransportAddress;
import io.zitipekko.transport.identity.pem.Pem;
import io.zitipekko.transport.pki.CertificateAuthority;
import io.zitipekko.transport.pki.CertificateSubject;
import io.zitipekko.transport.pki.KeyPairs;
import io.zitipekko.transport.tls.listener.TlsVersions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Controller files in OpenZiti's schema (protocol/07 sections 3 to 9). */
final class ControllerConfigReaderTest {
    @TempDir
    static Path pkiFolder;

    private static NodePki pki;

    /** A file as OpenZiti generates it, including keys without effect here. */
    private static final String FULL = """
            v: 3
            #trace:
            #  path: "ctrl.trace"
            cluster:
              dataDir: $DATA/raft
            identity:
              cert: "CERT"
              server_cert: "CERT"
              key: "KEY"
              ca: "CA"
            ctrl:
              options:
                advertiseAddress: tls:localhost:6262
              listener: tls:0.0.0.0:6262
            healthChecks:
              boltCheck:
                interval: 30s
                timeout: 20s
                initialDelay: 30s
            network:
              minRouterCost: 12
              routeTimeoutSeconds: 7
              cycleSeconds: 30
              smart:
                rerouteFraction: 0.05
                rerouteCap: 6
            edge:
              api:
                sessionTimeout: 45m
                address: localhost:1280
              enrollment:
                signingCert:
                  cert: SIGNER
                  key: SIGNER_KEY
                edgeIdentity:
                  duration: 200m
                edgeRouter:
                  duration: 1m
            web:
              - name: client-management
                bindPoints:
                  - interface: 0.0.0.0:1280
                    address: localhost:1280
                identity:
                  ca: "CA"
                  key: "KEY"
                  server_cert: "CERT"
                  cert: "CERT"
                options:
                  idleTimeout: 5000ms
                  readTimeout: 4000ms
                  writeTimeout: 100000ms
                  minTLSVersion: TLS1.2
                  maxTLSVersion: TLS1.3
                apis:
                  - binding: edge-management
                    options: { }
                  - binding: edge-client
                    options: { }
                  - binding: fabric
                    options: { }
                  - binding: zac
                    options: {location: /opt/zac, indexFile: index.html}
            """;

    @TempDir
    Path folder;

    @BeforeAll
    static void makeCertificates() {
        pki = new NodePki(pkiFolder);
    }

    private ControllerConfig read(String yaml) throws IOException {
        Path file = NodePki.write(folder, "controller.yml", pki.fill("ctrl1", yaml));
        return ControllerConfigReader.read(file, Map.of("DATA", "/var/lib/ziti")::get);
    }

    private void refused(String yaml, String... parts) {
        assertThatThrownBy(() -> read(yaml))
                .isInstanceOf(ConfigException.class)
                .satisfies(e -> assertThat(e.getMessage()).contains(parts).doesNotContain("\n"));
    }

    @Test
    void theLogFormatIsChecked() throws IOException {
        assertThat(read(FULL + "log: {format: json}\n").warnings()).noneMatch(warning -> warning.contains(": log"));
        refused(FULL + "log: {format: xml}\n", "log.format: 'xml' (expected: text or json)");
    }

    @Test
    void anErrorNamesTheFileAndAWarningTheAddressAtWhichNobodyCanEnroll() throws IOException {
        refused(FULL.replaceAll("(?m)^identity:", "identities:"), folder.resolve("controller.yml") + ": identity is");

        assertThat(read(FULL.replaceFirst("(?m)^    address: localhost:1280", "    address: other.example:1280"))
                        .warnings())
                .anyMatch(warning -> warning.contains("edge.api.address: 'other.example:1280'"));
    }

    @Test
    void aFullFileIsRead() throws IOException {
        ControllerConfig file = read(FULL);

        assertThat(file.warnings())
                .noneMatch(warning -> warning.contains("advertiseAddress") || warning.contains("web[0].name"));
        ControllerSettings settings = file.settings();
        assertThat(settings.nodeId()).isEqualTo("ctrl1");
        assertThat(settings.trustDomain()).isEqualTo(NodePki.TRUST_DOMAIN);
        assertThat(file.dataDir()).isEqualTo(Path.of("/var/lib/ziti/raft"));
        assertThat(settings.control())
                .isEqualTo(new ControllerSettings.Control(
                        "0.0.0.0", 6262, TransportAddress.tls("localhost", 6262), Optional.empty()));
        assertThat(settings.edgeApi().hostAndPort()).isEqualTo("localhost:1280");
        assertThat(settings.edgeApi().apiAddresses().get("edge-client"))
                .containsExactly(new Controller.ApiAddress("https://localhost:1280/edge/client/v1", "v1"));
        assertThat(settings.apiSessionTimeout()).isEqualTo(Duration.ofMinutes(45));
        assertThat(settings.enrollment().identity()).isEqualTo(Duration.ofMinutes(200));
        assertThat(settings.enrollment().router()).isEqualTo(Duration.ofMinutes(1));
        assertThat(settings.network().minRouterCost()).isEqualTo(12);
        assertThat(settings.network().routeTimeout()).isEqualTo(Duration.ofSeconds(7));
        assertThat(settings.network().smartRerouteCap()).isEqualTo(6);
        assertThat(settings.network().createCircuitRetries()).isEqualTo(NetworkTuning.DEFAULT.createCircuitRetries());
        assertThat(file.cluster()).isEqualTo(ControllerConfig.Cluster.LONE);
        ControllerConfig.WebServer web = file.web().get(0);
        assertThat(web.bindings()).containsExactly("edge-management", "edge-client", "fabric", "zac", "edge-oidc");
        assertThat(web.pages())
                .containsExactly(
                        new ControllerConfig.WebPage("zac", Path.of("/opt/zac"), "index.html", List.of("assets")));
        assertThat(web.bindPoints()).containsExactly(new ControllerConfig.BindPoint("0.0.0.0", 1280, "localhost:1280"));
        assertThat(web.timeouts())
                .isEqualTo(new ControllerConfig.Timeouts(
                        Duration.ofSeconds(4), Duration.ofSeconds(5), Duration.ofSeconds(100)));
    }

    @Test
    void onlyAuthoritiesJoinThePublishedBundle() throws IOException {
        Path both = pkiFolder.resolve("both.pem");
        Files.writeString(
                both,
                Files.readString(Path.of(pki.fill("ctrl1", "CA"))) + Files.readString(Path.of(pki.fill("r1", "CERT"))));

        ControllerConfig file = read(FULL.replaceFirst("ca: \"CA\"", "ca: " + both));

        assertThat(file.settings().trust().caBundle())
                .isNotEmpty()
                .allMatch(certificate -> certificate.getBasicConstraints() >= 0);
        assertThat(file.warnings()).anyMatch(w -> w.contains("identity.ca: the certificate of 'CN=r1"));
    }

    /** OpenZiti's quickstarts have such a server. */
    @Test
    void clientsGetTheRootOfAWebServerWithACertificateOfItsOwnAndNobodyIsAcceptedByIt() throws IOException {
        Path root = pkiFolder.resolve("api-root.pem");
        X509Certificate certificate = CertificateAuthority.selfSignedRoot(
                        CertificateSubject.commonName("api"), KeyPairs.p256(), "example", Duration.ofDays(9))
                .certificate();
        Files.writeString(root, Pem.write(certificate));

        ControllerConfig file = read(FULL.replaceFirst("      ca: \"CA\"", "      ca: " + root));

        assertThat(file.settings().trust().serverAuthorities()).containsExactly(certificate);
        assertThat(file.settings().trust().caBundle()).isNotEmpty().doesNotContain(certificate);
        assertThat(read(FULL).settings().trust().serverAuthorities()).isEmpty();
    }

    @Test
    void routersAreToldANameThatOtherMachinesKnow() throws IOException {
        String unnamed = FULL.replace("  options:\n    advertiseAddress: tls:localhost:6262\n", "");

        ControllerConfig file = read(unnamed);
        assertThat(file.settings().control().advertise()).isEqualTo(TransportAddress.tls("ctrl.example", 6262));
        assertThat(file.warnings())
                .anyMatch(w ->
                        w.contains("advertiseAddress is missing, so tls:ctrl.example:6262 is advertised to routers"));

        String reached =
                unnamed.replace("    address: localhost:1280\n  enr", "    address: network.example:1280\n  enr");
        assertThat(read(reached).settings().control().advertise())
                .as("the host that clients reach")
                .isEqualTo(TransportAddress.tls("network.example", 6262));
    }

    @Test
    void aNewAddressForRoutersMustStandInTheCertificate() throws IOException {
        String moving = FULL.replace("    advertiseAddress:", "    newListener: tls:HOST:7000\n    advertiseAddress:");

        assertThat(read(moving.replace("HOST", "localhost"))
                        .settings()
                        .control()
                        .moved())
                .contains(TransportAddress.tls("localhost", 7000));
        refused(moving.replace("HOST", "elsewhere.example"), "newListener", "elsewhere.example");
    }

    @Test
    void aNewAddressForClientsMustStandInTheCertificate() throws IOException {
        String moving = FULL.replace(
                "        address: localhost:1280\n    identity",
                "        address: localhost:1280\n        newAddress: ctrl.example:443\n    identity");
        assertThat(moving).isNotEqualTo(FULL);
        assertThat(read(moving).web().get(0).bindPoints().get(0).newAddress()).contains("ctrl.example:443");

        ControllerConfig elsewhere = read(moving.replace("ctrl.example:443", "other.example:443"));
        assertThat(elsewhere.web().get(0).bindPoints().get(0).newAddress()).isEmpty();
        assertThat(elsewhere.warnings()).anyMatch(w -> w.contains("newAddress: 'other.example:443' has no effect"));
    }

    @Test
    void theOpenIdProviderStandsBesideTheClientApiUnlessTheFileSaysOtherwise() throws IOException {
        assertThat(read(FULL).web().get(0).oidc()).contains(ControllerConfig.OidcOptions.NONE);
        assertThat(read(FULL).settings().tokens()).isEqualTo(TokenDurations.DEFAULT);

        String alone = FULL.replace("sessionTimeout: 45m", "disableOidcAutoBinding: true");
        assertThat(read(alone).web().get(0).oidc()).isEmpty();

        ControllerConfig named = read(alone.replace(
                        "- binding: fabric\n        options: { }",
                        "- binding: edge-oidc\n        options: {redirectURIs: [https://a.example/b],"
                                + " allowedHostnames: [localhost], secret: x}")
                .replace(
                        "  enrollment:\n",
                        "  oidc: {accessTokenDuration: 1m, refreshTokenDuration: 2m}\n  enrollment:\n"));
        assertThat(named.web().get(0).oidc())
                .contains(new ControllerConfig.OidcOptions(
                        List.of("https://a.example/b"), List.of(), List.of("localhost")));
        assertThat(named.settings().tokens())
                .isEqualTo(
                        new TokenDurations(Duration.ofMinutes(1), Duration.ofMinutes(2), TokenDurations.DEFAULT.id()));
        assertThat(named.warnings()).noneMatch(w -> w.contains("edge.oidc"));
    }

    @Test
    void redirectsThatShutOutTheProgramsAreNamed() throws IOException {
        String file = FULL.replace(
                "- binding: fabric\n        options: { }",
                "- binding: edge-oidc\n        options: {redirectURIs: [https://console.example/auth/callback LOCAL]}");
        assertThat(file).isNotEqualTo(FULL);

        assertThat(read(file.replace(" LOCAL", "")).warnings())
                .anyMatch(w -> w.contains("redirectURIs: SDKs, tunnelers and the CLI cannot log in"));
        assertThat(read(file.replace(" LOCAL", ", 'http://localhost:*/auth/callback'"))
                        .warnings())
                .noneMatch(w -> w.contains("redirectURIs"));
    }

    @Test
    void aWebPageNeedsAPathOfItsOwnAndAFolder() throws IOException {
        String page = FULL.replace("binding: zac", "binding: spa");
        String options = "{location: /opt/zac, indexFile: index.html}";

        assertThat(read(page.replace(options, "{path: help, location: /srv/help}"))
                        .web()
                        .get(0)
                        .pages())
                .containsExactly(new ControllerConfig.WebPage("help", Path.of("/srv/help"), "index.html", List.of()))
                .isEqualTo(read(page.replace(options, "{path: /help/, location: /srv/help}"))
                        .web()
                        .get(0)
                        .pages());
        for (String incomplete : List.of(options, "{path: help}")) {
            refused(page.replace(options, incomplete), "is missing");
        }
        for (String wrong : List.of("edge", "../x", "..", "a/b")) {
            refused(
                    page.replace(options, "{path: " + wrong + ", location: /srv/help}"),
                    "options.path: '" + wrong + "'");
        }
    }

    @Test
    void twoWebPagesNeverShareAnAddress() throws IOException {
        String console = "- binding: zac\n        options: {location: /opt/zac, indexFile: index.html}";
        String other = "- binding: spa\n        options: {path: assets, location: /srv/a}";
        assertThat(FULL).contains(console);

        refused(FULL.replace(console, console + "\n      " + other), "a different path for each page");
        assertThat(read(FULL.replace(console, other + "\n      " + console))
                        .web()
                        .get(0)
                        .pages())
                .extracting(ControllerConfig.WebPage::sharedFolders)
                .containsOnly(List.of());
    }

    @Test
    void aWebServerAcceptsTheTlsVersionsOfItsOptions() throws IOException {
        String min = FULL.replace("minTLSVersion: TLS1.2", "minTLSVersion: TLS1.3");

        assertThat(read(FULL).web().get(0).tlsVersions()).isEqualTo(TlsVersions.BOTH);
        assertThat(read(min).web().get(0).tlsVersions()).isEqualTo(TlsVersions.ONLY_1_3);
        assertThat(read(FULL.replace("TLS1.3", "TLS1.2")).web().get(0).tlsVersions())
                .isEqualTo(TlsVersions.ONLY_1_2);
        refused(min.replace("maxTLSVersion: TLS1.3", "maxTLSVersion: TLS1.2"), "web[0].options.maxTLSVersion");
        refused(FULL.replace("TLS1.2", "TLSv1.3"), "web[0].options.minTLSVersion: 'TLSv1.3'");
    }

    @Test
    void aStricterLimitThatCannotBeEnforcedStopsTheStart() throws IOException {
        String edge = "  enrollment:\n";
        String ctrl = "    advertiseAddress:";

        refused(
                FULL.replace("sessionTimeout: 45m", "sessionTimeout: 10s"),
                "edge.api.sessionTimeout: '10s'",
                "1m or more");
        refused(FULL.replace(edge, "  oidc: {accessTokenDuration: 10s}\n" + edge), "edge.oidc.accessTokenDuration");
        refused(FULL.replace(edge, "  oidc: {refreshTokenDuration: 10m}\n" + edge), "refreshTokenDuration", "31m");
        refused(FULL.replace(edge, "  authRateLimiter: {maxSize: 10}\n" + edge), "edge.authRateLimiter.maxSize");
        refused(FULL.replace(ctrl, "    maxOutstandingConnects: 1\n" + ctrl), "ctrl.options.maxOutstandingConnects");
        refused(FULL.replace("  dataDir:", "  nonMemberGrace: 5s\n  dataDir:"), "cluster.nonMemberGrace");
        refused(FULL + "tls: {rateLimiter: {enabled: true, maxSize: 100}}\n", "tls.rateLimiter.maxSize");
    }

    @Test
    void handshakesAreRateLimitedUnlessTheFileTurnsThatOff() throws IOException {
        assertThat(read(FULL).settings().listenerLimits().rateLimited()).isTrue();
        assertThat(read(FULL + "tls: {rateLimiter: {enabled: false}}\n")
                        .settings()
                        .listenerLimits()
                        .rateLimited())
                .isFalse();
    }

    @Test
    void aPeerHasTwentySecondsForTlsAndFiveForItsHelloUnlessTheFileSaysOtherwise() throws IOException {
        String ctrl = "    advertiseAddress:";

        ControllerSettings usual = read(FULL).settings();
        ControllerSettings strict = read(FULL.replace(ctrl, "    connectTimeoutMs: 100\n" + ctrl)
                        + "tls: {handshakeTimeout: 1s}\n")
                .settings();

        assertThat(usual.listenerLimits().handshakeTimeout()).hasSeconds(20);
        assertThat(usual.controlChannels().helloTimeout()).hasSeconds(5);
        assertThat(strict.listenerLimits().handshakeTimeout()).hasSeconds(1);
        assertThat(strict.controlChannels().helloTimeout()).hasMillis(100);
    }

    @Test
    void warnsAboutEachKeyWithoutEffect() throws IOException {
        ControllerConfig file = read(FULL + "colour: red\nmgmt: {listener: x}\n");

        assertThat(file.warnings())
                .anyMatch(w -> w.contains("colour has no effect"))
                .anyMatch(w -> w.contains("these keys have no effect here: mgmt, healthChecks.boltCheck"))
                .anyMatch(w -> w.contains("there is no file 'index.html' in /opt/zac"))
                .allMatch(w -> w.contains("controller.yml"));
        refused(FULL.replace("sessionTimeout: 45m", "sessionTimeout: 0s"), "edge.api.sessionTimeout", "1m or more");
    }

    @Test
    void reportsAnErrorInOneLineWithItsKey() {
        refused(FULL.replace("v: 3\n", "v: 2\n"), "v: 2", "expected: 3");
        refused(FULL.replace("v: 3\n", ""), "v is missing");
        refused(FULL.replaceAll("(?m)^identity:", "identities:"), "identity is missing");
        refused(
                FULL.replace("cert: SIGNER\n", "cert: /no/such/file\n"),
                "edge.enrollment.signingCert.cert",
                "/no/such");
        refused(
                FULL.replace("cert: SIGNER\n", "cert: KEY\n"),
                "edge.enrollment.signingCert.cert",
                "no certificates can be read");
        refused(
                FULL.replace("address: localhost:1280\n  enrollment", "address: here\n  enrollment"),
                "edge.api.address");
        refused(
                FULL.replace("tls:localhost:6262", "tls:example.org:6262"),
                "ctrl.options.advertiseAddress",
                "example.org");
        refused(
                FULL.replace(
                        "        address: localhost:1280\n    identity",
                        "        address: example.org:1280\n    identity"),
                "web[0].bindPoints[0].address",
                "example.org");
        refused(FULL.replace("      server_cert: \"CERT\"\n", ""), "web[0].identity.server_cert is missing");
        refused(FULL.replace("binding: fabric", "binding: fabrik"), "web[0].apis[2].binding", "fabrik");
        refused(FULL.replace("minRouterCost: 12", "minRouterCost: many"), "network.minRouterCost", "many");
        refused(FULL.replace("cluster:\n  dataDir: $DATA/raft\n", ""), "neither db nor cluster.dataDir");
    }

    @Test
    void findsTheStoreOfAnOpenZitiControllerAndLeavesItUnchanged() throws IOException {
        Path store = Files.writeString(folder.resolve("ctrl.db"), "store");
        ControllerConfig old = read(FULL.replace("cluster:\n  dataDir: $DATA/raft\n", "db: " + store + "\n"));
        assertThat(old.openZitiStore()).contains(store);
        assertThat(old.dataDir()).isEqualTo(folder.resolve("ctrl.db-pekko"));

        Files.createDirectory(old.dataDir());
        Files.delete(store);
        assertThat(read(FULL.replace("cluster:\n  dataDir: $DATA/raft\n", "db: " + store + "\n"))
                        .dataDir())
                .as("after the old store was deleted")
                .isEqualTo(old.dataDir());

        Path clustered = Files.writeString(folder.resolve("ctrl-ha.db"), "store");
        ControllerConfig current = read(FULL.replace("$DATA/raft", folder.toString()));
        assertThat(current.openZitiStore()).contains(clustered);
        assertThat(current.dataDir()).isEqualTo(folder);

        assertThat(read(FULL).openZitiStore()).isEmpty();
    }

    /** OpenZiti's guide leaves {@code db} in the file when a controller gets the section {@code cluster}. */
    @Test
    void aSectionClusterDoesNotHideTheDataOfAControllerThatWasAlone() throws IOException {
        Path db = Files.writeString(folder.resolve("ctrl.db"), "store");
        Path ours = Files.createDirectory(folder.resolve("ctrl.db-pekko"));
        Path added = folder.resolve("new");
        String both = "db: " + db + "\n" + FULL.replace("$DATA/raft", added.toString());
        assertThat(read(both).openZitiStore()).contains(db);

        Files.writeString(ours.resolve("network"), "");

        refused(both, "cluster.dataDir: '" + added + "'", ours.toString());
        assertThat(read(both.replace("dataDir: " + added, "dataDir: " + ours)).dataDir())
                .isEqualTo(ours);
        assertThat(read(both.replaceFirst("db: .*\n", "")).dataDir()).isEqualTo(added);
    }

    @Test
    void optionsOfAWebServerWithoutEffectAreNamed() throws IOException {
        ControllerConfig file = read(FULL + """
                  - name: old
                    bindPoints:
                      - interface: 0.0.0.0:1282
                        address: localhost:1282
                    options: {minTLSVersion: TLS1.1}
                    apis:
                      - binding: edge-client
                        options: {colour: red}
                """);

        assertThat(file.web()).extracting(ControllerConfig.WebServer::name).containsExactly("client-management", "old");
        assertThat(file.warnings())
                .anyMatch(w -> w.contains("web[1].options.minTLSVersion") && w.contains("TLS1.1"))
                .anyMatch(w -> w.contains("web[1].apis[0].options.colour has no effect"));
    }

    @Test
    void readsWhereKeysOfExternalSignersMayBeFetched() throws IOException {
        KeyFetchSettings read = read(withKeyFetch("""
                        {blockPrivateAddresses: false, deniedIPs: [010.000.000.001], allowedIPs: 10.0.0.1/8,
                         deniedHostnames: [bad.example.com], allowedHostnames: ["*.example.com"],
                         timeout: 2s, maxRedirects: 0}""")).settings().keyFetch();

        assertThat(read)
                .isEqualTo(new KeyFetchSettings(
                        false,
                        List.of(AddressRange.parse("10.0.0.1")),
                        List.of(AddressRange.parse("10.0.0.0/8")),
                        List.of("bad.example.com"),
                        List.of("*.example.com"),
                        Duration.ofSeconds(2),
                        0));
        assertThat(read(FULL).settings().keyFetch()).isEqualTo(KeyFetchSettings.DEFAULT);
        assertThat(read(withKeyFetch("{blockPrivateAddresses: '1'}")).settings().keyFetch())
                .isEqualTo(KeyFetchSettings.DEFAULT.withBlockPrivateAddresses(true));
    }

    @Test
    void refusesLimitsForKeysThatLimitSomethingElse() {
        String key = "edge.externalJwtSigners.jwksFetch.";

        refused(withKeyFetch("{deniedIPs: [10.0.0.0/33]}"), key + "deniedIPs", "10.0.0.0/33");
        refused(withKeyFetch("{allowedIPs: [idp.example.com]}"), key + "allowedIPs", "idp.example.com");
        refused(withKeyFetch("{deniedHostnames: [10.0.0.1]}"), key + "deniedHostnames", "10.0.0.1");
        refused(withKeyFetch("{deniedIPs: [999.1.1.1]}"), key + "deniedIPs", "999.1.1.1");
        refused(withKeyFetch("{timeout: 0s}"), key + "timeout");
        refused(withKeyFetch("{maxRedirects: -1}"), key + "maxRedirects");
        refused(withKeyFetch("{blockPrivateAddresses: ture}"), key + "blockPrivateAddresses", "ture");
    }

    private static String withKeyFetch(String value) {
        return FULL.replace(
                "  enrollment:\n",
                "  externalJwtSigners: {jwksFetch: " + value.replace('\n', ' ') + "}\n  enrollment:\n");
    }

    @Test
    void anAccessLogMustLimitItsBackups() throws IOException {
        String log =
                "events: {a: {subscriptions: [{type: webRequest}], handler: {type: file, format: json, path: a%s}}}\n";

        assertThatThrownBy(() -> read(FULL + log.formatted("")))
                .hasMessageContaining("events.a.handler needs maxbackups");
        assertThat(read(FULL + log.formatted(", maxbackups: 1")).events()).hasSize(1);
    }

    @Test
    void readsTheSectionEvents() throws IOException {
        ControllerConfig file = read(FULL + """
                events:
                  audit:
                    subscriptions:
                      - type: entityChange
                        include: [services]
                      - type: edge.authentications
                        include: fail
                      - type: entityCount
                        interval: 5m
                    handler: {type: file, format: json, path: /var/log/audit.json, maxsizemb: 5, maxbackups: 3}
                  screen:
                    subscriptions: [{type: circuit}]
                    handler: {type: stdout, format: JSON, bufferSize: 10}
                  queue:
                    subscriptions: [{type: circuit}]
                    handler: {type: amqp, url: "amqp://x", queue: q}
                """);

        assertThat(file.events())
                .containsExactly(
                        new EventOutputSettings(
                                "audit",
                                List.of(
                                        new EventSubscription(
                                                "entityChange",
                                                Set.of("services"),
                                                EventSubscription.USAGE_BY_DIRECTION,
                                                Optional.empty(),
                                                Optional.empty(),
                                                false,
                                                EventSubscription.DEFAULT_INTERVAL),
                                        new EventSubscription(
                                                "edge.authentications",
                                                Set.of("fail"),
                                                EventSubscription.USAGE_BY_DIRECTION,
                                                Optional.empty(),
                                                Optional.empty(),
                                                false,
                                                EventSubscription.DEFAULT_INTERVAL),
                                        new EventSubscription(
                                                "entityCount",
                                                Set.of(),
                                                EventSubscription.USAGE_BY_DIRECTION,
                                                Optional.empty(),
                                                Optional.empty(),
                                                false,
                                                EventSubscription.DEFAULT_INTERVAL)),
                                new EventOutputSettings.LogFile(Path.of("/var/log/audit.json"), 5 << 20, 3)),
                        new EventOutputSettings(
                                "screen",
                                List.of(new EventSubscription(
                                        "circuit",
                                        Set.of(),
                                        EventSubscription.USAGE_BY_DIRECTION,
                                        Optional.empty(),
                                        Optional.empty(),
                                        false,
                                        EventSubscription.DEFAULT_INTERVAL)),
                                new EventOutputSettings.StandardOutput()));
        assertThat(file.warnings()).anyMatch(w -> w.contains("events.queue.handler.type") && w.contains("amqp"));
    }

    @Test
    void metricsAreNotServedToStrangersUnlessTheFileSaysSo() throws IOException {
        String server = FULL.replace(
                "web:\n",
                "web:\n  - {name: m, bindPoints: [{interface: 'HOST:9090', address: 'localhost:9090'}], apis: [{binding: health-checks}, {binding: metricsMORE}]}\n");

        ControllerConfig open = read(server.replace("HOST", "0.0.0.0").replace("MORE", ""));
        assertThat(open.web().getFirst().bindings()).containsExactly("health-checks");
        assertThat(open.mistakes()).anyMatch(text -> text.contains("scrapeCert, or allowAnyone: true"));
        for (String safe : List.of(
                server.replace("HOST", "127.0.0.1").replace("MORE", ""),
                server.replace("HOST", "0.0.0.0").replace("MORE", ", options: {allowAnyone: true}"))) {
            assertThat(read(safe).web().getFirst().bindings()).contains("metrics");
        }
    }

    @Test
    void aFileMayOfferMeasurementsToOneCertificateOnly() throws IOException {
        String api = "- binding: fabric\n        options: { }";
        String metrics = api + "\n      - binding: metrics";

        assertThat(read(FULL.replace(api, metrics)).web().get(0).metrics())
                .isEqualTo(ControllerConfig.MetricsOptions.NONE);
        ControllerConfig file =
                read(FULL.replace(api, metrics + "\n        options: {scrapeCert: \"CERT\", includeTimestamps: true}"));

        assertThat(file.web().get(0).bindings()).contains("metrics");
        assertThat(file.web().get(0).metrics().scrapeCert()).isPresent();
        assertThat(file.web().get(0).metrics().includeTimestamps()).isTrue();
        assertThat(file.settings().edgeApi().apiAddresses()).doesNotContainKey("metrics");
        refused(
                FULL.replace(api, metrics + "\n        options: {scrapeCert: /no/such}"),
                "options.scrapeCert: no certificate can be read from '/no/such'");
    }

    @Test
    void anUnknownKindOfEntityIsNamedBecauseItsChangesWouldBeMissing() throws IOException {
        String begin = FULL + "events:\n  a:\n    handler: {type: stdout, format: json}\n    subscriptions: [";

        assertThat(read(begin + "{type: entityChange, include: [routers, identityTypes]}]\n")
                        .events())
                .hasSize(1);
        refused(
                begin + "{type: entityChange, include: [services, nonsense]}]\n",
                "events.a.subscriptions[0].include: 'nonsense'",
                "routers");
        refused(begin + "{type: outage, include: [dwon]}]\n", "'dwon' (expected: down, removed, up)");
        refused(begin + "{type: entityChange, interval: often}]\n", "events.a.subscriptions[0].interval: 'often'");
    }

    @Test
    void eventsOfMetricsAndUsageHaveFilters() throws IOException {
        String begin = FULL + "events:\n  a:\n    handler: {type: stdout, format: json}\n    subscriptions: [";

        assertThat(read(begin + "{type: usage, version: 3}, {type: metrics, metricFilter: ^link}]\n")
                        .events()
                        .get(0)
                        .subscriptions())
                .extracting(
                        EventSubscription::version,
                        subscription -> subscription.metricFilter().isPresent())
                .containsExactly(tuple(3, false), tuple(2, true));
        refused(begin + "{type: usage, version: 4}]\n", "version", "4");
        refused(begin + "{type: metrics, sourceFilter: '('}]\n", "sourceFilter", "regular expression");
    }

    @Test
    void refusesAnAuditThatCannotBeWritten() {
        String audit = FULL + "events:\n  a:\n    subscriptions: [{type: circuit}]\n    handler: ";

        refused(audit + "{type: file, format: json}\n", "events.a.handler.path is missing");
        refused(audit + "{type: file, format: plain, path: x}\n", "events.a.handler.format", "plain");
        refused(audit + "{type: syslog, format: json}\n", "events.a.handler.type", "syslog");
        refused(
                FULL + "events:\n  a:\n    handler: {type: stdout, format: json}\n",
                "events.a.subscriptions is missing");
        refused(FULL + "events:\n  a:\n    subscriptions: [{type: circuit}]\n", "events.a.handler is missing");
    }

    @Test
    void theAddressForOtherControllersStandsInTheSectionCluster() throws IOException {
        ControllerConfig file = read(FULL.replace("  dataDir: $DATA/raft\n", """
                  dataDir: $DATA/raft
                  preferredLeader: true
                  heartbeatTimeout: 2s
                  applyTimeout: 20s
                  snapshotInterval: 2m
                  colour: red
                  pekko: {host: c1.example.org, port: 6264, peers: ["tls:c2.example.org:1280"]}
                """));
        assertThat(file.cluster().others()).containsExactly(TransportAddress.tls("c2.example.org", 1280));

        assertThat(file.cluster().address()).contains("c1.example.org:6264");
        assertThat(file.cluster().preferredLeader()).isTrue();
        assertThat(file.settings().preferredLeader()).isTrue();
        assertThat(file.cluster().timing().electionMin()).isEqualTo(Duration.ofSeconds(2));
        assertThat(file.cluster().timing().electionMax()).isEqualTo(Duration.ofSeconds(4));
        assertThat(file.cluster().timing().proposal()).isEqualTo(Duration.ofSeconds(20));
        assertThat(file.warnings())
                .anyMatch(w -> w.contains("these keys have no effect here: cluster.snapshotInterval"))
                .anyMatch(w -> w.contains("cluster.colour has no effect"))
                .noneMatch(w -> w.contains("heartbeatTimeout"));
    }

    @Test
    void anIpv6AddressForOtherControllersStandsInBracketsBeforeItsPort() throws IOException {
        ControllerConfig.Cluster cluster =
                read(withPekko("{host: '::1', port: 6264}")).cluster();

        assertThat(cluster.address()).contains("[::1]:6264");
    }

    @Test
    void othersReachAControllerWhoseNameLeadsToItselfOnItsOwnMachine() throws IOException {
        assertThat(read(withPekko("{host: ctrl1.example, port: 6264}"))
                        .cluster()
                        .listensAt())
                .isEqualTo("0.0.0.0");
        assertThat(read(withPekko("{host: ctrl1.example, port: 6264, bind: 127.0.0.1}"))
                        .cluster()
                        .listensAt())
                .isEqualTo("127.0.0.1");
    }

    @Test
    void aControllerWithoutSuchAnAddressStaysAlone() throws IOException {
        ControllerConfig file = read(FULL.replace("raft\n", "raft\n  heartbeatTimeout: 2s\n"));

        assertThat(file.cluster()).isEqualTo(ControllerConfig.Cluster.LONE);
        assertThat(file.warnings())
                .anyMatch(w -> w.contains("these keys have no effect here: cluster.heartbeatTimeout"));
    }

    @Test
    void refusesAHostToWhichPekkoCannotSend() throws IOException {
        for (String host : List.of("ctrl_2", "ctrl.2nd", "-ctrl", "a..b", "1:2")) {
            refused(withPekko("{host: '" + host + "', port: 1}"), "cluster.pekko.host: '" + host + "'", "underscore");
            refused(
                    withPekko("{host: c1, port: 1}") + "\nfleet: {host: '" + host + "', port: 2}",
                    "fleet.host: '" + host + "'");
        }
        assertThat(read(withPekko("{host: 2nd-ctrl.example, port: 1, bind: ctrl_2}"))
                        .cluster()
                        .address())
                .contains("2nd-ctrl.example:1");
    }

    @Test
    void refusesAnAddressThatOtherControllersCouldNotUse() {
        refused(withPekko("{port: 6264}"), "cluster.pekko.host is missing");
        refused(withPekko("{host: c1}"), "cluster.pekko.port is missing");
        refused(withPekko("{host: c1, port: 0}"), "cluster.pekko.port", "1 to 65535");
        refused(withPekko("{host: 'tls:c1', port: 1}"), "cluster.pekko.host", "tls:c1");
        refused(
                withPekko("{host: c1, port: 1}\n  electionTimeout: 1ms"),
                "cluster.electionTimeout: '1ms' (expected: 100ms to 5m)");
        assertThatThrownBy(() -> ControllerConfigReader.read(
                        NodePki.write(folder, "c.yml", pki.fill("r1", withPekko("{host: c1, port: 1}")))))
                .hasMessageContaining("no SPIFFE id")
                .hasMessageContaining("spiffe://" + NodePki.TRUST_DOMAIN + "/controller/r1");
    }

    @Test
    void onlyTheControllersOwnCertificateNeedsItsSpiffeId() {
        String yaml = withPekko("{host: c1, port: 1}");
        int web = yaml.indexOf("\nweb:");
        String filled = pki.fill("r1", yaml.substring(0, web)) + pki.fill("ctrl1", yaml.substring(web));

        assertThatThrownBy(() -> ControllerConfigReader.read(NodePki.write(folder, "c.yml", filled)))
                .hasMessageEndingWith("/controller/r1 " + pki.fill("r1", "CERT") + "'");
    }

    private static String withPekko(String value) {
        return FULL.replace("raft\n", "raft\n  pekko: " + value + "\n").replace("$DATA", "/d");
    }
}
