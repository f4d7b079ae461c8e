package io.zitipekko.config.section;

import io.zitipekko.actors.router.RouterSettings.Tunnel;
import io.zitipekko.actors.tunneler.intercept.InterceptionSettings;
import io.zitipekko.actors.tunneler.port.Forward;
import io.zitipekko.config.ConfigException;
import io.zitipekko.transport.address.IpLiteral;
import io.zitipekko.transport.text.Cause;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reads a router's listener {@code tunnel} (protocol/07 section 13). */
public final class TunnelSection {
    private TunnelSection() {}

    /**
     * The settings of the tunneler.
     *
     * @param options {@code options} of the listener
     * @param addressFile where the mode {@code tproxy} keeps the addresses of names
     * @param warnings get a hint for each option that has no effect
     */
    public static Tunnel read(Section options, Path addressFile, List<String> warnings) {
        String mode = options.text("mode").orElse("tproxy");
        Duration udpIdle =
                options.duration("udpIdleTimeout", Duration.ofSeconds(5)).orElse(Tunnel.HOST.udpIdle());
        // The ports have no login, so other machines may use them only if the owner says so.
        String bind = options.parsed("bind", "an IP address, such as 0.0.0.0", TunnelSection::address)
                .orElse(Tunnel.HOST.bind());
        List<Forward> ports = List.of();
        Optional<InterceptionSettings> interception = Optional.empty();
        if (mode.equals("proxy")) {
            ports = options.texts("services").stream()
                    .map(text -> port(options.at("services"), text, bind))
                    .toList();
        } else if (mode.equals("tproxy")
                && options.texts("resolver").stream().anyMatch(url -> url.startsWith("file:"))) {
            warnings.add(
                    options.at("mode")
                            + ": this router only hosts, because it writes no hosts file: use a resolver such as udp://127.0.0.1:53");
        } else if (mode.equals("tproxy")) {
            interception = Optional.of(interception(options, addressFile, udpIdle));
        } else if (mode.startsWith("tproxy:")) {
            warnings.add(options.at("mode") + ": this router only hosts, because it runs no diverter: use mode: tproxy"
                    + " to intercept with nftables");
        } else if (!mode.equals("host")) {
            throw options.wrong("mode", mode, "host, proxy or tproxy");
        }
        if (interception.isEmpty()) {
            options.ignore(
                    "resolver",
                    "dnsSvcIpRange",
                    "dnsUpstream",
                    "dnsUpstreamMode",
                    "dnsUnanswerable",
                    "systemResolver",
                    "ownLan",
                    "clientAddress",
                    "lanIf");
        }
        if (!mode.equals("proxy") && options.has("services")) {
            warnings.add(options.at("services") + " has no effect without mode: proxy");
            options.tolerate("services");
        }
        return new Tunnel(mode.equals("proxy"), ports, bind, XgressSection.read(options), udpIdle, interception);
    }

    private static InterceptionSettings interception(Section options, Path addressFile, Duration udpIdle) {
        List<String> asked = new ArrayList<>();
        try {
            return InterceptionSettings.parse(
                    key -> {
                        asked.add(key);
                        return options.texts(key);
                    },
                    Optional.of(addressFile),
                    udpIdle);
        } catch (IllegalArgumentException e) {
            throw ConfigException.about(options.at(asked.getLast()), options.at(Cause.text(e)), e);
        }
    }

    private static String address(String text) {
        if (!IpLiteral.matches(text)) {
            throw new IllegalArgumentException("no IP address");
        }
        return text;
    }

    private static Forward port(String key, String text, String bind) {
        return Forward.parse(text.strip(), bind)
                .filter(port -> port.bind().port() > 0)
                .orElseThrow(
                        () -> ConfigException.about(key, key + ": '" + text + "' (expected: " + Forward.FORMS + ")"));
    }
}
