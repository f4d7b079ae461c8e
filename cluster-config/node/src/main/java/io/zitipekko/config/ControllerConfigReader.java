package io.zitipekko.config;

import io.zitipekko.actors.controller.event.output.EventOutputSettings;
import io.zitipekko.actors.controller.settings.ControllerSettings;
import io.zitipekko.actors.controller.settings.NetworkTuning;
import io.zitipekko.actors.model.entity.Controller;
import io.zitipekko.config.ControllerConfig.BindPoint;
import io.zitipekko.config.ControllerConfig.Cluster;
import io.zitipekko.config.ControllerConfig.WebServer;
import io.zitipekko.config.section.BackupSection;
import io.zitipekko.config.section.BackupSettings;
import io.zitipekko.config.section.ChannelSection;
import io.zitipekko.config.section.ClusterSection;
import io.zitipekko.config.section.EventsSection;
import io.zitipekko.config.section.FixedLimits;
import io.zitipekko.config.section.FleetSection;
import io.zitipekko.config.section.HistorySection;
import io.zitipekko.config.section.IdentitySection;
import io.zitipekko.config.section.KeyFetchSection;
import io.zitipekko.config.section.MaxStaleness;
import io.zitipekko.config.section.OidcSection;
import io.zitipekko.config.section.OwnRoutersSection;
import io.zitipekko.config.section.PublicSection;
import io.zitipekko.config.section.Section;
import io.zitipekko.config.section.TlsSection;
import io.zitipekko.config.section.WebSection;
import io.zitipekko.transport.address.HostPort;
import io.zitipekko.transport.address.TransportAddress;
import io.zitipekko.transport.channel.ChannelOptions;
import io.zitipekko.transport.identity.CertificateNames;
import io.zitipekko.transport.identity.Fingerprint;
import io.zitipekko.transport.identity.Identity;
import io.zitipekko.transport.identity.IdentityConfig;
import io.zitipekko.transport.identity.InvalidIdentityException;
import io.zitipekko.transport.identity.ReloadingIdentity;
import io.zitipekko.transport.identity.ServerChain;
import io.zitipekko.transport.identity.SpiffeId;
import io.zitipekko.transport.identity.pem.Pem;
import io.zitipekko.transport.identity.trust.UntrustedPeerException;
import io.zitipekko.transport.pki.CertificateAuthority;
import io.zitipekko.transport.text.Cause;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.text.SavedText;
import io.zitipekko.version.ProductVersion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/** Reads a controller's node file. Each error is a {@link ConfigException}; each unknown key is a warning. */
public final class ControllerConfigReader {
    private static final Map<String, String> API_PATHS = Map.of(
            "edge-client", "/edge/client/v1",
            "edge-management", "/edge/management/v1",
            "fabric", "/fabric/v1",
            "health-checks", "/health-checks/v1",
            "edge-oidc", "/oidc");
    private static final int MAX_PEM = 16 << 20;
    /**
     * Added to the file name in {@code db}, if this is an OpenZiti controller's store. Our store is then a folder
     * beside it.
     */
    private static final String OUR_STORE = "-pekko";

    private static final Pattern LOCAL = Pattern.compile("localhost|127\\..*|::1|0:0:0:0:0:0:0:1");
    private static final Pattern HOST_NAME = Pattern.compile("[A-Za-z0-9._-]{1,253}");

    private final Path file;
    private final Section root;
    private final Clock clock;
    private final Optional<Section> clusterSection;
    private final List<String> warnings = new ArrayList<>();

    private ControllerConfigReader(Path file, Section root, Clock clock) {
        this.clock = clock;
        this.file = file;
        this.root = root;
        this.clusterSection = root.section("cluster");
    }

    public static ControllerConfig read(Path file) {
        return read(file, Clock.systemUTC());
    }

