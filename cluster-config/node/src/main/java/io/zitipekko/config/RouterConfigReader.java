package io.zitipekko.config;

import io.zitipekko.actors.fleet.FleetPort;
import io.zitipekko.actors.model.id.RouterId;
import io.zitipekko.actors.router.RouterSettings;
import io.zitipekko.actors.tunneler.allow.AllowList;
import io.zitipekko.actors.tunneler.intercept.InterceptionSettings;
import io.zitipekko.config.section.AllowSection;
import io.zitipekko.config.section.ChannelSection;
import io.zitipekko.config.section.FixedLimits;
import io.zitipekko.config.section.FleetSection;
import io.zitipekko.config.section.HealthChecksSection;
import io.zitipekko.config.section.IdentitySection;
import io.zitipekko.config.section.LinkSection;
import io.zitipekko.config.section.MaxStaleness;
import io.zitipekko.config.section.Section;
import io.zitipekko.config.section.TlsSection;
import io.zitipekko.config.section.TunnelSection;
import io.zitipekko.config.section.WebSection;
import io.zitipekko.config.section.WebSocketSection;
import io.zitipekko.config.section.XgressSection;
import io.zitipekko.transport.address.HostPort;
import io.zitipekko.transport.address.TransportAddress;
import io.zitipekko.transport.channel.ChannelOptions;
import io.zitipekko.transport.dial.HttpProxy;
import io.zitipekko.transport.dial.LocalInterface;
import io.zitipekko.transport.identity.Identity;
import io.zitipekko.transport.identity.IdentityConfig;
import io.zitipekko.transport.identity.ReloadingIdentity;
import io.zitipekko.transport.resume.WaitingConnections;
import io.zitipekko.transport.text.GoDuration;
import io.zitipekko.transport.text.ProgramName;
import io.zitipekko.version.ProductVersion;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Reads a router's node file. Each error is a {@link ConfigException}; each unknown key is a warning. */
public final class RouterConfigReader {
    /** Bindings of terminators that the router dials. Only those of {@code transport} have options. */
    private static final Set<String> SERVED = Set.of("transport", "edge", "edge_transport", "tunnel");

    private static final Set<String> NOT_SERVED = Set.of("udp", "transport_udp", "proxy", "proxy_udp");

    private final Path file;
    private final Section root;
    private final List<String> warnings = new ArrayList<>();
    private Optional<RouterSettings.Tunnel> tunnel = Optional.empty();

    private RouterConfigReader(Path file, Section root) {
        this.file = file;
        this.root = root;
    }

    /** Reads the parts for enrollment. Needs no certificates. */
    public static RouterConfig readForEnrollment(Path file) {
        return readForEnrollment(file, Files::isWritable);
    }

    static RouterConfig readForEnrollment(Path file, Predicate<Path> writable) {
        return inspect(file, root -> {
            RouterConfigReader reader = new RouterConfigReader(file, root);
            ConfigFiles.requireVersion(reader.root, file);
            return reader.basics(writable);
        });
    }

    /** Reads only the limits. Needs no certificates. */
    public static AllowList readLimits(Path file) {
        return inspect(file, AllowSection::read);
    }

    private static <T> T inspect(Path file, Function<Section, T> reader) {
        return YamlFile.inspect(file, KnownKeys.ROUTER, System.getenv()::get, reader);
    }

    /** Reads only its port for the actor cluster. Needs no certificates. */
    public static Optional<FleetPort> readFleetPort(Path file) {
        return inspect(file, root -> root.section("ctrl").flatMap(ctrl -> FleetSection.ofRouter(root, ctrl)));
    }

    /** Reads only the addresses at which it listens for links and SDKs. Needs no certificates. */
    public static List<TransportAddress> readListeners(Path file) {
        return inspect(
                file,
                root -> Stream.concat(
                                root.section("link").stream()
                                        .flatMap(link -> link.sections("listeners").stream())
                                        .flatMap(listener -> listener.address("bind").stream()),
                                root.sections("listeners").stream()
                                        .filter(listener ->
                                                listener.requiredText("binding").equals("edge"))
                                        .flatMap(listener -> listener.address("address").stream()))
                        .toList());
    }

