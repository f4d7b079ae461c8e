package io.zitipekko.config.section;

import static io.zitipekko.config.section.PagesSection.SPA;
import static io.zitipekko.config.section.PagesSection.ZAC;

import io.zitipekko.api.oidc.RedirectRules;
import io.zitipekko.config.ConfigException;
import io.zitipekko.config.ControllerConfig;
import io.zitipekko.config.ControllerConfig.BindPoint;
import io.zitipekko.config.ControllerConfig.OidcOptions;
import io.zitipekko.config.ControllerConfig.Timeouts;
import io.zitipekko.config.ControllerConfig.WebServer;
import io.zitipekko.transport.address.HostPort;
import io.zitipekko.transport.identity.Identity;
import io.zitipekko.transport.identity.IdentityConfig;
import io.zitipekko.transport.identity.ReloadingIdentity;
import io.zitipekko.transport.tls.engine.NativeTls;
import io.zitipekko.transport.tls.listener.ListenerLimits;
import io.zitipekko.transport.tls.listener.TlsVersions;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/**
 * Reads the list {@code web} of a node's file (protocol/07 section 7): its HTTP servers. Omits unsupported parts
 * with a warning.
 */
public final class WebSection {
    /** A busy client may need as long for its first request as for the handshake. */
    private static final Duration FIRST_REQUEST = ListenerLimits.HANDSHAKE;

    private static final String OIDC = "edge-oidc";
    private static final String METRICS = "metrics";
    private static final String TLS_1_2 = "TLS1.2";
    private static final String TLS_1_3 = "TLS1.3";
    /** The addresses to which OpenZiti's programs and ours let their codes go. */
    private static final List<String> PROGRAMS =
            List.of("http://localhost:8080/auth/callback", "http://localhost:20314/auth/callback");

    private static final Set<String> SERVED =
            Set.of("edge-client", "edge-management", "fabric", "health-checks", METRICS, OIDC, SPA, ZAC);

    /** The options that restrict an API. Under another binding, they would restrict nothing. */
    private static final Map<String, String> BINDING_OF_OPTION = Map.of(
            "scrapeCert",
            METRICS,
            "allowAnyone",
            METRICS,
            "redirectURIs",
            OIDC,
            "postLogoutURIs",
            OIDC,
            "allowedHostnames",
            OIDC);

    private final Path file;
    private final List<String> warnings;
    private final Clock clock;
    private final boolean oidcByItself;
    private final Set<String> served;
    private final List<IdentityConfig> identities = new ArrayList<>();

    /**
     * @param warnings receives the warnings
     * @param clock decides whether the certificates of clients are valid
     * @param oidcByItself whether each client API gets an OpenID provider that the file does not name
     */
    public WebSection(Path file, List<String> warnings, Clock clock, boolean oidcByItself) {
        this(file, warnings, clock, oidcByItself, SERVED);
    }

    private WebSection(Path file, List<String> warnings, Clock clock, boolean oidcByItself, Set<String> served) {
        this.clock = clock;
        this.oidcByItself = oidcByItself;
        this.served = served;
        this.file = file;
        this.warnings = warnings;
    }

    /** The identities of those servers that have one of their own. */
    public List<IdentityConfig> identities() {
        return List.copyOf(identities);
    }

    /** For a router's file. Routers have only health checks and measurements. */
    public static WebSection ofRouter(Path file, List<String> warnings, Clock clock) {
        return new WebSection(file, warnings, clock, false, Set.of("health-checks", METRICS));
    }

    /** @param nodeIdentity identity for servers without certificates of their own */
    public List<WebServer> servers(Section root, Supplier<Identity> nodeIdentity, Identity identity) {
        return servers(root, nodeIdentity, identity, (own, _) -> own);
    }