    /** For a caller that starts no controller with it: no thread stays to watch the identity files. */
    public static ControllerConfig readOnce(Path file) {
        ControllerConfig config = YamlFile.inspect(
                file, KnownKeys.CONTROLLER, System.getenv()::get, root -> read(file, root, Clock.systemUTC()));
        config.stopWatching();
        return config;
    }

    public static ControllerConfig read(ConfigText text) {
        return read(text, System.getenv()::get, Clock.systemUTC());
    }

    /** @param clock clock for issuing certificates and for checking those of peers */
    public static ControllerConfig read(Path file, Clock clock) {
        return read(ConfigText.of(file), System.getenv()::get, clock);
    }

    static ControllerConfig read(Path file, Function<String, String> environment) {
        return read(ConfigText.of(file), environment, Clock.systemUTC());
    }

    static ControllerConfig read(ConfigText text, Function<String, String> environment, Clock clock) {
        return YamlFile.read(text, KnownKeys.CONTROLLER, environment, root -> read(text.file(), root, clock));
    }

    static ControllerConfig read(Path file, Section root, Clock clock) {
        return new ControllerConfigReader(file, root, clock).read();
    }

    private ControllerConfig read() {
        ConfigFiles.requireVersion(root, file);
        TlsSection.apply(root);
        Section identitySection = root.requiredSection("identity");
        IdentityConfig config = IdentitySection.read(identitySection);
        if (config.serverCert() == null && config.serverKey() == null) {
            config = config.withClientCertAsServerCert();
        }
        Identity identity = IdentitySection.load(config, "identity");
        ReloadingIdentity reloading = ReloadingIdentity.start(config, clock);

        Path dataDir = dataDir();
        Section edge = root.requiredSection("edge");
        Section api = edge.requiredSection("api");
        Section enrollment = edge.requiredSection("enrollment");
        String trustDomain = trustDomain(identity);
        String apiAddress = WebSection.hostAndPort(api, "address");
        Section ctrl = root.requiredSection("ctrl");
        Optional<Section> ctrlOptions = ctrl.section("options");
        ControllerSettings.Control control = control(ctrl, ctrlOptions, identity, apiAddress);
        ChannelOptions controlChannels = ChannelSection.ofController(ctrlOptions);
        WebSection webSection = new WebSection(
                file, warnings, clock, !api.bool("disableOidcAutoBinding").orElse(false));
        List<WebServer> web = webSection.servers(
                root,
                reloading,
                identity,
                new EnrolledTrust(config, identity, apiAddress, dataDir, text -> warnings.add(file + ": " + text))
                        ::served);
        List<Path> certificates = certificateFiles(config, webSection.identities());
        warnOfApiAddress(apiAddress, web);
        ControllerSettings.Trust trust = trust(enrollment, identity, reloading, web);
        Cluster cluster = ClusterSection.read(
                clusterSection, identity, trustDomain, identity.token(), certificateFiles(config, List.of()));
        ControllerSettings settings = ControllerSettings.of(
                        identity.token(),
                        reloading,
                        trustDomain,
                        control,
                        new ControllerSettings.EdgeApi(apiAddress, apiAddresses(web, apiAddress)),
                        trust,
                        ProductVersion.OWN.onTheWire())
                .withEnrollment(new ControllerSettings.EnrollmentDurations(
                        enrollmentDuration(enrollment, "edgeIdentity"), enrollmentDuration(enrollment, "edgeRouter")))
                .withApiSessionTimeout(sessionTimeout(api))
                .withNetwork(network())
                .withListenerLimits(TlsSection.listenerLimits(root))
                .withControlChannels(controlChannels)
                .withPreferredLeader(cluster.preferredLeader())
                .withTotpIssuer(totpIssuer(edge))
                .withKeyFetch(KeyFetchSection.read(edge))
                .withTokens(OidcSection.durations(edge, warnings))
                .withFleet(FleetSection.ofController(root))
                .withHistory(HistorySection.read(root, dataDir))
                .withOwnRouters(OwnRoutersSection.read(root))
                .withMaxStaleness(MaxStaleness.read(root))
                .withPublicName(PublicSection.read(
                        root,
                        web,
                        new HostPort(control.bindHost(), control.bindPort()),
                        HostPort.parse(control.advertise().hostAndPort())));
        List<EventOutputSettings> events = events();
        Optional<Path> downloads = downloads(dataDir);
        FixedLimits.checkController(root);
        LogConfig.check(root);
        // Its keys have no effect, but the section is known.
        root.section("healthChecks");
        BackupSettings backups = BackupSection.read(root, dataDir);
        root.warnings().forEach(warning -> warnings.add(file + ": " + warning));
        List<String> mistakes = List.copyOf(warnings);
        ConfigFiles.ofOpenZiti(root, file).ifPresent(warnings::add);
        return new ControllerConfig(
                settings,
                dataDir,
                web,
                cluster,
                events,
                List.copyOf(warnings),
                openZitiStore(dataDir),
                certificates,
                downloads,
                backups,
                mistakes);
    }