    /** Reads the settings for running. The certificates must exist. Adds warnings to {@code warnings}. */
    public static RouterSettings readForRun(Path file, List<String> warnings) {
        return readForRun(ConfigText.of(file), warnings);
    }

    /** As {@link #readForRun(Path, List)}. */
    public static RouterSettings readForRun(ConfigText text, List<String> warnings) {
        return readForRun(text, System.getenv()::get, warnings, Clock.systemUTC());
    }

    /**
     * As {@link #readForRun(Path, List)}.
     *
     * @param clock decides whether the certificates of peers are valid
     */
    public static RouterSettings readForRun(Path file, List<String> warnings, Clock clock) {
        return readForRun(ConfigText.of(file), System.getenv()::get, warnings, clock);
    }

    static RouterSettings readForRun(Path file, Function<String, String> environment, List<String> warnings) {
        return readForRun(ConfigText.of(file), environment, warnings, Clock.systemUTC());
    }

    static RouterSettings readForRun(
            ConfigText text, Function<String, String> environment, List<String> warnings, Clock clock) {
        return YamlFile.read(
                text, KnownKeys.ROUTER, environment, root -> readForRun(text.file(), root, warnings, clock));
    }

    static RouterSettings readForRun(Path file, Section root, List<String> warnings, Clock clock) {
        RouterConfigReader reader = new RouterConfigReader(file, root);
        RouterSettings settings = reader.settings(clock);
        warnings.addAll(settings.mistakes());
        ConfigFiles.ofOpenZiti(root, file).ifPresent(warnings::add);
        return settings;
    }

    private List<String> mistakes() {
        return Stream.concat(warnings.stream(), root.warnings().stream().map(warning -> file + ": " + warning))
                .toList();
    }

    private RouterConfig basics(Predicate<Path> writable) {
        TlsSection.apply(root);
        Section ctrl = root.requiredSection("ctrl");
        // The settings for running judge the other keys.
        ctrl.tolerate(ctrl.keys().toArray(String[]::new));
        if (ctrl.has("endpoint") && ctrl.has("endpoints")) {
            ctrl.note("endpoints", "has no effect beside endpoint: keep only one of them");
        }
        List<TransportAddress> endpoints = ctrl.has("endpoint")
                ? List.of(ctrl.requiredAddress("endpoint"))
                : ctrl.texts("endpoints").stream()
                        .map(text -> endpoint(ctrl, text))
                        .toList();
        IdentityConfig identity = IdentitySection.read(root.requiredSection("identity"));
        Path endpointsFile = ctrl.path("endpointsFile")
                .map(Path::of)
                .orElseGet(() -> EndpointsFile.defaultFor(file, identity.cert(), writable));
        if (!ctrl.has("endpointsFile") && !endpointsFile.equals(EndpointsFile.besideConfig(file))) {
            // An enrollment by root could write there. It counts until the router has a file of its own.
            List<TransportAddress> enrolled = new EndpointsFile(EndpointsFile.besideConfig(file)).read();
            endpoints = enrolled.isEmpty() ? endpoints : enrolled;
        }
        return new RouterConfig(
                file,
                identity,
                csr(),
                endpoints,
                endpointsFile,
                List.copyOf(warnings),
                root.section("proxy").flatMap(RouterConfigReader::proxy));
    }

    private static TransportAddress endpoint(Section ctrl, String text) {
        try {
            return Section.transportAddress(text);
        } catch (IllegalArgumentException _) {
            throw ctrl.wrong("endpoints", text, "type:host:port, such as tls:ctrl.example.net:1280");
        }
    }