    /** @param presented gets a server's own identity and its addresses, and returns the identity to use */
    public List<WebServer> servers(
            Section root,
            Supplier<Identity> nodeIdentity,
            Identity identity,
            BiFunction<IdentityConfig, List<String>, IdentityConfig> presented) {
        List<WebServer> out = new ArrayList<>();
        for (Section w : root.sections("web")) {
            String name = w.requiredText("name");
            List<Section> bindPoints = w.sections("bindPoints");
            Optional<IdentityConfig> own = w.section("identity")
                    .map(IdentitySection::read)
                    .map(config -> presented.apply(
                            config,
                            bindPoints.stream()
                                    .filter(b -> !b.has("identity"))
                                    .map(b -> hostAndPort(b, "address"))
                                    .toList()));
            own.ifPresent(identities::add);
            Identity certificates = own.map(config -> IdentitySection.load(config, w.at("identity.cert")))
                    .orElse(identity);
            if (own.isPresent() && certificates.serverChains().isEmpty()) {
                wrong(w.at("identity.server_cert"), " is missing (expected: the server certificate)");
                continue;
            }
            List<BindPoint> points = new ArrayList<>();
            for (Section b : bindPoints) {
                if (b.has("identity")) {
                    b.tolerate("identity");
                    warnings.add(file + ": " + b.at("identity")
                            + ": listening on the overlay is not supported, so this bind point is ignored");
                    continue;
                }
                HostPort at = HostPort.parse(hostAndPort(b, "interface"));
                String address = hostAndPort(b, "address");
                String host = HostPort.parse(address).host();
                if (!certificates.coversHost(host)) {
                    uncovered(b.at("address"), address, certificates);
                }
                points.add(new BindPoint(at.host(), at.port(), address, newAddress(b, certificates)));
            }
            Optional<Section> options = w.section("options");
            TlsVersions versions = options.map(this::tlsVersions).orElse(TlsVersions.BOTH);
            List<Section> apis = w.sections("apis");
            PagesSection pages = new PagesSection(file, warnings);
            Set<String> bindings = bindings(w, apis, pages);
            if (oidcByItself && bindings.contains("edge-client")) {
                bindings.add(OIDC);
            }
            Optional<ControllerConfig.MetricsOptions> metrics = MetricsSection.read(apis, points);
            if (metrics.isEmpty()) {
                bindings.remove(METRICS);
            }
            if (bindings.isEmpty() || points.isEmpty()) {
                warnings.add(file + ": " + w.at("name") + ": web server '" + name + "' is ignored: none of its "
                        + (points.isEmpty() ? "bind points" : "APIs") + " is supported");
                continue;
            }
            out.add(new WebServer(
                    name,
                    points,
                    own.<Supplier<Identity>>map(config -> ReloadingIdentity.start(config, clock))
                            .orElse(nodeIdentity),
                    bindings,
                    timeouts(options),
                    bindings.contains(OIDC) ? Optional.of(oidc(apis, certificates)) : Optional.empty(),
                    metrics.orElse(ControllerConfig.MetricsOptions.NONE),
                    pages.pages(),
                    versions));
        }
        return out;
    }

    /** Clients save this address, and would be lost if they could not verify the controller there. */
    private Optional<String> newAddress(Section bindPoint, Identity certificates) {
        if (!served.contains("edge-client") || !bindPoint.has("newAddress")) {
            return Optional.empty();
        }
        String address = hostAndPort(bindPoint, "newAddress");
        if (certificates.coversHost(HostPort.parse(address).host())) {
            return Optional.of(address);
        }
        warnings.add(file + ": " + bindPoint.at("newAddress") + ": '" + address
                + "' has no effect (expected: a host in the server certificate, one of "
                + IdentitySection.serverHosts(certificates)
                + ")");
        return Optional.empty();
    }

    /** Health checks of a router serve programs that often do not check its name. A controller's clients always do. */
    private void uncovered(String key, String address, Identity certificates) {
        wrong(
                key,
                ": '" + address + "' (expected: a host in the server certificate, one of "
                        + IdentitySection.serverHosts(certificates) + ")");
    }

    private void wrong(String key, String text) {
        if (served.contains("edge-client")) {
            throw ConfigException.about(key, key + text);
        }
        warnings.add(file + ": " + key + text);
    }