    /** Reads only the section {@code backup}. Needs no certificates. */
    public static BackupSettings readBackups(Path file, Path dataDir) {
        return YamlFile.inspect(
                file, KnownKeys.CONTROLLER, System.getenv()::get, root -> BackupSection.read(root, dataDir));
    }

    /** Reads only the data directory, so that a mistake in another key does not end the backups of a running controller. */
    public static Path readDataDir(Path file) {
        return YamlFile.peek(file, root -> new ControllerConfigReader(file, root, Clock.systemUTC()).dataDir());
    }

    private Optional<Path> downloads(Path dataDir) {
        Optional<Section> section = root.section("downloads");
        Optional<Path> directory =
                section.flatMap(downloads -> downloads.path("directory")).map(Path::of);
        return section.flatMap(downloads -> downloads.bool("enabled")).orElse(true)
                ? directory.or(() -> Optional.of(dataDir.resolveSibling("downloads")))
                : Optional.empty();
    }

    private static List<Path> certificateFiles(IdentityConfig node, List<IdentityConfig> ofWebServers) {
        return Stream.concat(Stream.of(node), ofWebServers.stream())
                .flatMap(identity -> Stream.of(identity.serverCert(), identity.cert()))
                .flatMap(value -> value == null ? Stream.empty() : IdentityConfig.file(value).stream())
                .distinct()
                .toList();
    }

    /** Nobody needs this name until somebody enrolls, so a wrong one does not stop a controller that works. */
    private void warnOfApiAddress(String address, List<WebServer> web) {
        String host = HostPort.parse(address).host();
        List<Identity> certificates = web.stream()
                .filter(server -> server.bindings().contains("edge-client"))
                .map(server -> server.identity().get())
                .toList();
        if (!certificates.isEmpty() && certificates.stream().noneMatch(one -> one.coversHost(host))) {
            warnings.add(file + ": edge.api.address: '" + address
                    + "': clients cannot enroll there (expected: a host in the server certificate, one of "
                    + IdentitySection.serverHosts(certificates.getFirst()) + ")");
        }
    }

    private List<EventOutputSettings> events() {
        Optional<EventsSection> section = root.section("events").map(EventsSection::new);
        List<EventOutputSettings> outputs = section.map(EventsSection::outputs).orElse(List.of());
        section.ifPresent(s -> s.warnings().forEach(warning -> warnings.add(file + ": " + warning)));
        return outputs;
    }

    private Path dataDir() {
        Optional<Path> alone = root.path("db").map(Path::of).map(ControllerConfigReader::besideStore);
        if (clusterSection.isEmpty()) {
            return alone.orElseThrow(() -> new ConfigException(
                    file + ": neither db nor cluster.dataDir is set: set cluster.dataDir to a data directory"));
        }
        Path dataDir = Path.of(clusterSection.get().requiredPath("dataDir"));
        alone.filter(folder -> holdsModel(folder) && !holdsModel(dataDir)).ifPresent(folder -> {
            throw clusterSection
                    .get()
                    .error(
                            "dataDir",
                            ": '" + dataDir
                                    + "' is empty, and this controller's data is in '" + folder
                                    + "', the folder of db: set cluster.dataDir to that folder, or remove db to start without that"
                                    + " data");
        });
        return dataDir;
    }