    private RouterSettings settings(Clock clock) {
        ConfigFiles.requireVersion(root, file);
        RouterConfig basics = basics(Files::isWritable);
        IdentityConfig config = basics.identity();
        String certificate = config.serverCert();
        if (certificate == null || IdentitySection.isMissingFile(certificate)) {
            throw root.error(
                    "identity.server_cert",
                    " is missing: enroll the router first with '" + ProgramName.typed() + " router enroll " + file
                            + " --jwt FILE'");
        }
        Identity identity = IdentitySection.load(config, "identity");
        Section ctrl = root.requiredSection("ctrl");
        ctrl.tolerate("endpoint", "endpoints", "endpointsFile");
        ChannelOptions control = ChannelSection.read(ctrl.section("options"), ChannelOptions.CONTROL.forDialer());
        Duration unresponsive = ctrl.section("heartbeats")
                .flatMap(h -> h.duration("closeUnresponsiveTimeout"))
                .orElse(control.closeUnresponsive());
        RouterSettings.Controllers controllers = new RouterSettings.Controllers(
                basics.endpoints(),
                basics.endpointsFile(),
                new ChannelOptions(
                        control.helloTimeout(),
                        longestMessage(),
                        control.laneBytes(),
                        unresponsive,
                        Duration.ZERO,
                        control.startupDelay(),
                        control.connectTimeout()),
                ctrl.duration("defaultRequestTimeout").orElse(Duration.ofSeconds(5)),
                ctrl.duration("startupTimeout").orElse(Duration.ZERO),
                basics.proxy(),
                ctrl.text("bind").map(LocalInterface::new),
                MaxStaleness.read(root));
        Supplier<Identity> reloading = ReloadingIdentity.start(config, clock);
        Optional<RouterSettings.Edge> edge = edge(identity, reloading, basics.endpointsFile(), clock);
        Optional<Section> metrics = root.section("metrics");
        RouterSettings settings = new RouterSettings(
                new RouterId(identity.token()),
                reloading,
                ProductVersion.OWN.onTheWire().toString(),
                controllers,
                root.section("link")
                        .map(link -> new LinkSection(link, identity).links())
                        .orElse(new RouterSettings.Links(List.of(), List.of())),
                edge,
                transportDial(),
                forwarding(),
                basics.csr(),
                file.toAbsolutePath().resolveSibling(""),
                metrics.flatMap(m -> m.duration("reportInterval")).orElse(Duration.ofMinutes(1)),
                HealthChecksSection.read(
                        root, WebSection.ofRouter(file, warnings, clock).servers(root, reloading, identity)),
                FleetSection.ofRouter(root, ctrl),
                tunnel,
                AllowSection.read(root),
                TlsSection.listenerLimits(root),
                List.of());
        settings.link().listeners().stream()
                .map(listener -> listener.advertise())
                .filter(address -> !address.type().equals("tls"))
                .forEach(address -> warnings.add(file + ": link.listeners: advertise: " + address
                        + ": other routers cannot open links there (expected: an address that starts with tls:)"));
        warnOfLoopback(settings);
        FixedLimits.checkRouter(root);
        LogConfig.check(root);
        return settings.withMistakes(mistakes());
    }

    private void warnOfLoopback(RouterSettings settings) {
        Stream.concat(
                        settings.link().listeners().stream().map(RouterSettings.LinkListener::advertise),
                        settings.edge().stream()
                                .flatMap(edge -> edge.listeners().stream())
                                .map(RouterSettings.EdgeListener::advertise))
                .flatMap(advertised ->
                        MinimalConfigs.unreachable(
                                advertised, settings.controllers().endpoints())
                                .stream())
                .findFirst()
                .ifPresent(warning -> warnings.add(file + ": " + warning));
    }

    private static Optional<HttpProxy> proxy(Section s) {
        String type = s.requiredText("type");
        if (type.equals("none")) {
            s.tolerate("address", "username", "password");
            return Optional.empty();
        }
        if (!type.equals("http")) {
            throw s.wrong("type", type, "http or none");
        }
        HostPort address = s.parsed("address", "host:port", HostPort::parse).orElseThrow(() -> s.missing("address"));
        String password = s.text("password").orElse("");
        return Optional.of(s.text("username")
                .map(user -> HttpProxy.of(address.host(), address.port(), user, password))
                .orElseGet(() -> new HttpProxy(address.host(), address.port(), Optional.empty())));
    }