    private OidcOptions oidc(List<Section> apis, Identity certificates) {
        Optional<Section> options = apis.stream()
                .filter(api -> api.text("binding").equals(Optional.of(OIDC)))
                .findFirst()
                .flatMap(api -> api.section("options"));
        if (options.isEmpty()) {
            return OidcOptions.NONE;
        }
        Section o = options.get();
        List<String> hostnames = o.texts("allowedHostnames");
        for (String hostname : hostnames) {
            if (hostname.contains("*")) {
                throw o.wrong("allowedHostnames", hostname, "exact hostnames, no patterns");
            }
            if (!certificates.coversHost(hostname)) {
                warnings.add(file + ": " + o.at("allowedHostnames") + ": no server certificate covers " + hostname
                        + ", so it has no effect");
            }
        }
        List<String> redirects = o.texts("redirectURIs");
        RedirectRules rules = RedirectRules.of(redirects, List.of());
        if (!PROGRAMS.stream().allMatch(rules::admitsAfterLogin)) {
            warnings.add(file + ": " + o.at("redirectURIs")
                    + ": SDKs, tunnelers and the CLI cannot log in, because this list replaces the defaults"
                    + " (expected: also " + RedirectRules.DEFAULT.afterLogin() + ")");
        }
        return new OidcOptions(redirects, o.texts("postLogoutURIs"), hostnames);
    }

    private Set<String> bindings(Section w, List<Section> apis, PagesSection pages) {
        Set<String> out = new LinkedHashSet<>();
        for (Section a : apis) {
            String binding = a.requiredText("binding").replaceFirst("^edge$", "edge-client");
            if (!SERVED.contains(binding)) {
                throw a.error("binding", ": '" + binding + "' (expected: one of " + SERVED + ")");
            }
            requireOwnOptions(a, binding);
            if (BINDING_OF_OPTION.containsValue(binding) && out.contains(binding)) {
                throw a.error("binding", ": this web server has " + binding + " twice: remove one of them");
            }
            if (served.contains(binding) && (binding.equals(SPA) || binding.equals(ZAC))) {
                pages.read(a, binding.equals(ZAC));
                out.add(binding);
            } else if (served.contains(binding)) {
                out.add(binding);
                if (!binding.equals(OIDC) && !binding.equals(METRICS)) {
                    // The options stay unread, so a warning names them.
                    a.section("options");
                }
            } else {
                a.tolerate("options");
                warnings.add(
                        file + ": " + a.at("binding") + ": " + binding + " is not supported yet, so it is ignored");
            }
        }
        if (!w.has("apis")) {
            throw w.error("apis", " is missing (expected: at least one of " + served + ")");
        }
        return out;
    }

    private static void requireOwnOptions(Section api, String binding) {
        for (Section options : api.peek("options")) {
            for (String key : options.keys()) {
                String owner = BINDING_OF_OPTION.getOrDefault(key, binding);
                if (!owner.equals(binding)) {
                    throw options.error(key, " is no option of " + binding + ": move it to the binding " + owner);
                }
            }
        }
    }

    private TlsVersions tlsVersions(Section options) {
        String min = tlsVersion(options, "minTLSVersion", TLS_1_2);
        String max = tlsVersion(options, "maxTLSVersion", TLS_1_3);
        if (min.compareTo(TLS_1_2) < 0) {
            warnings.add(file + ": " + options.at("minTLSVersion") + ": " + min + " has no effect, using TLS1.2");
        }
        if (max.compareTo(TLS_1_2) < 0 || max.compareTo(min) < 0) {
            throw options.wrong("maxTLSVersion", max, "TLS1.2 or TLS1.3, and not below minTLSVersion");
        }
        if (max.equals(TLS_1_2) && NativeTls.isRequired()) {
            throw options.wrong("maxTLSVersion", max, "TLS1.3, because post-quantum key exchange is required");
        }
        if (min.equals(TLS_1_3)) {
            return TlsVersions.ONLY_1_3;
        }
        return max.equals(TLS_1_2) ? TlsVersions.ONLY_1_2 : TlsVersions.BOTH;
    }

    private static String tlsVersion(Section options, String key, String usual) {
        String version = options.text(key).filter(text -> !text.isBlank()).orElse(usual);
        if (!version.matches("TLS1\\.[0-3]")) {
            throw options.wrong(key, version, "TLS1.2 or TLS1.3");
        }
        return version;
    }

    private static Timeouts timeouts(Optional<Section> options) {
        return new Timeouts(
                options.flatMap(o -> o.duration("readTimeout")).orElse(FIRST_REQUEST),
                options.flatMap(o -> o.duration("idleTimeout")).orElse(FIRST_REQUEST),
                options.flatMap(o -> o.duration("writeTimeout")).orElse(Duration.ofSeconds(10)));
    }

    public static String hostAndPort(Section s, String key) {
        return s.parsed(key, "host:port", text -> HostPort.parse(text).toString())
                .orElseThrow(() -> s.missing(key));
    }
}