    private static boolean holdsModel(Path folder) {
        return Files.exists(folder.resolve("network"));
    }

    /** The folder of a controller that has {@code db} and no section {@code cluster}. */
    private static Path besideStore(Path db) {
        Path beside = db.resolveSibling(db.getFileName() + OUR_STORE);
        // OpenZiti's store may be deleted after the move, and our data are still in the folder beside it.
        return Files.isRegularFile(db) || Files.isDirectory(beside) && !Files.isDirectory(db) ? beside : db;
    }

    /** The store of an OpenZiti controller that used this file before. Its model can be imported. */
    private Optional<Path> openZitiStore(Path dataDir) {
        // A clustered controller of OpenZiti without data takes them from db.
        return Stream.concat(
                        clusterSection.stream().map(_ -> dataDir.resolve("ctrl-ha.db")),
                        root.text("db").stream().map(Path::of))
                .filter(Files::isRegularFile)
                .findFirst();
    }

    private ControllerSettings.Trust trust(
            Section enrollment, Identity identity, ReloadingIdentity reloading, List<WebServer> web) {
        Section signing = enrollment.requiredSection("signingCert");
        List<X509Certificate> chain = certificates(signing, "cert");
        IdentityConfig config = new IdentityConfig(
                signing.requiredText("cert"), signing.requiredText("key"), null, null, null, List.of());
        Identity signer = IdentitySection.load(config, signing.at("cert"));
        Set<X509Certificate> bundle = new LinkedHashSet<>(
                authorities("identity.ca", identity.anchors().certificates()));
        bundle.addAll(authorities(signing.at("cert"), chain));
        if (signing.has("ca")) {
            bundle.addAll(authorities(signing.at("ca"), certificates(signing, "ca")));
        }
        AtomicReference<CertificateAuthority> present =
                new AtomicReference<>(new CertificateAuthority(chain, signer.clientKey(), clock));
        // A rotation replaces the CA and the controller's certificate together, so it needs no restart.
        reloading.onChange(_ -> {
            try {
                List<X509Certificate> now = certificates(signing, "cert");
                if (!now.equals(Objects.requireNonNull(present.get()).chain())) {
                    present.set(new CertificateAuthority(
                            now,
                            IdentitySection.load(config, signing.at("cert")).clientKey(),
                            clock));
                }
            } catch (ConfigException | IllegalArgumentException e) {
                LoggerFactory.getLogger(ControllerConfigReader.class)
                        .warn("the controller keeps its old signing CA: {}", Cause.text(e));
            }
        });
        return new ControllerSettings.Trust(present::get, List.copyOf(bundle), serverAuthorities(web, identity));
    }

    /** OpenZiti's quickstarts give the HTTP APIs a certificate from a root that only {@code web[].identity.ca} has. */
    private List<X509Certificate> serverAuthorities(List<WebServer> web, Identity identity) {
        Set<X509Certificate> out = new LinkedHashSet<>();
        for (WebServer server : web) {
            if (server.bindings().contains("edge-client") || server.bindings().contains("edge-management")) {
                List<X509Certificate> further = server.identity().get().anchors().certificates().stream()
                        .filter(certificate -> !identity.anchors().contains(certificate))
                        .toList();
                out.addAll(authorities("web '" + server.name() + "': identity.ca", further));
            }
        }
        return List.copyOf(out);
    }