    private Optional<RouterSettings.Edge> edge(
            Identity identity, Supplier<Identity> router, Path endpointsFile, Clock clock) {
        Optional<Section> edge = root.section("edge");
        List<RouterSettings.EdgeListener> listeners = new ArrayList<>();
        edge.ifPresent(section -> section.tolerate("csr"));
        boolean leftOut = false;
        for (Section s : root.sections("listeners")) {
            String binding = s.requiredText("binding");
            if (binding.equals("tunnel")) {
                s.tolerate("address");
                if (tunnel.isPresent()) {
                    throw s.error("binding", " is a second tunnel listener: remove one of them");
                }
                List<String> hints = new ArrayList<>();
                Section options = s.sectionOrEmpty("options");
                // The router can write beside its list of controllers.
                tunnel = Optional.of(TunnelSection.read(
                        options, endpointsFile.resolveSibling(InterceptionSettings.ADDRESS_FILE), hints));
                hints.forEach(hint -> warnings.add(file + ": " + hint));
                continue;
            }
            if (!binding.equals("edge")) {
                if (!List.of("transport", "transport_udp", "proxy", "proxy_udp").contains(binding)) {
                    throw s.error(
                            "binding",
                            ": '" + binding
                                    + "' (expected: edge, tunnel, transport, transport_udp, proxy or proxy_udp)");
                }
                s.tolerate("binding", "address", "service", "options");
                warnings.add(file + ": " + s.at("binding") + ": a " + binding
                        + " listener is not supported yet, so it is ignored");
                continue;
            }
            Optional<String> other = s.address("address")
                    .map(TransportAddress::type)
                    .filter(type -> !type.equals("tls") && !type.equals("wss"));
            if (other.isPresent()) {
                s.tolerate("options");
                warnings.add(file + ": " + s.at("address") + ": listening on " + other.get()
                        + " is not supported yet, so this listener is ignored");
                leftOut = true;
                continue;
            }
            if (edge.isEmpty()) {
                s.tolerate("binding", "address", "options");
                warnings.add(
                        file + ": " + s.at("binding") + ": this listener needs an 'edge' section, so it is ignored");
                continue;
            }
            listeners.add(edgeListener(s, identity, router, clock));
        }
        if (edge.isEmpty() || (listeners.isEmpty() && leftOut)) {
            return Optional.empty();
        }
        if (listeners.isEmpty()) {
            throw root.error("listeners", " has no entry with binding: edge, but there is an 'edge' section");
        }
        int heartbeat = edge.get().integer("heartbeatIntervalSeconds", 10, 60).orElse(60);
        RouterSettings.SessionValidation d = RouterSettings.SessionValidation.DEFAULT;
        return Optional.of(new RouterSettings.Edge(
                listeners,
                Duration.ofSeconds(heartbeat),
                new RouterSettings.SessionValidation(
                        edge.get()
                                .integer("sessionValidateChunkSize", 1, 1_000_000)
                                .orElse(d.chunkSize()),
                        edge.get().duration("sessionValidateMinInterval").orElse(d.minPause()),
                        edge.get().duration("sessionValidateMaxInterval").orElse(d.maxPause()))));
    }

    private RouterSettings.EdgeListener edgeListener(
            Section s, Identity identity, Supplier<Identity> router, Clock clock) {
        TransportAddress bind = s.requiredAddress("address");
        Optional<RouterSettings.BrowserAccess> browsers = bind.type().equals("wss")
                ? Optional.of(WebSocketSection.read(root.section("transport"), router, clock))
                : Optional.empty();
        Section options = s.requiredSection("options");
        TransportAddress advertise = options.parsed(
                        "advertise", "host:port", t -> TransportAddress.parse(bind.type() + ":" + t))
                .orElseThrow(() -> options.missing("advertise"));
        IdentitySection.requireCovered(
                browsers.map(access -> access.identity().get()).orElse(identity),
                advertise.host(),
                options.at("advertise"));
        RouterSettings.EdgeListener d = RouterSettings.EdgeListener.of(bind, advertise);
        return new RouterSettings.EdgeListener(
                bind,
                advertise,
                ChannelSection.read(Optional.of(options), ChannelOptions.EDGE_LISTENER),
                options.duration("lookupApiSessionTimeout").orElse(d.lookupApiSessionTimeout()),
                d.dialTimeout(),
                XgressSection.read(options),
                browsers);
    }

