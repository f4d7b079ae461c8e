package io.zitipekko.config.section;

import io.zitipekko.actors.controller.settings.GatewaySettings;
import io.zitipekko.actors.controller.settings.PublicName;
import io.zitipekko.actors.model.type.web.WebDomain;
import io.zitipekko.config.ConfigException;
import io.zitipekko.config.ControllerConfig;
import io.zitipekko.transport.address.HostPort;
import io.zitipekko.transport.text.GoDuration;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads a controller's sections {@code public} and {@code gateway}. It opens no file that they name, so that none can stop the network. */
public final class PublicSection {
    public static final String ADDRESS =
            "a DNS name without a wildcard, such as net.example.com, and optionally a port";
    public static final String DIRECTORY = "the https:// URL of an ACME directory";
    public static final String EMAIL = "one e-mail address";

    private static final Pattern NAME =
            Pattern.compile("(?=.{1,253}$)([a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?\\.)*[a-z]([a-z0-9-]{0,61}[a-z0-9])?");

    private PublicSection() {}

    /** @param advertised the address that routers are told */
    public static Optional<PublicName> read(
            Section root, List<ControllerConfig.WebServer> web, HostPort control, HostPort advertised) {
        return root.section("public").map(section -> {
            HostPort address = section.parsed("address", ADDRESS, PublicSection::address)
                    .orElseThrow(() -> section.missing("address"));
            ControllerConfig.WebServer served = ControllerConfig.ofPublicName(web)
                    .orElseThrow(() -> root.error("public", " needs a web server with the binding edge-client"));
            List<ControllerConfig.BindPoint> points =
                    web.stream().flatMap(server -> server.bindPoints().stream()).toList();
            HostPort bind = section.parsed("interface", "host:port", HostPort::parse)
                    .or(() -> Stream.concat(points.stream().map(ControllerConfig.BindPoint::bind), Stream.of(control))
                            .filter(socket -> socket.port() == address.port())
                            .findFirst())
                    .orElseGet(() -> new HostPort(served.bindPoints().getFirst().bindHost(), address.port()));
            Stream.concat(
                            points.stream()
                                    .filter(point -> point.bind().equals(bind))
                                    .flatMap(point ->
                                            Stream.concat(Stream.of(point.address()), point.newAddress().stream()))
                                    .map(HostPort::parse),
                            Stream.of(advertised).filter(_ -> control.equals(bind)))
                    .forEach(own -> requireOtherHost(address, own.host()));
            Set<String> ownHosts = Stream.concat(
                            points.stream()
                                    .flatMap(point ->
                                            Stream.concat(Stream.of(point.address()), point.newAddress().stream()))
                                    .map(HostPort::parse),
                            Stream.of(address, advertised))
                    .map(own -> own.host().toLowerCase(Locale.ROOT))
                    .collect(Collectors.toSet());
            return new PublicName(address, bind, source(section), gateway(root.section("gateway"), address, ownHosts));
        });
    }

    private static GatewaySettings gateway(Optional<Section> section, HostPort address, Set<String> ownHosts) {
        String domain = section.flatMap(keys -> keys.parsed(
                        "domain",
                        "a DNS name without a wildcard or a port, such as apps.example.net",
                        PublicSection::domain))
                .orElse(address.host());
        GatewaySettings usual = GatewaySettings.of(new WebDomain(domain, address.port(), ownHosts));
        return section.map(keys -> new GatewaySettings(
                        usual.domain(),
                        keys.integer("maxConnections", 1, 1_000_000).orElse(usual.maxConnections()),
                        keys.integer("maxPeople", 1, 1_000_000).orElse(usual.maxPeople()),
                        keys.parsed("idleTimeout", "a duration of at least 1s, such as 1h", PublicSection::idleTimeout)
                                .orElse(usual.idleTimeout()),
                        keys.integer("httpPort", 0, 65_535).orElse(usual.httpPort()),
                        keys.bool("http2").orElse(usual.http2())))
                .orElse(usual);
    }

    private static String domain(String text) {
        if (text.contains(":")) {
            throw new IllegalArgumentException();
        }
        return address(text).host();
    }

    private static Duration idleTimeout(String text) {
        return Optional.of(GoDuration.parse(text))
                .filter(time -> time.toSeconds() >= 1)
                .orElseThrow(IllegalArgumentException::new);
    }

    /** @param own a name by which the network's members reach the same socket */
    public static void requireOtherHost(HostPort address, String own) {
        if (own.equalsIgnoreCase(address.host())) {
            throw ConfigException.about(
                    "public.address",
                    "the public name " + address + " is also the network's own address, where"
                            + " identities trust only the network's CAs: choose another name, and point both at this machine");
        }
    }

    private static PublicName.Source source(Section section) {
        Optional<Section> acme = section.section("acme");
        if (acme.isPresent() == (section.has("cert") || section.has("key"))) {
            throw ConfigException.about("public", "public needs either 'acme: {}', or cert and key");
        }
        return acme.<PublicName.Source>map(options -> new PublicName.Acme(
                        options.parsed("directory", DIRECTORY, PublicSection::directory)
                                .orElse(PublicName.Acme.LETS_ENCRYPT),
                        options.parsed("ca", "the path of a PEM file", Path::of),
                        options.parsed("email", EMAIL, PublicSection::email)))
                .orElseGet(() -> new PublicName.Files(section.requiredText("cert"), section.requiredText("key")));
    }

    /** @throws IllegalArgumentException unless the text is {@value #ADDRESS} */
    public static HostPort address(String text) {
        return HostPort.tryParse(text.strip().toLowerCase(Locale.ROOT), PublicName.HTTPS_PORT)
                .map(address -> new HostPort(address.host().replaceFirst("\\.$", ""), address.port()))
                .filter(address ->
                        address.port() > 0 && NAME.matcher(address.host()).matches())
                .orElseThrow(IllegalArgumentException::new);
    }

    /** @throws IllegalArgumentException unless the text is {@value #DIRECTORY} */
    public static URI directory(String text) {
        URI url = URI.create(text.strip());
        if (!"https".equals(url.getScheme()) || url.getHost() == null || url.getUserInfo() != null) {
            throw new IllegalArgumentException();
        }
        return url;
    }

    /** @throws IllegalArgumentException unless the text is {@value #EMAIL} */
    public static String email(String text) {
        if (!text.strip().matches("[\\w.+'-]+@[\\w.-]+")) {
            throw new IllegalArgumentException();
        }
        return text.strip();
    }
}