    /** New identities get these certificates as the network's authorities, so no other ones may be among them. */
    private List<X509Certificate> authorities(String key, List<X509Certificate> certificates) {
        List<X509Certificate> authorities = new ArrayList<>();
        for (X509Certificate certificate : certificates) {
            if (certificate.getBasicConstraints() >= 0) {
                authorities.add(certificate);
            } else {
                warnings.add(file + ": " + key + ": the certificate of '" + certificate.getSubjectX500Principal()
                        + "' is not a CA, so it is left out of the CA bundle (expected: CA certificates)");
            }
        }
        return authorities;
    }

    private List<X509Certificate> certificates(Section s, String key) {
        String value = s.requiredText(key);
        try {
            Optional<Path> named = IdentityConfig.file(value);
            return Pem.certificates(
                    named.isPresent() ? SavedText.readAscii(named.get(), MAX_PEM) : value.replaceFirst("^pem:", ""));
        } catch (IOException | InvalidIdentityException e) {
            String source =
                    value.contains("-----BEGIN") ? "the inline PEM" : "'" + Explanation.withoutPins(value) + "'";
            throw s.error(key, ": no certificates can be read from " + source + ": " + Explanation.of(e), e);
        }
    }

    private String trustDomain(Identity identity) {
        List<X509Certificate> search = new ArrayList<>();
        identity.serverChains().stream().map(ServerChain::chain).forEach(search::addAll);
        search.addAll(identity.clientChain());
        search.addAll(identity.anchors().certificates());
        Optional<String> configured = root.text("trustDomain").map(s -> s.replaceFirst("^spiffe://", ""));
        for (X509Certificate c : search) {
            try {
                Optional<SpiffeId> id = CertificateNames.spiffeId(c);
                if (id.isPresent()) {
                    return id.get().trustDomain();
                }
            } catch (UntrustedPeerException e) {
                throw root.error("identity", ": " + e.getMessage(), e);
            }
        }
        if (configured.isPresent()) {
            return configured.get();
        }
        String made = identity.anchors().certificates().stream()
                .filter(c -> c.getSubjectX500Principal().equals(c.getIssuerX500Principal()))
                .findFirst()
                .map(c -> Fingerprint.of(c).hex())
                .orElseThrow(() -> new ConfigException(
                        "trustDomain is missing, and neither the identity nor its ca specifies one: add"
                                + " trustDomain, or a root CA to identity.ca"));
        warnings.add(file + ": trustDomain is missing, so " + made
                + " is used: add it to the config file as trustDomain, because it must never change");
        return made;
    }

    /**
     * Routers save the address that they are told. Each client reaches the host of the API, but only some machines may
     * know the other names of the certificate. A name that only this machine understands comes last.
     */
    private static String reachableHost(Identity identity, String apiAddress) {
        String ofClients = HostPort.parse(apiAddress).host();
        return Stream.concat(
                        Stream.of(ofClients).filter(identity::coversHost),
                        IdentitySection.serverHosts(identity).stream().filter(host -> !host.contains("*")))
                .min(Comparator.comparing(LOCAL.asMatchPredicate()::test))
                .orElse("localhost");
    }

    private ControllerSettings.Control control(
            Section ctrl, Optional<Section> options, Identity identity, String apiAddress) {
        TransportAddress bind = ctrl.requiredAddress("listener");
        Optional<TransportAddress> advertised = options.flatMap(o -> o.address("advertiseAddress"));
        boolean everywhere = bind.host().equals("0.0.0.0") || bind.host().equals("::");
        TransportAddress advertise = advertised.orElseGet(() ->
                TransportAddress.tls(everywhere ? reachableHost(identity, apiAddress) : bind.host(), bind.port()));
        if (everywhere && advertised.isEmpty()) {
            warnings.add(file + ": ctrl.options.advertiseAddress is missing, so " + advertise
                    + " is advertised to routers: set it if they reach this controller at another address");
        }
        if (advertised.isPresent() && !identity.coversHost(advertise.host())) {
            throw ctrl.error(
                    "options.advertiseAddress",
                    ": '" + advertise
                            + "' (expected: a host in the server certificate, one of "
                            + IdentitySection.serverHosts(identity)
                            + ")");
        }
        Optional<TransportAddress> moved = options.flatMap(o -> o.address("newListener"));
        if (moved.isPresent() && !identity.coversHost(moved.get().host())) {
            throw options.orElseThrow()
                    .wrong(
                            "newListener",
                            moved.get(),
                            "a host in the server certificate, one of " + IdentitySection.serverHosts(identity));
        }
        return new ControllerSettings.Control(bind.host(), bind.port(), advertise, moved);
    }