    private RouterSettings.TransportDial transportDial() {
        RouterSettings.TransportDial dial = RouterSettings.TransportDial.DEFAULT;
        for (Section s : root.sections("dialers")) {
            String binding = s.requiredText("binding");
            Optional<Section> options = s.section("options");
            if (binding.equals("transport") && options.isPresent()) {
                dial = new RouterSettings.TransportDial(
                        options.get()
                                .duration("connectTimeout")
                                .filter(t -> !t.isZero())
                                .orElse(dial.connectTimeout()),
                        XgressSection.read(options.get()));
            } else if (SERVED.contains(binding)) {
                options.ifPresent(without -> without.ignore("connectTimeout"));
            } else if (!NOT_SERVED.contains(binding)) {
                throw s.wrong("binding", binding, "transport, edge, edge_transport or tunnel");
            } else {
                warnings.add(file + ": " + s.at("binding") + ": terminators with binding " + binding
                        + " are not supported by this router yet");
            }
        }
        return dial;
    }

    private RouterSettings.Forwarding forwarding() {
        RouterSettings.Forwarding d = RouterSettings.Forwarding.DEFAULT;
        Optional<Section> section = root.section("forwarder");
        if (section.isEmpty()) {
            return d;
        }
        Section f = section.get();
        return new RouterSettings.Forwarding(
                d.faultInterval(),
                millis(f, "idleTxInterval", d.idleInterval()),
                millis(f, "idleCircuitTimeout", d.idleCircuitTimeout()),
                millis(f, "xgressCloseCheckInterval", d.closeCheckInterval()),
                d.circuitTimeout(),
                f.integer("xgressDialQueueLength", 1, 10_000).orElse(1000)
                        + f.integer("xgressDialWorkerCount", 1, 10_000).orElse(128),
                f.parsed(
                                "resumeTimeout",
                                "1s to 24h, or 0 for none",
                                text -> WaitingConnections.checked(GoDuration.parse(text)))
                        .orElse(d.resumeTimeout()),
                f.duration("drainTimeout").orElse(d.drainTimeout()));
    }

    /**
     * OpenZiti controllers send the whole data model in one message, with an id for each member of each policy. So the
     * limit is a share of the memory.
     */
    private static int longestMessage() {
        long heap = Runtime.getRuntime().maxMemory();
        return (int) Math.min(Integer.MAX_VALUE, Math.max(ChannelOptions.CONTROL.maxMessageBytes(), heap / 3));
    }

    private static Duration millis(Section s, String key, Duration otherwise) {
        return s.integer(key, 1, Integer.MAX_VALUE).map(Duration::ofMillis).orElse(otherwise);
    }

    private static Optional<Section> csrOfEdge(Section edge) {
        // Another part reads the other keys and warns about them.
        edge.tolerate(edge.keys().toArray(String[]::new));
        return edge.section("csr");
    }

    private RouterSettings.Csr csr() {
        Section csr = root.section("csr")
                .or(() -> root.section("edge").flatMap(RouterConfigReader::csrOfEdge))
                .orElseThrow(() -> new ConfigException("csr is missing (expected: a csr or edge.csr section)"));
        Section sans = csr.requiredSection("sans");
        return new RouterSettings.Csr(
                csr.text("country").orElse(""),
                csr.text("province").orElse(""),
                csr.text("locality").orElse(""),
                csr.text("organization").orElse(""),
                csr.text("organizationalUnit").orElse(""),
                sans.texts("dns"),
                sans.texts("ip"),
                sans.texts("email"),
                sans.texts("uri"));
    }
}