    private Duration sessionTimeout(Section api) {
        Duration timeout = api.duration("sessionTimeout").orElse(ControllerSettings.DEFAULT_API_SESSION_TIMEOUT);
        if (timeout.compareTo(Duration.ofMinutes(1)) < 0) {
            throw FixedLimits.stricter(api, "sessionTimeout", "1m or more");
        }
        return timeout;
    }

    /** The name of this network in authenticator apps. */
    private static String totpIssuer(Section edge) {
        Optional<Section> totp = edge.section("totp");
        String issuer =
                totp.flatMap(section -> section.text("hostname")).orElse(ControllerSettings.DEFAULT_TOTP_ISSUER);
        if (!HOST_NAME.matcher(issuer).matches()) {
            throw totp.orElseThrow().wrong("hostname", issuer, "a hostname without a port, such as vpn.example.com");
        }
        return issuer;
    }

    private static Duration enrollmentDuration(Section enrollment, String key) {
        return enrollment
                .section(key)
                .flatMap(section -> section.duration("duration", Duration.ofSeconds(1)))
                .orElse(ControllerSettings.EnrollmentDurations.DEFAULT.identity());
    }

    private NetworkTuning network() {
        NetworkTuning d = NetworkTuning.DEFAULT;
        Optional<Section> section = root.section("network");
        if (section.isEmpty()) {
            return d;
        }
        Section n = section.get();
        Optional<Section> smart = n.section("smart");
        return new NetworkTuning(
                n.integer("minRouterCost", 0, 65535).orElse(d.minRouterCost()),
                n.duration("routerConnectChurnLimit").orElse(d.routerConnectChurnLimit()),
                n.integer("routeTimeoutSeconds", 1, 3600)
                        .map(Duration::ofSeconds)
                        .orElse(d.routeTimeout()),
                n.integer("createCircuitRetries", 0, 100).orElse(d.createCircuitRetries()),
                n.duration("initialLinkLatency").orElse(d.initialLinkLatency()),
                n.integer("cycleSeconds", 1, 86400).map(Duration::ofSeconds).orElse(d.cycle()),
                smart.flatMap(s -> s.decimal("rerouteFraction", 0, 1)).orElse(d.smartRerouteFraction()),
                smart.flatMap(s -> s.integer("rerouteCap", 0, 1_000_000)).orElse(d.smartRerouteCap()),
                smart.flatMap(s -> s.integer("minCostDelta", 0, 1_000_000)).orElse(d.smartMinCostDelta()));
    }

    private static Map<String, List<Controller.ApiAddress>> apiAddresses(List<WebServer> web, String first) {
        Map<String, List<Controller.ApiAddress>> out = new LinkedHashMap<>();
        for (WebServer server : web) {
            for (String binding : server.bindings()) {
                // OpenZiti lists no address of the endpoint for Prometheus either.
                if (!API_PATHS.containsKey(binding)) {
                    continue;
                }
                List<Controller.ApiAddress> at = out.computeIfAbsent(binding, _ -> new ArrayList<>());
                for (BindPoint p : server.bindPoints()) {
                    var address = new Controller.ApiAddress("https://" + p.address() + API_PATHS.get(binding), "v1");
                    at.add(p.address().equals(first) ? 0 : at.size(), address);
                }
            }
        }
        return out;
    }
}
